package dev.tepui.storage.group.store.rocksdb;

/**
 * The memory and disk limits of the store.
 *
 * <p>{@code cacheBytes} is the size of one LRU cache for data, index and filter blocks. A flush begins when the
 * unflushed writes of all families reach {@code writeBufferBytes}. They are charged to the cache, so {@code cacheBytes}
 * bounds both. Once the files reach {@code diskBytesMax}, flushes fail as if the disk were full; 0 means no limit.
 * {@code reserveBytes} is the free space that compactions can rely on; 0 means plenty. Up to {@code compactions} run at
 * a time.
 */
public record StoreLimits(
        long cacheBytes, long writeBufferBytes, long diskBytesMax, long reserveBytes, int compactions) {
    private static final long FILE_MIN_BYTES = 1L << 20;

    /** RocksDB's default. */
    private static final long FILE_MAX_BYTES = 64L << 20;

    private static final int FILES_PER_RESERVE = 16;
    /** A Query reads each file of level 0, and with fewer the next level is rewritten more often. */
    private static final int LEVEL_0_FILES = 6;

    /** RocksDB's default for the files of level 0, and for those of the first level. */
    private static final int SMALL_LEVEL_FILES = 4;

    /** The ratio of two levels. At RocksDB's default of 10, updates write a sixth more and take 5% less space. */
    static final int LEVEL_RATIO = 7;

    /** For a pod with 1 GiB of memory, most of it the Java heap and the page cache. */
    public static final StoreLimits ONE_GIBIBYTE_POD = new StoreLimits(192L << 20, 64L << 20, 0);

    /** Creates limits that assume plenty of free space for one compaction at a time. */
    public StoreLimits(long cacheBytes, long writeBufferBytes, long diskBytesMax) {
        this(cacheBytes, writeBufferBytes, diskBytesMax, 0, 1);
    }

    /** The part of such a cache that index and filter blocks may use. */
    public static long indexCapacityBytes(long cacheBytes, long writeBufferBytes) {
        return (long) (RocksTuning.HIGH_PRIORITY_SHARE * (cacheBytes - writeBufferBytes));
    }

    /** The target size of a file. Small volumes get small files, so that their compactions fit into the reserve. */
    long fileBytes() {
        return reserveBytes == 0
                ? FILE_MAX_BYTES
                : Math.clamp(reserveBytes / FILES_PER_RESERVE, FILE_MIN_BYTES, FILE_MAX_BYTES);
    }

    /** The size at which one family's memtable is flushed. */
    long memtableBytes() {
        return Math.clamp(writeBufferBytes / 2, RocksTuning.ARENA_BLOCK_BYTES, 2 * fileBytes());
    }

    /** Level 0 and the first level are compacted together, which must fit into three quarters of the reserve. */
    private boolean hasRoomForLargeLevels() {
        return reserveBytes == 0 || 2 * LEVEL_0_FILES * memtableBytes() <= reserveBytes / 4 * 3;
    }

    /** The number of files at which level 0 is compacted. */
    int level0Files() {
        return hasRoomForLargeLevels() ? LEVEL_0_FILES : SMALL_LEVEL_FILES;
    }

    /** The size of the first level. */
    long baseLevelBytes() {
        return hasRoomForLargeLevels()
                ? LEVEL_0_FILES * Math.max(memtableBytes(), FILE_MIN_BYTES)
                : SMALL_LEVEL_FILES * fileBytes();
    }

    /** What RocksDB estimates for the compactions that a full level 0 causes in a family of this size. */
    double cycleBytes(long familyBytes) {
        double lowerLevels = Math.log(Math.max(1.0, (double) familyBytes / baseLevelBytes())) / Math.log(LEVEL_RATIO);
        return Math.max(baseLevelBytes(), level0Files() * memtableBytes()) * (2 + (1 + LEVEL_RATIO) * lowerLevels);
    }

    /** Checks the relation of the limits. */
    public StoreLimits {
        if (writeBufferBytes <= 0 || cacheBytes < writeBufferBytes) {
            throw new IllegalArgumentException("the cache must be at least as large as the write buffers: cacheBytes="
                    + cacheBytes + " writeBufferBytes=" + writeBufferBytes);
        }
        if (diskBytesMax < 0) {
            throw new IllegalArgumentException("diskBytesMax=" + diskBytesMax);
        }
    }
}
