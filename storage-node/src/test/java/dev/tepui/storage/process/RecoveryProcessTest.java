package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static dev.tepui.storage.process.PoolOfProcesses.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests point-in-time recovery. Clients write while a group splits and a leader node is killed. The table is then
 * restored to random seconds of that period, and each restored table must match the clients' record of that second.
 * {@code -Drecovery.rounds=20} runs 20 rounds.
 */
@SystemTest
@IntegrationTest
class RecoveryProcessTest {
    private static final int ROUNDS = Integer.getInteger("recovery.rounds", 1);
    private static final int RESTORES = 3;
    private static final long SECOND_MILLIS = 1_000;

    @TempDir
    private Path root;

    @Test
    @Timeout(2_000)
    void shouldRestoreTheTableAsItWasAtAnySecond() throws Exception {
        RandomGenerator random = Seed.random(RecoveryProcessTest.class);
        Path objects = Files.createDirectory(root.resolve("objects"));
        try (PoolOfProcesses pool = new PoolOfProcesses(root, List.of("a", "b", "c"))
                .with("TEPUI_OBJECT_STORE", "file://" + objects)
                .with("TEPUI_ARCHIVE_SECONDS", "1")) {
            pool.form();
            pool.createTable();
            JsonObject recovery = new JsonObject().put("PointInTimeRecoveryEnabled", true);
            await().atMost(PATIENCE)
                    .until(() -> pool.nodes
                                    .getFirst()
                                    .api(
                                            "UpdateContinuousBackups",
                                            table().put("PointInTimeRecoverySpecification", recovery))
                                    .getInteger("status")
                            == 200);
            for (int round = 0; round < ROUNDS; round++) {
                NodeProcess killed = pool.nodes.get(round % pool.nodes.size());
                round(pool, killed, round, random);
                if (round + 1 < ROUNDS) {
                    killed.start();
                    pool.awaitReady(killed);
                }
            }
        }
    }

    private static void round(PoolOfProcesses pool, NodeProcess killed, int round, RandomGenerator random)
            throws Exception {
        NodeProcess asked =
                pool.nodes.stream().filter(node -> node != killed).findFirst().orElseThrow();
        long began = System.currentTimeMillis();
        long killedAt;
        long ledAgainAt;
        TimedLedger ledger = new TimedLedger(pool.nodes, TABLE, round);
        try (ledger) {
            await().atMost(PATIENCE).until(() -> hasMoments(asked, began));
            ledger.awaitMore(200);
            killedAt = System.currentTimeMillis();
            int groups = groups(asked);
            int split = random.nextInt(groups);
            await().atMost(PATIENCE)
                    .until(() -> asked.admin("POST", "/v1/groups/" + split + "/split", "")
                                    .statusCode()
                            == 202);
            killed.kill();
            ledger.awaitMore(200);
            await().atMost(PATIENCE).ignoreExceptions().until(() -> groups(asked) > groups);
            long splitAt = System.currentTimeMillis();
            await().atMost(PATIENCE).until(() -> hasMoments(asked, splitAt));
            ledAgainAt = System.currentTimeMillis();
        }
        long ended = System.currentTimeMillis();
        await().atMost(PATIENCE).until(() -> hasMoments(asked, ended));
        System.out.printf("round %d: %d writes in %d ms%n", round, ledger.size(), ended - began);

        // The first recovery point follows the first full copy.
        long first = Math.max(began, moment(asked, "EarliestRestorableDateTime"));
        assertThat(first).isLessThan(ended);
        Map<String, Long> restored = new HashMap<>();
        for (int i = 0; i < RESTORES; i++) {
            long second = (first + random.nextLong(ended - first)) / SECOND_MILLIS + 1;
            String name = TABLE + "-" + round + "-" + i;
            JsonObject response = asked.api(
                    "RestoreTableToPointInTime",
                    new JsonObject()
                            .put("SourceTableName", TABLE)
                            .put("TargetTableName", name)
                            .put("RestoreDateTime", second));
            assertThat(response.getInteger("status")).as("%s", response).isEqualTo(200);
            restored.put(name, second * SECOND_MILLIS);
        }
        for (Map.Entry<String, Long> one : restored.entrySet()) {
            JsonObject described = new JsonObject().put("TableName", one.getKey());
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> "ACTIVE"
                            .equals(asked.api("DescribeTable", described)
                                    .getJsonObject("Table", new JsonObject())
                                    .getString("TableStatus")));
            long at = one.getValue();
            // A leaderless group marks no seconds, so the next leader's first writes may count as before the recovery
            // point.
            boolean withoutLeader = at > killedAt - TimedLedger.UNSURE_MILLIS && at < ledAgainAt;
            ledger.check(at, withoutLeader ? ledAgainAt : at, items(asked, one.getKey()));
            asked.api("DeleteTable", described);
        }
    }

    private static int groups(NodeProcess node) throws Exception {
        return PoolOfProcesses.status(node)
                .getJsonObject("placement")
                .getJsonArray("groups")
                .size();
    }

    private static JsonObject table() {
        return new JsonObject().put("TableName", TABLE);
    }

    /** Until there is a recovery point, both ends of the window are the current time. */
    private static boolean hasMoments(NodeProcess node, long afterMillis) throws Exception {
        long latest = moment(node, "LatestRestorableDateTime");
        return latest > afterMillis + SECOND_MILLIS && latest > moment(node, "EarliestRestorableDateTime");
    }

    /** Returns the earliest or latest recovery point in epoch milliseconds; 0 if there is none. */
    private static long moment(NodeProcess node, String name) throws Exception {
        JsonObject response = node.api("DescribeContinuousBackups", table());
        assertThat(response.getInteger("status")).as("%s", response).isIn(200, 500, 503);
        Double seconds = response.getJsonObject("ContinuousBackupsDescription", new JsonObject())
                .getJsonObject("PointInTimeRecoveryDescription", new JsonObject())
                .getDouble(name);
        return seconds == null ? 0 : (long) (seconds * SECOND_MILLIS);
    }

    static Map<String, String> items(NodeProcess node, String table) throws Exception {
        Map<String, String> items = new HashMap<>();
        JsonObject scan = new JsonObject().put("TableName", table).put("ConsistentRead", true);
        List<JsonArray> pages = new ArrayList<>();
        while (scan != null) {
            JsonObject page = node.api("Scan", scan);
            assertThat(page.getInteger("status")).as("%s", page).isEqualTo(200);
            pages.add(page.getJsonArray("Items"));
            JsonObject last = page.getJsonObject("LastEvaluatedKey");
            scan = last == null ? null : scan.copy().put("ExclusiveStartKey", last);
        }
        for (JsonArray page : pages) {
            for (int i = 0; i < page.size(); i++) {
                JsonObject item = page.getJsonObject(i);
                items.put(
                        item.getJsonObject("id").getString("S"),
                        item.getJsonObject("v").getString("S"));
            }
        }
        return items;
    }
}
