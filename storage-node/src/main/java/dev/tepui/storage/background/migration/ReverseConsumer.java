package dev.tepui.storage.background.migration;

import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.background.migration.source.SourceException;
import dev.tepui.storage.background.migration.source.SourceTable;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Writes a table's changes to the source of its migration after the cutover. A group delivers one batch at a time, so
 * the writes of each item are in order. Changes that came from the source are not sent back.
 */
final class ReverseConsumer implements ChangeConsumer {
    private static final int CHANGES_MAX = 250;

    /** One BatchWriteItem request, so that a throttled source does not receive the same writes again and again. */
    private static final int RETRY_CHANGES_MAX = 25;

    /** The writes of a batch: the last state of each item. */
    record Writes(List<Item> puts, List<Item> deletedKeys) {}

    private final Table table;
    private final Supplier<SourceTable> source;
    private volatile boolean isChecked;

    /** {@code source} supplies a client that the caller keeps open. */
    ReverseConsumer(Table table, Supplier<SourceTable> source) {
        this.table = table;
        this.source = source;
    }

    @Override
    public String capture() {
        return table.migration().reverseCapture();
    }

    @Override
    public String kind() {
        return "migration";
    }

    @Override
    public String name() {
        return table.migration().spec().source().tableName();
    }

    @Override
    public int changesMax() {
        return CHANGES_MAX;
    }

    @Override
    public CompletionStage<Position> deliver(ChangeBatch batch) {
        return CompletableFuture.supplyAsync(() -> write(batch), Thread::startVirtualThread);
    }

    private Position write(ChangeBatch batch) {
        Writes writes = writes(batch.changes(), ItemKeys.of(table));
        try {
            if (!isChecked) {
                SourceCheck.check(table, source.get().describe(), null);
                isChecked = true;
            }
            source.get().write(writes.puts(), writes.deletedKeys());
            return batch.upTo();
        } catch (SourceException | MigrationException failure) {
            throw new NotDeliveredException(
                    failure.getMessage(),
                    new NotDeliveredException.Again(
                            Backoff.pauseMillis(batch.failures()), RETRY_CHANGES_MAX, batch.failures() + 1));
        }
    }

    static Writes writes(List<Change> changes, ItemKeys keys) {
        Map<Bytes, Change> last = new LinkedHashMap<>();
        changes.stream()
                .filter(change -> change.cause() == Change.Cause.CLIENT || change.cause() == Change.Cause.EXPIRY)
                .forEach(change -> last.put(new KeyCodec.Key(change.hash(), change.key()).position(), change));
        Writes writes = new Writes(new ArrayList<>(), new ArrayList<>());
        last.forEach((position, change) -> {
            if (change.kind() == Change.Kind.REMOVE) {
                writes.deletedKeys().add(keys.key(position));
            } else {
                writes.puts().add(ItemCodec.decode(change.newItem().array()));
            }
        });
        return writes;
    }

    /** Equal as long as the same changes go to the same address. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ReverseConsumer that
                && table.id().equals(that.table.id())
                && capture().equals(that.capture())
                && table.migration()
                        .spec()
                        .source()
                        .equals(that.table.migration().spec().source());
    }

    @Override
    public int hashCode() {
        return capture().hashCode();
    }
}
