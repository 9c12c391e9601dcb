package dev.tepui.storage.feature.dax.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.encoding.KeyCodec;
import java.util.concurrent.ConcurrentMap;

/** Maps writes to the cached reads that they outdate. A watch exists only while a read refers to it. Thread-safe. */
final class Watches {
    /** Fires once, at the first reported write in its scope. */
    static final class Watch {
        private volatile boolean hasFired;
    }

    /** The watches of which at least one fires when the result of a read may have changed. */
    record OfRead(Watch items, Watch table, Watch group) {
        boolean hasFired() {
            return items.hasFired || table.hasFired || group.hasFired;
        }
    }

    private enum Kind {
        /** Unknown items of a group have changed. */
        GROUP,
        /** Unknown items of a table have changed. */
        TABLE,
        /** Any item of a table has changed. */
        SCAN,
        PARTITION,
        ITEM
    }

    private record Scope(Kind kind, long number) {}

    private final ConcurrentMap<Scope, Watch> watches = Caffeine.newBuilder()
            .weakValues()
            .executor(Runnable::run)
            .<Scope, Watch>build()
            .asMap();

    /** Sets the watches of a GetItem or GetRange. */
    OfRead watch(int group, Read read) {
        return switch (read) {
            case Read.GetItem(var key) -> watch(group, key.table(), new Scope(Kind.ITEM, WrittenKeys.fingerprint(key)));
            case Read.GetRange range -> watch(group, range.table(), scopeOf(range));
            default ->
                throw new IllegalArgumentException(
                        "cannot watch a " + read.getClass().getSimpleName());
        };
    }

    private static Scope scopeOf(Read.GetRange range) {
        int hash = KeyCodec.hashOf(range.from());
        return range.to() != null && KeyCodec.hashOf(range.to()) == hash
                ? new Scope(Kind.PARTITION, WrittenKeys.partition(range.table(), hash))
                : new Scope(Kind.SCAN, range.table());
    }

    private OfRead watch(int group, int table, Scope scope) {
        return new OfRead(watch(scope), watch(new Scope(Kind.TABLE, table)), watch(new Scope(Kind.GROUP, group)));
    }

    private Watch watch(Scope scope) {
        return watches.computeIfAbsent(scope, absent -> new Watch());
    }

    /** Fires the watches of what a group has reported. */
    void fire(int group, WrittenKeys written) {
        if (!written.isComplete()) {
            fire(Kind.GROUP, group);
        }
        written.tables().forEach(table -> fire(Kind.TABLE, table));
        written.fingerprints().forEach(this::fire);
    }

    /** Fires the watches of an item and of its entries in local secondary indexes. */
    void fire(ItemWrite write) {
        fire(WrittenKeys.fingerprint(write.key()));
        if (write.indexes() != null) {
            write.indexes().indexes().forEach(index -> {
                fire(
                        Kind.PARTITION,
                        WrittenKeys.partition(index.number(), write.key().hash()));
                fire(Kind.SCAN, index.number());
            });
        }
    }

    private void fire(long fingerprint) {
        fire(Kind.ITEM, fingerprint);
        fire(Kind.PARTITION, WrittenKeys.partitionOf(fingerprint));
        fire(Kind.SCAN, WrittenKeys.tableOf(fingerprint));
    }

    /** Atomic, so a thread that finds no watch knows that the previous one has fired. */
    private void fire(Kind kind, long number) {
        watches.computeIfPresent(new Scope(kind, number), (scope, watch) -> {
            watch.hasFired = true;
            return null;
        });
    }
}
