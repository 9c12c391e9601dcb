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
    @Override
    public Backlog backlog() {
        gate.enter();
        try {
            double cycles = 0;
            long flushing = 0;
            for (ColumnFamilyHandle family : families) {
                flushing = Math.max(flushing, database.getLongProperty(family, "rocksdb.num-immutable-mem-table"));
                cycles = Math.max(cycles, cyclesOf(family));
            }
            // Writes stall if the next two memtables fill up before the flush ends.
            double urgency =
                    flushing == 0 ? 0 : flushing - 1 + 2.0 * sum("cur-size-active-mem-table") / limits.memtableBytes();
            return new Backlog(flushing > 0, Math.min(urgency, 1), cycles);
        } catch (RocksDBException e) {
            throw new StoreException("reading properties of the database failed: " + e.getMessage(), e);
        } finally {
            gate.leave();
        }
    }

    /** A family with a damaged file is not compacted, so slower writes would not help it. */
    private double cyclesOf(ColumnFamilyHandle family) throws RocksDBException {
        double level0 =
                Double.parseDouble(database.getProperty(family, "rocksdb.num-files-at-level0")) / limits.level0Files();
        double pending = database.getLongProperty(family, "rocksdb.estimate-pending-compaction-bytes");
        double cycles = pending == 0
                ? level0
                : Math.max(
                        level0,
                        pending / limits.cycleBytes(database.getLongProperty(family, "rocksdb.live-sst-files-size")));
        return cycles > 1 && database.getOptions(family).disableAutoCompactions() ? 0 : cycles;
    }

    private long sum(String property) throws RocksDBException {
        return database.getAggregatedLongProperty("rocksdb." + property);
    }

    @Override
    public long transferredBytes() {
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
