package dev.tepui.storage.pool.member.membership;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why this node is not ready when that state persists, because the caller of the readiness probe does not keep the
 * response. Not thread-safe.
 */
public final class ReadinessLog {
    private static final Logger LOG = LoggerFactory.getLogger(ReadinessLog.class);

    /** Longer than a normal start or leader election. */
    static final long GRACE_MILLIS = 15_000;

    static final long REPEAT_MILLIS = 60_000;

    /** When the next log message is due while the node is not ready. */
    private long dueMillis;

    private boolean ready = true;
    private boolean reported;

    /** Records the current readiness. Call periodically. */
    public void poll(Readiness now, long nowMillis) {
        List<String> reasons = due(now, nowMillis);
        if (!reasons.isEmpty()) {
            LOG.warn("the member is not ready reasons={}", reasons);
        } else if (now.ready() && reported) {
            LOG.info("the member is ready again");
            reported = false;
        }
    }

    /** Returns the reasons to log now; usually empty. */
    List<String> due(Readiness now, long nowMillis) {
        if (now.ready()) {
            ready = true;
            return List.of();
        }
        if (ready) {
            ready = false;
            dueMillis = nowMillis + GRACE_MILLIS;
        }
        if (nowMillis - dueMillis < 0) {
            return List.of();
        }
        dueMillis = nowMillis + REPEAT_MILLIS;
        reported = true;
        return now.reasons();
    }
}
