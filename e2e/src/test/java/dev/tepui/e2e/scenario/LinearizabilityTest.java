package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.history.LinearizabilityChecker;
import dev.tepui.e2e.history.Operation;
import dev.tepui.testing.SystemTest;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Tests that single-item writes and strongly consistent reads are linearizable while members are killed and groups are
 * split.
 */
@SystemTest
class LinearizabilityTest {
    private static final int CLIENTS = 6;
    private static final int CALLS_BETWEEN_FAULTS = TestRepetition.isLong() ? 400 : 200;

    @ClusterTest
    void shouldBeLinearizableWhileMembersAreKilledAndGroupsSplit(TestCluster cluster) throws InterruptedException {
        long seed = Long.getLong("tepui.seed", 20_261_127L);
        System.out.println("LinearizabilityTest: repeat with -Dtepui.seed=" + seed);
        String name = cluster.uniqueName("history");
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDbWithoutRetries();
                History history = new History(client, name, CLIENTS, seed)) {
            for (String zone : List.of("a", "b", "c")) {
                history.awaitMore(CALLS_BETWEEN_FAULTS);
                // The short variant splits only one group, because every split persists for later tests.
                GroupSplit split =
                        TestRepetition.isLong() || zone.equals("b") ? GroupSplit.begin(cluster, "a", 1) : null;
                cluster.killZone(zone);
                history.awaitMore(CALLS_BETWEEN_FAULTS);
                cluster.restoreZone(zone);
                cluster.awaitAllMembersReady();
                if (split != null) {
                    split.awaitDone();
                }
            }

            Map<String, List<Operation>> operations = history.stop();

            operations.forEach((register, all) -> assertThat(LinearizabilityChecker.isLinearizable(all))
                    .as("history of %s: %s", register, all)
                    .isTrue());
            System.out.println("LinearizabilityTest: " + history.responded() + " calls in " + operations.size()
                    + " registers are linearizable");
        } finally {
            List.of("a", "b", "c").forEach(cluster::restoreZone);
            cluster.awaitAllMembersReady();
        }
        cluster.delete(name);
    }
}
