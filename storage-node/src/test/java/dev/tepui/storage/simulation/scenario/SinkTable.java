package dev.tepui.storage.simulation.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.SinkHandler;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Tables;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table with sinks. Each item is named by its sort key, and handlers fail at the item X. */
final class SinkTable {
    private static final String TABLE = "orders";

    final World world;
    private final Tables tables;
    private final Client client;

    SinkTable(World world, String... members) {
        this.world = world;
        tables = new Tables(world, world.pools().getFirst());
        client = world.pools().getFirst().client();
        tables.create(new NewTable(TABLE).sorted().with(members));
    }

    static String names(List<JsonNode> records) {
        return records.stream()
                .map(record -> record.at("/dynamodb/Keys/sk/S").asText())
                .collect(Collectors.joining());
    }

    SinkHandler handler(String sink) {
        SinkHandler handler = world.receiver().handler(sink);
        handler.poison(record -> names(List.of(record)).equals("X"));
        return handler;
    }

    /** Declares the members of the sinks, and waits until all are active. */
    void declare(String... sinks) {
        tables.declareSinks(
                TABLE, Stream.of(sinks).map(sink -> "{" + sink + "}").toList());
        tables.awaitSinks(TABLE);
    }

    JsonNode status(String sink) {
        return tables.state(TABLE)
                .get("streamSinks")
                .valueStream()
                .filter(state -> state.at("/definition/name").asText().equals(sink))
                .findFirst()
                .orElseThrow();
    }

    /** Puts an item for each letter in one transaction, and then lets time pass. */
    void putAndWait(String names, long millis) {
        List<String> puts = names.chars()
                .mapToObj(name -> "{'Put': " + put("p", Character.toString(name), "") + "}")
                .toList();
        client.once("TransactWriteItems", "{'TransactItems': " + puts + "}").expecting();
        world.loop().pause(millis);
    }

    void write(String partition, String name, String value) {
        client.once("PutItem", put(partition, name, value)).expecting();
    }

    private static String put(String partition, String name, String value) {
        return "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'sk': {'S': '%s'}, 'v': {'S': '%s'}}}"
                .formatted(TABLE, partition, name, value);
    }
}
