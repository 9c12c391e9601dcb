package dev.tepui.storage.pool.member.membership;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Decides the result of the readiness probe, that is, whether the Service should send clients to this node.
 * Thread-safe.
 *
 * <p>A starting node must be ready in every respect, because restarts and drains wait for it. After that, it stays in
 * the Service even if groups have no leader, because the last remaining member still serves eventually consistent
 * reads. A partitioned node also knows no leader, but clients would only wait for it. Only its kubelet can reach such a
 * node, so a leaderless node stays only if another caller reaches it. One request is enough until the node is ready
 * again, because there may be no requests for a while. A node outside the Service receives no client requests, so it is
 * offered again periodically.
 *
 * <p>A node that restarts while its groups have no quorum cannot become ready. It counts as having been ready once its
 * replicas have stalled.
 */
public final class ServiceReadiness {
    /**
     * How long the node is offered so that a caller can reach it. The operator polls degraded pools every five seconds.
     */
    static final long OFFERED_MILLIS = 15_000;

    /** The interval between offers, long enough that few client requests are wasted on a partitioned node. */
    static final long OFFERED_EVERY_MILLIS = 60_000;

    private static final Readiness READY = new Readiness(List.of());

    private final LongSupplier nowMillis;
    private final AtomicLong lastRequestAtMillis;
    private boolean served;
    private boolean ready;
    private long unreadySinceMillis;

    /** Creates an instance that has seen no request yet. */
    public ServiceReadiness(LongSupplier nowMillis) {
        this.nowMillis = nowMillis;
        this.lastRequestAtMillis = new AtomicLong(nowMillis.getAsLong());
    }

    /**
     * Records that a request other than a probe has reached this node.
     *
     * @param agoMillis how long ago it arrived; the node may have been partitioned before a late response
     */
    public void recordRequest(long agoMillis) {
        lastRequestAtMillis.accumulateAndGet(nowMillis.getAsLong() - agoMillis, Math::max);
    }

    /** Returns the probe result for a node whose current readiness is {@code now}. */
    public synchronized Readiness of(Readiness now) {
        long millis = nowMillis.getAsLong();
        if (ready && !now.ready() || !served && now.isStalled()) {
            unreadySinceMillis = millis;
        }
        ready = now.ready();
        served |= ready || now.isStalled();
        boolean reached = lastRequestAtMillis.get() > unreadySinceMillis;
        boolean offered = (millis - unreadySinceMillis) % OFFERED_EVERY_MILLIS < OFFERED_MILLIS;
        return served && (reached || offered) && now.lacksOnlyLeaders() ? READY : now;
    }
}
