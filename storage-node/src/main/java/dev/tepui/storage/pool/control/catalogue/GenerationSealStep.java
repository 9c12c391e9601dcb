package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Scheduler;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Completes the switch of a restore in place, while clients wait:
 *
 * <ol>
 *   <li>every group seals the replaced generation, and finishes the transactions that it had prepared;
 *   <li>only then the catalogue opens the successor.
 * </ol>
 */
public record GenerationSealStep(Groups groups, PoolTime poolTime, Scheduler scheduler) implements TableStep {

    /** A group that reports this many prepared transactions may have more. */
    private static final int PREPARED_MAX = 10_000;

    private static final long POLL_MILLIS = 10;
    private static final int POLLS_MAX = 500;

    @Override
    public boolean isNeeded(Table table) {
        return table.generation().phase() == Generation.Phase.SEALING;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        AllGroups all = new AllGroups(groups);
        return all.apply(new Command.SealTable(table.number(), Table.numbersTaken(table.definition())))
                .thenCompose(done -> awaitTransactions(all))
                .thenCompose(drained -> drained
                        ? all.report(new Command.AdvanceRestore(
                                table.number(), Command.RestoreAction.OPEN, poolTime.timestampMillis()))
                        : CompletableFuture.completedFuture(false));
    }

    /** Completes with whether all groups have finished the transactions that they have prepared by now. */
    CompletionStage<Boolean> awaitTransactions(AllGroups all) {
        CompletionStage<Boolean> drained = CompletableFuture.completedFuture(true);
        for (int group = 0; group < all.layout().count(); group++) {
            drained = drained.thenCombine(awaitTransactions(group, null, POLLS_MAX), Boolean::logicalAnd);
        }
        return drained;
    }

    /**
     * Completes with whether a group has finished the transactions that it had prepared at the first poll.
     *
     * @param awaited null at the first poll
     */
    private CompletionStage<Boolean> awaitTransactions(int group, Set<UUID> awaited, int pollsLeft) {
        return groups.read(group, new Read.GetTime(PREPARED_MAX), true).thenCompose(reply -> {
            Set<UUID> prepared = new HashSet<>(((ReadReply.TimeIs) reply).prepared());
            if (prepared.size() == PREPARED_MAX) {
                return CompletableFuture.completedFuture(false);
            }
            if (awaited != null) {
                prepared.retainAll(awaited);
            }
            if (prepared.isEmpty() || pollsLeft == 0) {
                return CompletableFuture.completedFuture(prepared.isEmpty());
            }
            return scheduler.after(POLL_MILLIS).thenCompose(over -> awaitTransactions(group, prepared, pollsLeft - 1));
        });
    }
}
