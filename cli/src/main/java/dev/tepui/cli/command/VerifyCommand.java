package dev.tepui.cli.command;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.Progress;
import dev.tepui.cli.view.VerificationScreen;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.StoragePool;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "verify",
        description = {
            "Checks all files of a pool and compares its replicas now, and shows the progress.",
            "If a requested pass is still running, the command follows that one."
        })
final class VerifyCommand extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = POOL, description = POOL_HELP)
    private String name;

    @Mixin
    private WaitOptions wait;

    @Override
    int run(Cluster cluster, Terminal terminal) {
        StoragePool pool = cluster.pool(name);
        if (pool.getStatus() == null || pool.getStatus().integrity == null) {
            throw new CommandException("The pool has not started yet, or its release cannot verify data.");
        }
        PoolIntegrity.Request last = pool.getStatus().integrity.request();
        String request = last == null || last.hasFinished() ? Instant.now().toString() : last.requestedAt();
        cluster.annotate(pool, Names.VERIFICATION_REQUESTED_AT, request);
        if (wait.isSkipped()) {
            terminal.result(pool, "Requested the verification. Follow it with: kubectl tepui status");
            return ExitCode.OK;
        }
        VerificationScreen screen = new VerificationScreen(pool, request);
        StoragePool after = wait.follow(cluster, terminal, pool, screen::progress);
        terminal.result(after, screen.result(after));
        return screen.progress(after).state() == Progress.State.DONE ? ExitCode.OK : ExitCode.UNHEALTHY;
    }
}
