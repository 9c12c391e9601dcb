package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.history.Request;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Writes a global table in two regions, of which one sometimes leaves. Each item ends with one of its last writes in
 * both. The shared table may get a replica too, which must end with the same items.
 */
final class Regions implements Workload {
    private static final String TABLE = "global";
    private static final List<String> KEYS = List.of("k-0", "k-1", "k-2", "k-3", "k-4", "k-5");

    private static final List<Integer> LATENCIES_MILLIS = List.of(0, 100, 3_000);

    /** Writes that are further apart are ordered in the same way by the clocks of both regions. */
    private static final long CLOCK_ERROR_MICROS = 1_000_000;

    /**
     * A write of one item.
     *
     * @param writer null for a deletion, and for an item that expires
     * @param mayBeMisdated whether a member may have given it the time of a wrong clock
     */
    private record Write(String key, String writer, long beginMicros, long endMicros, boolean mayBeMisdated) {}

    private final Scenario scenario;
    private final List<Write> writes = new ArrayList<>();

    private final boolean sharesItems;
    private boolean hasLeft;

    Regions(Scenario scenario) {
        this.scenario = scenario;
        // Global tables do not support bulk puts.
        sharesItems = !scenario.has(Feature.BULK_PUTS) && scenario.loop.chance(0.4);
    }

    @Override
    public void prepare() {
        scenario.createTable(new NewTable(TABLE).sorted().locallyIndexedBy("g"));
        if (scenario.has(Feature.EXPIRY)) {
            scenario.tables.enableExpiry(TABLE);
        }
        if (!scenario.has(Feature.UPGRADE) && scenario.loop.chance(0.5)) {
            scenario.tables.addReplica(TABLE, other());
        }
    }

    @Override
    public void run() {
        if (hasLeft) {
            return;
        }
        scenario.world.pools().forEach(pool -> pool.setLatency(scenario.loop.pick(LATENCIES_MILLIS)));
        CompletableFuture<Void> here = scenario.loop.main().spawn("writer", () -> write(scenario.client));
        CompletableFuture<Void> shared = scenario.loop.main().spawn("replica", () -> {
            if (sharesItems) {
                scenario.pauseRandomly();
                scenario.changeDefinition(() -> scenario.tables.addReplica(Scenario.TABLE, other()));
            }
        });
        scenario.tables.addReplica(TABLE, other());
        write(other().client());
        here.join();
        if (scenario.loop.chance(0.5)) {
            leave(scenario.loop.pick(scenario.world.pools()));
        }
        shared.join();
    }

    private void leave(SimulatedPool pool) {
        hasLeft = true;
        scenario.world.await("the regions to separate", () -> {
            if (replicaStatus(pool).equals("ACTIVE")) {
                pool.client()
                        .once("UpdateTable", "{'TableName': '%s', 'DisassociationProtectionEnabled': false}", TABLE);
                tables(pool).updateReplicas(TABLE, "Disassociate", pool);
            }
            return scenario.world.pools().stream()
                    .allMatch(each -> replicaStatus(each).isEmpty());
        });
        scenario.loop.reach(Situation.REGION_LEFT);
    }

    private String replicaStatus(SimulatedPool pool) {
        return tables(pool).describe(TABLE).text("/Table/Replicas/0/ReplicaStatus");
    }

    private SimulatedPool other() {
        return scenario.world.pools().getLast();
    }

    private Tables tables(SimulatedPool pool) {
        return new Tables(scenario.world, pool);
    }

    private void write(Client client) {
        scenario.repeatRequests(1_000, () -> {
            String key = scenario.loop.pick(KEYS);
            String keyMembers = "'pk': {'S': '" + key + "'}, 'sk': {'S': 's'}";
            long begin = scenario.loop.nowMicros();
            if (scenario.loop.chance(0.2)) {
                Response response = client.call(
                        "DeleteItem", "{'TableName': '%s', 'Key': {%s}, 'ReturnValues': 'ALL_OLD'}", TABLE, keyMembers);
                // The deletion of an item that the region does not have changes nothing.
                record(response, response.body().has("Attributes"), key, null, begin);
            } else {
                String writer = scenario.newId("w");
                boolean expires = scenario.has(Feature.EXPIRY) && scenario.loop.chance(0.2);
                String put = "{'TableName': '%s', 'Item': {%s, 'v': {'S': '%s'}, 'g': %s%s}}"
                        .formatted(
                                TABLE,
                                keyMembers,
                                writer,
                                ItemWrite.indexKey(scenario),
                                expires ? ", 'expires': {'N': '" + scenario.epochSeconds() + "'}" : "");
                Response response = scenario.has(Feature.TRANSACTIONS) && scenario.loop.chance(0.3)
                        ? client.call(
                                "TransactWriteItems",
                                "{'ClientRequestToken': '%s', 'TransactItems': [{'Put': %s}]}",
                                writer,
                                put)
                        : client.call("PutItem", put);
                record(response, true, key, expires ? null : writer, begin);
            }
        });
    }

    private void record(Response response, boolean isEffective, String key, String writer, long beginMicros) {
        if (response.isSuccess() || response.isUnknown()) {
            boolean isCertain = response.isSuccess() && isEffective;
            long endMicros = isCertain ? scenario.loop.nowMicros() : Request.UNKNOWN;
            boolean mayBeMisdated = scenario.loop.situations().containsKey(Situation.STARTED_BESIDE_WRONG_CLOCK);
            writes.add(new Write(key, writer, beginMicros, endMicros, mayBeMisdated));
        }
    }

    @Override
    public void check(SortedMap<String, JsonNode> shared) {
        if (!hasLeft) {
            scenario.tables.awaitEqual(TABLE, other());
        }
        for (SimulatedPool pool : scenario.world.pools()) {
            checkLastWrites(scenario.world.await(
                    "the deletion of the expired global items",
                    () -> tables(pool).scan(TABLE),
                    items -> items.values().stream().noneMatch(item -> item.has("expires"))));
            tables(pool).checkIndexes(TABLE);
        }
        if (sharesItems) {
            scenario.tables.checkReplica(Scenario.TABLE, other());
        }
        scenario.loop.reach(Situation.REGIONS_CONVERGED);
    }

    private void checkLastWrites(Map<String, JsonNode> items) {
        for (String key : KEYS) {
            List<Write> ofKey =
                    writes.stream().filter(write -> write.key().equals(key)).toList();
            OptionalLong lastBegin = ofKey.stream()
                    .filter(write -> write.endMicros() != Request.UNKNOWN && !write.mayBeMisdated())
                    .mapToLong(Write::beginMicros)
                    .max();
            if (lastBegin.isPresent()) {
                assertThat(ofKey)
                        .filteredOn(write -> write.mayBeMisdated()
                                || write.endMicros() >= lastBegin.getAsLong() - CLOCK_ERROR_MICROS)
                        .extracting(Write::writer)
                        .as("the last writes of " + key)
                        .contains(Scenario.version(items, key).writer());
            }
        }
    }
}
