package dev.tepui.storage.objectstore.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * An in-process fake S3 server that implements what the object store needs. It is as strict as older stores, returns
 * pages of three objects and supports fault injection.
 */
final class S3Server implements AutoCloseable {
    static final String KEY = "test-key";

    /** A fault that is injected before the response; returns whether it has handled the request. */
    interface Fault {
        boolean hits(HttpExchange exchange) throws IOException;
    }

    private static final int PAGE = 3;

    private final Map<String, NavigableMap<String, byte[]>> buckets = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final String scheme;
    private volatile Fault fault = exchange -> false;
    private final AtomicBoolean losesResponse = new AtomicBoolean();
    private volatile boolean isLocked;

    S3Server(String... names) throws IOException {
        this(null, names);
    }

    /** Serves TLS if {@code tls} is not null. */
    S3Server(SSLContext tls, String... names) throws IOException {
        for (String name : names) {
            buckets.put(name, new ConcurrentSkipListMap<>(S3Server::inOrderOfBytes));
        }
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        if (tls == null) {
            server = HttpServer.create(anyPort, 100);
        } else {
            HttpsServer secure = HttpsServer.create(anyPort, 100);
            secure.setHttpsConfigurator(new HttpsConfigurator(tls));
            server = secure;
        }
        scheme = tls == null ? "http" : "https";
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    private static int inOrderOfBytes(String a, String b) {
        return Arrays.compareUnsigned(a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8));
    }

    URI endpoint() {
        return URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort());
    }

    void failWith(Fault next) {
        fault = next;
    }

    /** Rejects overwrites and deletions, as Google Cloud Storage does behind its S3-compatible API. */
    void lock() {
        isLocked = true;
    }

    void loseNextResponse() {
        losesResponse.set(true);
    }

    /** The objects of a bucket, for the test to change. */
    NavigableMap<String, byte[]> bucket(String name) {
        return buckets.get(name);
    }

    /** Responds with an error in S3's format. */
    static boolean reject(HttpExchange exchange, int status, String code) throws IOException {
        exchange.getRequestBody().readAllBytes();
        String error = "<Error><Code>" + code + "</Code><Message>" + code + " it is</Message></Error>";
        respond(exchange, status, error.getBytes(StandardCharsets.UTF_8));
        return true;
    }

    static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (fault.hits(exchange)) {
                return;
            }
            String[] path = exchange.getRequestURI().getPath().substring(1).split("/", 2);
            NavigableMap<String, byte[]> bucket = buckets.get(path[0]);
            String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            if (!authorization.startsWith("AWS4-HMAC-SHA256 Credential=" + KEY + "/")) {
                reject(exchange, 403, "InvalidAccessKeyId");
            } else if (bucket == null) {
                reject(exchange, 404, "NoSuchBucket");
            } else if (path.length == 1 || path[1].isEmpty()) {
                list(exchange, bucket);
            } else if (isLocked
                    && bucket.containsKey(path[1])
                    && !exchange.getRequestMethod().equals("GET")) {
                reject(exchange, 403, "RetentionPolicyNotMet");
            } else {
                object(exchange, bucket, path[1]);
            }
        }
    }

    private void object(HttpExchange exchange, NavigableMap<String, byte[]> bucket, String key) throws IOException {
        switch (exchange.getRequestMethod()) {
            case "PUT" -> put(exchange, bucket, key);
            case "GET" -> get(exchange, bucket.get(key));
            case "DELETE" -> {
                bucket.remove(key);
                respond(exchange, 204, new byte[0]);
            }
            default -> reject(exchange, 501, "NotImplemented");
        }
    }

    private void put(HttpExchange exchange, NavigableMap<String, byte[]> bucket, String key) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        boolean plain = Stream.of("Content-Encoding", "X-Amz-Trailer", "Expect", "Transfer-Encoding")
                .noneMatch(exchange.getRequestHeaders()::containsKey);
        if (!plain) {
            reject(exchange, 501, "NotImplemented");
        } else if (!md5(body).equals(exchange.getRequestHeaders().getFirst("Content-MD5"))) {
            reject(exchange, 400, "BadDigest");
        } else {
            bucket.put(key, body);
            respond(exchange, losesResponse.getAndSet(false) ? 503 : 200, new byte[0]);
        }
    }

    private static void get(HttpExchange exchange, byte[] content) throws IOException {
        if (content == null) {
            reject(exchange, 404, "NoSuchKey");
            return;
        }
        String etag = "\"" + md5(content) + "\"";
        String wanted = exchange.getRequestHeaders().getFirst("If-Match");
        if (wanted != null && !wanted.equals(etag)) {
            reject(exchange, 412, "PreconditionFailed");
            return;
        }
        exchange.getResponseHeaders().set("ETag", etag);
        String range = exchange.getRequestHeaders().getFirst("Range");
        int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
        respond(exchange, range == null ? 200 : 206, Arrays.copyOfRange(content, from, content.length));
    }

    private static void list(HttpExchange exchange, NavigableMap<String, byte[]> bucket) throws IOException {
        Map<String, String> query = new TreeMap<>();
        for (String part : exchange.getRequestURI().getRawQuery().split("&")) {
            String[] pair = (part + "=").split("=", 3);
            query.put(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8));
        }
        String prefix = query.getOrDefault("prefix", "");
        // Clients return a token unchanged, regardless of the encoding of names.
        String from =
                URLDecoder.decode(query.getOrDefault("continuation-token", encoded(prefix)), StandardCharsets.UTF_8);
        List<String> keys = bucket.tailMap(from, true).keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .limit(PAGE + 1L)
                .toList();
        boolean more = keys.size() > PAGE;
        boolean encodes = "url".equals(query.get("encoding-type"));
        String contents = keys.stream()
                .limit(PAGE)
                .map(key -> "<Contents><Key>" + (encodes ? encoded(key) : key) + "</Key><Size>" + bucket.get(key).length
                        + "</Size><ETag>&quot;" + Integer.toHexString(Arrays.hashCode(bucket.get(key)))
                        + "&quot;</ETag></Contents>")
                .collect(Collectors.joining());
        String page = "<ListBucketResult>" + (encodes ? "<EncodingType>url</EncodingType>" : "") + "<IsTruncated>"
                + more + "</IsTruncated>"
                + (more ? "<NextContinuationToken>" + encoded(keys.getLast()) + "</NextContinuationToken>" : "")
                + contents + "</ListBucketResult>";
        respond(exchange, 200, page.getBytes(StandardCharsets.UTF_8));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String md5(byte[] content) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(content));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
