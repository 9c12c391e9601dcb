package dev.tepui.storage.group.consensus.raft.log;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksObject;
import org.rocksdb.WALRecoveryMode;

/** The RocksDB settings of a {@link LogStore}. Owns their native objects, so close it after the database. */
public final class LogOptions implements AutoCloseable {
    /** The file format, pinned regardless of the RocksDB version. On disk: the previous release can read it too. */
    private static final int FILE_FORMAT = 7;

    /** Shorter entries are stored inline, because a blob reference would hardly be shorter. */
    private static final int BLOB_MIN_BYTES = 64;

    /** Number of flushes after which keys are compacted even without a purge. */
    private static final int FLUSHES_MAX = 64;

    private static final long CACHE_BYTES = 8L << 20;
    static final long WRITE_BUFFER_BYTES = 16L << 20;

    /** All families, those being flushed included. */
    private static final long WRITE_BUFFERS_BYTES = 2 * WRITE_BUFFER_BYTES;

    /** Memory outside the Java heap that the log is built to stay below. */
    public static final long MEMORY_BYTES = CACHE_BYTES + WRITE_BUFFERS_BYTES;

    private final List<RocksObject> owned = new ArrayList<>();
    private final LRUCache cache = own(new LRUCache(CACHE_BYTES));

    /** Closes the object together with these options. */
    <T extends RocksObject> T own(T object) {
        owned.add(object);
        return object;
    }

    /**
     * Returns the options for recovering RocksDB's write-ahead log. A torn tail is normal after a crash and was never
     * acknowledged; {@link LogInspection} has already checked for other corruption. Each log file records where the
     * previous one ended, because a truncated file would otherwise leave an undetected gap.
     */
    static DBOptions recoveryOptions(WALRecoveryMode mode) {
        Properties byName = new Properties();
        byName.setProperty("track_and_verify_wals", "true"); // Java has no setter for it.
        // A damaged manifest is rewritten from memory.
        byName.setProperty("verify_manifest_content_on_close", "true");
        return DBOptions.getDBOptionsFromProps(byName).setWalRecoveryMode(mode);
    }

    DBOptions databaseOptions(LogStatistics statistics) {
        DBOptions options = own(recoveryOptions(WALRecoveryMode.PointInTimeRecovery));
        options.setCreateIfMissing(true);
        options.setCreateMissingColumnFamilies(true);
        // Keeps the stored state a consistent prefix of all writes, whichever family was flushed.
        options.setAtomicFlush(true);
        options.setMaxBackgroundJobs(2);
        // A flush is written back in steps, so that its fsync does not delay those of the log.
        options.setBytesPerSync(256 << 10).setStrictBytesPerSync(true);
        options.setDbWriteBufferSize(WRITE_BUFFERS_BYTES);
        options.setStatistics(statistics.counters());
        options.setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
        options.setKeepLogFileNum(2);
        options.setMaxLogFileSize(4L << 20);
        options.setStatsDumpPeriodSec(0);
        options.setStatsPersistPeriodSec(0);
        return options;
    }

    /** Returns the families in the order of {@link LogStore.Part}. */
    List<ColumnFamilyDescriptor> families() {
        ColumnFamilyOptions small = familyOptions();
        return List.of(
                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, entryOptions()),
                new ColumnFamilyDescriptor("configuration".getBytes(StandardCharsets.UTF_8), small),
                new ColumnFamilyDescriptor("meta".getBytes(StandardCharsets.UTF_8), small));
    }

    ColumnFamilyOptions familyOptions() {
        BlockBasedTableConfig table = new BlockBasedTableConfig()
                .setFormatVersion(FILE_FORMAT)
                .setBlockCache(cache)
                .setCacheIndexAndFilterBlocks(true);
        return own(new ColumnFamilyOptions())
                .setTableFormatConfig(table)
                .setWriteBufferSize(WRITE_BUFFER_BYTES)
                // Entries are read again only by a member that lags: not worth compressing twice on every node.
                .setCompressionType(CompressionType.NO_COMPRESSION)
                .setArenaBlockSize(256 * 1024);
    }

    /**
     * Entries are written once, to blob files. Compactions move only their keys, and old blob files are deleted whole.
     */
    ColumnFamilyOptions entryOptions() {
        return familyOptions()
                .setEnableBlobFiles(true)
                .setMinBlobSize(BLOB_MIN_BYTES)
                .setBlobFileSize(WRITE_BUFFER_BYTES)
                // Otherwise one entry of a quiet group would pin a file that busy groups have filled. A purge keeps the
                // entries since the previous purge, so it removes slightly less than the older half.
                .setEnableBlobGarbageCollection(true)
                .setBlobGarbageCollectionAgeCutoff(0.4)
                .setBlobCompactionReadaheadSize(256 << 10)
                // Compaction pays off only after a purge; see LogStore.dropPurged.
                .setLevel0FileNumCompactionTrigger(FLUSHES_MAX)
                .setLevel0SlowdownWritesTrigger(2 * FLUSHES_MAX)
                .setLevel0StopWritesTrigger(4 * FLUSHES_MAX);
    }

    @Override
    public void close() {
        owned.reversed().forEach(RocksObject::close);
    }
}
