package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Fixes the recovery point of a backup, in four steps:
 *
 * <ol>
 *   <li>Every group starts to capture the table's changes with their old items.
 *   <li>A time is chosen that is later than that of every group, and so later than every change that was not captured.
 *   <li>The catalogue records it, unless it already has one.
 *   <li>Every group advances to the recorded time, which excludes all later writes from the backup.
 * </ol>
 *
 * <p>Every step is idempotent, so several members may place the same barrier. No group splits while a backup is in
 * progress. Non-blocking; stages fail like those of {@link Groups}.
 */
public record BackupBarrier(Groups groups, PoolTime poolTime) {
    /**
     * Completes with {@code Reply.BackupIs}, or with a rejection if the backup has been deleted meanwhile.
     *
     * @param catalogue has the backup
     */
    public CompletionStage<Reply> place(Backup backup, Catalogue catalogue) {
        AllGroups all = new AllGroups(groups, backup.archive().layout());
        CompletionStage<Reply> fixed = backup.awaitsTime()
                ? fix(backup, catalogue, all)
                : CompletableFuture.completedFuture(new Reply.BackupIs(backup));
        return fixed.thenCompose(
                reply -> reply instanceof Reply.BackupIs(var now) && now.status() == Backup.Status.CREATING
                        ? all.apply(new Command.MarkTime(now.atMillis())).thenApply(marked -> reply)
                        : CompletableFuture.completedFuture(reply));
    }

    private CompletionStage<Reply> fix(Backup backup, Catalogue catalogue, AllGroups all) {
        Table table = catalogue.withId(backup.table().id());
        if (table == null) {
            return groups.write(Replica.CATALOGUE, new Command.FailBackup(backup.id(), "The table has been deleted."));
        }
        long nowMillis = poolTime.agreedMillis();
        if (backup.isOverdue(nowMillis)) {
            // The catalogue fails the backup, even if a group is still unavailable.
            return groups.write(Replica.CATALOGUE, new Command.FixBackupTime(backup.id(), 0, nowMillis));
        }
        CompletionStage<Void> captured = table.consumers().archives().areSettled()
                ? CompletableFuture.completedFuture(null)
                : ConsumerPropagationStep.propagate(all, table);
        return captured.thenCompose(done -> all.latestTime()).thenCompose(latest -> {
            long laterMillis = poolTime.agreedMillis();
            return groups.write(
                    Replica.CATALOGUE,
                    new Command.FixBackupTime(backup.id(), Math.max(latest + 1, laterMillis), laterMillis));
        });
    }
}
