package dev.tepui.e2e.chaos;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends requests as plain JSON. The SDK lacks bulk puts, and for items of tiny values it would take more CPU than the
 * members do. Thread-safe.
 */
final class JsonClient implements AutoCloseable {
    /** The outcome of a request whose writes were all acknowledged. Any other outcome describes an error. */
    static final String ACKNOWLEDGED = "acknowledged";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int INSPECTED_BYTES = 8192;
    private static final Pattern ERROR = Pattern.compile("\"(__type|Error)\":(\"[^#]*#)?(.{0,150})");

    /** The pool does not verify signatures, but requires the header. */
    private static final String AUTHORIZATION =
            "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/dynamodb/aws4_request,"
                    + " SignedHeaders=host;x-amz-date, Signature=0";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static byte[] encode(Object body) {
        try {
            return JSON.writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a write once, and returns its outcome. */
    String write(URI member, String operation, Object body) throws InterruptedException {
        ByteArrayOutputStream start = new ByteArrayOutputStream();
        try {
            int status = http.send(
                            request(member, operation, body).build(),
                            HttpResponse.BodyHandlers.ofByteArrayConsumer(
                                    chunk -> chunk.filter(bytes -> start.size() < INSPECTED_BYTES)
                                            .ifPresent(start::writeBytes)))
                    .statusCode();
            return outcome(status, start.toString(StandardCharsets.UTF_8));
        } catch (IOException e) {
            return e.getClass().getSimpleName();
        }
    }

    private static String outcome(int status, String response) {
        Matcher error = ERROR.matcher(response);
        if (error.find()) {
            return error.group(3).split("\"Item\"", 2)[0];
        }
        if (response.contains("\"UnprocessedItems\":{\"")) {
            return "unprocessed items";
        }
        return status == 200 ? ACKNOWLEDGED : "status " + status;
    }

    /** Retries a request as an SDK does until it succeeds, and returns the response. */
    JsonNode call(URI member, String operation, Object body) {
        HttpRequest request = request(member, operation, body)
                .header("amz-sdk-invocation-id", UUID.randomUUID().toString())
                .build();
        return await(operation + " succeeds at " + member)
                .atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString())
                                .body()),
                        response -> !response.has("__type"));
    }

    private static HttpRequest.Builder request(URI member, String operation, Object body) {
        return HttpRequest.newBuilder(member)
                .timeout(TIMEOUT)
                .header("Authorization", AUTHORIZATION)
                .header("X-Amz-Date", "20260101T000000Z")
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                .POST(HttpRequest.BodyPublishers.ofByteArray(encode(body)));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
