package dev.tepui.storage.group.vector;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allocates and limits a member's memory for vectors, which all its groups share. Vectors are stored off-heap in blocks
 * of {@link #BLOCK_BYTES}. Freed blocks are reused and never returned to the operating system. A vector's on-heap data,
 * such as its key, counts {@value #HEAP_FACTOR} times. If the used share of the heap allowance is higher, that share of
 * the whole limit counts instead, so indexes of short vectors cannot fill the heap. Thread-safe.
 */
public final class VectorMemory {
    /** One block: 16 Ki numbers as floats and as bytes. */
    static final int BLOCK_BYTES = 80 << 10;

    /**
     * New vector indexes and HNSW indexes may fill the memory only up to this percentage, so that existing vectors keep
     * some room.
     */
    public static final int SPARE_PERCENT = 80;

    private static final Logger LOG = LoggerFactory.getLogger(VectorMemory.class);
    private static final int SLAB_BYTES = 16 * BLOCK_BYTES;
    private static final int HEAP_FACTOR = 3;

    /** Long-lived objects get half of the heap (jvm.options), and vectors share that half with other data. */
    private static final int HEAP_SHARE = 5;

    private final Deque<ByteBuffer> free = new ArrayDeque<>();

    /** The ratio of the total limit to the heap allowance, which converts heap bytes into counted bytes. */
    private final double heapFactor;

    private final int hnswRowsMin;

    private long blocks;
    private long heapBytes;
    private volatile long limitBytes;
    private volatile long usedBytes;

    /** Creates the allocator with a limit in bytes. 0 allows no vectors in memory. */
    public VectorMemory(long limitBytes) {
        this(limitBytes, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    /** Also limits the on-heap data to {@code heapLimitBytes}, which must not be 0. */
    VectorMemory(long limitBytes, long heapLimitBytes) {
        this(limitBytes, heapLimitBytes, HnswBuilder.ROWS_MIN);
    }

    /** Also specifies {@link #hnswRowsMin}. */
    VectorMemory(long limitBytes, long heapLimitBytes, int hnswRowsMin) {
        this.limitBytes = limitBytes;
        this.heapFactor = (double) limitBytes / heapLimitBytes;
        this.hnswRowsMin = hnswRowsMin;
    }

    /** The smallest number of vectors for which an HNSW index is worth its memory. */
    int hnswRowsMin() {
        return hnswRowsMin;
    }

    /** The off-heap size of a vector: its floats and its {@link QuantizedVector}. */
    public static int bytesOf(int dimensions) {
        return dimensions * (QuantizedVector.helps(dimensions) ? Float.BYTES + Byte.BYTES : Float.BYTES);
    }

    /** The current usage, including the weighted on-heap data. */
    public long usedBytes() {
        return usedBytes;
    }

    /** The current limit. It is lower than the configured one if the JVM has failed to allocate that much. */
    public long limitBytes() {
        return limitBytes;
    }

    /** Whether this many more bytes would fit now. */
    boolean hasRoom(long bytes) {
        return bytes == 0 || usedBytes + bytes <= limitBytes;
    }

    /** Whether this many more heap bytes would still leave room for the vectors themselves, which take priority. */
    synchronized boolean canSpareHeap(long bytes) {
        return counted(blocks, heapBytes + bytes) <= limitBytes / 100 * SPARE_PERCENT;
    }

    /** Allocates a block with arbitrary content. Returns null if it does not fit. */
    synchronized ByteBuffer allocate() {
        if (!hasRoom(BLOCK_BYTES) || free.isEmpty() && !addSlab()) {
            return null;
        }
        blocks++;
        count();
        return free.pop();
    }

    /** Frees a block. */
    synchronized void release(ByteBuffer block) {
        blocks--;
        count();
        free.push(block);
    }

    /**
     * Accounts for allocated heap bytes, or freed ones if negative. It never fails, so check {@link #hasRoom} first.
     */
    synchronized void countHeap(long bytes) {
        heapBytes += bytes;
        count();
    }

    private void count() {
        usedBytes = counted(blocks, heapBytes);
    }

    /**
     * Returns the counted size of these blocks and heap bytes. The count of a sum never exceeds the sum of the counts.
     */
    long counted(long someBlocks, long someHeapBytes) {
        return Math.max(
                someBlocks * BLOCK_BYTES + HEAP_FACTOR * someHeapBytes, (long) Math.ceil(heapFactor * someHeapBytes));
    }

    private boolean addSlab() {
        ByteBuffer slab;
        try {
            slab = ByteBuffer.allocateDirect(SLAB_BYTES);
        } catch (OutOfMemoryError rejected) {
            // Direct memory, which other components use too, is exhausted. The heap is unaffected.
            LOG.error(
                    "out of direct memory; capping vector memory usedBytes={} limitBytes={} reason={}",
                    usedBytes,
                    limitBytes,
                    rejected.getMessage());
            limitBytes = usedBytes;
            return false;
        }
        for (int from = 0; from < SLAB_BYTES; from += BLOCK_BYTES) {
            free.push(slab.slice(from, BLOCK_BYTES).order(ByteOrder.nativeOrder()));
        }
        return true;
    }
}
