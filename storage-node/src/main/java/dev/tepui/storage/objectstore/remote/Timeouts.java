package dev.tepui.storage.objectstore.remote;

import java.time.Duration;

/**
 * The timeouts of a store's client.
 *
 * @param connecting the connect timeout
 * @param silence the maximum wait for the next bytes of a response
 * @param attempt the timeout for one whole response, excluding an object's content
 * @param call the timeout for a call, including all its attempts
 */
public record Timeouts(Duration connecting, Duration silence, Duration attempt, Duration call) {
    public static final int ATTEMPTS = 3;

    /** 16 MiB take 70 seconds at 2 Mbit/s. */
    public static final Timeouts NORMAL = new Timeouts(
            Duration.ofSeconds(5), Duration.ofSeconds(20), Duration.ofSeconds(90), Duration.ofSeconds(200));
}
