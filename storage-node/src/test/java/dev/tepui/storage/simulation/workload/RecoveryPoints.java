package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Restores the shared table to random seconds, directly or through an export and an import. */
final class RecoveryPoints implements Workload {
    private final Scenario scenario;

    /** The restored items by epoch second. */
    private final SortedMap<Long, Map<String, JsonNode>> restored = new TreeMap<>();

    RecoveryPoints(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        scenario.changeDefinition(() -> scenario.enableRecovery(Scenario.TABLE));
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            long second = scenario.epochSeconds();
            // An export of the present makes the pool archive at once.
            export(null);
            // The pool's clock may still be in the second before.
            scenario.world.await(
                    "a recovery point after " + second,
                    () -> window().path("LatestRestorableDateTime").asLong() >= second - 1);
            JsonNode window = window();
            long earliest =
                    (long) Math.ceil(window.path("EarliestRestorableDateTime").asDouble());
            long latest = window.path("LatestRestorableDateTime").asLong();
            // Both are the same time until the first full copy is complete.
            if (earliest > 0 && earliest < latest) {
                restore(scenario.loop
                        .random()
                        .nextLong(
                                Math.max(earliest, Math.min(latest, second - 20)),
                                Math.max(earliest, Math.min(latest, second + 60)) + 1));
            }
        });
    }

    private JsonNode window() {
        return scenario.recovery.window(Scenario.TABLE);
    }

    private void restore(long second) {
        String copy = scenario.newId("recovered");
        if (scenario.loop.chance(0.3)) {
            if (export(second).filter(prefix -> importFrom(prefix, copy)).isEmpty()) {
                scenario.tables.delete(copy);
                return;
            }
            scenario.loop.reach(Situation.EXPORT_IMPORTED);
        } else {
            if (!scenario.recovery.awaitRestore(copy, () -> scenario.recovery.restore(Scenario.TABLE, second, copy))) {
                return;
            }
            scenario.loop.reach(Situation.POINT_IN_TIME_RESTORED);
        }
        Map<String, JsonNode> items = scenario.tables.consume(copy);
        assertThat(restored.computeIfAbsent(second, first -> items))
                .as("two copies of one recovery point")
                .isEqualTo(items);
    }

    /** Returns the prefix of the data files. */
    private Optional<String> export(Long secondOrNull) {
        String time = secondOrNull == null ? "" : ", 'ExportTime': " + secondOrNull;
        Supplier<Response> start = () -> scenario.world
                .await(
                        "the start of an export",
                        () -> Exports.start(scenario, Scenario.TABLE, time),
                        response -> secondOrNull != null || response.isSuccess())
                .expecting();
        return Jobs.run(scenario, "Export", start)
                .map(job -> job.path("ExportManifest").asText().replace("manifest-summary.json", "data/"));
    }

    /** Returns whether the import has completed. */
    private boolean importFrom(String prefix, String table) {
        String request = """
                {'S3BucketSource': {'S3Bucket': 'files', 'S3KeyPrefix': '%s'}, 'InputFormat': 'DYNAMODB_JSON', \
                'InputCompressionType': 'GZIP', 'ClientToken': '%s', 'TableCreationParameters': {%s}}\
                """.formatted(prefix, table, new NewTable(table));
        return Jobs.run(scenario, "Import", () -> scenario.tables.change("ImportTable", request))
                .isPresent();
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        restored.forEach((second, copy) -> {
            long micros = 1_000 * (1_000 * second - EventLoop.START_EPOCH_MILLIS);
            ItemClient.KEYS.forEach(key ->
                    scenario.history.addRecoveryPoint("the recovery point", micros, key, Scenario.version(copy, key)));
        });
    }
}
