package dev.tepui.storage.background.bulk;

import dev.tepui.storage.pool.placement.Scheduler;
import java.util.concurrent.CountDownLatch;

/** Blocks the thread of a job for a time on the scheduler's clock. */
public final class Pause {
    private Pause() {}

    /** A scheduler drops its tasks during a shutdown, which also interrupts the jobs. */
    public static void await(Scheduler scheduler, long millis) throws InterruptedException {
        CountDownLatch elapsed = new CountDownLatch(1);
        scheduler.schedule(elapsed::countDown, millis);
        elapsed.await();
    }
}
