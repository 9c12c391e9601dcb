package dev.tepui.storage.node.keys;

import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.group.store.FailureText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** A JSON-over-HTTP client for key services. Its error messages never include request contents or returned keys. */
final class KeyServiceHttpClient implements AutoCloseable {
    static final Duration CONNECT = Duration.ofSeconds(5);
    static final Duration RESPONSE = Duration.ofSeconds(10);
    private static final int REASON_MAX_LENGTH = 300;

    /** A Vault standby does not have a new token yet. Another login would start that wait again. */
    private static final int NOT_REPLICATED = 412;

    private static final int RETRIES_MAX = 5;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    /**
     * A request to a key service.
     *
     * @param what a description of the request, which error messages use as the object of their verb
     */
    record Request(String what, URI place, Map<String, String> headers, JsonObject body) {
        /** Omits the headers and body, which may be secret. */
        @Override
        public String toString() {
            return what;
        }
    }

    private final String service;
    private final Function<JsonObject, String> reason;
    private final HttpClient client;

    /**
     * Connections are opened on demand.
     *
     * @param service the human-readable name of the service, with its address
     * @param reason the function that extracts the reason from an error response; may return null
     * @param trust the TLS context; null for Java's default trust store
     */
    KeyServiceHttpClient(String service, Function<JsonObject, String> reason, SSLContext trust) {
        this.service = service;
        this.reason = reason;
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(CONNECT);
        client = (trust == null ? builder : builder.sslContext(trust)).build();
    }

    /**
     * Sends a request and returns the string at a path of member names in the response. Blocks.
     *
     * @throws PoolKeyException if there is none
     */
    String fetchString(Request question, String... path) {
        Object found = respond(question);
        for (String name : path) {
            found = found instanceof JsonObject object ? object.getValue(name) : null;
        }
        if (found instanceof String text) {
            return text;
        }
        throw new PoolKeyException(service + " returned a response without " + String.join(".", path));
    }

    /** Like {@link #fetchString}, but decodes a Base64 key. */
    byte[] fetchKey(Request question, String... path) {
        try {
            return Base64.getDecoder().decode(fetchString(question, path));
        } catch (IllegalArgumentException other) {
            throw new PoolKeyException(service + " returned a key that is not valid Base64");
        }
    }

    private JsonObject respond(Request question) {
        HttpRequest request = request(question);
        HttpResponse<byte[]> response = send(request);
        for (int retries = 0; response.statusCode() == NOT_REPLICATED && retries < RETRIES_MAX; retries++) {
            LockSupport.parkNanos(RETRY_PAUSE.toNanos() << retries);
            response = send(request);
        }
        JsonObject body = json(response.body());
        int status = response.statusCode();
        if (status == 200 && body != null) {
            return body;
        }
        throw rejection(service, question.what(), status, body == null ? null : reason.apply(body));
    }

    private HttpResponse<byte[]> send(HttpRequest request) {
        try {
            return client.send(request, BodyHandlers.ofByteArray());
        } catch (IOException unreachable) {
            throw new PoolKeyException(service + " cannot be reached: " + FailureText.of(unreachable), true);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new PoolKeyException("the request to " + service + " was interrupted", true);
        }
    }

    /** The failure for an error response of a key service. */
    static PoolKeyException rejection(String service, String what, int status, String reasonOrNull) {
        String reported = reasonOrNull == null ? "status " + status : status + " " + shortened(reasonOrNull);
        return isTransient(status, reported)
                ? new PoolKeyException(service + " is temporarily unavailable: " + reported, true)
                : new PoolKeyException(service + " rejected the request " + what + ": " + reported);
    }

    /** The failure for a credential that cannot be sent; it does not contain the credential. */
    static PoolKeyException invalidCredential(String service) {
        return new PoolKeyException(
                "cannot send a request to " + service + ": a credential contains a line break or another character"
                        + " that is invalid in an HTTP header",
                true);
    }

    private HttpRequest request(Request question) {
        HttpRequest.Builder request = HttpRequest.newBuilder(question.place())
                .timeout(RESPONSE)
                .POST(BodyPublishers.ofString(question.body().encode()));
        try {
            question.headers().forEach(request::header);
        } catch (IllegalArgumentException repeatsTheValue) {
            throw invalidCredential(service);
        }
        return request.build();
    }

    /** Whether the failure is transient, so that a retry may succeed. AWS reports throttling in the error text. */
    private static boolean isTransient(int status, String reported) {
        return status >= 500
                || status == 429
                || status == 408
                || status == NOT_REPLICATED
                || reported.contains("ThrottlingException");
    }

    private static JsonObject json(byte[] body) {
        try {
            return new JsonObject(Buffer.buffer(body));
        } catch (DecodeException | ClassCastException other) {
            return null;
        }
    }

    private static String shortened(String text) {
        String line = text.replaceAll("\\s+", " ").strip();
        return line.length() > REASON_MAX_LENGTH ? line.substring(0, REASON_MAX_LENGTH) + "…" : line;
    }

    @Override
    public void close() {
        client.close();
    }
}
