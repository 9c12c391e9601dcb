package dev.tepui.cli.command;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.kubernetes.StatusCheck;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.CheckedPool;
import dev.tepui.cli.view.PoisonEntryScreen;
import dev.tepui.cli.view.Progress;
import dev.tepui.cli.view.QuorumLossScreen;
import dev.tepui.crd.v1alpha1.PoolQuorumLoss;
import dev.tepui.crd.v1alpha1.StoragePool;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = {
            "Assesses a quorum loss or a poison entry, and recovers from it after your confirmation.",
            "A forced recovery can lose acknowledged writes. See docs/quorum-loss.md."
        })
final class RecoverCommand extends ClusterCommand {
    private static final String STOPPED_FLAG = "--unreachable-members-stopped";

    /** A reconciliation waits for the members that do not respond. */
    private static final Duration RECONCILE_TIMEOUT = Duration.ofMinutes(1);

    @Parameters(arity = "0..1", paramLabel = POOL, description = POOL_HELP)
    private String name;

    @Option(names = "--dry-run", description = "Only shows the problem, and exits with code 3 if there is one.")
    private boolean dryRun;

    @Option(
            names = "--confirm",
            paramLabel = "TOKEN",
            description = "Confirms the recovery that has this token, without a prompt. --dry-run shows the token.")
    private String token;

    @Option(names = STOPPED_FLAG, description = "Confirms that the unreachable members are stopped, without a prompt.")
    private boolean membersStopped;

    @Mixin
    private WaitOptions wait;

    @Override
    int run(Cluster cluster, Terminal terminal) throws IOException {
        StoragePool pool = reconciled(cluster, terminal, cluster.pool(name));
        PoolQuorumLoss loss = pool.getStatus() == null ? null : pool.getStatus().quorumLoss;
        // A rejection needs all members, so a quorum loss comes first.
        if (loss == null && !PoisonEntryScreen.entries(pool).isEmpty()) {
            return rejectEntries(cluster, terminal, pool);
        }
        if (loss == null) {
            terminal.result(pool, QuorumLossScreen.withoutLoss(pool));
            return QuorumLossScreen.isReady(pool) ? ExitCode.OK : ExitCode.UNHEALTHY;
        }
        String assessment = QuorumLossScreen.of(pool, cluster.server());
        if (dryRun) {
            terminal.result(pool, assessment + (loss.token() == null ? "\n" + QuorumLossScreen.obstacle(pool) : ""));
            return ExitCode.UNHEALTHY;
        }
        terminal.note(assessment);
        if (loss.token() == null) {
            throw new CommandException(QuorumLossScreen.obstacle(pool));
        }
        confirm(terminal, pool, loss);
        // The token that the user has seen. If the loss has changed in the meantime, the operator ignores it.
        cluster.annotate(pool, Names.FORCE_RECOVERY, loss.token());
        if (wait.isSkipped()) {
            terminal.result(pool, "Confirmed the forced recovery. Follow it with: kubectl tepui status");
        } else {
            awaitRecovery(cluster, terminal, pool);
        }
        return ExitCode.OK;
    }

    private int rejectEntries(Cluster cluster, Terminal terminal, StoragePool pool) throws IOException {
        String assessment = PoisonEntryScreen.of(pool, cluster.server());
        if (dryRun) {
            terminal.result(pool, assessment);
            return ExitCode.UNHEALTHY;
        }
        terminal.note(assessment);
        List<String> tokens = PoisonEntryScreen.rejectableTokens(pool);
        if (tokens.isEmpty()) {
            throw new CommandException("No entry can be rejected now. See docs/failures.md#poison-entries.");
        }
        String shown = String.join(",", tokens);
        if (token == null) {
            terminal.confirm("Confirm the rejection on all replicas?", Names.of(pool), "--confirm TOKEN");
        } else if (!token.equals(shown)) {
            throw new CommandException(
                    "The token does not match the current entries, so nothing was changed. Assess them again.");
        }
        cluster.annotate(pool, Names.REJECT_ENTRIES, shown);
        if (wait.isSkipped()) {
            terminal.result(pool, "Confirmed the rejection. Follow it with: kubectl tepui status");
            return ExitCode.OK;
        }
        StoragePool after = wait.follow(cluster, terminal, pool, state -> Progress.ofRejection(state, tokens));
        Progress end = Progress.ofRejection(after, tokens);
        if (end.state() != Progress.State.DONE) {
            throw new CommandException(end.sentence());
        }
        terminal.result(after, PoisonEntryScreen.AFTERWARDS);
        return ExitCode.OK;
    }

    /** The status is stale while the operator is down, and only a running operator can force a recovery. */
    private StoragePool reconciled(Cluster cluster, Terminal terminal, StoragePool pool) {
        CheckedPool checked = StatusCheck.run(cluster, pool, StatusCheck.QUICK);
        if (checked.result() == CheckedPool.Result.STALE && !dryRun) {
            terminal.note(checked.doubtWithRunbook() + " Waiting for another minute.");
            checked = StatusCheck.run(cluster, pool, RECONCILE_TIMEOUT);
        }
        if (checked.result() == CheckedPool.Result.STALE) {
            throw new CommandException(ExitCode.TIMEOUT, checked.doubtWithRunbook());
        }
        if (checked.result() == CheckedPool.Result.NOT_PERMITTED) {
            if (!dryRun) {
                throw new CommandException(checked.doubt());
            }
            terminal.note(checked.doubt());
        }
        return checked.pool();
    }

    private void confirm(Terminal terminal, StoragePool pool, PoolQuorumLoss loss) throws IOException {
        if (token != null && !token.equals(loss.token())) {
            throw new CommandException(
                    "The token does not match the current loss, so nothing was changed. Assess the loss again.");
        }
        List<String> unreachable = QuorumLossScreen.unreachableMembers(loss);
        if (!unreachable.isEmpty() && !membersStopped) {
            terminal.confirm(
                    "Have you made sure that these members are stopped: " + String.join(", ", unreachable) + "?",
                    "stopped",
                    STOPPED_FLAG);
        }
        if (token == null) {
            terminal.confirm("Force the recovery, and accept the loss of writes?", Names.of(pool), "--confirm TOKEN");
        }
    }

    private void awaitRecovery(Cluster cluster, Terminal terminal, StoragePool confirmed) {
        StoragePool pool = wait.follow(cluster, terminal, confirmed, state -> Progress.ofRecovery(state, confirmed));
        Progress end = Progress.ofRecovery(pool, confirmed);
        if (end.state() == Progress.State.REJECTED) {
            // The same loss could return later, when the user no longer expects a recovery.
            cluster.annotate(pool, Names.FORCE_RECOVERY, null);
        }
        if (end.state() != Progress.State.DONE) {
            throw new CommandException(end.sentence());
        }
        terminal.result(pool, QuorumLossScreen.AFTERWARDS);
    }
}
