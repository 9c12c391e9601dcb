package dev.tepui.storage.api.connection;

import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.wire.http.TransferMonitor;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Closes the connections of one event loop on which no complete request arrives for too long, or whose response makes
 * no progress. A client that trickles bytes gains nothing. Before those timeouts, a stalled body or response is marked,
 * so that other requests can take its memory. A single timer checks all connections once a second, instead of one timer
 * per request. It also determines when a busy connection is {@linkplain State#isExpired expired}. Not thread-safe.
 *
 * @param <C> the connection type, compared by identity
 */
public final class IdleConnectionReaper<C> {
    /** So few requests then wait for a new connection that the p99 latency is not affected. */
    private static final int RESPONSES_BEFORE_EXPIRY = 200;

    private final long requestTimeoutNanos;
    private final long idleTimeoutNanos;
    private final Consumer<C> close;
    private final Function<C, TransferMonitor> monitors;
    private final Map<C, State> connections = new IdentityHashMap<>();

    /** The activity of one connection. */
    public static final class State {
        private record Reading(RequestMemory body, long sinceNanos) {}

        private final TransferMonitor monitor;

        /** When the connection became idle. Ignored from the start of a request to the end of its response. */
        private long waitingSinceNanos;

        /** More than one only with HTTP/2. Oldest first. */
        private final List<Reading> reading = new ArrayList<>(1);

        /** The responses that have not been written to the network. More than one only with pipelining. */
        private final List<RequestMemory> sending = new ArrayList<>(1);

        private int inFlight;
        private long responses;
        private long expiryNanos;
        private boolean isClosing;

        private State(TransferMonitor monitor) {
            this.monitor = monitor;
        }

        /** The monitor to which the bytes of bodies and responses are reported. */
        public TransferMonitor monitor() {
            return monitor;
        }

        /**
         * Whether the next response should close the connection. A Kubernetes Service distributes connections, not
         * requests, so new and restarted members get their share of the requests only when clients reconnect.
         */
        public boolean isExpired(long nowNanos) {
            return responses >= RESPONSES_BEFORE_EXPIRY && nowNanos - expiryNanos > 0;
        }

        /** Records that a request has started to arrive. {@code body} identifies it. */
        public void bodyBegins(RequestMemory body, long nowNanos) {
            reading.add(new Reading(body, nowNanos));
            recordActivity(nowNanos);
        }

        /** Records that the body is complete or was aborted. */
        public void bodyEnds(RequestMemory body) {
            reading.removeIf(one -> one.body() == body);
            if (monitor.isStalled()) {
                monitor.recordProgress(System.nanoTime());
            }
        }

        /** Tracks a response until it has been written or has failed, and then releases its memory. */
        public void releaseWhenSent(RequestMemory response, Future<Void> sent) {
            sending.add(response);
            sent.onComplete(done -> {
                sending.remove(response);
                response.release();
                recordActivity(System.nanoTime());
            });
        }

        /** Records the start of an operation. */
        public void operationBegins() {
            inFlight++;
        }

        /** Records that an operation has responded. */
        public void operationEnds(long nowNanos) {
            inFlight--;
            responded(nowNanos);
        }

        /** Records a response that needed no operation. */
        public void responded(long nowNanos) {
            responses++;
            recordActivity(nowNanos);
        }

        private void recordActivity(long nowNanos) {
            waitingSinceNanos = nowNanos;
            monitor.recordProgress(nowNanos);
        }

        /** Returns the nanoseconds for which the transfers have made no progress, or 0 if there are none. */
        private long markStalledTransfers(long nowNanos) {
            if (reading.isEmpty() && sending.isEmpty()) {
                return 0;
            }
            long stalledNanos = monitor.poll(nowNanos);
            if (monitor.isStalled()) {
                reading.forEach(one -> one.body().markStalled(monitor::abortIfStalled));
                sending.forEach(one -> one.markStalled(monitor::abortIfStalled));
            }
            return stalledNanos;
        }
    }

    /**
     * @param close closes a connection gracefully
     * @param monitors creates the monitor of a connection
     */
    public IdleConnectionReaper(ApiServerConfig config, Consumer<C> close, Function<C, TransferMonitor> monitors) {
        this.close = close;
        this.monitors = monitors;
        requestTimeoutNanos = config.requestTimeout().toNanos();
        idleTimeoutNanos = config.idleTimeout().toNanos();
    }

    /** Registers an accepted connection. */
    public State add(C connection, long nowNanos) {
        State state = new State(monitors.apply(connection));
        state.waitingSinceNanos = nowNanos;
        // The spread keeps the connections of a client from expiring together.
        state.expiryNanos = nowNanos + ThreadLocalRandom.current().nextLong(idleTimeoutNanos, 2 * idleTimeoutNanos);
        connections.put(connection, state);
        return state;
    }

    /** Unregisters a closed connection. */
    public void remove(C connection) {
        connections.remove(connection);
    }

    /** The state of a request's connection. */
    public State of(C connection) {
        State state = connections.get(connection);
        // A request may be read in the same event loop iteration in which its connection is closed.
        return state != null ? state : new State(monitors.apply(connection));
    }

    /** Closes the connections that have timed out. */
    public void sweep(long nowNanos) {
        // Polling a connection runs the callbacks of its writes, which may close it.
        new IdentityHashMap<>(connections).forEach((connection, state) -> {
            if (state.isClosing) {
                // A graceful close never ends if the client does not read.
                state.monitor.abort();
            } else if (state.markStalledTransfers(nowNanos) > requestTimeoutNanos || isLate(state, nowNanos)) {
                state.isClosing = true;
                close.accept(connection);
            }
        });
    }

    private boolean isLate(State state, long nowNanos) {
        if (!state.reading.isEmpty()) {
            return nowNanos - state.reading.get(0).sinceNanos() > requestTimeoutNanos;
        }
        return state.inFlight == 0 && state.sending.isEmpty() && nowNanos - state.waitingSinceNanos > idleTimeoutNanos;
    }
}
