package dev.tepui.storage.feature.migration.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Migrates tables from one node to another. The scenarios mostly wait for quiet streams, so they run concurrently. */
@Independent
@Timeout(240)
@IntegrationTest
class LiveMigrationTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final String IMAGES = "NEW_IMAGE";

    @TempDir
    static Path directory;

    private static MigrationNode source;
    private static MigrationNode target;

    @BeforeAll
    static void start() throws IOException {
        source = new MigrationNode(NETWORK.address(1), directory.resolve("source"));
        target = new MigrationNode(NETWORK.address(2), directory.resolve("target"));
        patiently().until(() -> source.hasNewestVersion() && target.hasNewestVersion());
    }

    @AfterAll
    static void stop() {
        target.close();
        source.close();
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(50))
                .pollDelay(Duration.ZERO);
    }

    private static void createSource(String table, String viewType, int items) {
        source.declare(table, "id", viewType, "null");
        patiently().until(() -> source.state(table).getString("status").equals("ACTIVE"));
        IntStream.range(0, items).forEach(id -> source.put(table, "item" + id, id));
    }

    private static String migration(String table, MigrationNode from, String secret, String members) {
        return "{'source': {'tableName': '%s', 'region': 'local', 'endpoint': '%s', 'credentialsSecretName': '%s'},"
                        .formatted(table, from.endpoint(), secret)
                + " 'quietPeriodSeconds': 1" + (members.isEmpty() ? "" : ", " + members) + "}";
    }

    private static void migrate(String table, String members) {
        target.declare(table, "id", null, migration(table, source, "aws", members));
    }

    private static JsonObject status(String table) {
        return target.state(table).getJsonObject("migration");
    }

    private static JsonObject awaitStatus(String table, Predicate<JsonObject> condition) {
        return patiently().until(() -> status(table), condition);
    }

    private static JsonObject awaitPhase(String table, String phase) {
        return awaitStatus(table, status -> status.getString("phase").equals(phase));
    }

    private static JsonObject awaitProblem(String table, String reason) {
        return awaitStatus(
                table,
                status -> reason.equals(
                        status.getJsonObject("problem", new JsonObject()).getString("reason")));
    }

    private static void awaitEqual(String table) {
        patiently().untilAsserted(() -> assertThat(target.items(table)).isEqualTo(source.items(table)));
    }

    @Test
    void shouldMigrateSeveralTablesAtOnce() throws Exception {
        List<Runnable> scenarios = List.of(
                LiveMigrationTest::copiesFollowsAndCutsOver,
                LiveMigrationTest::repairsAfterAReplacedStream,
                LiveMigrationTest::loadsAndRepairsAnExportThatIsOlderThanTheStream,
                LiveMigrationTest::replicatesBackRollsBackAndCutsOverAgain,
                LiveMigrationTest::reportsOnlyForeignWritesDuringReverseReplication,
                LiveMigrationTest::restoresWhatDelayedReverseWritesReplacedBeforeItRollsBack,
                LiveMigrationTest::doesNotRollBackToADeletedSource,
                LiveMigrationTest::reportsUnsuitableSources);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var result : scenarios.stream().map(threads::submit).toList()) {
                result.get();
            }
        }
    }

    private static void copiesFollowsAndCutsOver() {
        createSource("orders", IMAGES, 40);
        MigrationNode.json(source.tryPut("orders", "sets", "'s': {'SS': ['b', 'a']}, 'n': {'NS': ['10', '2.50']}"));
        migrate("orders", "'primary': 'Target', 'copy': {'segments': 3}");
        AtomicInteger writes = new AtomicInteger();

        JsonObject draining = awaitStatus("orders", status -> {
            source.put("orders", "item" + writes.incrementAndGet() % 7, writes.get());
            source.delete("orders", "item" + writes.get() % 5);
            return status.getBoolean("sourceStillWritten");
        });
        assertThat(draining.getString("phase")).isEqualTo("Draining");
        assertThat(draining.getJsonObject("lastVerification").getLong("differences"))
                .isZero();
        assertThat(target.tryPut("orders", "early", "'v': {'N': '1'}").body()).contains("read-only");

        awaitPhase("orders", "CutOver");
        assertThat(target.items("orders")).containsKey("sets").isEqualTo(source.items("orders"));
        target.put("orders", "new", 1);
        assertThat(status("orders").getValue("problem")).isNull();

        long expiry = System.currentTimeMillis() / 1_000 - 1;
        MigrationNode.json(source.tryPut("orders", "expiring", "'expires': {'N': '" + expiry + "'}"));
        patiently().until(() -> !source.items("orders").containsKey("expiring"));
        source.put("orders", "late", 1);
        source.put("orders", "late", 2);
        awaitStatus("orders", status -> status.encode().contains("writes found: 3)"));
        assertThat(awaitProblem("orders", "SourceWrittenAfterCutover").getBoolean("sourceStillWritten"))
                .isTrue();
        assertThat(target.items("orders")).doesNotContainKey("late");
        assertThat(source.items("orders")).doesNotContainKey("new");
        assertThat(target.metrics()).contains("tepui_migration_phase{table=\"orders\",phase=\"CutOver\",} 1.0");
    }

    private static void repairsAfterAReplacedStream() {
        createSource("prices", IMAGES, 10);
        migrate("prices", "");
        assertThat(awaitPhase("prices", "Following").getLong("itemsCopied")).isEqualTo(10);

        source.declare("prices", "id", null, "null");
        assertThat(awaitProblem("prices", "StreamDisabled").getValue("lagSeconds"))
                .isNull();
        source.put("prices", "item1", -1);
        source.put("prices", "missing", 1);
        source.delete("prices", "item2");
        migrate("prices", "'primary': 'Target', 'verification': 'second'");
        awaitStatus("prices", status -> status.getString("message").contains("The cutover waits"));
        source.declare("prices", "id", IMAGES, "null");

        JsonObject verification = awaitPhase("prices", "CutOver").getJsonObject("lastVerification");
        assertThat(target.items("prices")).isEqualTo(source.items("prices"));
        assertThat(verification.getString("token")).isEqualTo("second");
        assertThat(verification.getLong("itemsCompared")).isEqualTo(10);
        assertThat(verification.getLong("differences")).isEqualTo(3);
        assertThat(verification.getLong("repaired")).isEqualTo(3);
    }

    private static void loadsAndRepairsAnExportThatIsOlderThanTheStream() {
        createSource("exported", IMAGES, 3);
        String copy = "'copy': {'export': {'bucket': 'moving', 'manifestKey': 'e/manifest-summary.json'}}";
        migrate("exported", copy);
        awaitProblem("exported", "ExportUnusable");

        writeExport(Map.of("item0", 0, "item1", -1, "deleted", 9, "also-deleted", 9));

        JsonObject status = awaitPhase("exported", "Following");
        assertThat(target.items("exported")).isEqualTo(source.items("exported"));
        assertThat(status.getLong("itemsCopied")).isEqualTo(4);
        assertThat(status.getJsonObject("lastVerification").getLong("differences"))
                .isEqualTo(4);
    }

    private static void writeExport(Map<String, Integer> items) {
        Path folder = directory.resolve("new-export");
        try {
            Path data = Files.createDirectories(folder.resolve("data")).resolve("a.json.gz");
            try (var out = new PrintStream(new GZIPOutputStream(Files.newOutputStream(data)))) {
                items.forEach((id, value) ->
                        out.printf("{\"Item\":{\"id\":{\"S\":\"%s\"},\"v\":{\"N\":\"%d\"}}}\n", id, value));
            }
            JsonObject file = JsonObject.of("itemCount", items.size(), "dataFileS3Key", "e/data/a.json.gz");
            JsonObject summary = JsonObject.of(
                    "itemCount", items.size(), "exportTime", "2020-01-01T00:00:00Z", "outputFormat", "DYNAMODB_JSON");
            Files.writeString(folder.resolve("manifest-files.json"), file.encode());
            Files.writeString(folder.resolve("manifest-summary.json"), summary.encode());
            Files.move(
                    folder,
                    Files.createDirectories(directory.resolve("target/objects/moving"))
                            .resolve("e"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void replicatesBackRollsBackAndCutsOverAgain() {
        createSource("carts", IMAGES, 5);
        migrate("carts", "'primary': 'Target', 'reverseReplication': true");
        awaitPhase("carts", "CutOver");
        IntStream.range(0, 20).forEach(value -> target.put("carts", "item0", value));
        target.delete("carts", "item1");
        Map<String, JsonObject> written = target.items("carts");

        migrate("carts", "'primary': 'Source', 'reverseReplication': true");
        awaitStatus("carts", status -> !List.of("CutOver", "RollingBack").contains(status.getString("phase")));
        assertThat(source.items("carts")).isEqualTo(written);
        assertThat(target.tryPut("carts", "late", "'v': {'N': '1'}").body()).contains("read-only");
        source.put("carts", "item0", -1);
        source.put("carts", "item1", -1);

        migrate("carts", "'primary': 'Target', 'reverseReplication': true");
        assertThat(awaitPhase("carts", "CutOver").getValue("problem")).isNull();
        assertThat(target.items("carts")).containsKey("item1").isEqualTo(source.items("carts"));
        target.put("carts", "second", 1);
        awaitEqual("carts");
    }

    private static void reportsOnlyForeignWritesDuringReverseReplication() {
        createSource("locks", IMAGES, 2);
        migrate("locks", "'primary': 'Target', 'reverseReplication': true");
        awaitPhase("locks", "CutOver");
        long expiry = System.currentTimeMillis() / 1_000 - 1;
        MigrationNode.json(target.tryPut("locks", "expiring", "'expires': {'N': '" + expiry + "'}"));
        for (int round = 0; round < 60; round++) {
            target.put("locks", "lock", 1);
            target.put("locks", "counter", round);
            target.delete("locks", "lock");
        }
        patiently().until(() -> !source.items("locks").containsKey("expiring"));
        awaitEqual("locks");

        source.put("locks", "item0", -1);

        JsonObject status = awaitProblem("locks", "SourceWrittenAfterCutover");
        assertThat(status.getJsonObject("problem").getString("message"))
                .contains("writes found: 1)")
                .containsPattern("include shardId-[\\w-]+/[0-9]+\\. ")
                .doesNotContain("item0");
        assertThat(status.getLong("reverseLagSeconds")).isNotNull();
    }

    private static void restoresWhatDelayedReverseWritesReplacedBeforeItRollsBack() {
        createSource("delayed", IMAGES, 3);
        migrate("delayed", "'primary': 'Target', 'reverseReplication': true");
        awaitPhase("delayed", "CutOver");
        target.put("delayed", "item0", 8);
        target.delete("delayed", "item1");
        awaitEqual("delayed");
        Map<String, JsonObject> written = target.items("delayed");

        // To the source, an earlier request of reverse replication that arrives now is like any other write.
        source.put("delayed", "item0", 7);
        source.put("delayed", "item1", 7);
        source.put("delayed", "foreign", 1);
        migrate("delayed", "'primary': 'Source', 'reverseReplication': true");

        awaitStatus("delayed", status -> !List.of("CutOver", "RollingBack").contains(status.getString("phase")));
        assertThat(source.items("delayed")).containsAllEntriesOf(written).containsOnlyKeys("item0", "item2", "foreign");
        awaitEqual("delayed");
    }

    private static void doesNotRollBackToADeletedSource() {
        createSource("deleted", IMAGES, 1);
        migrate("deleted", "'primary': 'Target', 'reverseReplication': true");
        awaitPhase("deleted", "CutOver");
        source.deleteTable("deleted");
        awaitProblem("deleted", "SourceNotFound");

        migrate("deleted", "'primary': 'Source', 'reverseReplication': true");
        patiently()
                .during(Duration.ofMillis(1_500))
                .until(() -> status("deleted").getString("phase").equals("RollingBack"));

        migrate("deleted", "'primary': 'Target', 'reverseReplication': true");
        awaitPhase("deleted", "CutOver");
        target.put("deleted", "new", 1);
    }

    private static void reportsUnsuitableSources() {
        createSource("keys-only", "KEYS_ONLY", 0);
        createSource("other-key", IMAGES, 0);
        createSource("no-secret", IMAGES, 1);
        migrate("keys-only", "");
        migrate("absent", "");
        target.declare("other-key", "pk", null, migration("other-key", source, "aws", ""));
        target.declare("itself", "id", IMAGES, migration("itself", target, "aws", ""));
        target.declare("no-secret", "id", null, migration("no-secret", source, "unknown", ""));

        awaitProblem("keys-only", "StreamViewTypeUnsupported");
        awaitProblem("absent", "SourceNotFound");
        awaitProblem("other-key", "KeySchemaMismatch");
        awaitProblem("itself", "SourceIsTarget");
        assertThat(awaitProblem("no-secret", "CredentialsMissing").getValue("lagSeconds"))
                .isNull();
        assertThat(target.metrics()).contains("tepui_migration_lag_seconds{table=\"no-secret\",} +Inf");

        migrate("no-secret", "");
        assertThat(awaitPhase("no-secret", "Following").getValue("problem")).isNull();
    }

    @Test
    @Slow
    void shouldResumeACopyAfterARestart() {
        createSource("large", IMAGES, 0);
        String padding = "'p': {'S': '" + "x".repeat(4_000) + "'}";
        IntStream.range(0, 200).forEach(id -> MigrationNode.json(source.tryPut("large", "item" + id, padding)));
        migrate("large", "'copy': {'maxReadCapacityUnits': 30, 'segments': 2}");
        long copied = awaitStatus("large", status -> status.getLong("itemsCopied") > 50)
                .getLong("itemsCopied");

        target.restart(() -> IntStream.range(0, 20).forEach(id -> source.put("large", "item" + id, id)));

        JsonObject verifying = awaitStatus("large", status -> {
            assertThat(status.getLong("itemsCopied")).isGreaterThanOrEqualTo(copied);
            return status.getString("phase").equals("Verifying");
        });
        assertThat(copied).isLessThan(200);
        assertThat(verifying.getLong("itemsCopied")).isEqualTo(200);
        assertThat(awaitPhase("large", "Following")
                        .getJsonObject("lastVerification")
                        .getLong("differences"))
                .isZero();
        assertThat(target.items("large")).isEqualTo(source.items("large"));
    }
}
