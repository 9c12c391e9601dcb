package dev.tepui.storage.group.consensus.raft.log;

import java.util.Map;
import java.util.TreeMap;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/** Reads RocksDB's counters for a {@link LogStore}, which must be open during each call. */
record LogStatistics(Statistics counters) {
    long syncs() {
        return counters.getTickerCount(TickerType.WAL_FILE_SYNCED);
    }

    Map<String, Long> writtenBytes() {
        return new TreeMap<>(Map.of(
                "log", counters.getTickerCount(TickerType.WAL_FILE_BYTES),
                "flushes", counters.getTickerCount(TickerType.FLUSH_WRITE_BYTES),
                "compactions", counters.getTickerCount(TickerType.COMPACT_WRITE_BYTES),
                "blobs", counters.getTickerCount(TickerType.BLOB_DB_BLOB_FILE_BYTES_WRITTEN)));
    }
}
