package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Adds items with unique keys to a table that has no other writer, and knows which of them it must have. */
final class Ledger {
    private final Scenario scenario;
    private final Client client;
    private final Tables tables;
    private final String table;
    private final SortedSet<String> acknowledged = new TreeSet<>();
    private final SortedSet<String> unknown = new TreeSet<>();

    Ledger(Scenario scenario, String table) {
        this(scenario, scenario.client, table);
    }

    Ledger(Scenario scenario, Client client, String table) {
        this.scenario = scenario;
        this.client = client;
        tables = new Tables(scenario.world, client);
        this.table = table;
    }

    /** {@code attributes} are further members of the item. */
    void add(String attributes) {
        put(attributes);
    }

    private void put(String attributes, String... errors) {
        if (scenario.has(Feature.CACHE)) {
            CachedReads.fill(client, table);
        }
        String key = scenario.newId("entry-");
        Response response = client.once(
                "PutItem",
                "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'g': %s%s}}",
                table,
                key,
                ItemWrite.indexKey(scenario),
                attributes);
        if (response.isUnknown()) {
            unknown.add(key);
        } else if (!response.isTransient() && response.expecting(errors).isSuccess()) {
            acknowledged.add(key);
        }
    }

    void addSome() {
        IntStream.range(0, scenario.loop.random().nextInt(1, 8)).forEach(each -> add(""));
    }

    void addSomeUnlessDeleted() {
        IntStream.range(0, scenario.loop.random().nextInt(8)).forEach(each -> put("", "ResourceNotFoundException"));
    }

    /** Checks that stream records insert each item once. */
    void checkRecords(List<JsonNode> records, String description) {
        List<String> keys = records.stream()
                .map(record -> record.at("/dynamodb/Keys/pk/S").asText())
                .toList();
        assertThat(keys).as(description + table).doesNotHaveDuplicates();
        check(Set.copyOf(keys), description);
    }

    SortedSet<String> acknowledged() {
        return new TreeSet<>(acknowledged);
    }

    /** Expects only these acknowledged items from now on. */
    void resetTo(Set<String> keys) {
        acknowledged.retainAll(keys);
    }

    void check() {
        check(tables.scan(table).keySet(), "the items of ");
        if (scenario.has(Feature.CACHE)) {
            check(CachedReads.scan(scenario, client, table).keySet(), "the cached items of ");
        }
        tables.checkIndexes(table);
    }

    /** Checks that a copy of the table has exactly the items that had been acknowledged at some time. */
    void checkCopy(String copy, Set<String> acknowledgedThen) {
        Set<String> found = new TreeSet<>(tables.consume(copy).keySet());
        found.removeAll(unknown);
        assertThat(found).as("the items of " + copy).isEqualTo(acknowledgedThen);
    }

    private void check(Set<String> keys, String description) {
        Set<String> found = new TreeSet<>(keys);
        found.removeAll(unknown);
        assertThat(found).as(description + table).isEqualTo(acknowledged);
    }
}
