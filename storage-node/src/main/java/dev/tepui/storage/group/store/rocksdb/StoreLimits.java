package dev.tepui.storage.group.store.rocksdb;

/**
 * What the store may take of the machine.
 *
 * <p>{@code cacheBytes} is one LRU cache for data, index and filter blocks. {@code writeBufferBytes} is what unflushed
 * writes of all families take together; it is charged to the cache, so the two do not add up: {@code cacheBytes} bounds
 * both. {@code diskBytesMax} makes flushes fail as if the disk were full once the files take that much; 0 means no
 * limit. {@code reserveBytes} is the free space that compactions can count on; 0 means plenty.
 */
public record StoreLimits(long cacheBytes, long writeBufferBytes, long diskBytesMax, long reserveBytes) {
    private static final long FILE_MIN_BYTES = 1L << 20;

    /** RocksDB's default. */
    private static final long FILE_MAX_BYTES = 64L << 20;

    private static final int FILES_PER_RESERVE = 16;
    /** For a pod with 1 GiB of memory, most of it the Java heap and the page cache. */
    public static final StoreLimits ONE_GIBIBYTE_POD = new StoreLimits(192L << 20, 64L << 20, 0);

    /** With plenty of free space for compactions. */
    public StoreLimits(long cacheBytes, long writeBufferBytes, long diskBytesMax) {
        this(cacheBytes, writeBufferBytes, diskBytesMax, 0);
    }

    /** The target size of a file. Small volumes get small files, so that their compactions fit into the reserve. */
    long fileBytes() {
        return reserveBytes == 0
                ? FILE_MAX_BYTES
                : Math.clamp(reserveBytes / FILES_PER_RESERVE, FILE_MIN_BYTES, FILE_MAX_BYTES);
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
