package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps the statistics of tables in memory, because every read and write of an item checks them. A cached value is
 * always the database's current one. Thread-safe, provided that concurrent batches write different keys.
 */
final class StatisticsCache {
    /** The longer keys of the family belong to item collections, which are too many. */
    private static final int KEY_BYTES = 8;

    private static final int ENTRIES_MAX = 16_384;
    private static final byte[] ABSENT = new byte[0];

    private final Map<Long, byte[]> values = new ConcurrentHashMap<>();

    /** The number of batches in progress that change statistics. Guarded by this. */
    private int writers;

    /** The number of such batches that have begun. Guarded by this. */
    private long writes;

    static boolean covers(Family family, byte[] key) {
        return family == Family.STATISTICS && key.length == KEY_BYTES;
    }

    /** Returns a covered key's value. Otherwise loads it, and caches it unless it is {@link Store#NOT_IN_MEMORY}. */
    byte[] get(byte[] key, Supplier<byte[]> load) {
        byte[] cached = values.get(number(key));
        if (cached != null) {
            return cached == ABSENT ? null : cached.clone();
        }
        long before = quietWrites();
        byte[] loaded = load.get();
        synchronized (this) {
            if (before == writes && loaded != Store.NOT_IN_MEMORY) {
                put(key, loaded);
            }
        }
        return loaded;
    }

    private synchronized long quietWrites() {
        return writers == 0 ? writes : -1;
    }

    /** Runs a write. Readers use the database for its keys meanwhile, so they see the batch atomically. */
    void write(WriteBatch batch, Runnable write) {
        List<WriteBatch.Change> changes = new ArrayList<>();
        for (WriteBatch.Change change : batch.changes()) {
            if (affects(change)) {
                changes.add(change);
            }
        }
        if (changes.isEmpty()) {
            write.run();
            return;
        }
        begin(() -> changes.forEach(this::evict));
        List<WriteBatch.Change> written = List.of();
        try {
            write.run();
            written = changes;
        } finally {
            end(written);
        }
    }

    /** Runs a write that may change any key. */
    void writeAny(Runnable write) {
        begin(values::clear);
        try {
            write.run();
        } finally {
            end(List.of());
        }
    }

    private static boolean affects(WriteBatch.Change change) {
        return switch (change) {
            case WriteBatch.Put put -> covers(put.family(), put.key());
            case WriteBatch.Delete delete -> covers(delete.family(), delete.key());
            case WriteBatch.DeleteRange range -> range.family() == Family.STATISTICS;
        };
    }

    private synchronized void begin(Runnable eviction) {
        writers++;
        writes++;
        eviction.run();
    }

    private void evict(WriteBatch.Change change) {
        switch (change) {
            case WriteBatch.Put put -> values.remove(number(put.key()));
            case WriteBatch.Delete delete -> values.remove(number(delete.key()));
            case WriteBatch.DeleteRange range -> values.clear();
        }
    }

    /** Caches new values only if no change of the batch could have superseded them. */
    private synchronized void end(List<WriteBatch.Change> written) {
        writers--;
        if (written.size() == 1 && written.getFirst() instanceof WriteBatch.Put put) {
            put(put.key(), put.value());
        }
    }

    private void put(byte[] key, byte[] valueOrNull) {
        if (values.size() >= ENTRIES_MAX) {
            values.clear();
        }
        values.put(number(key), valueOrNull == null ? ABSENT : valueOrNull.clone());
    }

    private static Long number(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }
}
