package dev.tepui.e2e.operator;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * A filter for all requests to the Kubernetes API. It records write requests, and can reject requests as an admission
 * policy would.
 */
final class RequestLog extends Filter {
    private static final String REJECTION = """
            {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Forbidden", "code": 403,
             "message": "%s"}
            """;

    /** The user agent of the tests. All other writes come from the operator. */
    private static final String TESTS_AGENT = "Java-http-client/";

    /**
     * A write request.
     *
     * @param request the method and path
     * @param contentType the content type; empty if the request has no body
     */
    record Write(String request, String contentType, boolean byOperator) {
        boolean isApply() {
            return request.startsWith("PATCH ") && contentType.equals("application/apply-patch+yaml");
        }
    }

    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final Map<String, Runnable> first = new ConcurrentHashMap<>();
    private final Queue<String> closing = new ConcurrentLinkedQueue<>();
    private volatile Predicate<String> rejected = request -> false;
    private volatile String rejection = "";

    /** The write requests so far, as method and path. */
    List<String> writes() {
        return writes.stream().map(Write::request).toList();
    }

    /** The write requests that the operator sent. */
    List<Write> writesOfOperator() {
        return writes.stream().filter(Write::byOperator).toList();
    }

    /** From now on, rejects requests with this method under this path. */
    void reject(String method, String path, String message) {
        rejection = message;
        rejected = request -> request.startsWith(method + " " + path);
    }

    void rejectNothing() {
        rejected = request -> false;
    }

    /** Runs an action before the next request with this method and path is forwarded. */
    void before(String method, String path, Runnable action) {
        first.put(method + " " + path, action);
    }

    /** Closes the connection of the next request with this method and path, without a response. Calls add up. */
    void closeOnce(String method, String path) {
        closing.add(method + " " + path);
    }

    /** The requests whose connection is still to be closed. */
    List<String> notClosedYet() {
        return List.copyOf(closing);
    }

    @Override
    public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
        String request =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        if (!exchange.getRequestMethod().equals("GET")) {
            writes.add(write(request, exchange.getRequestHeaders()));
        }
        if (closing.remove(request)) {
            throw new IOException("the test closes the connection of " + request);
        }
        Runnable action = first.remove(request);
        if (action != null) {
            action.run();
        }
        if (!rejected.test(request)) {
            chain.doFilter(exchange);
            return;
        }
        byte[] body = REJECTION.formatted(rejection).getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(403, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static Write write(String request, Headers headers) {
        String agent = Objects.requireNonNullElse(headers.getFirst("User-Agent"), "");
        String type = Objects.requireNonNullElse(headers.getFirst("Content-Type"), "");
        return new Write(request, type.replaceFirst(";.*", ""), !agent.startsWith(TESTS_AGENT));
    }

    @Override
    public String description() {
        return "records and rejects requests";
    }
}
