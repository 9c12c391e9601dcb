package dev.tepui.storage.background.sink.lambda;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request to version 2018-06-01 of the Lambda Runtime API. Immutable and pure.
 *
 * <p>A runtime interface client has no setting for credentials, so the token is part of {@code AWS_LAMBDA_RUNTIME_API}.
 * With {@code TOKEN@host:port} it arrives as the user of Basic authentication, and with {@code host:port/TOKEN} as the
 * first segment of the path.
 *
 * @param token null if the request has none
 * @param requestId null unless the operation is RESPONSE or ERROR
 */
record RuntimeRequest(Operation operation, String token, String requestId) {
    private static final Pattern PATH = Pattern.compile("(?:/(?<token>[^/]+))?/2018-06-01/runtime/(?<rest>.*)");
    private static final Pattern RESULT =
            Pattern.compile("invocation/(?<id>[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/(?<kind>response|error)");
    private static final String BASIC = "Basic ";

    /** What a request asks for. */
    enum Operation {
        NEXT,
        RESPONSE,
        ERROR,
        INIT_ERROR,
        UNKNOWN
    }

    /** Parses a request line and its Authorization header. */
    static RuntimeRequest parse(String method, String path, String authorizationOrNull) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            return new RuntimeRequest(Operation.UNKNOWN, userOf(authorizationOrNull), null);
        }
        String token = parts.group("token") == null ? userOf(authorizationOrNull) : parts.group("token");
        Matcher result = RESULT.matcher(parts.group("rest"));
        if (method.equals("POST") && result.matches()) {
            Operation operation = result.group("kind").equals("error") ? Operation.ERROR : Operation.RESPONSE;
            return new RuntimeRequest(operation, token, result.group("id"));
        }
        Operation operation = switch (method + " " + parts.group("rest")) {
            case "GET invocation/next" -> Operation.NEXT;
            case "POST init/error" -> Operation.INIT_ERROR;
            default -> Operation.UNKNOWN;
        };
        return new RuntimeRequest(operation, token, null);
    }

    private static String userOf(String headerOrNull) {
        if (headerOrNull == null || !headerOrNull.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        try {
            byte[] pair = Base64.getDecoder()
                    .decode(headerOrNull.substring(BASIC.length()).strip());
            return new String(pair, StandardCharsets.UTF_8).split(":", 2)[0];
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return operation.name();
    }
}
