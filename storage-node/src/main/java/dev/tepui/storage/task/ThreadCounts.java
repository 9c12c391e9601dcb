package dev.tepui.storage.task;

/**
 * The sizes of a member's thread pools. The heap limits them too, because a pod without a CPU limit sees all CPUs of
 * its node. Pure.
 */
public record ThreadCounts(int cpus, long heapBytes) {
    /** About the usable heap of a pod with 1 GiB. */
    private static final long DEFAULT_HEAP_BYTES = 240L << 20;

    /** Returns the counts for this process's heap and the given CPUs. */
    public static ThreadCounts forCpus(int cpus) {
        return new ThreadCounts(cpus, Runtime.getRuntime().maxMemory());
    }

    public static ThreadCounts ofThisProcess() {
        return forCpus(Runtime.getRuntime().availableProcessors());
    }

    /** The CPUs for which the writes in flight are sized. The serial stages of a write cannot use more. */
    public static int writeCpus(int cpus) {
        return Math.clamp(Integer.highestOneBit(cpus), 2, 8);
    }

    /** The threads for small reads, which mostly wait for the disk. As many again prefetch items for writes. */
    public int smallReads() {
        return Math.clamp(Math.min(16L * cpus, scaleByHeap(32)), 32, 256);
    }

    /** The threads for reads that take milliseconds of CPU time and megabytes of heap. */
    public int largeReads() {
        return Math.clamp(Math.min(2L * cpus, scaleByHeap(4)), 4, 64);
    }

    /** The store's concurrent compactions. */
    public int compactions() {
        return Math.clamp(Math.min(cpus / 2, scaleByHeap(1)), 1, 6);
    }

    /** The event loops of one port. */
    public int eventLoops() {
        return Math.clamp(scaleByHeap(8), 1, cpus);
    }

    private long scaleByHeap(int threadsForDefaultHeap) {
        return heapBytes / (DEFAULT_HEAP_BYTES / threadsForDefaultHeap);
    }
}
