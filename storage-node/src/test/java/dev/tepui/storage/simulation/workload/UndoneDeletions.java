package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Deletes a table while a client writes, and undoes that at any step. Its items, index, stream, sink and replica must
 * lose nothing. In the end it is deleted for good, and its sink and stream must still get every change.
 */
final class UndoneDeletions implements Workload {
    private final Scenario scenario;
    private final Deletions deletions;
    private final boolean isGlobal;

    UndoneDeletions(Scenario scenario) {
        this.scenario = scenario;
        deletions = new Deletions(scenario.world, scenario.client);
        isGlobal = scenario.has(Feature.REGIONS) && scenario.loop.chance(0.5);
    }

    @Override
    public void run() {
        scenario.requireVersion(PoolVersion.NEWEST);
        String table = scenario.newId("undone");
        scenario.createTable(new NewTable(table));
        scenario.tables.declareSinks(table, List.of("{'name': 'all', 'url': 'http://%s.sinks/'}".formatted(table)));
        scenario.tables.awaitSinks(table);
        if (isGlobal) {
            scenario.tables.addReplica(table, scenario.world.pools().getLast());
        }
        String stream = scenario.tables.state(table).path("latestStreamArn").asText();
        Ledger ledger = new Ledger(scenario, table);
        scenario.world.await("an item in " + table, () -> {
            ledger.addSome();
            return !ledger.acknowledged().isEmpty();
        });
        AtomicBoolean isEvicted = new AtomicBoolean();
        scenario.repeat(() -> isEvicted.set(isEvicted.get() || !deleteAndUndo(table, ledger)));
        if (!isEvicted.get()) {
            deleteForGood(table, ledger, stream);
        }
    }

    /** Returns false if the pool has evicted the table from volumes that were nearly full. */
    private boolean deleteAndUndo(String table, Ledger ledger) {
        CompletableFuture<Void> writes = scenario.loop.main().spawn("writer", ledger::addSomeUnlessDeleted);
        String id = deletions.begin(table);
        writes.join();
        if (scenario.loop.chance(0.5)) {
            scenario.loop.pause(scenario.loop.random().nextInt(100));
        } else {
            deletions.awaitGone(table);
            scenario.loop.faultPoints().observe(scenario.loop.random().nextInt(3_000));
            scenario.loop.reach(Situation.TABLE_KEPT);
        }
        if (!deletions.undo(id).expecting("NotFound").isSuccess()) {
            assertThat(deletions.find(id).hasNonNull("evictedAt")
                            && scenario.pool.integrity().hasSmallVolumes())
                    .as("whether the eviction of " + table + " had a reason")
                    .isTrue();
            return false;
        }
        ledger.addSome();
        ledger.check();
        scenario.loop.reach(Situation.DELETION_UNDONE);
        return true;
    }

    private void deleteForGood(String table, Ledger ledger, String stream) {
        if (isGlobal) {
            scenario.tables.checkReplica(table, scenario.world.pools().getLast());
        }
        CompletableFuture<Void> writes = scenario.loop.main().spawn("writer", ledger::addSomeUnlessDeleted);
        scenario.tables.delete(table);
        writes.join();
        ledger.checkRecords(scenario.world.receiver().handler(table).firstDeliveries(), "the sink of ");
        if (!stream.isEmpty() && !scenario.pool.integrity().hasSmallVolumes()) {
            ledger.checkRecords(
                    new StreamReader(scenario.world, scenario.client, stream).readToEnd(), "the stream of ");
        }
    }
}
