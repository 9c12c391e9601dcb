package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that requests never reach another pool when a member's address is reused by one of its nodes, even if that pool
 * has a table and groups with the same names and numbers.
 */
@Independent
@Timeout(300)
@IntegrationTest
class ReusedAddressTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final String TABLE = "orders";
    private static final String MEMBERS = NETWORK.members("a", "b");

    /** Several keys for each replication group. */
    private static final List<String> KEYS =
            IntStream.range(0, 20).mapToObj(i -> "order-" + i).toList();

    @TempDir
    Path root;

    private NodeProcess member;
    private NodeProcess left;
    private NodeProcess unknownPeer;

    @BeforeEach
    void startNodes() {
        member = new NodeProcess(root, "a-0", NETWORK.address(1)).with("TEPUI_MEMBERS", MEMBERS);
        left = new NodeProcess(root, "b-0", NETWORK.address(2))
                .with("TEPUI_MEMBERS", MEMBERS)
                .with("TEPUI_ZONE", "b");
        unknownPeer = new NodeProcess(root, "stranger", NETWORK.address(2)).with("TEPUI_ZONE", "b");
    }

    @AfterEach
    void stopNodes() {
        member.close();
        left.close();
        unknownPeer.close();
    }

    @Test
    void shouldNeitherReadNorChangeAnotherPool() throws Exception {
        formPool();
        left.kill();
        unknownPeer.start();
        await().atMost(PATIENCE).until(unknownPeer::isReady);
        createTable(unknownPeer);
        for (String key : KEYS) {
            ask(unknownPeer, "PutItem", new JsonObject().put("Item", key(key)));
        }

        // A leader serves reads from its own replica until its lease ends.
        await().atMost(PATIENCE).until(() -> !member.leadsADataGroup());
        // Alone, the member has no quorum and forwards everything to the other address.
        List<CompletableFuture<JsonObject>> responses = KEYS.stream()
                .flatMap(key -> List.of(
                        later("GetItem", new JsonObject().put("Key", key(key)).put("ConsistentRead", true)),
                        later("DeleteItem", new JsonObject().put("Key", key(key))))
                        .stream())
                .toList();

        for (CompletableFuture<JsonObject> response : responses) {
            assertThat(response.get().getInteger("status"))
                    .as("%s", response.get())
                    .isGreaterThanOrEqualTo(500);
        }
        for (String key : KEYS) {
            JsonObject request = new JsonObject().put("Key", key(key)).put("ConsistentRead", true);
            assertThat(ask(unknownPeer, "GetItem", request).getJsonObject("Item"))
                    .isEqualTo(key(key));
        }
        // The message depends on whether the other pool was bootstrapped before the nodes connected.
        assertThat(member.log())
                .containsAnyOf(
                        "sending it no messages member=" + left.address + ":8010",
                        "the recipient belongs to another pool named 'default'");
    }

    private void formPool() throws Exception {
        member.start();
        left.start();
        for (NodeProcess node : List.of(member, left)) {
            await().atMost(PATIENCE)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> node.admin("POST", "/v1/form", "{\"poolId\":\"uid-1\"}")
                                    .statusCode()
                            == 200);
        }
        await().atMost(PATIENCE).until(() -> member.isReady() && left.isReady());
        createTable(member);
    }

    private static void createTable(NodeProcess node) throws Exception {
        assertThat(node.api("CreateTable", NodeProcessTest.table(TABLE)).getInteger("status"))
                .isEqualTo(200);
        await().atMost(PATIENCE)
                .until(() -> "ACTIVE"
                        .equals(ask(node, "DescribeTable", new JsonObject())
                                .getJsonObject("Table")
                                .getString("TableStatus")));
    }

    private static JsonObject key(String id) {
        return new JsonObject().put("id", new JsonObject().put("S", id));
    }

    private static JsonObject ask(NodeProcess node, String operation, JsonObject request) throws Exception {
        JsonObject response = node.api(operation, request.put("TableName", TABLE));
        assertThat(response.getInteger("status")).as("%s", response).isEqualTo(200);
        return response;
    }

    /** On a busy machine the request may time out, in which case nothing was acknowledged either. */
    private CompletableFuture<JsonObject> later(String operation, JsonObject request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return member.api(operation, request.put("TableName", TABLE));
                    } catch (HttpTimeoutException noResponse) {
                        return new JsonObject().put("status", 504);
                    } catch (IOException | InterruptedException e) {
                        throw new AssertionError(e);
                    }
                },
                task -> Thread.ofVirtual().start(task));
    }
}
