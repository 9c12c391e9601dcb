package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Damages a table of its own, and undoes that while a client writes. The reference is a map of each item's value,
 * copied at the two ends of the period.
 */
final class Undos implements Workload {
    private static final String TABLE = "undone";
    private static final int KEYS = 12;
    private static final String ABSENT = "";

    private final Scenario scenario;
    private final ChangeJobs jobs;
    private final SortedMap<String, String> values = new TreeMap<>();

    /** A write with an unknown outcome may take effect at any time. */
    private final Set<String> uncertain = new HashSet<>();

    private final Set<String> written = new HashSet<>();
    private boolean isUndoing;

    Undos(Scenario scenario) {
        this.scenario = scenario;
        jobs = new ChangeJobs(scenario.world, scenario.client, TABLE);
    }

    @Override
    public void prepare() {
        scenario.tables.create(new NewTable(TABLE).indexedBy("v"));
        scenario.tables.enableExpiry(TABLE);
        scenario.recovery.enable(TABLE);
    }

    @Override
    public void run() {
        scenario.requireVersion(PoolVersion.NEWEST);
        scenario.repeat(() -> {
            values.clear();
            IntStream.range(0, KEYS).forEach(each -> values.put(scenario.newId("key-"), ABSENT));
            writeSome(KEYS);
            OptionalLong from = jobs.nextSecond();
            Map<String, String> before = Map.copyOf(values);
            writeSome(KEYS);
            OptionalLong to = jobs.nextSecond();
            Map<String, String> damaged = Map.copyOf(values);
            written.clear();
            writeSome(KEYS / 4);
            if (from.isPresent() && to.isPresent() && from.getAsLong() < to.getAsLong()) {
                undo("'FromTime': %d, 'ToTime': %d".formatted(from.getAsLong(), to.getAsLong()), before, damaged);
            }
        });
    }

    private void undo(String period, Map<String, String> before, Map<String, String> damaged) {
        Set<String> later = Set.copyOf(written);
        isUndoing = true;
        CompletableFuture<Void> client = scenario.loop.main().spawn("writer", () -> {
            for (int left = KEYS / 3; left > 0 && isUndoing; left--) {
                scenario.loop.pause(scenario.loop.random().nextInt(1_500));
                changeAndChangeBack(randomKey());
            }
        });
        Optional<JsonNode> result = jobs.tryRun("UndoChanges", period);
        isUndoing = false;
        client.join();
        result.ifPresent(undone -> {
            Map<String, JsonNode> items = scenario.tables.scan(TABLE);
            List<String> skipped = ChangeJobs.skippedKeys(undone);
            assertThat(skipped).hasSize(undone.get("Skipped").asInt()).doesNotHaveDuplicates();
            values.keySet().stream().filter(key -> !uncertain.contains(key)).forEach(key -> {
                String found =
                        items.containsKey(key) ? items.get(key).at("/v/S").asText() : ABSENT;
                assertThat(found).as(key).isEqualTo(written.contains(key) ? values.get(key) : before.get(key));
                boolean isDamaged = !before.get(key).equals(damaged.get(key));
                if (!isDamaged || later.contains(key) || !written.contains(key)) {
                    assertThat(skipped.contains(key))
                            .as(key + " is skipped")
                            .isEqualTo(isDamaged && later.contains(key));
                }
            });
            scenario.loop.reach(Situation.CHANGES_UNDONE);
        });
    }

    private String randomKey() {
        return scenario.loop.pick(List.copyOf(values.keySet()));
    }

    private void writeSome(int writes) {
        for (int i = 0; i < writes; i++) {
            String key = randomKey();
            switch (scenario.loop.random().nextInt(8)) {
                case 0 -> transact(key, randomKey());
                case 1 -> expire(key);
                case 2 -> changeAndChangeBack(key);
                case 3, 4 -> write(key, ABSENT, "");
                default -> write(key, scenario.newId("v"), "");
            }
        }
    }

    /** Only the fact of the writes, and not the item's value, shows that they have happened. */
    private void changeAndChangeBack(String key) {
        String value = values.get(key);
        write(key, scenario.newId("v"), "");
        write(key, value, "");
    }

    private void expire(String key) {
        if (write(key, scenario.newId("v"), ", 'expires': {'N': '%d'}".formatted(scenario.epochSeconds() - 60))) {
            scenario.world.await(
                    "the expiry of " + key,
                    () -> uncertain.contains(key)
                            || !scenario.tables.scan(TABLE).containsKey(key));
            values.put(key, ABSENT);
        }
    }

    private void transact(String key, String other) {
        Map<String, String> changes = new TreeMap<>();
        Stream.of(key, other).forEach(one -> changes.put(one, scenario.newId("v")));
        String puts = changes.entrySet().stream()
                .map(put -> "{'Put': {" + item(put.getKey(), put.getValue(), "") + "}}")
                .collect(Collectors.joining(", "));
        record(
                changes,
                scenario.client.call(
                        "TransactWriteItems",
                        "{'ClientRequestToken': '%s', 'TransactItems': [%s]}",
                        scenario.newId("t"),
                        puts));
        // The response can precede the writes in other groups.
        scenario.world.await(
                "the end of a transaction",
                () -> changes.keySet().stream()
                        .allMatch(one -> scenario.client
                                .once(
                                        "TransactGetItems",
                                        "{'TransactItems': [{'Get': {'TableName': '%s', %s}}]}",
                                        TABLE,
                                        ItemWrite.key(one))
                                .isSuccess()));
    }

    private boolean write(String key, String value, String attributes) {
        return record(
                Map.of(key, value),
                value.equals(ABSENT)
                        ? scenario.client.call("DeleteItem", "{'TableName': '%s', %s}", TABLE, ItemWrite.key(key))
                        : scenario.client.call("PutItem", "{%s}", item(key, value, attributes)));
    }

    private static String item(String key, String value, String attributes) {
        return "'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}%s}"
                .formatted(TABLE, key, value, attributes);
    }

    private boolean record(Map<String, String> changes, Response response) {
        changes.forEach((key, value) -> {
            if (!response.isSuccess()) {
                uncertain.add(key);
            } else if (!value.equals(values.put(key, value))) {
                written.add(key);
            }
        });
        return response.isSuccess();
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        scenario.tables.checkIndexes(TABLE);
    }
}
