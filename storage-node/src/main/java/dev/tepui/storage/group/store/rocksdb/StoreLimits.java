package dev.tepui.storage.group.store.rocksdb;

/**
 * The memory and disk limits of the store.
 *
 * <p>{@code cacheBytes} is the size of one LRU cache for data, index and filter blocks. {@code writeBufferBytes} limits
 * the unflushed writes of all families together. It is charged to the cache, so {@code cacheBytes} bounds both. Once
 * the files reach {@code diskBytesMax}, flushes fail as if the disk were full; 0 means no limit. {@code reserveBytes}
 * is the free space that compactions can rely on; 0 means plenty. Up to {@code compactions} run at a time.
 */
public record StoreLimits(
        long cacheBytes, long writeBufferBytes, long diskBytesMax, long reserveBytes, int compactions) {
    private static final long FILE_MIN_BYTES = 1L << 20;

    /** RocksDB's default. */
    private static final long FILE_MAX_BYTES = 64L << 20;

    private static final int FILES_PER_RESERVE = 16;
    /** For a pod with 1 GiB of memory, most of it the Java heap and the page cache. */
    public static final StoreLimits ONE_GIBIBYTE_POD = new StoreLimits(192L << 20, 64L << 20, 0);

    /** Creates limits that assume plenty of free space for one compaction at a time. */
    public StoreLimits(long cacheBytes, long writeBufferBytes, long diskBytesMax) {
        this(cacheBytes, writeBufferBytes, diskBytesMax, 0, 1);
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
