package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.RequestSigner;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.pool.SelfSignedCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The security features enabled on the members. Each level includes the previous ones. */
public enum SecurityLevel {
    OPEN("none"),
    SIGNATURES("signatures"),
    ENCRYPTION("+ encryption at rest"),
    TLS("+ TLS");

    private static final String KEY_ID = "AKIABENCHMARK";
    private static final String SECRET = "a-secret-of-forty-characters-as-AWS-has-";
    private static final int PLAIN_PORT = 8000;
    private static final int TLS_PORT = 8443;

    private final String title;

    SecurityLevel(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Returns the client port. */
    int port() {
        return this == TLS ? TLS_PORT : PLAIN_PORT;
    }

    /**
     * Signs a workload with an access key, even at levels that do not verify it, so that all clients do the same work.
     */
    public static Workload client(Workload workload) {
        return workload.signedBy(new RequestSigner(KEY_ID, SECRET));
    }

    /**
     * Writes the files that members need into a directory, and returns the environment variables that point to them.
     */
    Map<String, String> prepare(Path directory, List<String> addresses) {
        Map<String, String> environment = new TreeMap<>(Map.of("TEPUI_GROUPS", "1"));
        if (compareTo(SIGNATURES) >= 0) {
            environment.put(
                    "TEPUI_ACCESS_FILE", write(directory.resolve("access.json"), """
                    {"authentication": "Required", "keys": [{"id": "%s", "secret": "%s"}]}
                    """.formatted(KEY_ID, SECRET)));
        }
        if (compareTo(ENCRYPTION) >= 0) {
            byte[] key = new byte[32];
            Arrays.fill(key, (byte) 7);
            write(directory.resolve("encryption/key-1"), Base64.getEncoder().encodeToString(key));
            environment.put(
                    "TEPUI_ENCRYPTION_DIR", directory.resolve("encryption").toString());
        }
        if (this == TLS) {
            List<String> names =
                    addresses.stream().map(address -> "ip:" + address).toList();
            String certificate = SelfSignedCertificate.createIn(directory.resolve("tls"), names)
                    .toString();
            environment.put("TEPUI_TLS_DIR", certificate);
            environment.put("TEPUI_MEMBER_TLS_DIR", certificate);
        }
        return environment;
    }

    private static String write(Path file, String content) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, content.getBytes(StandardCharsets.UTF_8));
            return file.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
