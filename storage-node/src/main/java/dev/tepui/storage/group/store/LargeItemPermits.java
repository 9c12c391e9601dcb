package dev.tepui.storage.group.store;

import java.util.concurrent.Semaphore;

/**
 * Limits how many threads of a member apply entries with large items at the same time. A decoded item of tiny elements
 * takes up to 20 MB, and each replication group can apply on its own thread. Without a limit, one small update in each
 * group would exhaust the heap, on every replica and again when the log is replayed.
 *
 * <p>An entry that changes many large items also buffers tens of megabytes. It needs a second, scarcer permit.
 *
 * <p>Permits affect only timing, never a result. Thread-safe.
 */
public final class LargeItemPermits {
    /** Below this encoded size, a decoded item takes less than 2 MB. */
    private static final int LARGE_MIN_BYTES = 32 * 1024;

    /** An entry can hold two versions of an item, and all permits together may take half of the heap. */
    private static final long HEAP_BYTES_PER_PERMIT = 80L << 20;

    private static final int BUFFERED_MIN_BYTES = 2 << 20;

    private static final long HEAP_BYTES_PER_BUFFER = 240L << 20;

    private final Semaphore free;
    private final Semaphore buffers;

    /** Permits for a heap of this size. */
    public LargeItemPermits(long heapBytes) {
        free = permits(heapBytes / HEAP_BYTES_PER_PERMIT);
        buffers = permits(heapBytes / HEAP_BYTES_PER_BUFFER);
    }

    private static Semaphore permits(long count) {
        return new Semaphore(Math.clamp(count, 1, Integer.MAX_VALUE), true);
    }

    /** Starts a piece of work. It holds no permit until it meets a large value. */
    public Use begin() {
        return new Use();
    }

    /** One piece of work, which must not wait for other users of the permits. Not thread-safe. */
    public final class Use implements AutoCloseable {
        private boolean holdsPermit;
        private boolean holdsBuffer;
        private long bufferedBytes;

        private Use() {}

        /** Returns its argument, and first waits for a permit if the value is large. */
        public byte[] admit(byte[] valueOrNull) {
            if (valueOrNull != null && valueOrNull.length >= LARGE_MIN_BYTES) {
                acquirePermit();
            }
            return valueOrNull;
        }

        /** Counts buffered bytes, and waits for both permits once they are many. */
        public void retain(int bytes) {
            bufferedBytes += bytes;
            if (!holdsBuffer && bufferedBytes >= BUFFERED_MIN_BYTES) {
                // The fixed order prevents a deadlock.
                acquirePermit();
                buffers.acquireUninterruptibly();
                holdsBuffer = true;
            }
        }

        private void acquirePermit() {
            if (!holdsPermit) {
                free.acquireUninterruptibly();
                holdsPermit = true;
            }
        }

        @Override
        public void close() {
            if (holdsBuffer) {
                holdsBuffer = false;
                buffers.release();
            }
            if (holdsPermit) {
                holdsPermit = false;
                free.release();
            }
        }
    }
}
