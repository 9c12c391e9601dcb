package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Family;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.Env;
import org.rocksdb.EnvOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;
import org.rocksdb.WriteBufferManager;

/**
 * The RocksDB options, tuned first for bounded memory and second for point reads. Each setting documents its reason.
 */
final class RocksTuning {
    /** About 1 % false positives at 10 bits per key: nine of ten reads of an absent key touch no data block at all. */
    private static final double BLOOM_BITS_PER_KEY = 10;

    /** A cache miss reads one block. Most items are small, so larger blocks would read unneeded data. */
    private static final long BLOCK_BYTES = 8 * 1024;

    /**
     * The SST format version, pinned so that a RocksDB upgrade does not change it implicitly. Members of two releases
     * exchange files, and the previous release must be able to read what this one writes. On disk: to raise it, follow
     * docs/decisions/upgrades.md.
     */
    private static final int FILE_FORMAT = 7;

    /**
     * The share of the cache that index and filter blocks may take, because every read needs them. Data gets the rest.
     */
    static final double HIGH_PRIORITY_SHARE = 0.9;

    /** Keys between two restart points store only their difference, which makes an index a quarter as large. */
    private static final int INDEX_RESTART_INTERVAL = 16;

    /** The largest request of a cloud volume. More at once would queue in front of the clients' requests. */
    static final long READ_AHEAD_BYTES = 256 << 10;

    /** A verification waits for each read, so with this size it takes less than half of a cloud volume's bandwidth. */
    private static final String VERIFYING_READ_BYTES = "64k";

    private static final int CACHE_SHARD_BITS_DEFAULT = -1;
    static final long ARENA_BLOCK_BYTES = 256 * 1024;
    private static final long SYNC_STEP_BYTES = 256 << 10;
    private static final long WRITE_STEP_BYTES = 128 << 10;
    private static final long REFILL_MICROS = 10_000;

    /** RocksDB's default. */
    private static final long DELAYED_BYTES_PER_SECOND = 16 << 20;

    /** The share of a family's memtable; enough for 16 bits per key with 100-byte entries. */
    private static final double MEMORY_BLOOM_SHARE = 0.02;

    /**
     * RocksDB delays all writes from this backlog on, in the cycles of {@link Compactions.Backlog}. Leaders throttle
     * much earlier, so only a follower on a slower volume gets there.
     */
    private static final int DELAY_CYCLES = 7;

    private static final long FAMILY_MAX_BYTES = 4L << 40;

    /** RocksDB's default. */
    private static final int COMPACTION_MAX_FILES = 25;

    private RocksTuning() {}

    /** A compaction needs as much free space as it writes, so all together may take half of the volume's reserve. */
    private static long compactionMaxBytes(StoreLimits limits) {
        long usual = COMPACTION_MAX_FILES * limits.fileBytes();
        return limits.reserveBytes() == 0
                ? usual
                : Math.clamp(limits.reserveBytes() / 2 / limits.compactions(), limits.fileBytes(), usual);
    }

    /** The size of the largest range that a scan adds to the block cache. */
    static long cachedScanMaxBytes(StoreLimits limits) {
        return limits.cacheBytes() / 8;
    }

    /** The last read of a page exceeds it by half of this on average. */
    static long readAheadBytes(long pageBytes) {
        return Math.min(READ_AHEAD_BYTES, pageBytes / 4);
    }

    static Cache cache(StoreLimits limits, NativeHandles handles) {
        return handles.own(new LRUCache(limits.cacheBytes(), CACHE_SHARD_BITS_DEFAULT, false, HIGH_PRIORITY_SHARE));
    }

    /** Initially unlimited. The short period keeps each burst of a limited compaction short. */
    static RateLimiter limiter(NativeHandles handles) {
        return handles.own(new RateLimiter(
                Compactions.UNLIMITED, REFILL_MICROS, RateLimiter.DEFAULT_FAIRNESS, RateLimiterMode.ALL_IO));
    }

    static DBOptions database(StoreLimits limits, Cache cache, RateLimiter limiter, NativeHandles handles)
            throws RocksDBException {
        Properties byName = new Properties();
        // A damaged manifest is rewritten from memory. Java has no setter for it.
        byName.setProperty("verify_manifest_content_on_close", "true");
        DBOptions options = handles.own(DBOptions.getDBOptionsFromProps(byName));
        options.setCreateIfMissing(true);
        options.setCreateMissingColumnFamilies(true);
        // Without a write-ahead log, flushing families one by one could leave a state that never existed.
        options.setAtomicFlush(true);
        options.setWriteBufferManager(handles.own(new WriteBufferManager(limits.writeBufferBytes(), cache)));
        SstFileManager files = handles.own(new SstFileManager(Env.getDefault()));
        if (limits.diskBytesMax() > 0) {
            files.setMaxAllowedSpaceUsage(limits.diskBytesMax());
        }
        options.setSstFileManager(files);
        // RocksDB reserves one job for flushes.
        options.setMaxBackgroundJobs(1 + limits.compactions());
        options.setAvoidUnnecessaryBlockingIO(true);
        // Writes back in small steps, so that the fsync at the end of a file does not stall the log's fsyncs.
        options.setBytesPerSync(SYNC_STEP_BYTES).setStrictBytesPerSync(true);
        options.setRateLimiter(limiter).setCompactionReadaheadSize(READ_AHEAD_BYTES);
        // A compaction computes without a pause until it has filled this buffer.
        options.setWritableFileMaxBufferSize(WRITE_STEP_BYTES);
        // Otherwise RocksDB would derive it from the limiter's initial rate.
        options.setDelayedWriteRate(DELAYED_BYTES_PER_SECOND);
        options.setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
        options.setKeepLogFileNum(2);
        options.setMaxLogFileSize(4L << 20);
        options.setStatsDumpPeriodSec(0);
        options.setStatsPersistPeriodSec(0);
        return options;
    }

