package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.StoreException;
import java.util.Collection;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Implements {@link Compactions} with RocksDB's rate limiter. */
record RocksCompactions(
        RocksDB database,
        Collection<ColumnFamilyHandle> families,
        RateLimiter limiter,
        NativeCallGate gate,
        StoreLimits limits)
        implements Compactions {
    /** RocksDB compacts level 0 from four files, and slows writes down from twenty. */
    private static final int LEVEL_0_USUAL_FILES = 4;

    private static final int LEVEL_0_URGENT_FILES = 16;

    /** Far below the backlog at which RocksDB slows writes down, because it also occupies the disk. */
    private static final int URGENT_PENDING_FILES = 64;

    @Override
    public Backlog backlog() {
        gate.enter();
        try {
            long files = 0;
            for (ColumnFamilyHandle family : families) {
                files = Math.max(files, Long.parseLong(database.getProperty(family, "rocksdb.num-files-at-level0")));
            }
            double level0 = (double) (files - LEVEL_0_USUAL_FILES) / (LEVEL_0_URGENT_FILES - LEVEL_0_USUAL_FILES);
            double pending =
                    (double) sum("estimate-pending-compaction-bytes") / (URGENT_PENDING_FILES * limits.fileBytes());
            boolean isFlushing = sum("num-immutable-mem-table") > 0;
            // Writes stall if the next memtable fills up before the flush ends.
            double memtable = isFlushing ? 2.0 * sum("cur-size-active-mem-table") / limits.memtableBytes() : 0;
            return new Backlog(isFlushing, Math.clamp(Math.max(Math.max(level0, pending), memtable), 0, 1));
        } catch (RocksDBException e) {
            throw new StoreException("reading properties of the database failed: " + e.getMessage(), e);
        } finally {
            gate.leave();
        }
    }

    private long sum(String property) throws RocksDBException {
        return database.getAggregatedLongProperty("rocksdb." + property);
    }

    @Override
    public long writtenBytes() {
        gate.enter();
        try {
            return limiter.getTotalBytesThrough();
        } finally {
            gate.leave();
        }
    }

    @Override
    public void limit(long bytesPerSecond) {
        gate.enter();
        try {
            limiter.setBytesPerSecond(bytesPerSecond);
        } finally {
            gate.leave();
        }
    }
}
