package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.ExpiryState;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TimeToLive;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Enables or disables time to live (TTL) for a table:
 *
 * <ol>
 *   <li>Every group learns the TTL attribute and from then on indexes the expiry time of each item that is written.
 *   <li>The group leaders index the existing items (package {@code maintenance}).
 *   <li>Only after all groups have finished does the catalogue show TTL as ENABLED or DISABLED.
 * </ol>
 */
public record TimeToLivePropagationStep(Groups groups) implements TableStep {
    @Override
    public boolean isNeeded(Table table) {
        return table.status() != Table.Status.DELETING && !table.timeToLive().isSettled();
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        AllGroups all = new AllGroups(groups);
        CompletionStage<Boolean> allDone = CompletableFuture.completedFuture(true);
        for (int group = 0; group < all.layout().count(); group++) {
            allDone = allDone.thenCombine(propagateTo(table, group), Boolean::logicalAnd);
        }
        return allDone.thenCompose(done -> {
            if (!done) {
                // Not all items have been scanned yet.
                return CompletableFuture.completedFuture(false);
            }
            CatalogueCommand settle = new Command.SettleTimeToLive(
                    table.number(), table.timeToLive().version());
            return all.report(settle);
        });
    }

    /** Sends the TTL setting to a group that lacks it. Completes with whether the group has finished. */
    private CompletionStage<Boolean> propagateTo(Table table, int group) {
        TimeToLive wanted = table.timeToLive();
        return groups.read(group, new Read.GetExpired(table.number(), 0, 0, 0), true)
                .thenCompose(reply -> {
                    ExpiryState state = reply instanceof ReadReply.ExpiredAre known ? known.state() : null;
                    if (state == null || state.version() >= wanted.version()) {
                        // Nothing is left to do in a group that has dropped the table.
                        boolean done = state == null || state.indexing().complete();
                        return CompletableFuture.completedFuture(done);
                    }
                    return groups.write(
                                    group,
                                    new Command.SetTimeToLive(
                                            table.number(), wanted.version(), wanted.desiredAttribute()))
                            .thenApply(reported -> wanted.desiredAttribute() == null);
                });
    }
}
