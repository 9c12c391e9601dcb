package dev.tepui.e2e.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Sends JSON requests to the pool behind the proxy. */
record Upstream(URI endpoint) {
    static final ObjectMapper JSON = new ObjectMapper();
    static final String STREAMS = "DynamoDBStreams_20120810.";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static ObjectNode object() {
        return JSON.createObjectNode();
    }

    /** Returns the response, or throws {@link ServiceError}. */
    ObjectNode call(String target, JsonNode body) {
        HttpRequest request = HttpRequest.newBuilder(endpoint)
                .timeout(Duration.ofSeconds(20))
                .header("X-Amz-Target", target)
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build();
        try {
            HttpResponse<byte[]> response = HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray());
            ObjectNode json = (ObjectNode) JSON.readTree(response.body());
            if (response.statusCode() != 200) {
                throw new ServiceError(json.path("__type").asText().replaceFirst(".*#", ""));
            }
            return json;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceError("InternalServerError");
        }
    }
}
