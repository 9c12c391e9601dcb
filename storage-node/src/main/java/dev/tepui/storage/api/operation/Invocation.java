package dev.tepui.storage.api.operation;

import java.util.function.UnaryOperator;

/**
 * Identifies one attempt of a request that a client may retry. AWS SDKs send the same invocation ID with all attempts,
 * and number them.
 *
 * @param attempt not negative
 */
public record Invocation(String id, int attempt) {
    private static final String ATTEMPT = "attempt=";
    private static final int DIGITS_MAX = 9;

    /** Parses the headers, which {@code header} returns by name. Null if they do not identify the attempt. */
    public static Invocation of(UnaryOperator<String> header) {
        String id = header.apply("amz-sdk-invocation-id");
        String request = header.apply("amz-sdk-request");
        // The SDK for PHP has its own spelling.
        return id == null
                ? of(header.apply("aws-sdk-invocation-id"), request, header.apply("aws-sdk-retry"))
                : of(id, request, header.apply("amz-sdk-retry"));
    }

    /**
     * Parses the values of the headers, each of which may be null.
     *
     * @param request such as {@code attempt=2; max=3}
     * @param retry the older form, such as {@code 1/25/495}
     */
    public static Invocation of(String id, String request, String retry) {
        if (id == null) {
            return null;
        }
        int at = request == null ? -1 : request.indexOf(ATTEMPT);
        int attempt = at >= 0 ? number(request, at + ATTEMPT.length()) : retry == null ? -1 : number(retry, 0);
        return attempt < 0 ? null : new Invocation(id, attempt);
    }

    /** The number that starts at a position; −1 if there is none or it is implausibly large. */
    private static int number(String text, int from) {
        int to = from;
        while (to < text.length() && text.charAt(to) >= '0' && text.charAt(to) <= '9') {
            to++;
        }
        return to == from || to - from > DIGITS_MAX ? -1 : Integer.parseInt(text, from, to, 10);
    }
}
