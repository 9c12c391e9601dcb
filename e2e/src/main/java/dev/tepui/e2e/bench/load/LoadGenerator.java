package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Sends a workload's requests over several connections, using one thread and one selector. It needs only a few
 * microseconds of CPU per request, so that the measurement reflects the server. Each run continues the request sequence
 * of the previous run.
 *
 * <p>In a paced load, latency is measured from the request's scheduled send time. When the server falls behind,
 * requests queue in the client and the wait is included, which avoids coordinated omission.
 */
public final class LoadGenerator {
    /** A response slower than this fails the whole measurement. */
    private static final Duration LONGEST = Duration.ofSeconds(60);

    /** An idle paced client polls for responses at this interval, so latencies are overstated by at most this much. */
    private static final long POLL_NANOS = 50_000;

    private final Supplier<List<InetSocketAddress>> addresses;
    private final Requests requests;
    private long next;
    private LongConsumer onSuccess = number -> {};
    private Duration unrecorded = Duration.ZERO;
    private boolean retriesThrottled;

    /** Starts with request number {@code first}. */
    public LoadGenerator(InetSocketAddress address, Requests requests, long first) {
        this(() -> List.of(address), requests, first);
    }

    /** Distributes the connections evenly over the addresses. */
    public LoadGenerator(Supplier<List<InetSocketAddress>> addresses, Requests requests, long first) {
        this.addresses = addresses;
        this.requests = requests;
        this.next = first;
    }

    /** Sets the listener that gets the number of each successful request, as soon as its response has arrived. */
    public void onSuccess(LongConsumer listener) {
        onSuccess = listener;
    }

    /** Omits the latencies of the first requests of a run, during which the server still sets up the connections. */
    public LoadGenerator recordingAfter(Duration start) {
        unrecorded = start;
        return this;
    }

    /** Sends a request again if it was throttled or has left items unprocessed. */
    public LoadGenerator retryingThrottled() {
        retriesThrottled = true;
        return this;
    }

    public Requests requests() {
        return requests;
    }

    private static boolean isThrottled(String response) {
        return response.contains("ThrottlingException") || response.contains("\"UnprocessedItems\":{\"");
    }

    /**
     * The result of a run.
     *
     * @param requests the total number of requests
     * @param refused the number of requests that failed with an expected error, or with any error during a failover
     * @param latencies the latencies of the other requests, in microseconds
     */
    public record Result(long requests, long refused, Duration took, Histogram latencies) {
        /** Returns the rate of requests that were not rejected. */
        public double perSecond() {
            return (requests - refused) / (took.toNanos() / 1e9);
        }
    }

    /**
     * Sends the load and waits for all responses. Throws on an error response, unless the workload expects that error.
     */
    public Result run(Load load) throws IOException {
        return run(load, false, () -> false);
    }

    /**
     * Sends a paced load until {@code finished} holds, and then the requests that are already due. Connections follow
     * changes of the addresses. A request that fails is counted and not retried.
     */
    public Result runWithFailover(Load load, BooleanSupplier finished) throws IOException {
        return run(load, true, finished);
    }

    /** Sends a paced load until {@code finished} holds, and then the requests that are already due. */
    public Result runUntil(Load load, BooleanSupplier finished) throws IOException {
        return run(load, false, finished);
    }

    private Result run(Load load, boolean failover, BooleanSupplier finished) throws IOException {
        try (Selector selector = Selector.open();
                Run run = new Run(load, selector, failover)) {
            return run.play(finished);
        }
    }

    /** One run, with its connections. */
    private final class Run implements AutoCloseable {
        private final Load load;
        private final Selector selector;
        private final boolean failover;
        private final List<Connection> all = new ArrayList<>();
        private final Deque<Connection> free = new ArrayDeque<>();
        private final Histogram latencies = new Histogram(TimeUnit.NANOSECONDS.toMicros(LONGEST.toNanos()), 3);
        private long limit;
        private long sent;
        private long rejected;
        private long started;

        Run(Load load, Selector selector, boolean failover) {
            this.load = load;
            this.selector = selector;
            this.failover = failover;
            this.limit = load.atMost();
        }

