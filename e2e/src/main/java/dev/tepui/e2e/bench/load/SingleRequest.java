package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Sends one request on its own connection and returns the response body. Any status other than 200 throws an exception.
 */
public final class SingleRequest {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration RESPONSE_WITHIN = Duration.ofMinutes(1);

    private SingleRequest() {}

    /** Polls until the response satisfies the predicate; throws after a minute. */
    public static void awaitResponse(InetSocketAddress address, Workload question, Predicate<String> isRight)
            throws IOException {
        awaitResponse(address, question, isRight, RESPONSE_WITHIN);
    }

    /** Polls until the response satisfies the predicate; throws after the given timeout. */
    public static void awaitResponse(
            InetSocketAddress address, Workload question, Predicate<String> isRight, Duration patience)
            throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        String response = send(address, question.request(0));
        while (!isRight.test(response)) {
            if (System.nanoTime() > deadline) {
                throw new IOException(address + " responded to " + question.name() + " with " + response);
            }
            LockSupport.parkNanos(POLL.toNanos());
            response = send(address, question.request(0));
        }
    }

    /** Retries while the response is an error of the given type, for at most a minute. */
    public static String sendWhile(InetSocketAddress address, byte[] request, String errorType) throws IOException {
        long deadline = System.nanoTime() + RESPONSE_WITHIN.toNanos();
        while (true) {
            try {
                return send(address, request);
            } catch (IOException rejected) {
                if (!rejected.getMessage().contains(errorType) || System.nanoTime() > deadline) {
                    throw rejected;
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    public static String send(InetSocketAddress address, byte[] request) throws IOException {
        try (SequentialConnection conversation = new SequentialConnection(address)) {
            return conversation.send(request);
        }
    }
}
