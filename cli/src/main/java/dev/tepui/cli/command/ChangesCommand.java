package dev.tepui.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.AttributeValues;
import dev.tepui.cli.manifest.Times;
import dev.tepui.cli.view.ChangesScreen;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "changes",
        description = {
            "Shows when a table's items were inserted, updated and deleted, or the versions of one item.",
            "The table needs point-in-time recovery."
        },
        footer = "%nExamples:%n  kubectl tepui changes orders --since 2h%n"
                + "  kubectl tepui changes orders --key '{\"customerId\": \"ada\", \"orderId\": \"2026-0001\"}'")
final class ChangesCommand extends ClusterCommand {
    private static final Duration SINCE = Duration.ofDays(1);
    private static final Duration TIMEOUT = Duration.ofHours(1);

    @Parameters(paramLabel = TABLE, description = TABLE_HELP)
    private String name;

    @Option(names = "--since", paramLabel = "DURATION", description = "How far back to look. Defaults to 24h.")
    private Duration since;

    @Option(names = "--from", paramLabel = "TIME", description = "The start of the period. " + UndoCommand.TIME_HELP)
    private String from;

    @Option(names = "--to", paramLabel = "TIME", description = "The end of the period. Defaults to now.")
    private String to;

    @Option(names = "--key", paramLabel = "JSON", description = "Shows the versions of the item with this key.")
    private String key;

    @Mixin
    private CredentialOptions credentials;

    private final ObjectNode request = TableApi.request();

    @Override
    void validate() {
        require(credentials.isUnambiguous(), CredentialOptions.CONFLICT);
        require(since == null || from == null, "Specify only one of --since and --from");
        ZonedDateTime now = ZonedDateTime.now();
        Instant start = from == null
                ? now.toInstant().minus(Objects.requireNonNullElse(since, SINCE))
                : Times.ofPeriod(from, now);
        request.put("FromTime", Math.max(0, start.getEpochSecond()));
        if (to != null) {
            request.put("ToTime", Times.ofPeriod(to, now).getEpochSecond());
        }
        if (key != null) {
            request.set("Key", AttributeValues.of("--key", key));
        }
    }

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException, InterruptedException {
        return TableApi.use(cluster, terminal, cluster.table(name), credentials, api -> {
            JsonNode result =
                    api.await(api.start("InspectChanges", request), TIMEOUT, "Stopped waiting for the changes.");
            ChangesScreen screen = new ChangesScreen(ZoneId.systemDefault());
            terminal.result(result, key == null ? screen.chart(result) : screen.versions(result));
            return ExitCode.OK;
        });
    }
}
