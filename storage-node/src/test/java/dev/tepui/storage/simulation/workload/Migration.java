package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedSource;
import dev.tepui.storage.simulation.history.Version;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Migrates a table with TTL while its source is written, cuts over, writes the table and rolls back, again and again.
 * The last records of the source often arrive after the cutover.
 */
final class Migration implements Workload {
    private static final String TABLE = "migrated";
    private static final String EXPIRY = "'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expires'}";
    private static final int KEYS = 20;

    private final Scenario scenario;
    private final SimulatedSource source;

    Migration(Scenario scenario) {
        this.scenario = scenario;
        source = scenario.world.source();
    }

    @Override
    public void run() {
        IntStream.range(0, KEYS).forEach(each -> writeSource());
        declare("Source");
        scenario.repeat(() -> {
            scenario.world.await("the migration to follow its source", () -> {
                writeSource();
                return phase().equals("Following");
            });
            boolean isLate = scenario.loop.chance(0.5);
            if (isLate) {
                source.withholdRecords();
            }
            IntStream.range(0, scenario.loop.random().nextInt(KEYS)).forEach(each -> writeSource());
            SortedMap<String, String> expected = source.values();
            switchTo("Target", "CutOver");
            if (!isLate) {
                assertThat(values()).as("the table at the cutover").isEqualTo(expected);
            }
            Set<String> unknown = writeTable(expected);
            expected.keySet().removeAll(unknown);
            source.releaseRecords();
            scenario.world.await("the late changes", () -> without(unknown, values()), expected::equals);
            switchTo("Source", "Following");
            assertThat(source.values()).as("the source after the rollback").isEqualTo(values());
            assertThat(without(unknown, source.values()))
                    .as("the acknowledged writes after the rollback")
                    .isEqualTo(expected);
            scenario.loop.reach(Situation.MIGRATION_ROLLED_BACK);
        });
    }

    private static Map<String, String> without(Set<String> keys, Map<String, String> values) {
        values.keySet().removeAll(keys);
        return values;
    }

    private String anyKey() {
        return "k-" + scenario.loop.random().nextInt(KEYS);
    }

    private String anyValueOrNull() {
        return scenario.loop.chance(0.8) ? scenario.newId("w") : null;
    }

    private void writeSource() {
        if (scenario.loop.chance(0.1)) {
            source.expire(anyKey());
        } else {
            source.set(anyKey(), anyValueOrNull());
        }
    }

    /** Returns the keys of the writes with an unknown outcome. */
    private Set<String> writeTable(Map<String, String> expected) {
        Set<String> unknown = new HashSet<>();
        for (int left = scenario.loop.random().nextInt(KEYS); left > 0; left--) {
            String key = anyKey();
            String value = anyValueOrNull();
            Response response = value == null
                    ? scenario.client.call("DeleteItem", "{'TableName': '%s', %s}", TABLE, ItemWrite.key(key))
                    : scenario.client.call(
                            "PutItem",
                            "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}}}",
                            TABLE,
                            key,
                            value);
            if (response.isSuccess()) {
                expected.compute(key, (same, before) -> value);
            } else if (response.isUnknown()) {
                unknown.add(key);
            }
        }
        return unknown;
    }

    private SortedMap<String, String> values() {
        SortedMap<String, String> values = new TreeMap<>();
        scenario.tables
                .scan(TABLE)
                .forEach((key, item) -> values.put(key, Version.of(item).writer()));
        return values;
    }

    private void switchTo(String primary, String phase) {
        declare(primary);
        scenario.world.await("the phase " + phase, () -> phase().equals(phase));
    }

    private void declare(String primary) {
        String declaration = """
                {'resource': 'migrated', 'definition': {%s}, 'migration': {'reverseReplication': true, \
                'source': {'tableName': 'source', 'region': 'us-west-2', 'credentialsSecretName': 'aws'}, \
                'primary': '%s'}}\
                """.formatted(new NewTable(TABLE).with(EXPIRY), primary);
        scenario.client.change("PUT", "/v1/tables/" + TABLE, declaration).expecting();
    }

    private String phase() {
        return scenario.client.read("/v1/tables/" + TABLE).text("/migration/phase");
    }
}
