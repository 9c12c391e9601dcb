package dev.tepui.storage.simulation.scenario;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.Deletions;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Recovery;
import dev.tepui.storage.simulation.workload.Tables;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** One region's view of the table {@code orders}. */
record Region(World world, SimulatedPool pool) {
    static final String TABLE = "orders";

    private static final Setup TWO_REGIONS = new Setup(2, 1, 2, PoolVersion.NEWEST, Map.of());

    static void runTwo(Path directory, BiConsumer<Region, Region> script) {
        Scripts.run(
                directory,
                TWO_REGIONS,
                world -> script.accept(
                        new Region(world, world.pools().getFirst()),
                        new Region(world, world.pools().getLast())));
    }

    Tables tables() {
        return new Tables(world, pool);
    }

    Deletions deletions() {
        return new Deletions(world, pool.client());
    }

    Recovery recovery() {
        return new Recovery(world, pool);
    }

    /** Declares the table as the operator does. {@code members} are further members of the declaration. */
    void declare(String members, Region... replicas) {
        List<String> regions = Stream.of(replicas)
                .map(other -> "{'RegionName': '" + other.pool().region() + "'}")
                .toList();
        String declaration = "{'resource': 'table', 'definition': {%s, 'Replicas': %s}%s}"
                .formatted(new NewTable(TABLE), regions, members);
        pool.change("PUT", "/v1/tables/" + TABLE, declaration.replace('\'', '"'))
                .expecting();
    }

    /** Requests the deletion as the operator does. */
    Response delete(boolean discardsWrites) {
        return pool.change(
                "DELETE", "/v1/tables/" + TABLE + "?resource=table&discardUnreplicatedWrites=" + discardsWrites, "");
    }

    Response put(String key, String value) {
        return pool.client()
                .once(
                        "PutItem",
                        "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}, 'v': {'S': '%s'}}}",
                        TABLE,
                        key,
                        value);
    }

    /** Returns the values by key. */
    Map<String, String> items() {
        Map<String, String> values = new TreeMap<>();
        tables().scan(TABLE)
                .forEach((key, item) -> values.put(key, item.at("/v/S").asText()));
        return values;
    }

    void awaitActive() {
        tables().awaitActive(TABLE);
    }

    /** Waits until the description of the table contains a text. */
    void awaitDescription(String text) {
        world.await(
                "the description " + text,
                () -> tables().describe(TABLE).toString().contains(text));
    }
}
