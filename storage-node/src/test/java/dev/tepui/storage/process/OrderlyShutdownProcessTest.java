package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static dev.tepui.storage.process.PoolOfProcesses.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.feature.backup.file.PoolFiles;
import dev.tepui.storage.feature.backup.file.PoolState;
import dev.tepui.storage.objectstore.directory.DirectoryStores;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The drill of a namespace deletion: all members get SIGTERM under writes, and only the object store remains. */
@SystemTest
@IntegrationTest
class OrderlyShutdownProcessTest {
    private static final long SECOND_MILLIS = 1_000;

    @TempDir
    private Path root;

    @Test
    @Timeout(600)
    void shouldRestoreEveryAcknowledgedWriteAndAnEarlierPointInTime() throws Exception {
        Path objects = Files.createDirectory(root.resolve("objects"));
        TimedLedger ledger;
        long earlier;
        try (PoolOfProcesses pool = pool("lost", List.of("a", "b", "c"), objects)
                // The members close their API at different times.
                .with("TEPUI_ARCHIVE_SECONDS", "5")
                .withInZone("a", Map.of("TEPUI_STOP_DELAY_SECONDS", "1"))
                .withInZone("b", Map.of("TEPUI_STOP_DELAY_SECONDS", "1"))
                .withInZone("c", Map.of("TEPUI_STOP_DELAY_SECONDS", "3"))) {
            pool.form();
            pool.createTable();
            enableRecovery(pool);
            ledger = new TimedLedger(pool.nodes, TABLE, 0);
            try (ledger) {
                earlier = (System.currentTimeMillis() + TimedLedger.UNSURE_MILLIS) / SECOND_MILLIS + 2;
                long stopAt = earlier * SECOND_MILLIS + TimedLedger.UNSURE_MILLIS;
                await().atMost(PATIENCE).until(() -> System.currentTimeMillis() > stopAt);
                ledger.awaitMore(100);
                terminateAll(pool.nodes);
            }
            pool.nodes.forEach(node -> assertThat(node.log()).contains("final archiving complete"));
        }
        simulateTenMinutesOfSilence(objects);

        long began = System.nanoTime();
        try (PoolOfProcesses successor =
                pool("successor", List.of("a"), objects).with("TEPUI_FORM", "auto")) {
            successor.startCell();
            NodeProcess node = successor.nodes.getFirst();
            successor.awaitReady(node);

            Map<String, String> latest = restore(node, "latest", new JsonObject().put("UseLatestRestorableTime", true));
            System.out.printf("recovered in %d ms%n", (System.nanoTime() - began) / 1_000_000);
            Map<String, String> before = restore(node, "earlier", new JsonObject().put("RestoreDateTime", earlier));

            ledger.check(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, latest);
            ledger.check(earlier * SECOND_MILLIS, earlier * SECOND_MILLIS, before);
            assertThat(before).isNotEqualTo(latest);
        }
    }

    private PoolOfProcesses pool(String name, List<String> zones, Path objects) throws Exception {
        return new PoolOfProcesses(Files.createDirectory(root.resolve(name)), zones)
                .with("TEPUI_OBJECT_STORE", "file://" + objects);
    }

    /** Returns when the pool reports an RPO for the table. */
    private static void enableRecovery(PoolOfProcesses pool) {
        JsonObject request = new JsonObject()
                .put("TableName", TABLE)
                .put("PointInTimeRecoverySpecification", new JsonObject().put("PointInTimeRecoveryEnabled", true));
        await().atMost(PATIENCE)
                .until(() -> pool.nodes
                                .getFirst()
                                .api("UpdateContinuousBackups", request)
                                .getInteger("status")
                        == 200);
        await().atMost(PATIENCE).until(() -> {
            boolean isReported = false;
            for (NodeProcess node : pool.nodes) {
                JsonObject rpo = PoolOfProcesses.status(node)
                        .getJsonObject("objectStore")
                        .getJsonObject("rpo");
                isReported |= rpo != null && rpo.containsKey("seconds");
            }
            return isReported;
        });
    }

    private static void terminateAll(List<NodeProcess> nodes) throws Exception {
        long began = System.nanoTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> exitCode : threads.invokeAll(nodes.stream()
                    .<Callable<Integer>>map(node -> node::terminate)
                    .toList())) {
                assertThat(exitCode.get()).isZero();
            }
        }
        System.out.printf("all members stopped in %d ms%n", (System.nanoTime() - began) / 1_000_000);
    }

    /** Backdates the last state, because a successor takes over only from a pool that has been silent. */
    private static void simulateTenMinutesOfSilence(Path objects) {
        PoolFiles lost = new PoolFiles(new DirectoryStores(objects, "backups").ofPool(), "successor")
                .others()
                .getFirst();
        PoolState last = lost.state();
        long writtenAt = last.writtenAtMillis() - Duration.ofMinutes(10).toMillis();
        lost.add(new PoolState(writtenAt, last.tables(), last.takenOver()), lost.version() + 1);
    }

    private static Map<String, String> restore(NodeProcess node, String name, JsonObject request) throws Exception {
        request.put("SourceTableName", TABLE).put("TargetTableName", name);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                node.api("RestoreTableToPointInTime", request).getMap())
                        .containsEntry("status", 200));
        await().atMost(PATIENCE)
                .until(() -> "ACTIVE"
                        .equals(node.api("DescribeTable", new JsonObject().put("TableName", name))
                                .getJsonObject("Table", new JsonObject())
                                .getString("TableStatus")));
        return RecoveryProcessTest.items(node, name);
    }
}
