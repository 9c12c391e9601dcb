package dev.tepui.storage.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/** Sends raw API requests to one server on the loopback interface. */
final class ApiClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Dynalite requires a signature, but does not verify it. */
    private static final String AUTHORIZATION =
            "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20260101/us-east-1/dynamodb/aws4_request, "
                    + "SignedHeaders=host, Signature=00";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI uri;

    ApiClient(int port) {
        this.uri = URI.create("http://127.0.0.1:" + port + "/");
    }

    Response send(Request request) {
        HttpRequest http = HttpRequest.newBuilder(uri)
                .header("X-Amz-Target", "DynamoDB_20120810." + request.operation())
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Date", "20260101T000000Z")
                .header("Authorization", AUTHORIZATION)
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(request.body()))
                .build();
        try {
            return Response.of(client.send(http, HttpResponse.BodyHandlers.ofString()));
        } catch (IOException e) {
            throw new UncheckedIOException("No response from " + uri + " to " + request, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Sends a request that must succeed. */
    Response require(String operation, Map<String, ?> parameters) {
        Response response = send(Request.of(operation, parameters));
        assertThat(response.error())
                .as("%s %s: %s", operation, parameters, response.message())
                .isEmpty();
        return response;
    }

    /** Creates a table and waits until it is active. */
    void createTable(TableDefinition table) {
        require("CreateTable", table.request());
        Awaitility.await().atMost(TIMEOUT).pollDelay(Duration.ZERO).until(() -> {
            Response description = require("DescribeTable", Map.of("TableName", table.name()));
            return Json.object(description.body().get("Table"))
                    .get("TableStatus")
                    .equals("ACTIVE");
        });
    }

    /** The item with this key, or null. */
    Map<String, Object> item(String table, Map<String, Object> key) {
        return Json.object(require("GetItem", Map.of("TableName", table, "Key", key, "ConsistentRead", true))
                .body()
                .get("Item"));
    }

    /** Replaces the item with this key, or deletes it if {@code item} is null. */
    void store(String table, Map<String, Object> key, Map<String, Object> item) {
        if (item == null) {
            require("DeleteItem", Map.of("TableName", table, "Key", key));
        } else {
            require("PutItem", Map.of("TableName", table, "Item", item));
        }
    }

    /** All items of a table of less than 1 MB, sorted. */
    List<Map<String, Object>> items(String table) {
        return require("Scan", Map.of("TableName", table, "ConsistentRead", true))
                .withItemsSorted()
                .items();
    }

    @Override
    public void close() {
        client.close();
    }
}
