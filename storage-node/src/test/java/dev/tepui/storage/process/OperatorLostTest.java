package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.api.access.TestSigner;
import dev.tepui.storage.node.NodeInProcess;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that applications keep their permissions when the pool loses its operator and a member. The requested table
 * does not exist, which only authorized clients learn.
 */
@Independent
@Timeout(180)
@IntegrationTest
class OperatorLostTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final List<String> ADDRESSES = NETWORK.addresses(3);
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final TestSigner WEB = new TestSigner("AKIAWEB", "secretOfWeb", null);
    private static final TestSigner REPORTS = new TestSigner("AKIAREPORTS", "secretOfReports", null);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<NodeInProcess> nodes = new ArrayList<>();
    private HttpServer operator;

    @BeforeEach
    void startPool() throws Exception {
        operator = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    boolean allowed = body.toJsonObject().getString("user").equals("system:serviceaccount:shop:web");
                    JsonArray responses = new JsonArray();
                    body.toJsonObject().getJsonArray("questions").forEach(question -> responses.add(allowed));
                    request.response()
                            .end(new JsonObject().put("answers", responses).encode());
                }))
                .listen(0, NETWORK.address(9))
                .await();
        Path settings = Files.writeString(
                directory.resolve("access.json"),
                new JsonObject()
                        .put("authentication", "Required")
                        .put("keys", new JsonArray().add(key(WEB, "web")).add(key(REPORTS, "reports")))
                        .encode());
        for (int i = 0; i < ADDRESSES.size(); i++) {
            nodes.add(NodeInProcess.start(Map.of(
                    "TEPUI_ZONE",
                    ZONES.get(i),
                    "TEPUI_ADDRESS",
                    ADDRESSES.get(i),
                    "TEPUI_MEMBERS",
                    NETWORK.members("a", "b", "c"),
                    "TEPUI_GROUPS",
                    "1",
                    "TEPUI_DATA_DIR",
                    directory.resolve(ZONES.get(i)).toString(),
                    "TEPUI_ACCESS_FILE",
                    settings.toString(),
                    "TEPUI_PROVISIONING_URL",
                    "http://" + NETWORK.address(9) + ":" + operator.actualPort())));
        }
        for (String address : ADDRESSES) {
            send(HttpRequest.newBuilder(URI.create("http://" + address + ":8020/v1/form"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"poolId\":\"lost\"}")));
        }
        nodes.forEach(NodeInProcess::awaitServing);
    }

    private static JsonObject key(TestSigner signer, String serviceAccount) {
        return new JsonObject()
                .put("id", signer.accessKeyId())
                .put("secret", signer.secret())
                .put("namespace", "shop")
                .put("serviceAccount", serviceAccount);
    }

    @AfterEach
    void stopPool() {
        nodes.forEach(NodeInProcess::close);
        http.close();
        vertx.close().await();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.timeout(Duration.ofSeconds(20)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** The error's name, without its namespace. */
    private String read(TestSigner who, int member) throws Exception {
        String host = ADDRESSES.get(member) + ":8000";
        String body = "{\"TableName\": \"orders\", \"Key\": {\"id\": {\"S\": \"1\"}}}";
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + host + "/"))
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        who.headers(Instant.now(), host, "dynamodb", "DynamoDB_20120810.GetItem", body)
                .forEach(request::header);
        String type = new JsonObject(send(request).body()).getString("__type");
        return type.substring(type.indexOf('#') + 1);
    }

    @Test
    void shouldKeepAuthorizingPreviouslySeenClients() throws Exception {
        assertThat(read(WEB, 0)).isEqualTo("ResourceNotFoundException");
        assertThat(read(REPORTS, 0)).isEqualTo("AccessDeniedException");
        await().atMost(PATIENCE)
                .until(() -> Files.exists(directory.resolve("a/rights"))
                        && Files.readString(directory.resolve("a/rights")).contains(" shop web READ_ITEMS orders"));

        operator.close().await();

        assertThat(read(WEB, 1))
                .as("at a member that has never seen the client")
                .isEqualTo("ResourceNotFoundException");
        nodes.removeFirst().close();
        assertThat(read(WEB, 1)).as("which has cached the client's permissions").isEqualTo("ResourceNotFoundException");
        assertThat(read(REPORTS, 2)).as("SDKs retry it").isEqualTo("InternalServerError");
    }
}