    /** RocksDB's default family, which stays empty, and then each {@link Family} in order. */
    static List<ColumnFamilyDescriptor> families(StoreLimits limits, Cache cache, NativeHandles handles) {
        ColumnFamilyOptions usual = family(limits, cache, handles);
        ColumnFamilyOptions ofNewKeys = familyOfNewKeys(limits, cache, handles);
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, usual));
        for (Family family : Family.values()) {
            boolean takesNewKeys = family == Family.ITEMS || family == Family.REQUESTS || family == Family.TRANSACTIONS;
            descriptors.add(new ColumnFamilyDescriptor(
                    family.diskName().getBytes(StandardCharsets.UTF_8), takesNewKeys ? ofNewKeys : usual));
        }
        return descriptors;
    }

    static ColumnFamilyOptions family(StoreLimits limits, Cache cache, NativeHandles handles) {
        // Indexes and filters are held in the block cache, so they count towards the memory limit.
        BlockBasedTableConfig table = layout(handles)
                .setBlockCache(cache)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinTopLevelIndexAndFilter(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
        return handles.own(new ColumnFamilyOptions())
                .setTableFormatConfig(table)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setWriteBufferSize(limits.memtableBytes())
                // A purge of the Raft log flushes at any time, and must not stop writes if another flush is running.
                .setMaxWriteBufferNumber(3)
                .setTargetFileSizeBase(limits.fileBytes())
                .setMaxBytesForLevelBase(limits.baseLevelBytes())
                .setMaxBytesForLevelMultiplier(StoreLimits.LEVEL_RATIO)
                .setLevel0FileNumCompactionTrigger(limits.level0Files())
                .setLevel0SlowdownWritesTrigger(DELAY_CYCLES * limits.level0Files())
                .setSoftPendingCompactionBytesLimit((long) (DELAY_CYCLES * limits.cycleBytes(FAMILY_MAX_BYTES)))
                // The delay grows with the backlog, so writes need not stop.
                .setLevel0StopWritesTrigger(Integer.MAX_VALUE)
                .setHardPendingCompactionBytesLimit(0)
                .setMaxCompactionBytes(compactionMaxBytes(limits))
                // Most families stay tiny, so the default arena block of 1 MiB each would be mostly unused.
                .setArenaBlockSize(ARENA_BLOCK_BYTES);
    }

    /**
     * Options for a family in which each write looks up keys that are usually absent: new items, tokens, and requests
     * that were not retried. Most of that lookup happens in the memtable, where a Bloom filter saves a tenth of the
     * time to apply a write.
     */
    private static ColumnFamilyOptions familyOfNewKeys(StoreLimits limits, Cache cache, NativeHandles handles) {
        return family(limits, cache, handles)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(MEMORY_BLOOM_SHARE);
    }

    /** Writes an exported file back in small steps, like the store's own files. */
    static EnvOptions exportedWrites(NativeHandles handles) {
        return handles.own(new EnvOptions()).setBytesPerSync(SYNC_STEP_BYTES);
    }

    /** For files that are written to be ingested elsewhere: same blocks and filters, no cache. */
    static Options exportedFile(NativeHandles handles) {
        return handles.own(new Options())
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(layout(handles).setNoBlockCache(true));
    }

    /** For checking a file outside a database. */
    static Options verifiedFile(NativeHandles handles) {
        Properties byName = new Properties();
        // Java has no setter for it.
        byName.setProperty(
                "block_based_table_factory",
                "{no_block_cache=true;filter_policy=bloomfilter:" + BLOOM_BITS_PER_KEY + ";max_auto_readahead_size="
                        + VERIFYING_READ_BYTES + "}");
        return handles.own(new Options(
                handles.own(new DBOptions()),
                handles.own(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(byName))));
    }

    /** Indexes and filters are partitioned, so that a cache miss reads only a few KiB of them. */
    private static BlockBasedTableConfig layout(NativeHandles handles) {
        return new BlockBasedTableConfig()
                .setFormatVersion(FILE_FORMAT)
                .setBlockSize(BLOCK_BYTES)
                .setFilterPolicy(handles.own(new BloomFilter(BLOOM_BITS_PER_KEY)))
                .setWholeKeyFiltering(true)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL)
                .setPartitionFilters(true)
                .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
                .setDataBlockHashTableUtilRatio(0.75);
    }
}
