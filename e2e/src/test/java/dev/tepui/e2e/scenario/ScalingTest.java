package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.time.Duration;

/**
 * Tests {@code kubectl scale storagepool} under load: scaling out and in again. The long variant also kills the
 * operator.
 */
@SystemTest
class ScalingTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private static final int WRITES_OF_A_PHASE = TestRepetition.isLong() ? 1_000 : 300;

    @ClusterTest
    void shouldMoveGroupsToNewMembersAndBackWithoutAnError(TestCluster cluster) throws InterruptedException {
        try (WatchedTable watch = new WatchedTable(cluster, "scaled")) {
            watch.awaitMoreWrites();

            cluster.scalePool(2);
            awaitRebalancingStarted(cluster, watch);
            if (TestRepetition.isLong()) {
                // Moves in progress continue without the operator, which finds the remaining work after its restart.
                cluster.cluster().killOperator();
                watch.awaitMoreWrites();
                cluster.cluster().startOperator();
            }
            watch.awaitThat("the pool has two cells", PATIENCE, () -> cluster.isScaledTo(2));
            watch.awaitMoreWrites();

            cluster.scalePool(1);
            watch.awaitThat("the pool has one cell", PATIENCE, () -> cluster.isScaledTo(1));
            assertThat(watch.failures()).as("calls that failed").isEmpty();
            watch.assertNoAnomalies();
        } finally {
            cluster.cluster().startOperator();
            cluster.scalePool(1);
        }
    }

    /**
     * Measures client latency at a steady rate below saturation. It only prints the result, because tests do not assert
     * speed.
     */
    @Slow
    @ClusterTest
    void shouldReportLatencyDuringScaling(TestCluster cluster) throws InterruptedException {
        try (WatchedTable watch = new WatchedTable(cluster, "paced", WatchedTable.INTERVAL)) {
            Phases phases = new Phases(watch::latencies);
            watch.awaitMoreWrites();
            phases.begin();
            watch.awaitWrites(WRITES_OF_A_PHASE);
            phases.end("one cell");
            cluster.scalePool(2);
            awaitRebalancingStarted(cluster, watch);
            phases.end("members start");
            watch.awaitThat("the pool has two cells", PATIENCE, () -> cluster.isScaledTo(2));
            phases.end("groups move to the second cell");
            watch.awaitWrites(WRITES_OF_A_PHASE);
            phases.end("two cells");
            cluster.scalePool(1);
            watch.awaitThat("the pool has one cell", PATIENCE, () -> cluster.isScaledTo(1));
            phases.end("groups move back, members stop");
            System.out.println(phases);
            assertThat(watch.failures()).as("calls that failed").isEmpty();
            watch.assertNoAnomalies();
        } finally {
            cluster.scalePool(1);
        }
    }

    /** The status may never show the groups in transit, so a finished rebalancing also counts. */
    private static void awaitRebalancingStarted(TestCluster cluster, WatchedTable watch) {
        watch.awaitThat("rebalancing has started", PATIENCE, () -> cluster.groupsLeft() > 0 || cluster.isScaledTo(2));
    }
}
