package dev.tepui.storage.process;

import static dev.tepui.storage.process.LargeTable.SUCCESS;
import static dev.tepui.storage.process.LargeTable.call;
import static dev.tepui.storage.process.LargeTable.createItems;
import static dev.tepui.storage.process.LargeTable.increments;
import static dev.tepui.storage.process.LargeTable.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A transaction is a real poison entry for members whose heap is far too small: it ends their processes at once. */
@SystemTest
@Timeout(300)
@IntegrationTest
class PoisonEntryProcessTest {

    /** Unlike other variables, this one overrides the command line. */
    private static final String JVM_OPTIONS = "_JAVA_OPTIONS";

    private static final String SMALL_HEAP = "-Xms48m -Xmx48m";
    private static final int ITEMS = 35;

    private PoolOfProcesses pool;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        pool = new PoolOfProcesses(root, List.of("a", "b", "c"))
                .with("TEPUI_GROUPS", "1")
                .with(JVM_OPTIONS, SMALL_HEAP);
        pool.form();
        createItems(pool.nodes.getFirst(), ITEMS);
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    @Test
    void shouldStayUpAndRejectTheEntry() throws Exception {
        NodeProcess stopped = poison();
        JsonObject stop = stopOf(stopped);
        assertThat(stop.getString("operation")).isEqualTo("CommitTransaction");
        assertThat(stopped.admin("GET", "/metrics", "").body()).contains("tepui_group_stopped{group=\"0\",} 1");
        awaitRestarting(() ->
                stopped.isReady() && stopOf(stopped).getJsonArray("tables").contains("large"));
        assertThat(reject(stopped, "another token")).isEqualTo(409);

        awaitRestarting(() -> reject(stopped, stop.getString("token")) == 200);

        assertItems("attribute_not_exists(n)");
    }

    @Test
    @Slow
    void shouldRebuildTheOthersFromAMemberWithMoreMemory() throws Exception {
        NodeProcess stopped = poison();

        stopped.kill();
        stopped.with(JVM_OPTIONS, "-Xmx256m").start();

        assertItems("attribute_exists(n)");
    }

    /** Returns a member that has stopped the group. */
    private NodeProcess poison() {
        AtomicReference<NodeProcess> leader = new AtomicReference<>();
        awaitRestarting(() -> {
            for (NodeProcess node : pool.nodes) {
                if (node.leadsADataGroup()) {
                    leader.set(node);
                }
            }
            return leader.get() != null;
        });
        // The leader ends before it can retry.
        assertThatThrownBy(() -> call(leader.get(), "TransactWriteItems", increments(ITEMS)))
                .isInstanceOf(IOException.class);
        AtomicReference<NodeProcess> stopped = new AtomicReference<>();
        awaitRestarting(() -> {
            for (NodeProcess node : pool.nodes) {
                if (stopOf(node) != null) {
                    stopped.set(node);
                }
            }
            return stopped.get() != null;
        });
        return stopped.get();
    }

    private void assertItems(String condition) throws Exception {
        for (NodeProcess node : pool.nodes) {
            awaitRestarting(() -> PoolOfProcesses.status(node).getBoolean("ready"));
        }
        for (int id = 0; id < ITEMS; id++) {
            String delete = item(id) + "'ConditionExpression':'attribute_exists(v) AND " + condition + "'";
            assertThat(call(pool.nodes.get(id % 3), "DeleteItem", delete)).contains(SUCCESS);
        }
    }

    /** Restarts members that have ended, as the kubelet does. */
    private void awaitRestarting(Callable<Boolean> condition) {
        await().atMost(PoolOfProcesses.PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    pool.nodes.stream().filter(node -> !node.isAlive()).forEach(NodeProcess::start);
                    return condition.call();
                });
    }

    private static JsonObject stopOf(NodeProcess node) throws Exception {
        JsonArray stops = PoolOfProcesses.status(node).getJsonObject("quorum").getJsonArray("stopped");
        return stops == null ? null : stops.getJsonObject(0);
    }

    private static int reject(NodeProcess node, String token) throws Exception {
        return node.admin(
                        "POST",
                        "/v1/poison-entries/reject",
                        JsonObject.of("token", token).encode())
                .statusCode();
    }
}
