package dev.tepui.e2e.bench.load;

import java.time.Duration;

/**
 * The amount and rate of requests that a benchmark client sends.
 *
 * @param connections the number of connections; each has at most one request in flight
 * @param duration the time after which no more requests are sent
 * @param atMost the maximum number of requests
 * @param interval the time between scheduled requests; zero means as soon as a connection is free
 */
public record Load(int connections, Duration duration, long atMost, Duration interval) {
    /** How late the last request of a paced load may be. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** A closed loop: each connection sends its next request when it has received the response. */
    public static Load closed(int connections, Duration duration) {
        return new Load(connections, duration, Long.MAX_VALUE, Duration.ZERO);
    }

    /** A closed loop of {@code count} requests. */
    public static Load of(long count, int connections, Duration patience) {
        return new Load(connections, patience, count, Duration.ZERO);
    }

    /** An open loop: requests at a steady rate, whether the server keeps up or not. */
    public static Load paced(int connections, Duration duration, double perSecond) {
        long count = Math.max(1, Math.round(perSecond * duration.toNanos() / 1e9));
        return new Load(connections, duration.plus(GRACE), count, duration.dividedBy(count));
    }

    boolean isPaced() {
        return !interval.isZero();
    }
}
