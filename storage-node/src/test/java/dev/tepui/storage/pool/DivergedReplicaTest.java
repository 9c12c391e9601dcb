package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.background.comparison.ReplicaComparisons;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.comparison.Difference;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.pool.PoolInProcess.Node;
import dev.tepui.storage.pool.integrity.damage.Incident.Stage;
import dev.tepui.storage.pool.integrity.repair.ReplicaRepairs;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares and repairs replicas on JRaft and RocksDB. */
@Timeout(180)
@IntegrationTest
class DivergedReplicaTest {
    private static final ItemKey KEY = Machines.key(1, 7, 1);
    private static final byte[] STORED_KEY = StoreLayout.item(KEY.table(), KEY.hash(), KEY.key());

    private PoolInProcess pool;
    private int writes;

    @BeforeEach
    void start(@TempDir Path root) {
        pool = new PoolInProcess(root, 3, 1);
        pool.usesRocksDb = true;
        pool.form().change(new Command.RaiseVersion(PoolVersion.NEWEST));
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    @Test
    void shouldRebuildADivergedLeaderAndADivergedCatalogueBesideWrites() {
        pool.leader(0)
                .pool
                .router()
                .write(0, Machines.put(KEY, Machines.item(1)))
                .toCompletableFuture()
                .join();
        awaitVerified();
        Node diverged = pool.leader(0);
        assertThat(differences(diverged, 0)).isEmpty();
        byte[] strayKey = StoreLayout.tableName(Replica.CATALOGUE, 99);
        WriteBatch batch = new WriteBatch();
        batch.put(Family.ITEMS, STORED_KEY, Machines.item(2).array());
        batch.put(Family.CATALOGUE, strayKey, new byte[] {'x'});

        diverged.openStore.write(batch);
        awaitVerified();

        for (Node node : pool.nodes) {
            assertThat(node.openStore.get(Family.ITEMS, STORED_KEY))
                    .isEqualTo(Machines.item(1).array());
            assertThat(node.openStore.get(Family.CATALOGUE, strayKey)).isNull();
            assertThat(differences(node, Replica.CATALOGUE)).hasSize(1);
            assertThat(differences(node, 0))
                    .containsExactly(new Difference(
                            new StateKey("items", new Bytes(STORED_KEY)), List.of(diverged.self.address())));
        }
    }

    /** The check of the free space is part of the repair's decision, so the new damage arrives just before its act. */
    @Test
    void shouldNotDiscardAReplicaWhoseDamageIsReportedAfterTheDecision() {
        Node damaged = pool.nodes.getFirst();
        LongSupplier roomy = damaged.freeBytes;
        damaged.freeBytes = () -> {
            if (isDecidingARepair() && damaged.incidents.all().size() == 1) {
                // A member with less free space than its reserve, which is 0 here, verifies no further copy.
                pool.nodes.stream().skip(1).forEach(other -> other.freeBytes = () -> -1);
                damaged.incidents.report(divergenceOf(Replica.CATALOGUE), "simulated");
            }
            return roomy.getAsLong();
        };

        damaged.incidents.report(divergenceOf(0), "simulated");

        await().atMost(PoolInProcess.PATIENCE)
                .until(() -> damaged.incidents.all().getFirst().stage() != Stage.CONFIRMED);
        assertThat(damaged.incidents.all()).hasSize(2);
        assertThat(damaged.incidents.all().getLast().stage()).isEqualTo(Stage.CONFIRMED);

        pool.nodes.forEach(node -> node.freeBytes = roomy);
        await().atMost(PoolInProcess.PATIENCE)
                .until(() -> damaged.incidents.in(Stage.REPAIRED).size() == 2);
    }

    /** Only the last decision of a repair runs on the membership's thread. */
    private static boolean isDecidingARepair() {
        return Thread.currentThread().getName().startsWith("membership")
                && Stream.of(Thread.currentThread().getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(ReplicaRepairs.class.getName()));
    }

    private static Damage divergenceOf(int group) {
        Store.Range own = new Store.Range(Family.STATISTICS, StoreLayout.groupFrom(group), StoreLayout.groupTo(group));
        return new Damage(Damage.Extent.RECORDS, Damage.Finder.COMPARISON, null, own, own);
    }

    /** Keeps requesting passes and writing, until both groups have passed one that began after this call. */
    private void awaitVerified() {
        // The pool's clock is an estimate, which may be slightly ahead.
        long sinceMillis = System.currentTimeMillis() + 500;
        await().atMost(PoolInProcess.PATIENCE).until(() -> {
            for (Node node : pool.nodes) {
                node.comparisons.request(node.pool.clock().timestampMillis());
                node.pool.router().write(0, Machines.put(Machines.key(2, writes++, 1), Machines.item(100)));
            }
            return pool.nodes.stream()
                            .flatMap(node -> node.comparisons.statuses().stream())
                            .filter(status -> status.state().verifiedMillis() > sinceMillis)
                            .map(ReplicaComparisons.Status::group)
                            .distinct()
                            .count()
                    == 2;
        });
    }

    private static List<Difference> differences(Node node, int group) {
        return node.pool.locals().comparison(group).orElseThrow().state().differences();
    }
}
