package dev.tepui.storage.objectstore.azure;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fake of Azure Blob Storage with immutability policies, which Azurite lacks. It has the containers {@code backups}
 * and {@code reports}, checks no credentials, and serves one request at a time.
 */
final class AzureServer implements AutoCloseable {
    private final Map<String, NavigableMap<String, byte[]>> containers =
            Map.of("backups", new ConcurrentSkipListMap<>(), "reports", new ConcurrentSkipListMap<>());
    private final Map<String, String> metadata = new ConcurrentHashMap<>();
    private final AtomicBoolean losesResponse = new AtomicBoolean();
    private final HttpServer server;

    /** The error code for an overwrite or a deletion; null if they are allowed. */
    private volatile String lockError;

    AzureServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 100);
        server.createContext("/", this::handle);
        server.start();
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/tepui");
    }

    void lock(String errorCode) {
        lockError = errorCode;
    }

    void loseNextResponse() {
        losesResponse.set(true);
    }

    /** Sets a metadata key of the blobs with that name to {@code true}. */
    void mark(String blob, String key) {
        metadata.put(blob, "<%1$s>true</%1$s>".formatted(key));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String[] path = exchange.getRequestURI().getPath().split("/", 4);
            String method = exchange.getRequestMethod();
            NavigableMap<String, byte[]> blobs = containers.get(path[2]);
            if (blobs == null) {
                reject(exchange, 404, "ContainerNotFound");
            } else if (path.length == 3) {
                list(exchange, blobs);
            } else if (lockError != null && !method.equals("GET") && blobs.containsKey(path[3])) {
                reject(exchange, 409, lockError);
            } else if (method.equals("PUT")) {
                blobs.put(path[3], body);
                respond(exchange, losesResponse.getAndSet(false) ? 503 : 201, new byte[0]);
            } else if (!blobs.containsKey(path[3])) {
                reject(exchange, 404, "BlobNotFound");
            } else if (method.equals("GET")) {
                get(exchange, blobs.get(path[3]));
            } else {
                blobs.remove(path[3]);
                respond(exchange, 202, new byte[0]);
            }
        }
    }

    private static void get(HttpExchange exchange, byte[] content) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("x-ms-range");
        exchange.getResponseHeaders().set("ETag", etag(content));
        // The client requests an empty blob with this invalid range, which the service ignores.
        if (range == null || range.equals("bytes=0--1")) {
            respond(exchange, 200, content);
        } else if (content.length == 0) {
            exchange.getResponseHeaders().set("Content-Range", "bytes */0");
            reject(exchange, 416, "InvalidRange");
        } else {
            String[] bounds = range.substring("bytes=".length()).split("-");
            int from = Integer.parseInt(bounds[0]);
            int last = Math.min(Integer.parseInt(bounds[1]), content.length - 1);
            exchange.getResponseHeaders().set("Content-Range", "bytes " + from + "-" + last + "/" + content.length);
            respond(exchange, 206, Arrays.copyOfRange(content, from, last + 1));
        }
    }

    private void list(HttpExchange exchange, NavigableMap<String, byte[]> blobs) throws IOException {
        String prefix = Stream.of(exchange.getRequestURI().getRawQuery().split("&"))
                .filter(parameter -> parameter.startsWith("prefix="))
                .map(parameter -> URLDecoder.decode(parameter.substring("prefix=".length()), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        String entries = blobs.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> "<Blob><Name>" + name.replace("&", "&amp;").replace("<", "&lt;") + "</Name><Properties>"
                        + "<Etag>" + etag(blobs.get(name)) + "</Etag><Content-Length>" + blobs.get(name).length
                        + "</Content-Length></Properties><Metadata>" + metadata.getOrDefault(name, "")
                        + "</Metadata></Blob>")
                .collect(Collectors.joining());
        String page = "<EnumerationResults><Blobs>" + entries + "</Blobs><NextMarker/></EnumerationResults>";
        exchange.getResponseHeaders().set("Content-Type", "application/xml");
        respond(exchange, 200, page.getBytes(StandardCharsets.UTF_8));
    }

    private static String etag(byte[] content) {
        return "0x" + Integer.toHexString(Arrays.hashCode(content));
    }

    private static void reject(HttpExchange exchange, int status, String code) throws IOException {
        exchange.getResponseHeaders().set("x-ms-error-code", code);
        respond(exchange, status, new byte[0]);
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("x-ms-request-server-encrypted", "true");
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
