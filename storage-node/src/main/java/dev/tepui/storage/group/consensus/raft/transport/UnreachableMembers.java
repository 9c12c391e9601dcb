package dev.tepui.storage.group.consensus.raft.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once that a member has become unreachable, once a minute that it still is, and once that it is reachable again.
 * Each connection is retried several times a second, so the attempts of all connections are combined here. Thread-safe.
 */
final class UnreachableMembers {
    /** Shared by the whole process, because the logging framework creates {@link UnreachableMemberFilter}. */
    static final UnreachableMembers OF_PROCESS = new UnreachableMembers(System::nanoTime);

    private static final Logger LOG = LoggerFactory.getLogger(UnreachableMembers.class);
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long a failed attempt counts as evidence. While a connection is needed, attempts are more frequent. */
    private static final long EVIDENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Outage(long sinceNanos, long loggedNanos, long lastFailureNanos) {}

    private final LongSupplier nanoTime;
    private final Map<String, Outage> outages = new HashMap<>();
    private final Map<String, Long> connectedNanos = new HashMap<>();

    UnreachableMembers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records a failed connection attempt, unless another attempt has succeeded since this one began. */
    synchronized void recordFailure(String address, long begunNanos, String reason) {
        Long connected = connectedNanos.get(address);
        if (connected != null && connected - begunNanos > 0) {
            return;
        }
        long now = nanoTime.getAsLong();
        Outage outage = outages.get(address);
        if (outage == null) {
            LOG.warn("a member is unreachable member={} reason={}", address, reason);
            outages.put(address, new Outage(now, now, now));
        } else if (now - outage.loggedNanos() >= REMINDER_NANOS) {
            LOG.warn("a member is still unreachable member={} seconds={} reason={}", address, seconds(outage), reason);
            outages.put(address, new Outage(outage.sinceNanos(), now, now));
        } else {
            outages.put(address, new Outage(outage.sinceNanos(), outage.loggedNanos(), now));
        }
    }

    /** Records a new connection. */
    synchronized void recordSuccess(String address) {
        connectedNanos.put(address, nanoTime.getAsLong());
        Outage outage = outages.remove(address);
        if (outage != null) {
            LOG.info("a member is reachable again member={} seconds={}", address, seconds(outage));
        }
    }

    /** Returns whether the member has been logged as unreachable and attempts to connect to it are still failing. */
    synchronized boolean contains(String address) {
        Outage outage = outages.get(address);
        return outage != null && nanoTime.getAsLong() - outage.lastFailureNanos() < EVIDENCE_NANOS;
    }

    private long seconds(Outage outage) {
        return TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - outage.sinceNanos());
    }
}
