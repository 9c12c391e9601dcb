package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.pool.member.message.MessageKind;
import java.time.Duration;

/** Decides for how long an eventually consistent read waits for a replica that has applied the acknowledged writes. */
final class FreshnessWait {
    /** The leader responds in about a millisecond. A node that has not heard from it for this long has no leader. */
    static final Duration LEADER_TIMEOUT = Duration.ofSeconds(1);

    private final Router router;
    private final int group;
    private final long untilMillis;

    FreshnessWait(Router router, int group) {
        this.router = router;
        this.group = group;
        untilMillis = router.scheduler().nowMillis() + LEADER_TIMEOUT.toMillis();
    }

    /**
     * Returns whether a stale response must be accepted now. After one read has waited in vain for a leader, later
     * reads do not wait for one.
     *
     * @param leader the group's leader, or null if it has none
     */
    boolean isOver(String leader) {
        RoutingHints hints = router.targets();
        boolean hasTimedOut = router.scheduler().nowMillis() >= untilMillis;
        if (leader != null) {
            hints.forgetLeaderless(group);
        } else if (hasTimedOut) {
            hints.learnLeaderless(group);
        }
        return hasTimedOut || hints.isLeaderless(group);
    }

    /**
     * Returns the request for an encoded read. Unless {@code acceptsStale}, a replica rejects it if it may miss a
     * write. That includes a leader: a new one has yet to apply its predecessor's last entries, and a former one does
     * not have its successor's.
     */
    byte[] request(byte[] read, boolean acceptsStale) {
        return acceptsStale
                ? Frame.request(MessageKind.READ_EVENTUAL, group, read)
                : Frame.request(
                        MessageKind.READ_FRESH,
                        group,
                        Frame.indexed(router.targets().index(group), read));
    }
}
