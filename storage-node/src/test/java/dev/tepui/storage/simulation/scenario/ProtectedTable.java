package dev.tepui.storage.simulation.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.Ballast;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedAccount;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Recovery;
import dev.tepui.storage.simulation.workload.Tables;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A table with items, an index, a sink and point-in-time recovery, in a simulated pool of two groups. */
final class ProtectedTable {
    static final String NAME = "orders";

    /** The kinds of tables that must have the same protections. */
    enum Kind {
        PLAIN,
        TENANT,
        GLOBAL
    }

    private static final int ITEMS = 12;

    final World world;
    final SimulatedPool pool;
    final Client client;
    final Tables tables;
    final Recovery recovery;

    /** A global table also gets writes from its other region. */
    private final Client secondWriter;

    private int rounds;

    private ProtectedTable(World world, Kind kind) {
        this.world = world;
        pool = world.pools().getFirst();
        client = kind == Kind.TENANT ? pool.admit(SimulatedAccount.RED) : pool.client();
        secondWriter = kind == Kind.GLOBAL ? world.pools().getLast().client() : client;
        tables = new Tables(world, client);
        recovery = new Recovery(world, client);
        tables.create(new NewTable(NAME).indexedBy("g"));
        tables.declareSinks(NAME, List.of("{'name': 'all', 'batchSize': 10, 'url': 'http://all.sinks/'}"));
        tables.awaitSinks(NAME);
        if (kind == Kind.GLOBAL) {
            tables.addReplica(NAME, world.pools().getLast());
        }
        recovery.enable(NAME);
        change();
    }

    static void run(Path directory, Kind kind, Consumer<ProtectedTable> script) {
        Setup setup = new Setup(
                kind == Kind.GLOBAL ? 2 : 1,
                1,
                2,
                PoolVersion.NEWEST,
                Map.of("TEPUI_ARCHIVE_SECONDS", "1"),
                kind == Kind.TENANT);
        Scripts.run(directory, setup, world -> script.accept(new ProtectedTable(world, kind)));
    }

    /** Deletes, overwrites and inserts items, and returns all items afterwards. */
    Map<String, JsonNode> change() {
        rounds++;
        client.call("DeleteItem", "{'TableName': '%s', 'Key': {'pk': {'S': 'item-%d'}}}", NAME, rounds - 1)
                .expecting();
        for (int item = rounds; item < rounds + ITEMS; item++) {
            put(item % 3 == 0 ? secondWriter : client, "item-" + item, "round " + rounds);
        }
        return client == secondWriter
                ? tables.scan(NAME)
                : tables.awaitEqual(NAME, world.pools().getLast());
    }

    void put(Client writer, String key, String value) {
        writer.call("PutItem", "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'g': {'S': '%s'}}}", NAME, key, value)
                .expecting();
    }

    /** Makes all requests to the object store fail, or succeed again. */
    void setOutage(boolean isDown) {
        world.buckets().disturbance().fail(isDown ? 1 : 0);
    }

    /** Lets the backlog of every group exceed its limit, and waits until the pool has acted. */
    void overflow() {
        double before = restarts();
        for (int item = 0; item < ITEMS; item++) {
            put(client, "ballast-" + item, Ballast.TEXT + rounds);
        }
        world.await("the backlog limit", () -> restarts() > before);
    }

    private double restarts() {
        return Scripts.counter(world, "tepui_archive_restarts_total");
    }

    void split(int group) {
        world.await(
                "the split",
                () -> pool.admin("POST", "/v1/groups/" + group + "/split", "").isSuccess());
        pool.awaitSettled();
    }

    Map<String, JsonNode> restore(long second) {
        recovery.restore(NAME, second, "copy");
        return tables.consume("copy");
    }

    Map<String, JsonNode> restore(String backupArn) {
        recovery.restore(backupArn, "copy");
        return tables.consume("copy");
    }
}
