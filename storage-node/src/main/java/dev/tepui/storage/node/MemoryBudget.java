package dev.tepui.storage.node;

import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.group.store.rocksdb.StoreLimits;
import java.util.Optional;

/**
 * The memory budget of a node. {@code jvm.options} gives the heap a quarter and fixes the limits of the JVM's own
 * areas. Vectors get 5% unless configured otherwise. The remaining memory of a larger pod goes to the store's block
 * cache, which speeds up reads.
 *
 * <pre>
 * MiB of 1,024   limited by
 *   256          heap                   -XX:MaxRAMPercentage
 *    64          request buffers        -Dio.netty.maxDirectMemory
 *    96          metaspace              -XX:MaxMetaspaceSize
 *    64          compiled code          -XX:ReservedCodeCacheSize
 *    32          stacks                 128 threads; about a quarter of each reserved 1 MiB is touched
 *    40          Raft log               cache and write buffers of the log store
 *    51          vectors                VectorMemory; 5% of the total
 *   269          store                  block cache, unflushed writes are charged to it
 *   152          everything else        libraries, GC tables, allocator overhead, page cache
 * </pre>
 *
 * @param totalBytes the total memory of the process
 * @param fixedBytes everything except vectors and the store
 * @param vectorBytes the off-heap memory for vector search
 * @param storeCacheBytes the store's block cache; unflushed writes are charged to it
 * @param writeBufferBytes the limit on the store's unflushed writes
 */
public record MemoryBudget(
        long totalBytes, long fixedBytes, long vectorBytes, long storeCacheBytes, long writeBufferBytes) {
    /** The default share of the total memory for vectors, in percent. */
    static final int VECTOR_PERCENT = 5;

    /** The maximum share for vectors: the heap takes a quarter, and the store also needs memory. */
    static final int VECTOR_PERCENT_MAX = 60;

    /** The limits in {@code jvm.options}; a test checks that they match. */
    static final long DIRECT_BYTES = 64L << 20;

    static final long METASPACE_BYTES = 96L << 20;
    static final long CODE_BYTES = 64L << 20;

    static final long STACKS_BYTES = 32L << 20;
    static final long REST_BYTES = 152L << 20;

    private static final long GIBIBYTE = 1L << 30;
    private static final long STORE_MIN_BYTES = 64L << 20;
    private static final long WRITE_BUFFER_MAX_BYTES = 256L << 20;

    /** Computes the budget for {@code totalBytes} with this JVM's heap limit; see {@link #of}. */
    static MemoryBudget ofThisProcess(long totalBytes, long raftLogBytes, int vectorPercent) {
        return of(totalBytes, heapOfThisProcess(totalBytes), raftLogBytes, vectorPercent);
    }

    /** Returns the maximum heap size of this process, given {@code totalBytes} in total. */
    static long heapOfThisProcess(long totalBytes) {
        // This excludes one of the two survivor spaces, which is a twentieth of the heap with the ratios in
        // jvm.options.
        long usable = Runtime.getRuntime().maxMemory();
        return heapBytes(totalBytes, usable + usable / 19);
    }

    /**
     * Returns the expected heap size for a JVM heap limit. Without a container limit, the JVM allows a quarter of the
     * machine's memory, which the heap never needs.
     */
    static long heapBytes(long totalBytes, long allowedBytes) {
        return allowedBytes < totalBytes ? allowedBytes : totalBytes / 4;
    }

    /**
     * Computes the budget for {@code totalBytes}.
     *
     * @param heapBytes the maximum heap size
     * @param raftLogBytes the maximum off-heap memory of the Raft log
     * @param vectorPercent the share of the total for vectors; they get less if not enough is left
     */
    public static MemoryBudget of(long totalBytes, long heapBytes, long raftLogBytes, int vectorPercent) {
        long fixed = heapBytes + DIRECT_BYTES + METASPACE_BYTES + CODE_BYTES + STACKS_BYTES + raftLogBytes + REST_BYTES;
        // With a smaller pod or a heap size other than that in jvm.options, still start, with a small cache and few
        // vectors.
        long left = Math.max(percent(totalBytes, VECTOR_PERCENT), totalBytes - fixed - STORE_MIN_BYTES);
        long vectors = Math.min(percent(totalBytes, vectorPercent), left);
        long store = Math.max(STORE_MIN_BYTES, totalBytes - fixed - vectors);
        return new MemoryBudget(totalBytes, fixed, vectors, store, Math.min(WRITE_BUFFER_MAX_BYTES, store / 4));
    }

    private static long percent(long bytes, int percent) {
        return bytes / 100 * percent;
    }

    long indexCapacityBytes() {
        return StoreLimits.indexCapacityBytes(storeCacheBytes, writeBufferBytes);
    }

    /** Returns the least total, in whole GiB, at which index and filter blocks use at most 80% of their capacity. */
    long totalForIndexes(long indexBytes) {
        int vectorPercent = Math.clamp(Math.round(100.0 * vectorBytes / totalBytes), 0, VECTOR_PERCENT_MAX);
        long total = GIBIBYTE;
        while (0.8
                        * of(total, total / 4, RaftConsensus.LOG_MEMORY_BYTES, vectorPercent)
                                .indexCapacityBytes()
                < indexBytes) {
            total += GIBIBYTE;
        }
        return total;
    }

    /** Returns a warning for the administrator if the parts exceed the total. */
    Optional<String> warning() {
        long sum = fixedBytes + vectorBytes + storeCacheBytes;
        return sum <= totalBytes
                ? Optional.empty()
                : Optional.of("TEPUI_MEMORY_BYTES=" + totalBytes + " is less than the " + sum
                        + " bytes that the node can use under load");
    }
}
