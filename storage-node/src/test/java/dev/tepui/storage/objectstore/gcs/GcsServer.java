package dev.tepui.storage.objectstore.gcs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tepui.storage.model.item.Digests;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fake of Google Cloud Storage's JSON API and of the two services that issue its tokens. It returns pages of two
 * objects, of which the first is empty, and accepts only its latest token. It serves one request at a time.
 */
final class GcsServer implements AutoCloseable {
    /** A status that stands for a download that ends early. */
    static final int BREAK = -1;

    private static final Pattern PATH = Pattern.compile("(?:/upload|/download)?/storage/v1/b/([^/]+)/o(?:/(.+))?");
    private static final int PAGE = 2;

    private record Stored(byte[] content, long generation) {}

    private final Map<String, NavigableMap<String, Stored>> buckets = new HashMap<>();
    private final Queue<Integer> faults = new ConcurrentLinkedQueue<>();
    private final AtomicInteger token = new AtomicInteger();
    private final HttpServer server;
    private final AtomicBoolean losesResponse = new AtomicBoolean();
    private long generation;

    /** The error for an overwrite or a deletion; null if they are allowed. */
    private volatile JsonObject lockError;

    GcsServer(String... names) throws IOException {
        for (String name : names) {
            buckets.put(name, new TreeMap<>((a, b) -> Arrays.compareUnsigned(bytes(a), bytes(b))));
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.createContext("/", this::handle);
        server.createContext("/token", this::issueToken);
        server.createContext("/computeMetadata", this::issueToken);
        server.start();
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** The next requests get these statuses. */
    void failWith(Integer... statuses) {
        faults.addAll(List.of(statuses));
    }

    void lock() {
        lock("retentionPolicyNotMet", "The object is retained");
    }

    void lock(String reason, String message) {
        JsonArray causes = JsonArray.of(JsonObject.of("reason", reason, "message", message));
        lockError = JsonObject.of("error", JsonObject.of("code", 403, "message", message, "errors", causes));
    }

    void loseNextResponse() {
        losesResponse.set(true);
    }

    void expireToken() {
        token.incrementAndGet();
    }

    private void issueToken(HttpExchange exchange) throws IOException {
        respond(
                exchange,
                200,
                JsonObject.of("access_token", "token-" + token, "expires_in", 3_600, "token_type", "Bearer"));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
            int fault = Objects.requireNonNullElse(faults.poll(), 0);
            if (fault > 0) {
                reject(exchange, fault);
            } else if (!("Bearer token-" + token)
                    .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer error=invalid_token");
                reject(exchange, 401);
            } else if (!path.matches() || !buckets.containsKey(path.group(1))) {
                reject(exchange, 404);
            } else if (exchange.getRequestMethod().equals("POST")) {
                insert(exchange, buckets.get(path.group(1)), body);
            } else if (path.group(2) == null) {
                list(exchange, buckets.get(path.group(1)));
            } else if (exchange.getRequestMethod().equals("GET")) {
                get(exchange, buckets.get(path.group(1)).get(path.group(2)), fault == BREAK);
            } else if (lockError != null && buckets.get(path.group(1)).containsKey(path.group(2))) {
                respond(exchange, 403, lockError);
            } else if (buckets.get(path.group(1)).remove(path.group(2)) == null) {
                reject(exchange, 404);
            } else {
                exchange.sendResponseHeaders(204, -1);
            }
        }
    }

    private void insert(HttpExchange exchange, Map<String, Stored> bucket, byte[] body) throws IOException {
        String boundary = exchange.getRequestHeaders().getFirst("Content-Type").split("boundary=")[1];
        List<byte[]> parts = Arrays.stream(
                        ("\r\n" + new String(body, StandardCharsets.ISO_8859_1)).split("\r\n--" + boundary))
                .filter(part -> part.contains("\r\n\r\n"))
                .map(part -> part.split("\r\n\r\n", 2)[1].getBytes(StandardCharsets.ISO_8859_1))
                .toList();
        JsonObject object = new JsonObject(new String(parts.getFirst(), StandardCharsets.UTF_8));
        if (lockError != null && bucket.containsKey(object.getString("name"))) {
            respond(exchange, 403, lockError);
        } else if (Base64.getEncoder()
                .encodeToString(Digests.md5(parts.getLast()))
                .equals(object.getString("md5Hash"))) {
            bucket.put(object.getString("name"), new Stored(parts.getLast(), ++generation));
            respond(exchange, losesResponse.getAndSet(false) ? 503 : 200, object);
        } else {
            reject(exchange, 400);
        }
    }

    private static void get(HttpExchange exchange, Stored object, boolean breaks) throws IOException {
        String wanted = query(exchange).get("ifGenerationMatch");
        if (object == null || wanted != null && Long.parseLong(wanted) != object.generation()) {
            reject(exchange, object == null ? 404 : 412);
            return;
        }
        String range = exchange.getRequestHeaders().getFirst("Range");
        int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
        int rest = object.content().length - from;
        exchange.getResponseHeaders().set("x-goog-generation", Long.toString(object.generation()));
        exchange.getResponseHeaders().set("x-goog-stored-content-length", Integer.toString(object.content().length));
        exchange.sendResponseHeaders(range == null ? 200 : 206, rest == 0 ? -1 : rest);
        exchange.getResponseBody().write(object.content(), from, breaks ? rest / 2 : rest);
        exchange.getResponseBody().flush();
    }

    private static void list(HttpExchange exchange, NavigableMap<String, Stored> bucket) throws IOException {
        String prefix = query(exchange).getOrDefault("prefix", "");
        String page = query(exchange).get("pageToken");
        if (page == null) {
            respond(exchange, 200, JsonObject.of("nextPageToken", ">" + prefix));
            return;
        }
        List<String> names = bucket.tailMap(page.substring(1), true).keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
        JsonArray items = new JsonArray();
        names.stream()
                .limit(PAGE)
                .forEach(name -> items.add(JsonObject.of(
                        "name",
                        name,
                        "size",
                        "" + bucket.get(name).content().length,
                        "generation",
                        "" + bucket.get(name).generation())));
        respond(
                exchange,
                200,
                names.size() > PAGE
                        ? JsonObject.of("items", items, "nextPageToken", ">" + names.get(PAGE))
                        : JsonObject.of("items", items));
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String part : exchange.getRequestURI().getRawQuery().split("&")) {
            String[] pair = part.split("=", 2);
            query.put(pair[0], pair.length == 1 ? "" : URLDecoder.decode(pair[1], StandardCharsets.UTF_8));
        }
        return query;
    }

    private static void reject(HttpExchange exchange, int status) throws IOException {
        respond(exchange, status, JsonObject.of("error", JsonObject.of("code", status, "message", "rejected")));
    }

    private static void respond(HttpExchange exchange, int status, JsonObject body) throws IOException {
        try (exchange) {
            byte[] json = bytes(body.encode());
            exchange.getResponseHeaders().set("Content-Type", "application/json; charset=UTF-8");
            exchange.sendResponseHeaders(status, json.length);
            exchange.getResponseBody().write(json);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
