package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Completes the creation and deletion of global secondary indexes:
 *
 * <ul>
 *   <li>An index becomes ACTIVE when every group reports that its existing items have been backfilled.
 *   <li>A deleted index is removed from the catalogue when every group has dropped its entries and rejects new ones.
 * </ul>
 */
public record IndexCompletionStep(Groups groups) implements TableStep {
    @Override
    public boolean isNeeded(Table table) {
        return table.status() != Table.Status.DELETING
                && table.consumers().indexes().all().stream().anyMatch(IndexCompletionStep::isUnfinished);
    }

    private static boolean isUnfinished(TableIndex index) {
        return index.status() == TableIndex.Status.BACKFILLING || index.status() == TableIndex.Status.DROPPING;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        CompletionStage<Boolean> all = CompletableFuture.completedFuture(false);
        for (TableIndex index : table.consumers().indexes().all()) {
            if (isUnfinished(index)) {
                all = all.thenCombine(
                        index.status() == TableIndex.Status.DROPPING ? drop(table, index) : finish(table, index),
                        Boolean::logicalOr);
            }
        }
        return all;
    }

    private CompletionStage<Boolean> drop(Table table, TableIndex index) {
        AllGroups all = new AllGroups(groups);
        return all.apply(new Command.DropTable(index.number(), 1)).thenCompose(dropped -> finished(all, table, index));
    }

    private CompletionStage<Boolean> finish(Table table, TableIndex index) {
        AllGroups all = new AllGroups(groups);
        CompletionStage<Boolean> complete = CompletableFuture.completedFuture(true);
        for (int group = 0; group < all.layout().count(); group++) {
            complete = complete.thenCombine(
                    groups.read(group, new Read.GetCaptures(table.number()), true)
                            .thenApply(reply -> isComplete(reply, index)),
                    Boolean::logicalAnd);
        }
        return complete.thenCompose(
                done -> done ? finished(all, table, index) : CompletableFuture.completedFuture(false));
    }

    private static boolean isComplete(ReadReply reply, TableIndex index) {
        Capture capture = reply instanceof ReadReply.CapturesAre known
                ? known.captures().find(ConsumerPropagationStep.captureOf(index))
                : null;
        return capture != null && capture.isDelivered() && capture.progress().hasAllItems();
    }

    private static CompletionStage<Boolean> finished(AllGroups all, Table table, TableIndex index) {
        return all.report(new Command.FinishIndex(table.number(), index.number()));
    }
}
