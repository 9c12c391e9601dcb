package dev.tepui.operator.observe;

import java.time.Clock;
import java.time.Duration;

/**
 * Detects pools whose replication groups are briefly leaderless during a leadership transfer or election. This happens
 * whenever a member stops and hardly affects applications, so only longer outages are reported. Thread-safe.
 */
public final class LeadershipTransfers {
    /** Elections after a crash take up to three seconds. */
    private static final Duration DURATION_MAX = Duration.ofSeconds(5);

    private final Debouncer leaderless;

    public LeadershipTransfers(Clock clock) {
        this.leaderless = new Debouncer(clock);
    }

    /** Whether the pool has lacked a leader, or a ready member, only for as long as an election takes. */
    public boolean isInFlight(ObservedPool observed) {
        boolean now = !observed.statuses().isEmpty() && !(observed.hasAllLeaders() && observed.hasReadyMember());
        return !leaderless.hasHeldFor(
                        DURATION_MAX, observed.pool().getMetadata().getUid(), now)
                && now;
    }
}
