package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.task.Scheduler;

/**
 * A lease that makes this member archive continuously instead of once per interval while a stopping member is waiting.
 * It expires even if that member is killed. Thread-safe.
 */
final class UrgentArchiveLease {
    private static final long LEASE_MILLIS = 5_000;

    private final Scheduler scheduler;
    private volatile long untilMillis = Long.MIN_VALUE;

    UrgentArchiveLease(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    void renew() {
        untilMillis = scheduler.nowMillis() + LEASE_MILLIS;
    }

    boolean isActive() {
        return scheduler.nowMillis() < untilMillis;
    }
}
