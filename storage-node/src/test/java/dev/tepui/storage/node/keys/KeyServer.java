package dev.tepui.storage.node.keys;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.access.signature.Scope;
import dev.tepui.storage.api.access.signature.Signatures;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A fake key service that implements the parts of the Vault and AWS KMS protocols that a member needs, as documented.
 * It decrypts by reversing the bytes.
 */
public final class KeyServer implements AutoCloseable {
    public static final String JWT = "token.of.pod";
    static final String KEY_ID = "AKIDEXAMPLE";
    static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";

    /** An injected response that replaces the correct one. */
    public record Fault(int status, String body) {}

    private final HttpServer server;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Fault fault;
    private volatile boolean isOfAnotherKey;

    /** How many further decryptions find that the new token has not been replicated. */
    final AtomicInteger staleReads = new AtomicInteger();

    /** Starts the server. */
    public KeyServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** The server's address, for both protocols. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** The received requests, in order. */
    public List<String> requests() {
        return requests;
    }

    /** Injects a fault; null restores normal responses. */
    public void failWith(Fault next) {
        fault = next;
    }

    /** From now on, the KeyId of a KMS request is not the key that encrypted the ciphertext. */
    void replaceKmsKey() {
        isOfAnotherKey = true;
    }

    /** Encrypts a key for this server. */
    public static String sealed(byte[] key) {
        return Base64.getEncoder().encodeToString(turned(key));
    }

    private static byte[] turned(byte[] bytes) {
        byte[] result = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            result[i] = bytes[bytes.length - 1 - i];
        }
        return result;
    }

    private static String opened(String sealed) {
        return Base64.getEncoder().encodeToString(turned(Base64.getDecoder().decode(sealed)));
    }

    private void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String target = exchange.getRequestHeaders().getFirst("X-Amz-Target");
        requests.add(target == null ? exchange.getRequestURI().getPath() : target);
        Fault given = fault;
        if (given != null) {
            respond(exchange, given.status(), given.body());
        } else if (requests.getLast().contains("/decrypt/") && staleReads.getAndDecrement() > 0) {
            respond(exchange, 412, "{\"errors\": [\"required index state not present\"]}");
        } else if (target == null) {
            respondAsVault(exchange, new JsonObject(Buffer.buffer(body)));
        } else {
            respondAsKms(exchange, body);
        }
    }

    private static void respondAsVault(HttpExchange exchange, JsonObject request) throws IOException {
        JsonObject response = switch (exchange.getRequestURI().getPath()) {
            case "/v1/auth/clusters/one/login" ->
                request.equals(new JsonObject(Map.of("role", "tepui", "jwt", JWT)))
                        ? new JsonObject(Map.of("auth", Map.of("client_token", "hvs.1")))
                        : null;
            case "/v1/transit/decrypt/pool" ->
                "hvs.1".equals(exchange.getRequestHeaders().getFirst("X-Vault-Token"))
                                && "shop".equals(exchange.getRequestHeaders().getFirst("X-Vault-Namespace"))
                        ? new JsonObject(Map.of(
                                "data",
                                Map.of(
                                        "plaintext",
                                        opened(request.getString("ciphertext").replace("vault:v1:", "")))))
                        : null;
            default -> null;
        };
        respond(
                exchange,
                response == null ? 403 : 200,
                response == null ? "{\"errors\": [\"permission denied\"]}" : response.encode());
    }

    /** Checks the signature against the request as received. */
    private void respondAsKms(HttpExchange exchange, byte[] body) throws IOException {
        RequestHead head = new RequestHead("POST", exchange.getRequestURI().toString());
        exchange.getRequestHeaders().forEach((name, values) -> values.forEach(value -> head.add(name, value)));
        String authorization = head.header("authorization");
        String time = head.header("x-amz-date");
        List<String> signed = List.of(
                authorization.replaceAll(".*SignedHeaders=([^,]*),.*", "$1").split(";"));
        Scope scope = new Scope(time.substring(0, 8), "eu-central-1", "kms");
        String signature = new Signatures()
                .compute(head, new Signatures.Signed(signed, time, scope), Signatures.hash(body), SECRET)
                .signature();
        if (!signed.contains("host")
                || !authorization.equals("AWS4-HMAC-SHA256 Credential=" + KEY_ID + "/" + scope + ", SignedHeaders="
                        + String.join(";", signed) + ", Signature=" + signature)) {
            respond(exchange, 400, "{\"__type\": \"InvalidSignatureException\", \"message\": \"wrong signature\"}");
            return;
        }
        JsonObject request = new JsonObject(Buffer.buffer(body));
        if (isOfAnotherKey && request.containsKey("KeyId")) {
            respond(exchange, 400, "{\"__type\": \"IncorrectKeyException\"}");
            return;
        }
        respond(
                exchange,
                200,
                new JsonObject()
                        .put("KeyId", request.getString("KeyId"))
                        .put("Plaintext", opened(request.getString("CiphertextBlob")))
                        .encode());
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
