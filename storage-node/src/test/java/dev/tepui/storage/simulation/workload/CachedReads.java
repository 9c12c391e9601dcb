package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the shared table through the members' caches. No result may be older than the bound. */
public final class CachedReads implements Workload {
    public static final long BOUND_MILLIS = 1_000;

    private static final String TABLE = "'TableName': '" + Scenario.TABLE + "'";

    private final Scenario scenario;
    private final Client client;

    CachedReads(Scenario scenario) {
        this.scenario = scenario;
        client = scenario.client.throughCache();
    }

    /** Asserts nothing, but leaves the pages of a table in a member's cache. */
    static void fill(Client client, String table) {
        client.throughCache().once("Scan", Tables.FIRST_PAGE.formatted(table));
    }

    /** Returns the items of a table that no longer changes, through the caches. */
    static SortedMap<String, JsonNode> scan(Scenario scenario, Client client, String table) {
        scenario.loop.pause(BOUND_MILLIS);
        return new Tables(scenario.world, client.throughCache()).scan(table, Tables.EVENTUAL);
    }

    @Override
    public void run() {
        CompletableFuture<Void> writer =
                scenario.loop.main().spawn("cache-writer", () -> scenario.repeatRequests(3_000, this::readOwnWrite));
        List<String> keys = Stream.generate(() -> scenario.loop.pick(ItemClient.KEYS))
                .limit(4)
                .distinct()
                .toList();
        List<Runnable> kinds = List.of(
                () -> get(scenario.loop.pick(keys)),
                () -> query(scenario.loop.pick(keys)),
                () -> getBatch(keys.subList(scenario.loop.random().nextInt(keys.size()), keys.size())),
                this::scanPage);
        scenario.repeatRequests(200, () -> scenario.loop.pick(kinds).run());
        writer.join();
    }

    private void get(String key) {
        read(List.of(key), "/Item", "GetItem", "{%s, %s}".formatted(TABLE, ItemWrite.key(key)));
    }

    private void query(String key) {
        String request = "{%s, 'KeyConditionExpression': 'pk = :k', 'ExpressionAttributeValues': {':k': {'S': '%s'}}}";
        read(List.of(key), "/Items", "Query", request.formatted(TABLE, key));
    }

    private void getBatch(List<String> keys) {
        String list = keys.stream().map("{'pk': {'S': '%s'}}"::formatted).collect(Collectors.joining(", "));
        String request = "{'RequestItems': {'%s': {'Keys': [%s]}}}".formatted(Scenario.TABLE, list);
        read(keys, "/Responses/" + Scenario.TABLE, "BatchGetItem", request);
    }

    private void scanPage() {
        read(ItemClient.KEYS, "/Items", "Scan", Tables.FIRST_PAGE.formatted(Scenario.TABLE));
    }

    /** A partial response says nothing about the keys that it lacks. */
    private void read(List<String> keys, String pointer, String operation, String request) {
        long sinceMicros = scenario.loop.nowMicros() - BOUND_MILLIS * 1_000;
        Response response = client.once(operation, request);
        if (response.isTransient()) {
            return;
        }
        JsonNode body = response.expecting().body();
        Map<String, JsonNode> items = new HashMap<>();
        JsonNode found = body.at(pointer);
        (found.isObject() ? List.of(found) : found)
                .forEach(item -> items.put(item.at("/pk/S").asText(), item));
        boolean isWhole =
                !body.has("LastEvaluatedKey") && body.path("UnprocessedKeys").isEmpty();
        keys.stream()
                .filter(key -> isWhole || items.containsKey(key))
                .forEach(key -> scenario.history.addRead(
                        "cached " + operation,
                        sinceMicros,
                        scenario.loop.nowMicros(),
                        key,
                        Scenario.version(items, key)));
    }

    /** Uses a new key each time, because a write with an unknown outcome may be applied much later. */
    private void readOwnWrite() {
        Client connection = client.onOneMember();
        String key = scenario.newId("own-");
        String get = "{%s, %s}".formatted(TABLE, ItemWrite.key(key));
        String put = "{%s, 'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}}}".formatted(TABLE, key, key);
        connection.once("GetItem", get);
        Response written = scenario.has(Feature.TRANSACTIONS)
                ? connection.once("TransactWriteItems", "{'TransactItems': [{'Put': %s}]}", put)
                : connection.once("PutItem", put);
        Response read = connection.once("GetItem", get);
        if (written.isSuccess() && read.isSuccess()) {
            assertThat(read.body().has("Item"))
                    .as("the client reads its own write of " + key)
                    .isTrue();
        }
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        assertThat(scan(scenario, client, Scenario.TABLE))
                .as("the cached items")
                .isEqualTo(items);
    }
}
