package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.FailureReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a group's existing items in its change log for one consumer, one page at a time. */
record Backfill(Groups groups, BackgroundBudget budget, Table table, int group, ChangeConsumer consumer) {
    private static final Logger LOG = LoggerFactory.getLogger(Backfill.class);
    private static final int ITEMS_MAX = 1_000;

    private static final int RECORDED_MAX_BYTES = 2 << 20;

    /** An item costs as much as this many bytes. */
    private static final int ITEM_BYTES = 256;

    /** An item is read, recorded, read again and delivered. */
    private static final int COST_FACTOR = 3;

    /** Clients' writes wait behind each of those stages, so a backfill takes smaller steps than other work. */
    private static final int STEPS_BESIDE_CLIENTS = 4;

    /** Records the next items after a position. Completes with false if the table can no longer be read. */
    CompletionStage<Boolean> recordAfter(Bytes after) {
        int bytesMax = budget.stepBytes() / (budget.hasClients() ? STEPS_BESIDE_CLIENTS : 1);
        int itemsMax = Math.min(ITEMS_MAX, bytesMax / ITEM_BYTES);
        Read read = consumer.wantsDeletions()
                ? new Read.GetPlaces(table.number(), after, itemsMax)
                : new Read.GetRange(
                        table.number(), KeyCodec.after(after), null, Read.Direction.FORWARD, itemsMax, bytesMax);
        KeyCodec codec = KeyCodec.of(table);
        return groups.read(group, read, true).thenCompose(this::pay).thenCompose(reply -> switch (reply) {
            case ReadReply.Page page ->
                record(after, page.items().stream().map(codec::positionOf).toList(), page.lastKey());
            case ReadReply.PlacesAre page ->
                record(
                        after,
                        page.places().stream()
                                .map(ReadReply.StampedPlace::place)
                                .toList(),
                        page.lastPlace());
            // The group has split, and the new group continues from the same position. Nothing is left here.
            case ReadReply.Moved ignored -> record(after, List.of(), null);
            default -> CompletableFuture.completedFuture(false);
        });
    }

    /**
     * Like {@link #recordAfter}, but never fails, so that a full disk does not hold back the delivery of changes. A
     * lasting failure is reported when the delivery has nothing else to do.
     */
    CompletionStage<Boolean> tryRecordAfter(Bytes after) {
        return recordAfter(after).exceptionally(failure -> {
            LOG.debug(
                    "cannot record existing items table={} consumer={} group={} reason={}",
                    table.name(),
                    consumer.name(),
                    group,
                    FailureReason.of(failure));
            return false;
        });
    }

    private CompletionStage<ReadReply> pay(ReadReply reply) {
        int items = switch (reply) {
            case ReadReply.Page page -> page.items().size();
            case ReadReply.PlacesAre page -> page.places().size();
            default -> 0;
        };
        return budget.spend(Work.BACKFILL, COST_FACTOR * Costs.ofWrite(items, Costs.bytesOf(reply)))
                .thenApply(paid -> reply);
    }

    private CompletionStage<Boolean> record(Bytes after, List<Bytes> places, Bytes through) {
        Command record =
                new Command.RecordItems(table.number(), consumer.capture(), after, places, through, RECORDED_MAX_BYTES);
        return groups.write(group, record).thenAccept(Delivery::check).thenApply(recorded -> true);
    }
}
