package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Accepted;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Rejected;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Unavailable;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Classifies the results of HTTP requests to a sink. Pure. */
final class HttpOutcomes {
    /**
     * Client errors that are unrelated to the events: those that Knative's data plane retries, and Too Early (RFC
     * 8470).
     */
    private static final Set<Integer> RETRYABLE = Set.of(404, 408, 409, 425, 429);

    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVICE_UNAVAILABLE = 503;

    /** Upper bound for a receiver's Retry-After. */
    private static final long RETRY_AFTER_MAX_MILLIS = 600_000;

    /** Failures whose messages cannot contain what the receiver sent. Those of HTTP and TLS decoders can. */
    private static final List<Class<?>> SAFE_MESSAGES = List.of(
            SocketException.class,
            UnknownHostException.class,
            TimeoutException.class,
            SSLHandshakeException.class,
            CertPathBuilderException.class,
            CertificateException.class);

    /** With credentials, these report a problem of the credentials and not of the events. */
    private static final Set<Integer> DENIED = Set.of(401, 403);

    /** The statuses with which servers in front of a function report that it crashed or threw an error. */
    private static final Set<Integer> FUNCTION_FAILED = Set.of(500, 502);

    private static final int CONTENT_TOO_LARGE = 413;

    private HttpOutcomes() {}

    /** Classifies the response to a request with credentials. */
    static SendOutcome ofAuthenticated(Poster.Response response, long nowMillis) {
        int status = response.status();
        return DENIED.contains(status) ? new Unavailable(status, "HTTP " + status, 0) : of(response, nowMillis);
    }

    /**
     * Reclassifies the outcome of a request with a Lambda event. A handler cannot reject events with a status, and the
     * Runtime Interface Emulator responds with 400 while it is busy.
     */
    static SendOutcome forFunction(SendOutcome outcome) {
        return switch (outcome) {
            case Rejected(int status, String reason)
            when status != CONTENT_TOO_LARGE -> new Unavailable(status, reason, 0);
            case Unavailable failed
            when FUNCTION_FAILED.contains(failed.status()) -> new SendOutcome.FunctionError(failed.reason());
            default -> outcome;
        };
    }

    /** Classifies a response; {@code nowMillis} is the current time. */
    static SendOutcome of(Poster.Response response, long nowMillis) {
        int status = response.status();
        if (status / 100 == 2) {
            return new Accepted();
        }
        String reason = "HTTP " + status;
        if (status / 100 == 4 && !RETRYABLE.contains(status)) {
            return new Rejected(status, reason);
        }
        boolean specifiesWhen = status == TOO_MANY_REQUESTS || status == SERVICE_UNAVAILABLE;
        return new Unavailable(status, reason, specifiesWhen ? retryAfterMillis(response.retryAfter(), nowMillis) : 0);
    }

    /** Classifies a failure without a response. */
    static Unavailable of(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        String message = cause.getMessage();
        boolean isSafe = message != null && SAFE_MESSAGES.stream().anyMatch(type -> type.isInstance(cause));
        if (isSafe) {
            return new Unavailable(message);
        }
        return new Unavailable(cause instanceof SSLException ? "TLS error" : "no valid HTTP response");
    }

    /** Seconds, or a date; 0 when it is neither. Source: RFC 9110, section 10.2.3. */
    private static long retryAfterMillis(String headerOrNull, long nowMillis) {
        if (headerOrNull == null) {
            return 0;
        }
        String header = headerOrNull.strip();
        try {
            long millis = header.chars().allMatch(c -> c >= '0' && c <= '9')
                    ? Math.multiplyExact(Long.parseLong(header), 1_000L)
                    : Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(header))
                                    .toEpochMilli()
                            - nowMillis;
            return Math.clamp(millis, 0, RETRY_AFTER_MAX_MILLIS);
        } catch (DateTimeException | NumberFormatException | ArithmeticException nonsense) {
            return 0;
        }
    }
}
