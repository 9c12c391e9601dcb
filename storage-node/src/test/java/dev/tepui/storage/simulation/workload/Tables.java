package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates, reads and deletes the tables of one pool. Every method blocks until it has succeeded. */
public final class Tables {
    private static final int PAGE_ITEMS = 40;

    private final World world;
    private final Client client;

    public Tables(World world, SimulatedPool pool) {
        this.world = world;
        client = pool.client();
    }

    /** Returns the members of a CreateTable request. */
    static String definition(String table) {
        return """
                'TableName': '%s', 'BillingMode': 'PAY_PER_REQUEST', \
                'AttributeDefinitions': [{'AttributeName': 'pk', 'AttributeType': 'S'}], \
                'KeySchema': [{'AttributeName': 'pk', 'KeyType': 'HASH'}]""".formatted(table);
    }

    /** Sends a request whose repetition fails with one of these errors. */
    Response change(String operation, String request, String... repeated) {
        Response response = client.persistently(operation, request);
        return response.followsUnknownOutcome() ? response.expecting(repeated) : response.expecting();
    }

    void create(String table) {
        change("CreateTable", "{" + definition(table) + "}", "ResourceInUseException");
        awaitActive(table);
    }

    void enableRecovery(String table) {
        change(
                "UpdateContinuousBackups",
                "{'TableName': '%s', 'PointInTimeRecoverySpecification': {'PointInTimeRecoveryEnabled': true}}"
                        .formatted(table));
    }

    Response describe(String table) {
        return client.persistently("DescribeTable", "{'TableName': '%s'}", table)
                .expecting("ResourceNotFoundException");
    }

    void awaitActive(String table) {
        world.await(
                "the table " + table,
                () -> describe(table).text("/Table/TableStatus").equals("ACTIVE"));
    }

    void awaitIndex(String table) {
        world.await(
                "the index of " + table,
                () -> describe(table)
                        .text("/Table/GlobalSecondaryIndexes/0/IndexStatus")
                        .equals("ACTIVE"));
    }

    /** Deletes a table as soon as no other work needs it. */
    public void delete(String table) {
        world.await(
                "the deletion of " + table,
                () -> !client.persistently("DeleteTable", "{'TableName': '%s'}", table)
                        .expecting("ResourceNotFoundException", "ResourceInUseException")
                        .error()
                        .equals("ResourceInUseException"));
        world.await("the removal of " + table, () -> !describe(table).isSuccess());
    }

    /** Returns the items by key, with strongly consistent reads. */
    SortedMap<String, JsonNode> scan(String table) {
        return scan(table, "'ConsistentRead': true");
    }

    /** Returns the items by key. {@code members} are further members of the requests. A repeated item is empty. */
    SortedMap<String, JsonNode> scan(String table, String members) {
        SortedMap<String, JsonNode> items = new TreeMap<>();
        String start = "";
        while (true) {
            JsonNode page = client.persistently(
                            "Scan", "{'TableName': '%s', 'Limit': %d, %s%s}", table, PAGE_ITEMS, members, start)
                    .expecting()
                    .body();
            page.get("Items")
                    .forEach(item ->
                            items.merge(item.at("/pk/S").asText(), item, (one, other) -> MissingNode.getInstance()));
            if (!page.has("LastEvaluatedKey")) {
                return items;
            }
            start = ", 'ExclusiveStartKey': " + page.get("LastEvaluatedKey");
        }
    }

    /** Waits until an index has one entry for each item with its key, and no others. */
    void checkIndex(String table, SortedMap<String, JsonNode> items) {
        SortedMap<String, JsonNode> expected = new TreeMap<>(items);
        expected.values().removeIf(item -> !item.has("g"));
        world.await(
                "the index of " + table + " to equal " + expected,
                () -> scan(table, "'IndexName': 'by-g'").equals(expected));
    }

    /** Checks a restored copy of the shared table in itself, deletes it, and returns its items. */
    SortedMap<String, JsonNode> consume(String table) {
        awaitActive(table);
        SortedMap<String, JsonNode> items = scan(table);
        Transfers.checkTotal(table, items.values());
        if (!describe(table).body().at("/Table/GlobalSecondaryIndexes").isEmpty()) {
            awaitIndex(table);
            // A copy has no time to live, so its items stay as they are.
            checkIndex(table, items);
        }
        delete(table);
        return items;
    }
}
