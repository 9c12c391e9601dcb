package dev.tepui.storage.simulation.scenario;

import static dev.tepui.storage.simulation.scenario.ProtectedTable.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.scenario.ProtectedTable.Kind;
import dev.tepui.storage.simulation.workload.ChangeJobs;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the inspection and the undo of a table's changes on whole pools. */
@IntegrationTest
class UndoTest {
    private static final String UNDO = "UndoChanges";

    @TempDir
    private Path directory;

    private ChangeJobs jobs;

    private void run(Kind kind, Consumer<ProtectedTable> script) {
        ProtectedTable.run(directory, kind, table -> {
            jobs = new ChangeJobs(table.world, table.client, NAME);
            table.recovery.awaitRecoveryPoint(NAME);
            script.accept(table);
        });
    }

    /** Returns the members of a request for the period of some writes. */
    private String periodOf(Runnable writes) {
        long from = jobs.nextSecond().orElseThrow();
        writes.run();
        return "'FromTime': %d, 'ToTime': %d".formatted(from, jobs.nextSecond().orElseThrow());
    }

    private static List<Integer> counts(JsonNode job, String... names) {
        return Stream.of(names)
                .map(name ->
                        job.findValues(name).stream().mapToInt(JsonNode::asInt).sum())
                .toList();
    }

    private static List<Integer> outcomes(JsonNode job) {
        return counts(job, "Reverted", "Restored", "Deleted", "Skipped");
    }

    @ParameterizedTest
    @EnumSource
    void shouldUndoAPeriodAndThenTheUndo(Kind kind) {
        run(kind, table -> {
            Map<String, JsonNode> good = table.tables.scan(NAME);
            String period = periodOf(table::change);
            table.split(0);
            Map<String, JsonNode> damaged = table.tables.scan(NAME);

            assertThat(counts(jobs.run("InspectChanges", period), "Inserts", "Updates", "Deletions"))
                    .containsExactly(1, 11, 1);
            JsonNode plan = jobs.run(UNDO, period + ", 'DryRun': true");
            assertThat(outcomes(plan)).containsExactly(11, 1, 1, 0);
            assertThat(plan.get("Samples")).isNotEmpty();
            assertThat(table.tables.scan(NAME)).isEqualTo(damaged);

            String ofUndo =
                    periodOf(() -> assertThat(outcomes(jobs.run(UNDO, period))).isEqualTo(outcomes(plan)));
            assertThat(table.tables.scan(NAME)).isEqualTo(good);
            table.tables.checkIndexes(NAME);
            if (kind == Kind.GLOBAL) {
                assertThat(table.tables.awaitEqual(NAME, table.world.pools().getLast()))
                        .isEqualTo(good);
            }
            assertThat(outcomes(jobs.run(UNDO, period))).containsExactly(0, 0, 0, 13);
            jobs.run(UNDO, ofUndo);
            assertThat(table.tables.scan(NAME)).isEqualTo(damaged);
        });
    }

    @Test
    void shouldListTheVersionsOfAnItemAndUndoOnlyWhatAFilterSelects() {
        run(Kind.PLAIN, table -> {
            String period = periodOf(() -> {
                table.put(table.client, "item-1", "first");
                table.put(table.client, "item-1", "bad");
                table.put(table.client, "item-2", "good");
            });

            JsonNode versions = jobs.run("InspectChanges", period + ", 'Key': {'pk': {'S': 'item-1'}}")
                    .get("Versions");
            jobs.run(
                    UNDO, period + ", 'FilterExpression': 'g = :g', 'ExpressionAttributeValues': {':g': {'S': 'bad'}}");

            assertThat(versions)
                    .extracting(version -> version.at("/NewImage/g/S").asText())
                    .containsExactly("round 1", "first", "bad");
            Map<String, JsonNode> items = table.tables.scan(NAME);
            assertThat(Stream.of("item-1", "item-2")
                            .map(key -> items.get(key).at("/g/S").asText()))
                    .containsExactly("round 1", "good");
        });
    }

    @Test
    void shouldWriteEachItemOnceAcrossFailoversAndListAllSkippedItems() {
        run(Kind.PLAIN, table -> {
            String period = periodOf(() -> fill(table, 3_000, 1, "bad"));
            fill(table, 3_000, 10, "later");

            String ofUndo = periodOf(() -> {
                Response started = jobs.start(UNDO, period);
                assertThat(jobs.start(UNDO, period).error()).isEqualTo("ResourceInUseException");
                table.world.await(
                        "the first repairs",
                        () -> table.tables
                                        .describe(NAME)
                                        .body()
                                        .at("/Table/ItemCount")
                                        .asInt()
                                < 3_012);
                for (SimulatedMember member : table.pool.members()) {
                    member.crash();
                    member.start();
                    table.pool.awaitReady();
                }
                JsonNode result = jobs.await(started);
                assertThat(outcomes(result)).containsExactly(0, 0, 2_700, 300);
                assertThat(ChangeJobs.skippedKeys(result))
                        .hasSize(300)
                        .doesNotHaveDuplicates()
                        .allMatch(key -> key.endsWith("0"));
            });

            assertThat(counts(jobs.run("InspectChanges", ofUndo), "Inserts", "Updates", "Deletions"))
                    .containsExactly(0, 0, 2_700);
        });
    }

    private static void fill(ProtectedTable table, int items, int step, String value) {
        IntStream.iterate(0, item -> item < items, item -> item + step)
                .mapToObj(item ->
                        "{'PutRequest': {'Item': {'pk': {'S': 'many-%d'}, 'v': {'S': '%s'}}}}".formatted(item, value))
                .gather(Gatherers.windowFixed(25))
                .forEach(puts -> table.client
                        .call("BatchWriteItem", "{'RequestItems': {'%s': %s}}", NAME, puts)
                        .expecting());
    }

