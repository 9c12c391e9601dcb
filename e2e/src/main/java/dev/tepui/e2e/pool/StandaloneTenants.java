package dev.tepui.e2e.pool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Two tenants of a {@link StandalonePool}. The access key ID of each is its account ID. */
public final class StandaloneTenants {
    public static final List<String> ACCOUNTS = List.of("111111111111", "222222222222");
    public static final String SECRET = "the-secret-of-both-tenants";

    private StandaloneTenants() {}

    /** Writes the members' {@code TEPUI_ACCESS_FILE} into a directory, and returns its path. */
    public static String writeAccessFile(Path directory) throws IOException {
        List<String> keys = ACCOUNTS.stream()
                .map(account ->
                        "{\"account\": \"%s\", \"id\": \"%1$s\", \"secret\": \"%s\"}".formatted(account, SECRET))
                .toList();
        return Files.writeString(
                        directory.resolve("access.json"),
                        "{\"authentication\": \"Required\", \"tenantKeys\": " + keys + "}")
                .toString();
    }

    /** Registers the accounts without quotas, as the operator would. */
    public static void admit(StandalonePool pool) {
        for (String account : ACCOUNTS) {
            String entry = """
                    {"account": "%s", "namespace": "team-%1$s", "uid": "%1$s", "state": "ACTIVE", "destinations": [],
                     "limits": {"tables": 0, "bytes": 0, "reads": 0, "writes": 0}}""".formatted(account);
            pool.processes()
                    .getFirst()
                    .awaitUntil(
                            "the pool admits a tenant",
                            () -> pool.admin(0, "PUT", "/v1/accounts", entry).statusCode() == 200,
                            Duration.ofMinutes(1));
        }
    }
}
