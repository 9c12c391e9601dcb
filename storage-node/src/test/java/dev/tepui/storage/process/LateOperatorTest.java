package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.node.NodeInProcess;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member whose operator accepts requests, but declares their tables only when the test does. */
@Independent
@Timeout(120)
@IntegrationTest
class LateOperatorTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final String HOST = NETWORK.address(1);
    private static final String TABLE = """
            {"TableName": "%s", "BillingMode": "PAY_PER_REQUEST", %s
             "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}""";

    private static Vertx vertx;
    private static HttpClient http;
    private static NodeInProcess node;
    private static volatile int operatorStatus;

    @BeforeAll
    static void start(@TempDir Path directory) {
        vertx = Vertx.vertx();
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpServer operator = vertx.createHttpServer()
                .requestHandler(request -> request.body()
                        .onSuccess(body ->
                                request.response().setStatusCode(operatorStatus).end("{}")))
                .listen(0, HOST)
                .await();
        node = NodeInProcess.start(Map.of(
                        "TEPUI_ADDRESS",
                        HOST,
                        "TEPUI_GROUPS",
                        "1",
                        "TEPUI_DATA_DIR",
                        directory.toString(),
                        "TEPUI_PROVISIONING_URL",
                        "http://" + HOST + ":" + operator.actualPort()))
                .awaitServing();
        await().atMost(Duration.ofSeconds(60))
                .until(() -> admin("GET", "/v1/status", "")
                                .getJsonObject("poolVersion")
                                .getInteger("current")
                        == PoolVersion.NEWEST);
    }

    @AfterAll
    static void stop() {
        node.close();
        http.close();
        vertx.close().await();
    }

    @Test
    void shouldAcknowledgeAChangeOnlyWhenDescribeTableShowsIt() {
        String stream = "\"StreamSpecification\": {\"StreamEnabled\": true, \"StreamViewType\": \"KEYS_ONLY\"},";
        declare("orders", "");
        operatorStatus = 200;

        var update = call("UpdateTable", "{" + stream + "\"TableName\": \"orders\"}", UUID.randomUUID(), 1);
        await().during(Duration.ofMillis(2_500)).until(() -> !update.isDone());
        declare("orders", stream);

        json(update);
        assertThat(json(call("DescribeTable", "{\"TableName\": \"orders\"}", UUID.randomUUID(), 1))
                        .getJsonObject("Table")
                        .getString("LatestStreamArn"))
                .isNotNull();
    }

    @Test
    void shouldAcceptTheRetryOfACreationThatTheOperatorHasAppliedMeanwhile() {
        String request = TABLE.formatted("carts", "");
        UUID invocation = UUID.randomUUID();
        operatorStatus = 503;
        assertThat(call("CreateTable", request, invocation, 1).join().statusCode())
                .isEqualTo(500);

        declare("carts", "");
        operatorStatus = 201;

        json(call("CreateTable", request, invocation, 2));
        assertThat(call("CreateTable", request, UUID.randomUUID(), 1).join().body())
                .as("another request")
                .contains("ResourceInUseException");
    }

    private static void declare(String table, String members) {
        admin(
                "PUT",
                "/v1/tables/" + table,
                "{\"resource\": \"uid\", \"definition\": " + TABLE.formatted(table, members) + "}");
    }

    private static JsonObject admin(String method, String path, String body) {
        return json(send(HttpRequest.newBuilder(URI.create("http://" + HOST + ":8020" + path)), method, body));
    }

    private static CompletableFuture<HttpResponse<String>> call(
            String operation, String body, UUID invocation, int attempt) {
        return send(
                HttpRequest.newBuilder(URI.create("http://" + HOST + ":8000"))
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .header("amz-sdk-invocation-id", invocation.toString())
                        .header("amz-sdk-request", "attempt=" + attempt + "; max=3"),
                "POST",
                body);
    }

    private static CompletableFuture<HttpResponse<String>> send(
            HttpRequest.Builder request, String method, String body) {
        return http.sendAsync(
                request.method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static JsonObject json(CompletableFuture<HttpResponse<String>> pending) {
        HttpResponse<String> response = pending.join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }
}
