package dev.tepui.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.AttributeValues;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.manifest.Times;
import dev.tepui.cli.view.ChangesScreen;
import dev.tepui.crd.v1alpha1.Table;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "undo",
        description = {
            "Returns each item that changed in a period to its state before it, while the table serves.",
            "It skips the items that have changed since, and asks before it writes."
        },
        footer = "%nExamples:%n  kubectl tepui undo orders --from 14:05 --to 14:20 --dry-run%n"
                + "  kubectl tepui undo orders --from 14:05 --to 14:20 --filter 'total = :t' --values '{\":t\": 0}'")
final class UndoCommand extends ClusterCommand {
    static final String TIME_HELP = "A local time such as 14:05, '10 minutes ago', or 2026-12-23T14:05:00Z.";

    private static final String OPERATION = "UndoChanges";

    @Parameters(paramLabel = TABLE, description = TABLE_HELP)
    private String name;

    @Option(names = "--from", paramLabel = "TIME", description = "The start of the period. " + TIME_HELP)
    private String from;

    @Option(names = "--to", paramLabel = "TIME", description = "The first second after the period, or now.")
    private String to;

    @Option(
            names = "--filter",
            paramLabel = "EXPRESSION",
            description = "Selects items by their state at the end of the period, or before it if they were deleted.")
    private String filter;

    @Option(names = "--names", paramLabel = "JSON", description = "The filter's expression attribute names.")
    private String names;

    @Option(names = "--values", paramLabel = "JSON", description = "The filter's expression attribute values.")
    private String values;

    @Option(names = "--dry-run", description = "Shows counts and samples, and changes nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirms the undo without a prompt.")
    private boolean confirmed;

    @Option(
            names = "--job",
            paramLabel = "ID",
            description = "Shows the progress and result of an earlier undo instead.")
    private String job;

    @Mixin
    private WaitOptions wait;

    @Mixin
    private CredentialOptions credentials;

    private final ObjectNode request = TableApi.request();
    private final ChangesScreen screen = new ChangesScreen(ZoneId.systemDefault());

    @Override
    void validate() {
        require(credentials.isUnambiguous(), CredentialOptions.CONFLICT);
        if (job != null) {
            require(
                    from == null && to == null && filter == null && !dryRun,
                    "--job takes no period, filter or --dry-run");
            return;
        }
        require(from != null && to != null, "Specify the period with --from and --to");
        ZonedDateTime now = ZonedDateTime.now();
        request.put("FromTime", Times.ofPeriod(from, now).getEpochSecond())
                .put("ToTime", Times.ofPeriod(to, now).getEpochSecond());
        if (filter != null) {
            request.put("FilterExpression", filter);
        }
        if (names != null) {
            request.set("ExpressionAttributeNames", AttributeValues.object("--names", names));
        }
        if (values != null) {
            request.set("ExpressionAttributeValues", AttributeValues.of("--values", values));
        }
    }

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException, InterruptedException {
        Table table = cluster.table(name);
        return TableApi.use(cluster, terminal, table, credentials, api -> {
            if (job != null) {
                return follow(api, terminal, table, job);
            }
            JsonNode plan = api.await(
                    api.start(OPERATION, request.deepCopy().put("DryRun", true)),
                    wait.timeout(),
                    "Stopped waiting for the dry run. Nothing was changed.");
            if (dryRun || ChangesScreen.writes(plan) == 0) {
                terminal.result(plan, screen.undo(plan));
                return ExitCode.OK;
            }
            terminal.note(screen.undo(plan));
            if (!confirmed) {
                terminal.confirm(
                        "Write these items to " + cluster.namespace() + "/" + Names.of(table) + " at "
                                + cluster.server() + "?",
                        Names.of(table),
                        "--yes");
            }
            String id = api.start(OPERATION, request);
            String started = "Started the undo. It continues without this command, and you can follow it with: "
                    + command(table, id);
            if (wait.isSkipped()) {
                terminal.result(TableApi.request().put("JobId", id), started);
                return ExitCode.OK;
            }
            terminal.note(started);
            return follow(api, terminal, table, id);
        });
    }

    private int follow(TableApi api, Terminal terminal, Table table, String id)
            throws IOException, InterruptedException {
        JsonNode result =
                api.await(id, wait.timeout(), "Stopped waiting, but the undo continues: " + command(table, id));
        terminal.result(result, screen.undo(result));
        return result.path("Rejected").asLong() == 0 ? ExitCode.OK : ExitCode.UNHEALTHY;
    }

    private static String command(Table table, String id) {
        return Shell.command(
                "kubectl tepui undo",
                Names.of(table),
                "--namespace",
                table.getMetadata().getNamespace(),
                "--job",
                id);
    }
}
