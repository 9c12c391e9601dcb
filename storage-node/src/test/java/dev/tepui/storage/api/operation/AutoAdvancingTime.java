package dev.tepui.storage.api.operation;

import dev.tepui.storage.simulation.LocalScheduler;
import java.util.concurrent.atomic.AtomicLong;

/** A simulated clock that advances only when a caller waits, and then instantly. */
final class AutoAdvancingTime implements LocalScheduler {
    private final AtomicLong now = new AtomicLong();

    @Override
    public long nowMillis() {
        return now.get();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        now.addAndGet(delayMillis);
        task.run();
    }
}