    @Test
    void shouldRejectAPeriodThatTheArchiveDoesNotCover() {
        run(Kind.PLAIN, table -> {
            String period = periodOf(table::change);
            long now = jobs.nextSecond().orElseThrow();
            assertThat(rejection("'FromTime': 1, 'ToTime': " + now))
                    .contains("before the table's first recovery point");
            assertThat(rejection("'FromTime': %d, 'ToTime': %d".formatted(now, now + 60)))
                    .contains("in the future");
            assertThat(rejection("'FromTime': %d, 'ToTime': %1$d".formatted(now)))
                    .contains("must end after its start");
            assertThat(rejection(period + ", 'FilterExpression': 'g ='")).contains("Invalid FilterExpression");

            table.setOutage(true);
            table.world.loop().pause(2_000);
            table.overflow();
            table.setOutage(false);
            table.recovery.awaitRecoveryPoint(NAME);
            assertThat(rejection(period)).contains("an outage of the object store", "incomplete");

            table.tables.create("unprotected");
            jobs = new ChangeJobs(table.world, table.client, "unprotected");
            assertThat(rejection(period)).contains("Point in time recovery is not enabled");
        });
    }

    private String rejection(String members) {
        Response response = jobs.start(UNDO, members);
        assertThat(response.isSuccess()).isFalse();
        return response.toString();
    }

    @Test
    void shouldWaitForTheObjectStoreAndCleanUpAfterwards() {
        run(Kind.PLAIN, table -> {
            Map<String, JsonNode> good = table.tables.scan(NAME);
            String period = periodOf(table::change);
            table.setOutage(true);
            table.put(table.client, "item-5", "later");
            Response started = jobs.start(UNDO, period);
            table.world.await(
                    "the reason",
                    () -> table.client
                            .once(
                                    "DescribeChangeJob",
                                    "{'TableName': '%s', 'JobId': '%s'}",
                                    NAME,
                                    started.text("/JobId"))
                            .body()
                            .has("Message"));
            table.setOutage(false);

            assertThat(ChangeJobs.skippedKeys(jobs.await(started))).containsExactly("item-5");
            assertThat(table.tables.scan(NAME)).containsOnlyKeys(good.keySet());

            table.world.await(
                    "the end of the marks", () -> table.pool.members().stream().noneMatch(UndoTest::marksWrites));
            assertThat(reports(table)).isNotEmpty();
            table.world.loop().leap(Duration.ofDays(8));
            table.world.await(
                    "the deletion of the reports", () -> reports(table).isEmpty());
        });
    }

    private static boolean marksWrites(SimulatedMember member) {
        return TableStatistics.of(member.store(), 0, 1).marksWrites()
                || TableStatistics.of(member.store(), 1, 1).marksWrites();
    }

    private static List<String> reports(ProtectedTable table) {
        List<String> names = new ArrayList<>();
        table.world.buckets().bucket(table.pool.region()).list("pools/", entry -> names.add(entry.name()));
        return names.stream()
                .filter(name -> name.matches("pools/[^/]+/changes/.*"))
                .toList();
    }

    @Test
    void shouldObeyConditionsOnItems() {
        run(Kind.TENANT, table -> {
            String period = periodOf(() -> table.put(table.client, "item-1", "bad"));
            deny(table, "PutItem", "'ForAnyValue:StringEquals': {'dynamodb:LeadingKeys': ['item-1']}");
            for (String dryRun : List.of(", 'DryRun': true", "")) {
                assertThat(jobs.await(jobs.start(UNDO, period + dryRun))
                                .path("Message")
                                .asText())
                        .contains("dynamodb:PutItem", "explicit deny");
            }
            assertThat(table.tables.scan(NAME).get("item-1").at("/g/S").asText())
                    .isEqualTo("bad");

            String job = jobs.run("InspectChanges", period).get("JobId").asText();
            deny(table, "Scan", "'StringNotEquals': {'dynamodb:Select': 'SPECIFIC_ATTRIBUTES'}");
            assertThat(jobs.start("InspectChanges", period).error()).isEqualTo("AccessDeniedException");
            assertThat(jobs.start(UNDO, period).error()).isEqualTo("AccessDeniedException");
            assertThat(jobs.start("DescribeChangeJob", "'JobId': '" + job + "'").error())
                    .isEqualTo("AccessDeniedException");
        });
    }

    private static void deny(ProtectedTable table, String action, String condition) {
        String policy = ("{'Version': '2012-10-17', 'Statement': [{'Effect': 'Deny', 'Principal': '*',"
                        + " 'Action': 'dynamodb:%s', 'Resource': '*', 'Condition': {%s}}]}")
                .formatted(action, condition)
                .replace("'", "\\'");
        table.client
                .persistently(
                        "PutResourcePolicy",
                        "{'ResourceArn': '%s', 'Policy': '%s'}",
                        table.client.account().tableArn(NAME),
                        policy)
                .expecting();
        table.world.loop().pause(20_000);
    }

    @Test
    void shouldReportWhatATableOccupies() {
        run(Kind.PLAIN, table -> {
            table.world.await("the archive's size", () -> Scripts.counter(table.world, "tepui_archive_bytes") > 0);
            double archived = Scripts.counter(table.world, "tepui_archive_bytes");
            table.setOutage(true);
            table.change();
            assertThat(Scripts.counter(table.world, "tepui_table_retained_bytes"))
                    .isPositive();
            table.setOutage(false);
            table.world.await(
                    "the archive's growth", () -> Scripts.counter(table.world, "tepui_archive_bytes") > archived);
        });
    }
}
