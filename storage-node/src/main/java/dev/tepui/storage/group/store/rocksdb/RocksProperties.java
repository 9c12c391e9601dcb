package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteStalls;
import java.util.LinkedHashMap;
import java.util.Map;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Reads the sizes and counters of a store's database. Thread-safe. */
record RocksProperties(RocksDB database, Map<Family, ColumnFamilyHandle> families, Cache cache, NativeCallGate gate) {
    private interface Read<T> {
        T run() throws RocksDBException;
    }

    Map<String, Long> memoryBytes() {
        return read(() -> {
            Map<String, Long> result = new LinkedHashMap<>();
            result.put("block_cache", cache.getUsage());
            result.put("block_cache_pinned", cache.getPinnedUsage());
            result.put("memtables", database.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"));
            result.put("table_readers", database.getAggregatedLongProperty("rocksdb.estimate-table-readers-mem"));
            return result;
        });
    }

    WriteStalls writeStalls() {
        return read(() -> new WriteStalls(
                Long.parseLong(database.getMapProperty("rocksdb.dbstats").get("db.user_write_stall_micros")),
                database.getLongProperty("rocksdb.is-write-stopped") != 0,
                database.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes")));
    }

    long indexBytes() {
        return read(() -> {
            long bytes = 0;
            for (ColumnFamilyHandle family : families.values()) {
                Map<String, String> sums = database.getMapProperty(family, "rocksdb.aggregated-table-properties");
                bytes += Long.parseLong(sums.get("index_size")) + Long.parseLong(sums.get("filter_size"));
            }
            return bytes;
        });
    }

    long diskBytes(Family family) {
        return read(() -> database.getLongProperty(families.get(family), "rocksdb.total-sst-files-size"));
    }

    boolean hasSnapshotBefore(long sequence) {
        long oldest = read(() -> database.getLongProperty("rocksdb.oldest-snapshot-sequence"));
        return oldest != 0 && oldest < sequence;
    }

    long latestSequence() {
        return read(database::getLatestSequenceNumber);
    }

    SstFiles files(Family family) {
        return read(() -> SstFiles.of(family, database.getColumnFamilyMetaData(families.get(family))));
    }

    private <T> T read(Read<T> read) {
        gate.enter();
        try {
            return read.run();
        } catch (RocksDBException e) {
            throw new StoreException("reading properties of the database failed: " + e.getMessage(), e);
        } finally {
            gate.leave();
        }
    }
}
