package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.feature.region.link.RegionPeers;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a global table on two single-node pools in different regions, connected by a link that can be partitioned. */
@Independent
@Timeout(180)
@IntegrationTest
class JoinedRegionsTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final Line line = new Line();
    private final Region east = new Region("us-east-1", NETWORK.address(1));
    private final Region west = new Region("eu-west-1", NETWORK.address(2));

    /** A proxy that carries the traffic in both directions. */
    private final class Line {
        /** Must stay referenced, or its connections are closed together with it. */
        private final NetClient onward = vertx.createNetClient();

        private final Set<NetSocket> open = ConcurrentHashMap.newKeySet();
        private volatile boolean cut;

        /** Forwards connections to the given address and returns the port to connect to. */
        int to(String host, int port) {
            return vertx.createNetServer()
                    .connectHandler(in -> {
                        in.pause();
                        if (cut) {
                            in.close();
                            return;
                        }
                        onward.connect(port, host)
                                .onFailure(rejected -> in.close())
                                .onSuccess(out -> {
                                    open.add(in);
                                    open.add(out);
                                    in.pipeTo(out);
                                    out.pipeTo(in);
                                });
                    })
                    .listen(0, host)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .actualPort();
        }

        void cut() {
            cut = true;
            open.forEach(NetSocket::close);
        }
    }

    private final class Region {
        final String name;
        final String host;
        final TestCa ca;
        NodeInProcess node;

        Region(String name, String host) {
            this.name = name;
            this.host = host;
            ca = new TestCa(name);
        }

        void start(Region other) throws IOException {
            Path files = directory.resolve(name);
            ca.issue(RegionPeers.certificateName(name)).write(files, "");
            JsonObject peer = new JsonObject()
                    .put("region", other.name)
                    .put("endpoint", other.host + ":" + line.to(other.host, 8030))
                    .put("ca", TestCa.bundle(other.ca));
            Files.writeString(
                    files.resolve("peers.json"),
                    new JsonObject().put("peers", new JsonArray().add(peer)).encode());
            node = NodeInProcess.start(Map.of(
                    "TEPUI_ADDRESS",
                    host,
                    "TEPUI_REGION",
                    name,
                    "TEPUI_GROUPS",
                    "2",
                    "TEPUI_REGIONS_DIR",
                    files.toString(),
                    "TEPUI_REGIONS_COMPARE_SECONDS",
                    "1",
                    "TEPUI_DATA_DIR",
                    directory.resolve("data " + name).toString()));
        }

        JsonObject call(String operation, String body) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + host + ":8000/"))
                    .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                    .header("Content-Type", "application/x-amz-json-1.0")
                    .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                    .build();
            try {
                HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
                return new JsonObject(response.body());
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        }

        void put(String id, String value) {
            call(
                    "PutItem",
                    "{'TableName': 'things', 'Item': {'id': {'S': '" + id + "'}, 'v': {'S': '" + value + "'}}}");
        }

        void delete(String id) {
            call("DeleteItem", "{'TableName': 'things', 'Key': {'id': {'S': '" + id + "'}}}");
        }

        Map<String, String> items() {
            Map<String, String> items = new TreeMap<>();
            call("Scan", "{'TableName': 'things', 'ConsistentRead': true}")
                    .getJsonArray("Items")
                    .forEach(item -> items.put(text(item, "id"), text(item, "v")));
            return items;
        }

        private static String text(Object item, String attribute) {
            return ((JsonObject) item).getJsonObject(attribute).getString("S");
        }

        /** Returns a metric about the node or its peer region, or 0 if it is absent. */
        double metric(String metric) throws IOException {
            try (InputStream reported =
                    URI.create("http://" + host + ":8020/metrics").toURL().openStream()) {
                return new String(reported.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith(metric + "{") || line.startsWith(metric + " "))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                        .sum();
            }
        }

        String status() {
            JsonObject table = call("DescribeTable", "{'TableName': 'things'}").getJsonObject("Table");
            return table.getString("TableStatus")
                    + table.getJsonArray("Replicas", new JsonArray()).stream()
                            .map(replica -> " " + ((JsonObject) replica).getString("ReplicaStatus"))
                            .toList();
        }
    }

    @AfterEach
    void stop() {
        CompletableFuture.allOf(
                        CompletableFuture.runAsync(east.node::close), CompletableFuture.runAsync(west.node::close))
                .join();
        client.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldConvergeWhenTheLinkIsRestored() throws IOException {
        east.start(west);
        west.start(east);
        for (Region region : List.of(east, west)) {
            region.node.awaitServing();
            await().atMost(PATIENCE).until(() -> region.metric("tepui_pool_version") == PoolVersion.NEWEST);
        }
        east.call("CreateTable", """
                {'TableName': 'things', 'BillingMode': 'PAY_PER_REQUEST',
                 'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'}],
                 'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}]}""");
        await().atMost(PATIENCE).until(() -> east.status().equals("ACTIVE[]"));
        for (int i = 0; i < 250; i++) {
            east.put("first " + i, "east");
        }

        east.call(
                "UpdateTable", "{'TableName': 'things', 'ReplicaUpdates': [{'Create': {'RegionName': 'eu-west-1'}}]}");
        for (Region region : List.of(east, west)) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> region.status().equals("ACTIVE[ ACTIVE]"));
        }
        assertThat(west.items()).hasSize(250).isEqualTo(east.items());

        west.put("second", "west");
        west.delete("first 7");
        await().atMost(PATIENCE).until(() -> east.items().equals(west.items()));
        assertThat(east.items()).hasSize(250).containsEntry("second", "west");

        line.cut();
        for (int i = 0; i < 20; i++) {
            east.put("both " + i, "east");
            west.put("both " + i, "west");
            east.put("east " + i, "east");
            west.delete("first " + (100 + i));
        }
        east.delete("both 1");
        assertThat(west.items()).containsEntry("both 1", "west").doesNotContainKey("east 1");

        line.cut = false;
        await().atMost(PATIENCE).until(() -> east.items().equals(west.items()));
        assertThat(west.items())
                .hasSize(250 + 19 + 20 - 20)
                .containsEntry("both 0", "west")
                .containsEntry("east 1", "east")
                .doesNotContainKeys("both 1", "first 100");

        // Anti-entropy confirms the result and had nothing to repair.
        double equalAt = System.currentTimeMillis() / 1e3;
        await().atMost(PATIENCE).until(() -> east.metric("tepui_region_equal_timestamp_seconds") > equalAt);
        await().atMost(PATIENCE).until(() -> west.metric("tepui_region_equal_timestamp_seconds") > equalAt);
        assertThat(east.metric("tepui_region_repaired_items_total")).isZero();
        assertThat(west.metric("tepui_region_repaired_items_total")).isZero();
    }
}
