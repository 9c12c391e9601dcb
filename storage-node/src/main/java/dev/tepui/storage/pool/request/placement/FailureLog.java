package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.task.Scheduler;
import java.util.concurrent.atomic.AtomicLongArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why requests fail, which their clients do not learn. It writes at most one line per group and minute, since all
 * requests to a leaderless group fail for the same reason. Thread-safe.
 */
final class FailureLog {
    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);
    private static final long QUIET_MILLIS = 60_000;

    private final Scheduler clock;

    /** By group, the earliest time at which a failure is logged again. */
    private final AtomicLongArray quietUntil;

    FailureLog(Scheduler clock) {
        this.clock = clock;
        quietUntil = new AtomicLongArray(GroupLayout.GROUPS_MAX + 1);
        for (int i = 0; i < quietUntil.length(); i++) {
            quietUntil.set(i, clock.nowMillis());
        }
    }

    void failed(int group, Throwable failure) {
        if (tryAcquire(group)) {
            LOG.warn(
                    "a request failed; suppressing further failures for a minute group={} reason={}",
                    group,
                    failure.getMessage());
        }
    }

    /** Returns whether to log a failure now; if so, suppresses further ones for a minute. */
    boolean tryAcquire(int group) {
        long now = clock.nowMillis();
        long until = quietUntil.get(group + 1);
        return now - until >= 0 && quietUntil.compareAndSet(group + 1, until, now + QUIET_MILLIS);
    }
}
