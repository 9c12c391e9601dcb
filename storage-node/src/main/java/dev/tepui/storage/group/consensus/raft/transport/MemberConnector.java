package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Opens {@link MemberConnections} on demand, without blocking callers on an unreachable member. JRaft connects while it
 * holds a group's lock, so a slow attempt would delay heartbeats to the other members. Attempts therefore run on
 * separate threads, and only the first callers wait, briefly. Thread-safe.
 */
public final class MemberConnector implements AutoCloseable {
    /**
     * How long a caller waits for a newly requested connection. A reachable member responds within milliseconds. A
     * caller that times out must retry, and an election retries only after an election timeout.
     */
    private static final Duration GRACE = Duration.ofMillis(100);

    /**
     * How long a caller waits once the peer has accepted the connection and only has to authenticate. That also takes
     * milliseconds, but longer when all groups hold elections at once.
     */
    private static final Duration VERIFICATION_GRACE = Duration.ofMillis(500);

    /** Delay between attempts to reach an unresponsive member. */
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    /** Connection attempts stop if no caller has requested the connection for this long. */
    private static final Duration DEMAND_TIMEOUT = Duration.ofSeconds(5);

    private final MemberConnections connections;
    private final Map<Endpoint, Attempts> connecting = new ConcurrentHashMap<>();

    public MemberConnector(MemberConnections connections) {
        this.connections = connections;
    }

    public MemberConnections connections() {
        return connections;
    }

    /** Retries one connection until it is established or no longer requested. */
    private final class Attempts {
        private final Endpoint endpoint;
        private final long begunNanos = System.nanoTime();
        private final CompletableFuture<Void> firstAttempt = new CompletableFuture<>();
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private volatile long askedNanos = begunNanos;
        private volatile boolean found;

        Attempts(Endpoint endpoint) {
            this.endpoint = endpoint;
            Thread.ofVirtual().name("raft-connect-" + endpoint).start(this::run);
        }

        private void run() {
            boolean connected = false;
            try {
                connected = attempt();
                while (!connected
                        && !connections.isClosed()
                        && System.nanoTime() - askedNanos < DEMAND_TIMEOUT.toNanos()) {
                    LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
                    connected = attempt();
                }
            } finally {
                // Removed first, so that a caller whose connection has broken meanwhile gets a new attempt.
                connecting.remove(endpoint, this);
                if (connected) {
                    firstAttempt.complete(null);
                    end.complete(null);
                } else {
                    firstAttempt.completeExceptionally(new RemotingException("this member is stopping"));
                    end.completeExceptionally(new RemotingException("no connection to " + endpoint));
                }
            }
        }

        /** Blocks until the connection is established or the attempt times out, after a second or two. */
        private boolean attempt() {
            try {
                connections.connect(endpoint, () -> found = true);
                return true;
            } catch (RemotingException e) {
                firstAttempt.completeExceptionally(e);
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                firstAttempt.completeExceptionally(e);
                return false;
            }
        }

        private void await() {
            await(GRACE);
            if (found) {
                await(VERIFICATION_GRACE);
            }
        }

        /** Waits for the remainder of the grace period. */
        private void await(Duration grace) {
            long left = grace.toNanos() - (System.nanoTime() - begunNanos);
            if (left > 0) {
                RaftThreads.STEPS.leave();
                firstAttempt
                        .handle((connected, failure) -> null)
                        .completeOnTimeout(null, left, TimeUnit.NANOSECONDS)
                        .join();
            }
        }
    }

    private Attempts connecting(Endpoint endpoint) {
        Attempts result = connecting.computeIfAbsent(endpoint, Attempts::new);
        result.askedNanos = System.nanoTime();
        return result;
    }

    /**
     * Requests a connection, and completes when it is established. Fails with a readable message when the first attempt
     * fails, or at once if the member has just failed to respond. Non-blocking.
     */
    public CompletableFuture<Void> connect(Endpoint endpoint) {
        return connections.find(endpoint) != null
                ? CompletableFuture.completedFuture(null)
                : connecting(endpoint).firstAttempt.copy();
    }

    /** Like {@link #connect}, but retries for seconds if the member does not respond or has a new identity. */
    public CompletableFuture<Void> connectWithRetries(Endpoint endpoint) {
        return connections.find(endpoint) != null
                ? CompletableFuture.completedFuture(null)
                : connecting(endpoint).end.copy();
    }

    /** Returns the member's connection, and waits briefly for a newly requested one. Returns null if there is none. */
    public OutboundConnection awaitBriefly(Endpoint endpoint) {
        OutboundConnection existing = connections.find(endpoint);
        if (existing != null) {
            return existing;
        }
        connecting(endpoint).await();
        return connections.find(endpoint);
    }

    @Override
    public void close() {
        connections.close();
    }
}
