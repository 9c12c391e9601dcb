package dev.tepui.storage.api.connection;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Closes the connections of one event loop on which no complete request arrives for too long, or which stall in the
 * middle of a body. Only completed requests count as progress, so a client that trickles bytes gains nothing. A single
 * timer checks all connections once a second, instead of one timer per request. It also determines when a busy
 * connection is {@linkplain State#isExpired expired}. Not thread-safe.
 *
 * @param <C> the connection type, compared by identity
 */
public final class IdleConnectionReaper<C> {
    /** So few requests then wait for a new connection that the p99 latency is not affected. */
    private static final int RESPONSES_BEFORE_EXPIRY = 200;

    private final long requestTimeoutNanos;
    private final long idleTimeoutNanos;
    private final Consumer<C> close;
    private final Map<C, State> connections = new IdentityHashMap<>();

    /** The activity of one connection. */
    public static final class State {
        private record Reading(Object body, long sinceNanos) {}

        /** When the connection became idle. Ignored while bodies are read or requests are in flight. */
        private long waitingSinceNanos;

        /** More than one only with HTTP/2. Oldest first. */
        private final List<Reading> reading = new ArrayList<>(1);

        private int inFlight;
        private long responses;
        private long expiryNanos;

        /**
         * Whether the next response should close the connection. A Kubernetes Service distributes connections, not
         * requests, so new and restarted members get their share of the requests only when clients reconnect.
         */
        public boolean isExpired(long nowNanos) {
            return responses >= RESPONSES_BEFORE_EXPIRY && nowNanos - expiryNanos > 0;
        }

        /** Records that a request has started to arrive. {@code body} identifies it. */
        public void bodyBegins(Object body, long nowNanos) {
            reading.add(new Reading(body, nowNanos));
            waitingSinceNanos = nowNanos;
        }

        /** Records that the body is complete or was aborted. */
        public void bodyEnds(Object body) {
            reading.removeIf(one -> one.body() == body);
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
            waitingSinceNanos = nowNanos;
        }
    }

    /** @param close closes a connection */
    public IdleConnectionReaper(ApiServerConfig config, Consumer<C> close) {
        this.close = close;
        requestTimeoutNanos = config.requestTimeout().toNanos();
        idleTimeoutNanos = config.idleTimeout().toNanos();
    }

    /** Registers an accepted connection. */
    public State add(C connection, long nowNanos) {
        State state = new State();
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
        // A request may be read in the same event loop iteration in which its connection is closed.
        return connections.getOrDefault(connection, new State());
    }

    /** Closes the connections that have timed out. */
    public void sweep(long nowNanos) {
        List<C> late = new ArrayList<>();
        connections.forEach((connection, state) -> {
            if (isLate(state, nowNanos)) {
                late.add(connection);
            }
        });
        late.forEach(close);
    }

    private boolean isLate(State state, long nowNanos) {
        if (!state.reading.isEmpty()) {
            return nowNanos - state.reading.get(0).sinceNanos() > requestTimeoutNanos;
        }
        return state.inFlight == 0 && nowNanos - state.waitingSinceNanos > idleTimeoutNanos;
    }
}
