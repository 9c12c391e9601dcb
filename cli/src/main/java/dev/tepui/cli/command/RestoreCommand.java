package dev.tepui.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.admin.text.Shell;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Manifests;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.Progress;
import dev.tepui.crd.v1alpha1.RestoreInPlace;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = {
            "Restores a table from a point in time or a backup, to a new table or in place.",
            "Without --time and --backup, restores the latest recovery point to a new table."
        },
        footer = "%nExamples:%n  kubectl tepui restore orders --time '10 minutes ago' --to orders-before%n"
                + "  kubectl tepui restore orders --time 2026-12-23T14:05:00Z --in-place")
final class RestoreCommand extends ClusterCommand {
    private static final String REQUEST = "/spec/restoreInPlace";

    @Parameters(paramLabel = TABLE, description = TABLE_HELP)
    private String name;

    @Mixin
    private RestoreSourceOptions from;

    @Option(
            names = "--to",
            paramLabel = "NAME",
            description = "The name of the new table. Defaults to <table>-restored-<current time>.")
    private String target;

    @Option(names = "--in-place", description = "Replaces all items of the table, after a confirmation.")
    private boolean inPlace;

    @Option(names = "--yes", description = "Confirms a restore in place without a prompt.")
    private boolean confirmed;

    @Option(names = "--dry-run", description = "Prints the manifest, and changes nothing.")
    private boolean dryRun;

    @Mixin
    private WaitOptions wait;

    /** Null without {@code --time}. */
    private Instant recoveryPoint;

    @Override
    void validate() {
        require(from.isUnambiguous(), RestoreSourceOptions.CONFLICT);
        require(!inPlace || target == null, "Specify only one of --in-place and --to");
        require(!inPlace || from.isSpecified(), "A restore in place needs --time or --backup");
        recoveryPoint = from.recoveryPoint(Instant.now());
    }

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException {
        Table table = cluster.table(name);
        RestoreSource source = from.backup() != null
                ? Manifests.backupSource(from.backup())
                : Manifests.pointInTime(table, recoveryPoint);
        if (inPlace) {
            restoreInPlace(cluster, terminal, table, source);
        } else {
            restoreToNewTable(cluster, terminal, Manifests.restoredCopy(table, source, target, Instant.now()));
        }
        return ExitCode.OK;
    }

    private void restoreToNewTable(Cluster cluster, Terminal terminal, Table manifest) {
        if (dryRun) {
            terminal.manifest(manifest);
            return;
        }
        Table copy = cluster.client().resource(manifest).create();
        String created = "Created the Table " + Names.of(copy) + " from " + sourceText() + ".";
        if (wait.isSkipped()) {
            terminal.result(copy, created);
            return;
        }
        terminal.note(created);
        copy = wait.follow(cluster, terminal, copy, Progress::ofRestore);
        Progress end = Progress.ofRestore(copy);
        switch (end.state()) {
            case DONE -> terminal.result(copy, "The table " + Names.of(copy) + " is restored.");
            case REJECTED ->
                throw new CommandException("The restore was rejected: " + end.sentence()
                        + " Delete the new resource with: " + WaitOptions.kubectl("delete", copy));
            default -> throw new CommandException(end.sentence());
        }
    }

    private void restoreInPlace(Cluster cluster, Terminal terminal, Table table, RestoreSource source)
            throws IOException {
        if (table.getStatus() == null || table.getStatus().tableID == null) {
            throw new CommandException("The table " + Names.of(table) + " does not exist in its pool yet. See why: "
                    + WaitOptions.kubectl("describe", table));
        }
        RestoreInPlace request = new RestoreInPlace(source, table.getStatus().tableID);
        if (dryRun) {
            JsonNode live = cluster.json("/apis/" + table.getApiVersion() + "/namespaces/" + cluster.namespace()
                            + "/tables/" + Names.of(table))
                    .orElseThrow(() -> new CommandException("The Table " + Names.of(table) + " was deleted."));
            terminal.manifest(Manifests.withRestoreInPlace(live, terminal.json(request)));
            return;
        }
        if (Progress.hasPendingRestoreInPlace(table)) {
            throw new CommandException("A restore in place of " + Names.of(table)
                    + " is already requested. Wait for it, or remove spec.restoreInPlace to cancel it.");
        }
        if (!confirmed) {
            terminal.note(warning(cluster, table));
            terminal.confirm("Replace all items?", Names.of(table), "--yes");
        }
        // A merge patch would keep the source of an earlier request beside the new one.
        Table requested = cluster.patch(table, List.of(Map.of("op", "add", "path", REQUEST, "value", request)));
        String started = "Requested the restore of " + Names.of(table) + " in place, from " + sourceText() + ".";
        if (wait.isSkipped()) {
            terminal.result(
                    requested,
                    started + " When it has finished, remove the request: " + WaitOptions.kubectl("patch", table)
                            + " --type merge -p '{\"spec\":{\"restoreInPlace\":null}}'");
            return;
        }
        terminal.note(started);
        awaitSwitch(cluster, terminal, requested, request);
    }

    private void awaitSwitch(Cluster cluster, Terminal terminal, Table requested, RestoreInPlace request) {
        Function<Table, Progress> progress = state -> Progress.ofRestoreInPlace(
                state, request, requested.getMetadata().getGeneration());
        Table table = wait.follow(cluster, terminal, requested, progress);
        Progress end = progress.apply(table);
        if (end.state() == Progress.State.REJECTED || end.state() == Progress.State.DONE) {
            // A rejected request could take effect long after this command has failed. The source of a finished one
            // would be merged with that of a later manifest.
            cluster.patch(
                    table,
                    List.of(
                            Map.of("op", "test", "path", REQUEST, "value", request),
                            Map.of("op", "remove", "path", REQUEST)));
        }
        if (end.state() == Progress.State.REJECTED) {
            throw new CommandException("The restore was rejected, and its request is withdrawn: " + end.sentence());
        }
        if (end.state() != Progress.State.DONE) {
            throw new CommandException(end.sentence());
        }
        String replaced = table.getStatus().restoreInPlace.replacedBackupARN();
        terminal.result(
                table,
                "The table " + Names.of(table) + " is restored. To undo that, restore it in place with "
                        + (replaced != null
                                ? Shell.command("--backup", replaced)
                                : "--backup and the ARN in status.restoreInPlace.replacedBackupARN"));
    }

    private String warning(Cluster cluster, Table table) {
        boolean global = table.getStatus().replicas != null
                && !table.getStatus().replicas.isEmpty();
        return "This replaces ALL items of the table " + cluster.namespace() + "/" + Names.of(table) + " at "
                + cluster.server() + (global ? ", IN ALL ITS REGIONS," : "") + "\nwith those of " + sourceText()
                + ", including the items that are written until the switch.\nStreams and sinks receive no records of"
                + " this change. See docs/backups.md#restore-in-place.";
    }

    private String sourceText() {
        if (from.backup() != null) {
            return "the backup " + from.backup();
        }
        return recoveryPoint == null ? "the latest recovery point" : "the recovery point " + recoveryPoint;
    }
}
