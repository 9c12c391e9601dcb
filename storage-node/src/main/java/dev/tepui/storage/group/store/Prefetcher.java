package dev.tepui.storage.group.store;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicIntegerArray;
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
    public static final Prefetcher NONE = new Prefetcher(Runnable::run, () -> 0);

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
    private final Clock clock;
    private final AtomicIntegerArray prefetches = new AtomicIntegerArray(SLOTS);
    private final AtomicIntegerArray scores = new AtomicIntegerArray(SLOTS);
    private final PrefetchedItems.Slots items = new PrefetchedItems.Slots();

    /** Times the reads of the calling thread. */
    public interface Clock {
        /** Returns monotonic time. */
        long nowNanos();

        /** Returns the total time that the calling thread has waited for a CPU; 0 if unknown. */
        default long cpuWaitNanos() {
            return 0;
        }
    }

    /** Creates a prefetcher for which no table is slow yet. */
    public Prefetcher(Executor threads, Clock clock) {
        this.threads = threads;
        this.clock = clock;
    }

    /** Creates the place for the prefetched items of one group. */
    public PrefetchedItems newItems(Store store) {
        return new PrefetchedItems(store, items);
    }

    /** Whether enough of a table's recent reads have waited for the disk. */
    public boolean isWorthwhile(int table) {
        return scores.get(slotOf(table)) >= SCORE_TO_PREFETCH;
    }

    /**
     * Runs and times a read that was not prefetched. The applying thread is preempted too rarely to start prefetching,
     * so it is spared the system calls that measure waits for a CPU.
     */
    public byte[] measure(int table, Supplier<byte[]> read) {
        long began = clock.nowNanos();
        byte[] value = read.get();
        record(table, clock.nowNanos() - began, 1);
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
            if (prefetches.getAndIncrement(slotOf(table)) % SAMPLING == 0) {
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
        long waited = clock.cpuWaitNanos();
        long began = clock.nowNanos();
        reads.run();
        return clock.nowNanos() - began - (clock.cpuWaitNanos() - waited);
    }

    private void record(int table, long readNanos, int reads) {
        int slot = slotOf(table);
        int score = scores.get(slot);
        int next = Math.clamp(score + reads * (readNanos >= SLOW_NANOS ? SLOW_WEIGHT : -1L), 0, SCORE_MAX);
        if (next != score) {
            scores.lazySet(slot, next);
        }
    }

    private static int slotOf(int table) {
        return Math.floorMod(table, SLOTS);
    }
}
