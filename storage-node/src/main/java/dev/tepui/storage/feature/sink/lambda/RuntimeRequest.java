package dev.tepui.storage.feature.sink.lambda;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request to version 2018-06-01 of the Lambda Runtime API. Immutable and pure.
 *
 * <p>A runtime interface client has no setting for credentials, so the token is part of {@code AWS_LAMBDA_RUNTIME_API}.
 * Its form is {@code host/TOKEN:80}, and the token arrives as the first segment of the path. The suffix is optional; it
 * exists only because the Node.js client requires a value that ends with a port.
 *
 * @param token null if the request has none
 * @param requestId null unless the operation is RESPONSE or ERROR
 */
record RuntimeRequest(Operation operation, String token, String requestId) {
    private static final Pattern PATH = Pattern.compile("/(?<token>[^/:]+)(?::[0-9]+)?/2018-06-01/runtime/(?<rest>.*)");
    private static final Pattern RESULT =
            Pattern.compile("invocation/(?<id>[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})/(?<kind>response|error)");

    /** What a request asks for. */
    enum Operation {
        NEXT,
        RESPONSE,
        ERROR,
        INIT_ERROR,
        UNKNOWN
    }

    /** Parses a request line. */
    static RuntimeRequest parse(String method, String path) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            return new RuntimeRequest(Operation.UNKNOWN, null, null);
        }
        String token = parts.group("token");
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

    /** Omits the token. */
    @Override
    public String toString() {
        return operation.name();
    }
}
