package dev.tepui.storage.feature.migration.runner;

import java.util.concurrent.Semaphore;

/** Bounds the pages that all migrations of a node hold in memory, whatever their number of segments. Thread-safe. */
final class PagePermits {
    /** A page of 1 MB takes up to 16 MB as objects, and all pages together may take an eighth of the heap. */
    private static final long HEAP_BYTES_PER_PAGE = 128 << 20;

    private final Semaphore permits;

    PagePermits(long heapBytes) {
        permits = new Semaphore(Math.clamp(heapBytes / HEAP_BYTES_PER_PAGE, 2, 64), true);
    }

    /** Runs an attempt that reads and processes one page. */
    <T> T with(Workers.Attempt<T> attempt) throws InterruptedException {
        permits.acquire();
        try {
            return attempt.run();
        } finally {
            permits.release();
        }
    }
}
