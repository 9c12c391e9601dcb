package dev.tepui.cli.command;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.Progress;
import dev.tepui.cli.view.Replacements;
import dev.tepui.crd.v1alpha1.StoragePool;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replace",
        description = {
            "Gives members new volumes, one at a time, and shows the progress.",
            "A stand-in receives a member's replicas before its PVC is deleted."
        })
final class ReplaceCommand extends ClusterCommand {
    @Parameters(arity = "1..*", paramLabel = "POD", description = "The members to replace.")
    private List<String> pods;

    @Option(names = "--pool", paramLabel = POOL, description = POOL_HELP)
    private String name;

    @Option(names = "--cancel", description = "Withdraws the request. A member keeps a PVC that is not deleted yet.")
    private boolean cancels;

    @Mixin
    private WaitOptions wait;

    @Override
    int run(Cluster cluster, Terminal terminal) {
        StoragePool pool = cluster.pool(name);
        if (pool.getStatus() == null || pool.getStatus().membership == null) {
            throw new CommandException("The pool has not started yet, or its operator cannot replace members.");
        }
        Replacements replacements = new Replacements(pool, pods);
        if (cancels) {
            cluster.annotate(pool, Names.REPLACE_MEMBERS, replacements.cancelled());
            terminal.result(pool, "Withdrew the request.");
            return ExitCode.OK;
        }
        String annotation = replacements.requested(Instant.now());
        cluster.annotate(pool, Names.REPLACE_MEMBERS, annotation);
        if (wait.isSkipped()) {
            terminal.result(pool, "Requested the replacement. Follow it with the same command.");
            return ExitCode.OK;
        }
        StoragePool after = wait.follow(cluster, terminal, pool, state -> replacements.progress(annotation, state));
        Progress end = replacements.progress(annotation, after);
        if (end.state() != Progress.State.DONE) {
            throw new CommandException(end.sentence());
        }
        terminal.result(after, "Replaced " + String.join(", ", pods) + ".");
        return ExitCode.OK;
    }
}
