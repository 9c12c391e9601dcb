package dev.tepui.storage.pool.request.protection;

import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.request.placement.ForwardingGroups;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Timeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * A {@link Groups} decorator that keeps members from running out of disk space or vector memory. While too few members
 * have space, writes that add data fail with {@link Groups.StorageFullException} before they reach a log. Deletions and
 * commands that complete work in progress always pass, because they free space.
 *
 * @param tooLow whether a group must accept no more data, see {@link ResourcePressure#areDisksTooLowFor}
 * @param tooManyVectors whether a command would add vectors that do not fit in memory, see {@link VectorWrites}
 * @param quotas whether a table must not grow
 */
public record ProtectedGroups(
        Groups groups, IntPredicate tooLow, Predicate<Command> tooManyVectors, StorageQuotas quotas)
        implements ForwardingGroups {

    @Override
    public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
        if (tooLow.test(group) && addsData(command, table -> true)) {
            return CompletableFuture.failedFuture(new StorageFullException());
        }

        if (tooManyVectors.test(command)) {
            return CompletableFuture.failedFuture(new VectorMemoryFullException());
        }
        CompletionStage<Boolean> isExceeded = exceedsQuota(command);
        return isExceeded == null
                ? groups.write(group, command, attemptOrNull)
                : isExceeded.thenCompose(exceeded -> exceeded
                        ? CompletableFuture.failedFuture(new QuotaExceededException())
                        : groups.write(group, command, attemptOrNull));
    }

    /** The verdict on the first of the command's tables that is not admitted at once; null if all are. */
    private CompletionStage<Boolean> exceedsQuota(Command command) {
        AtomicReference<CompletionStage<Boolean>> verdict = new AtomicReference<>();
        addsData(command, table -> {
            verdict.set(quotas.isExceeded(table, isRestore(command)));
            return verdict.get() != null;
        });
        return verdict.get();
    }

    private static boolean isRestore(Command command) {
        return command instanceof Command.LoadItems || command instanceof Command.LoadRun;
    }

    /** An update may shrink an item, but that is unknown here and not the usual case. */
    private static boolean addsData(Command command, IntPredicate toTable) {
        return switch (command) {
            case Command.PutItem put -> toTable.test(put.write().key().table());
            case Command.UpdateItem update -> toTable.test(update.write().key().table());
            case Command.WriteItems(var writes) -> writes.stream().anyMatch(write -> addsData(write, toTable));
            case Command.BulkPutItems puts -> puts.puts().stream().anyMatch(put -> addsData(put, toTable));
            case Command.RepairItems repair -> repair.writes().stream().anyMatch(write -> addsData(write, toTable));
            case Command.PrepareTransaction prepare ->
                prepare.actions().stream().anyMatch(write -> addsData(write, toTable));
            // The coordinator's own part, which has not been prepared, so it can still be rejected.
            case Command.CommitTransaction commit ->
                commit.actions().stream().anyMatch(write -> addsData(write, toTable));
            // Index backfills and restores resume when there is space again.
            case Command.RecordItems items -> toTable.test(items.table());
            case Command.LoadItems items -> toTable.test(items.table());
            case Command.LoadRun run -> toTable.test(run.table());
            // The other region retries them.
            case Command.ReplicateItems(var table, var items, var indexes) ->
                toTable.test(table)
                        && items.stream().anyMatch(item -> item.version().item() != null);
            case Command.MigrateItems migrate ->
                toTable.test(migrate.table()) && migrate.items().stream().anyMatch(item -> item.item() != null);
            default -> false;
        };
    }

    @Override
    public Groups timedBy(Timeline request) {
        return new ProtectedGroups(groups.timedBy(request), tooLow, tooManyVectors, quotas);
    }
}
