package dev.tepui.storage.group.store;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads items in parallel, so that a group that applies its log does not wait for each in turn. That costs a thread
 * switch, so it is done only for tables whose reads wait for the disk. It affects only timing, never a result.
 * Thread-safe; concurrent updates of a score may be lost.
 */
public final class Prefetcher {
    /** The length of the threads' queue. A waiting read retains only its key. */
    public static final int WAITING_MAX = 4_096;

    /** Never prefetches, because no read takes any time. */
    public static final Prefetcher NONE = new Prefetcher(Runnable::run, () -> 0, () -> 0);

    private static final Logger LOG = LoggerFactory.getLogger(Prefetcher.class);

    /** Slower than a read from the page cache, and faster than one from a network volume. */
    private static final long SLOW_NANOS = 400_000;

    /** A slow read outweighs this many fast ones. */
    private static final int SLOW_WEIGHT = 8;

    /** A few reads can be slow because their thread was preempted. */
    private static final int SCORE_TO_PREFETCH = 8 * SLOW_WEIGHT;

    private static final int SCORE_MAX = 4 * SCORE_TO_PREFETCH;

    /** One prefetch in this many is timed, and counts for all of them. */
    private static final int SAMPLING = 8;

    /** Tables whose numbers differ by a multiple of this share a score, which bounds the memory. */
    private static final int SLOTS = 1024;

    private final Executor threads;
    private final LongSupplier nanos;
    private final LongSupplier cpuWaitNanos;
    private final AtomicIntegerArray prefetches = new AtomicIntegerArray(SLOTS);
    private final AtomicIntegerArray scores = new AtomicIntegerArray(SLOTS);
    private final PrefetchedItems.Slots items = new PrefetchedItems.Slots();

    /**
     * Creates a prefetcher that times reads with a monotonic clock.
     *
     * @param cpuWaitNanos the total time that the calling thread has waited for a CPU
     */
    public Prefetcher(Executor threads, LongSupplier nanos, LongSupplier cpuWaitNanos) {
        this.threads = threads;
        this.nanos = nanos;
        this.cpuWaitNanos = cpuWaitNanos;
    }

    /** Creates the place for the prefetched items of one group. */
    public PrefetchedItems newItems(Store store) {
        return new PrefetchedItems(store, items);
    }

    /** Whether enough of a table's recent reads have waited for the disk. */
    public boolean isWorthwhile(int table) {
        return scores.get(Math.floorMod(table, SLOTS)) >= SCORE_TO_PREFETCH;
    }

    /** Runs and times a read that was not prefetched. */
    public byte[] measure(int table, Supplier<byte[]> read) {
        long began = nanos.getAsLong();
        byte[] value = read.get();
        record(table, nanos.getAsLong() - began, 1);
        return value;
    }

    /** Starts the reads for one item, unless too many are waiting. Non-blocking. */
    public void submit(int table, Runnable reads) {
        try {
            threads.execute(() -> run(table, reads));
        } catch (RejectedExecutionException full) {
            LOG.trace("skipped a prefetch table={}", table);
        }
    }

    private void run(int table, Runnable reads) {
        try {
            if (prefetches.getAndIncrement(Math.floorMod(table, SLOTS)) % SAMPLING == 0) {
                record(table, timeWithoutCpuWait(reads), SAMPLING);
            } else {
                reads.run();
            }
        } catch (RuntimeException failure) {
            // Applying repeats the read, and handles its failure.
            LOG.debug("cannot prefetch an item table={}", table, failure);
        }
    }

    /** The threads preempt each other, which would otherwise keep them prefetching from a fast disk. */
    private long timeWithoutCpuWait(Runnable reads) {
        long waited = cpuWaitNanos.getAsLong();
        long began = nanos.getAsLong();
        reads.run();
        return nanos.getAsLong() - began - (cpuWaitNanos.getAsLong() - waited);
    }

    private void record(int table, long readNanos, int reads) {
        int slot = Math.floorMod(table, SLOTS);
        int score = scores.get(slot);
        int next = Math.clamp(score + reads * (readNanos >= SLOW_NANOS ? SLOW_WEIGHT : -1L), 0, SCORE_MAX);
        if (next != score) {
            scores.lazySet(slot, next);
        }
    }
}
