package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.task.FailureReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a group's existing items in its change log for one consumer, one page at a time. */
record Backfill(Groups groups, Table table, int group, ChangeConsumer consumer) {
    private static final Logger LOG = LoggerFactory.getLogger(Backfill.class);
    private static final int ITEMS_MAX = 100;
    private static final int ITEMS_MAX_BYTES = 256 << 10;
    private static final int PLACES_MAX = 1_000;

    /** Records the next items after a position. Completes with false if the table can no longer be read. */
    CompletionStage<Boolean> recordAfter(Bytes after) {
        Read read = consumer.wantsDeletions()
                ? new Read.GetPlaces(table.number(), after, PLACES_MAX)
                : new Read.GetRange(
                        table.number(),
                        KeyCodec.after(after),
                        null,
                        Read.Direction.FORWARD,
                        ITEMS_MAX,
                        ITEMS_MAX_BYTES);
        KeyCodec codec = KeyCodec.of(table);
        return groups.read(group, read, true).thenCompose(reply -> switch (reply) {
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

    private CompletionStage<Boolean> record(Bytes after, List<Bytes> places, Bytes through) {
        return groups.write(group, new Command.RecordItems(table.number(), consumer.capture(), after, places, through))
                .thenAccept(Delivery::check)
                .thenApply(recorded -> true);
    }
}