        Result play(BooleanSupplier finished) throws IOException {
            // Connect first, so that a server's accept time is not measured.
            for (int i = 0; i < Math.min(load.connections(), load.atMost()); i++) {
                Connection connection = requests.connect(addressOf(i));
                all.add(connection);
                free.add(connection);
                connection.register(selector);
            }
            started = System.nanoTime();
            long now = started;
            while (hasMore(now) || free.size() < all.size()) {
                sendWhatIsDue(now);
                receive();
                now = System.nanoTime();
                if (finished.getAsBoolean()) {
                    limit = Math.min(limit, (now - started) / load.interval().toNanos() + 1);
                }
            }
            if (load.isPaced() && sent < limit) {
                throw new IOException(addressOf(0) + " fell behind by more than half a minute");
            }
            return new Result(sent, rejected, Duration.ofNanos(now - started), latencies);
        }

        private InetSocketAddress addressOf(int connection) {
            List<InetSocketAddress> current = addresses.get();
            return current.get(connection % current.size());
        }

        private boolean hasMore(long now) {
            return sent < limit && now - started < load.duration().toNanos();
        }

        /** Returns the scheduled time of the next request, which is in the past if the request is late. */
        private long due(long now) {
            return load.isPaced() ? started + sent * load.interval().toNanos() : now;
        }

        private void sendWhatIsDue(long start) throws IOException {
            long now = start;
            while (!free.isEmpty() && hasMore(now) && due(now) <= now) {
                send(free.remove(), next++, due(now));
                sent++;
                now = System.nanoTime();
            }
        }

        private void send(Connection idle, long number, long due) throws IOException {
            byte[] request = requests.request(number);
            Connection connection = idle;
            try {
                if (failover) {
                    connection = reconnectIfNeeded(connection);
                }
                connection.setNumber(number);
                connection.send(request, due);
            } catch (IOException e) {
                abort(connection, true, e);
            }
        }

        private Connection reconnectIfNeeded(Connection connection) throws IOException {
            int index = all.indexOf(connection);
            InetSocketAddress address = addressOf(index);
            if (connection.isOpen() && connection.address().equals(address)) {
                return connection;
            }
            connection.close();
            Connection replacement = requests.connect(address);
            replacement.register(selector);
            all.set(index, replacement);
            return replacement;
        }

        /** Closes a broken connection during a failover, and otherwise fails the run. */
        private void abort(Connection connection, boolean requestLost, IOException cause) throws IOException {
            if (!failover) {
                throw cause;
            }
            connection.close();
            if (requestLost) {
                rejected++;
                free.add(connection);
            }
        }

        private void receive() throws IOException {
            long now = System.nanoTime();
            if (!free.isEmpty() && hasMore(now)) {
                long idleMillis = TimeUnit.NANOSECONDS.toMillis(due(now) - now) - 1;
                if (idleMillis > 0) {
                    selector.select(idleMillis);
                } else if (selector.selectNow() == 0) {
                    LockSupport.parkNanos(Math.min(POLL_NANOS, due(now) - now));
                }
            } else if (free.size() < all.size() && selector.select(LONGEST.toMillis()) == 0) {
                throw new IOException(addressOf(0) + " did not respond within " + LONGEST);
            }
            for (SelectionKey key : selector.selectedKeys()) {
                Connection connection = (Connection) key.attachment();
                if (advance(connection)) {
                    record(connection);
                }
            }
            selector.selectedKeys().clear();
        }

        private boolean advance(Connection connection) throws IOException {
            try {
                return connection.advance();
            } catch (IOException e) {
                abort(connection, connection.isInFlight(), e);
                return false;
            }
        }

        private void record(Connection connection) throws IOException {
            if (retriesThrottled && isThrottled(connection.body())) {
                send(connection, connection.number(), System.nanoTime());
                return;
            }
            InetSocketAddress address = connection.address();
            free.add(connection);
            if (!connection.isSuccess() && (failover || requests.isExpectedError(connection.body()))) {
                rejected++;
                return;
            }
            if (!connection.isSuccess()) {
                throw new IOException(address + " responded to " + requests.name() + " with " + connection.error());
            }
            long nanos = System.nanoTime() - connection.since();
            if (nanos > LONGEST.toNanos()) {
                throw new IOException(address + " took longer than " + LONGEST);
            }
            if (connection.since() - started >= unrecorded.toNanos()) {
                latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(nanos));
            }
            onSuccess.accept(connection.number());
        }

        @Override
        public void close() throws IOException {
            for (Connection connection : all) {
                connection.close();
            }
        }
    }
}
