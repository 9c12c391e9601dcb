package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the life cycle of a single-node pool and the cases in which the node does not start. */
@Independent
@Timeout(180)
@IntegrationTest
class NodeProcessTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();

    @TempDir
    Path root;

    private NodeProcess node;

    private NodeProcess node() {
        node = new NodeProcess(root, "a-0", NETWORK.address(1));
        return node;
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
    }

    static JsonObject table(String name) {
        return new JsonObject()
                .put("TableName", name)
                .put("BillingMode", "PAY_PER_REQUEST")
                .put("AttributeDefinitions", new JsonArray().add(attribute("AttributeType", "S")))
                .put("KeySchema", new JsonArray().add(attribute("KeyType", "HASH")));
    }

    private static JsonObject attribute(String what, String value) {
        return new JsonObject().put("AttributeName", "id").put(what, value);
    }

    static JsonObject put(String table, String id, String value) {
        return new JsonObject()
                .put("TableName", table)
                .put(
                        "Item",
                        new JsonObject()
                                .put("id", new JsonObject().put("S", id))
                                .put("v", new JsonObject().put("S", value)));
    }

    static JsonObject get(String table, String id, boolean consistent) {
        return new JsonObject()
                .put("TableName", table)
                .put("ConsistentRead", consistent)
                .put("Key", new JsonObject().put("id", new JsonObject().put("S", id)));
    }

    static String value(JsonObject response) {
        assertThat(response.getInteger("status")).as("%s", response).isEqualTo(200);
        JsonObject item = response.getJsonObject("Item");
        return item == null ? null : item.getJsonObject("v").getString("S");
    }

    private void awaitReady() {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .until(node::isReady);
    }

    private void rejects(int code, String message) throws InterruptedException {
        assertThat(node.start().exitCode()).as(node.log()).isEqualTo(code);
        assertThat(node.log()).contains("cannot start").contains(message);
    }

    /** Simulates a power failure while the disk writes pages out of order. */
    private void loseAPageOfTheNextWrite() throws IOException {
        byte[] write = new byte[12_288];
        new Random(1).nextBytes(write);
        Arrays.fill(write, 4_096, 8_192, (byte) 0);
        Files.write(node.raftLog(), write, StandardOpenOption.APPEND);
    }

    @Test
    void shouldKeepItsDataAndItsGroupsOverAGracefulStopAndAKill() throws Exception {
        node().with("TEPUI_GROUPS", "12").start();
        awaitReady();
        assertThat(node.api("CreateTable", table("orders")).getInteger("status"))
                .isEqualTo(200);
        for (int i = 0; i < 50; i++) {
            assertThat(node.api("PutItem", put("orders", "k" + i, "v" + i)).getInteger("status"))
                    .isEqualTo(200);
        }
        assertThat(node.terminate()).as(node.log()).isZero();
        assertThat(node.log()).contains("stopped durationMillis=");

        long begin = System.nanoTime();
        node.with("TEPUI_GROUPS", "3").start();
        awaitReady();
        System.out.printf(
                "formed single node ready after %d ms, %d MiB resident%n",
                (System.nanoTime() - begin) / 1_000_000, node.residentMib());
        for (int i = 0; i < 50; i++) {
            assertThat(value(node.api("GetItem", get("orders", "k" + i, i % 2 == 0))))
                    .isEqualTo("v" + i);
            assertThat(node.api("PutItem", put("orders", "k" + i, "w" + i)).getInteger("status"))
                    .isEqualTo(200);
        }
        node.kill();
        loseAPageOfTheNextWrite();

        node.start();
        awaitReady();
        for (int i = 0; i < 50; i++) {
            assertThat(value(node.api("GetItem", get("orders", "k" + i, i % 2 == 0))))
                    .isEqualTo("w" + i);
        }
        assertThat(node.admin("GET", "/metrics", "").body())
                .contains("tepui_requests_total{operation=\"GetItem\",table=\"orders\",result=\"OK\",} 50.0")
                .contains("tepui_store_memory_bytes{purpose=\"block_cache\",}")
                .contains("tepui_store_family_disk_bytes{family=\"changes\",}")
                .contains("jvm_memory_pool_bytes_used");
        node.api("DeleteTable", new JsonObject().put("TableName", "orders"));
        await().atMost(Duration.ofSeconds(20))
                .until(() -> node.api("ListTables", new JsonObject())
                        .getJsonArray("TableNames")
                        .isEmpty());
    }

    @Test
    void shouldRejectAnInvalidConfiguration() throws Exception {
        node().with("TEPUI_GROUPS", "none");
        rejects(78, "TEPUI_GROUPS must be a number");
    }

    @Test
    void shouldRejectAnUnknownLogFormat() throws Exception {
        node().with("TEPUI_LOG_FORMAT", "xml");
        rejects(78, "TEPUI_LOG_FORMAT must be one of text, json, not 'xml'");
    }

    @Test
    void shouldRejectAMissingTokenAndReportItAsJson() throws Exception {
        node().with("TEPUI_ADMIN_TOKEN_FILE", root.resolve("absent").toString()).with("TEPUI_LOG_FORMAT", "json");
        rejects(78, "the file absent is missing");

        JsonObject last = new JsonObject(node.log().lines().toList().getLast());
        assertThat(last.getString("level")).isEqualTo("ERROR");
        assertThat(last.getString("reason")).startsWith("TEPUI_ADMIN_TOKEN_FILE");
    }

    @Test
    void shouldRejectForeignDamagedAndLockedDirectories() throws Exception {
        node().start();
        awaitReady();
        NodeProcess second = new NodeProcess(root, "a-0", NETWORK.address(2));
        try (second) {
            assertThat(second.start().exitCode()).isEqualTo(75);
            assertThat(second.log()).contains("in use by another process");
        }
        node.terminate();

        node.with("TEPUI_NODE", "b-0");
        rejects(65, "belongs to member 'a-0'");
        node.with("TEPUI_NODE", "a-0").with("TEPUI_POOL", "other");
        rejects(65, "of pool 'default'");
        node.with("TEPUI_POOL", "default");

        Path record = node.data.resolve("node");
        byte[] healthy = Files.readAllBytes(record);
        Files.write(record, new byte[] {0, 1, 2}, StandardOpenOption.APPEND);
        rejects(65, "damaged");
        Files.write(record, healthy);

        damage(node.data.resolve("store"), "MANIFEST");
        rejects(65, "cannot open the database");
    }

    private static void damage(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            Path file = files.filter(f -> f.getFileName().toString().startsWith(prefix))
                    .findFirst()
                    .orElseThrow();
            Files.write(file, "this is no database".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        }
    }

    @Test
    void shouldRejectADirectoryThatCannotBeWritten() throws Exception {
        Path file = Files.writeString(root.resolve("file"), "");
        node().with("TEPUI_DATA_DIR", file.resolve("data").toString());
        rejects(73, "cannot be written");
    }

    @Test
    void shouldReportWhichPortIsInUse() throws Exception {
        for (int port : new int[] {8000, 8010, 8020}) {
            try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getByName(NETWORK.address(1)))) {
                assertThat(taken.isBound()).isTrue();
                node();
                rejects(69, String.valueOf(port));
            }
        }
    }
}
