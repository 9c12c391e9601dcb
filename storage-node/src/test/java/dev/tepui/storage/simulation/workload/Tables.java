package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates, reads and deletes the tables of one account. Every method blocks until it has succeeded. */
public final class Tables {
    private static final int PAGE_ITEMS = 40;

    static final String EVENTUAL = "'ConsistentRead': false";

    /** The first request of a {@link #scan} with {@link #EVENTUAL}, for a table name. */
    static final String FIRST_PAGE = "{'TableName': '%s', 'Limit': " + PAGE_ITEMS + ", " + EVENTUAL + "}";

    private final World world;
    private final Client client;

    public Tables(World world, SimulatedPool pool) {
        this(world, pool.client());
    }

    public Tables(World world, Client client) {
        this.world = world;
        this.client = client;
    }

    /** Sends a request whose repetition fails with one of these errors. */
    public Response change(String operation, String request, String... repeated) {
        Response response = client.persistently(operation, request);
        return response.followsUnknownOutcome() ? response.expecting(repeated) : response.expecting();
    }

    public void create(String table) {
        create(new NewTable(table));
    }

    public void create(NewTable table) {
        change("CreateTable", "{" + table + "}", "ResourceInUseException");
        awaitActive(table.name);
    }

    public Response describe(String table) {
        return client.persistently("DescribeTable", "{'TableName': '%s'}", table)
                .expecting("ResourceNotFoundException");
    }

    public void awaitActive(String table) {
        world.await(
                "the table " + table,
                () -> describeCurrent(table).path("TableStatus").asText().equals("ACTIVE"));
    }

    /**
     * Returns a missing node if a member has described a predecessor, because DescribeTable is eventually consistent.
     */
    JsonNode describeCurrent(String table) {
        JsonNode description = describe(table).body().path("Table");
        boolean isCurrent = !description.isMissingNode()
                && description
                        .get("TableId")
                        .equals(client.read("/v1/tables/" + table).body().get("id"));
        return isCurrent ? description : MissingNode.getInstance();
    }

    /** Returns what the operator sees of a table. */
    public JsonNode state(String table) {
        return client.read("/v1/tables/" + table).expecting().body();
    }

    /** Declares a table's current definition with these sinks, as soon as the pool accepts a change. */
    public void declareSinks(String table, List<String> sinks) {
        world.await("the declaration of the sinks", () -> {
            JsonNode state = state(table);
            String declaration = "{'resource': 'table', 'takes': %s, 'definition': %s, 'streamSinks': %s}"
                    .formatted(state.get("id"), state.get("definition"), sinks);
            return client.change("PUT", "/v1/tables/" + table, declaration)
                    .expecting("ResourceInUse")
                    .isSuccess();
        });
    }

    /** Waits until all sinks of a table are active. */
    public void awaitSinks(String table) {
        world.await(
                "the sinks of " + table,
                () -> state(table).path("streamSinks").findValuesAsText("status").stream()
                        .allMatch("ACTIVE"::equals));
    }

    /** Adds a replica in another region, and waits until both serve. */
    public void addReplica(String table, SimulatedPool other) {
        world.await("the replica of " + table, () -> {
            JsonNode replica = describe(table).body().at("/Table/Replicas/0");
            if (replica.isMissingNode()) {
                updateReplicas(table, "Create", other);
            }
            return replica.path("ReplicaStatus").asText().equals("ACTIVE");
        });
        new Tables(world, other).awaitActive(table);
    }

    /** Sends one request, which may be rejected. */
    public Response updateReplicas(String table, String action, SimulatedPool of) {
        return client.once(
                "UpdateTable",
                "{'TableName': '%s', 'ReplicaUpdates': [{'%s': {'RegionName': '%s'}}]}",
                table,
                action,
                of.region());
    }

    /** Waits until a table has the same items in another region, and returns them. */
    public SortedMap<String, JsonNode> awaitEqual(String table, SimulatedPool other) {
        return world.await(
                "the regions of " + table + " to converge",
                () -> scan(table),
                items -> new Tables(world, other).scan(table).equals(items));
    }

    /** Like {@link #awaitEqual}, and also checks the indexes in the other region. */
    void checkReplica(String table, SimulatedPool other) {
        awaitEqual(table, other);
        new Tables(world, other).checkIndexes(table);
    }

    /** Lets items expire by their attribute {@code expires}. */
    public void enableExpiry(String table) {
        world.await("the time to live of " + table, () -> {
            client.persistently(
                    "UpdateTimeToLive",
                    "{'TableName': '%s', 'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expires'}}",
                    table);
            return client.persistently("DescribeTimeToLive", "{'TableName': '%s'}", table)
                    .text("/TimeToLiveDescription/TimeToLiveStatus")
                    .equals("ENABLED");
        });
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
    public SortedMap<String, JsonNode> scan(String table) {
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

    /** Waits until all indexes of a table are active and agree with its items. */
    public void checkIndexes(String table) {
        world.await(
                "the indexes of " + table + " to agree with its items",
                () -> new IndexCheck(this, client, table).holds());
    }

    /** Checks a restored copy in itself, deletes it, and returns its items. */
    public SortedMap<String, JsonNode> consume(String table) {
        awaitActive(table);
        SortedMap<String, JsonNode> items = scan(table);
        Transfers.checkTotal(table, items.values());
        checkIndexes(table);
        delete(table);
        return items;
    }
}
