package dev.tepui.e2e.scenario;

import dev.tepui.testing.SystemTest;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Every storage node is killed at once: after the restart the table holds everything that was acknowledged. */
@SystemTest
class PoolRestartTest {
    @ClusterTest
    void shouldKeepEverythingWhenTheWholePoolIsKilled(TestCluster cluster) throws InterruptedException {
        String name = cluster.uniqueName("restart");
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb();
                Ledger ledger = new Ledger(client, name)) {
            ledger.awaitMore(500);

            cluster.killAllMembers();

            cluster.awaitAllMembersReady();
            ledger.awaitMore(200);
            ledger.stop();
            ledger.assertNothingLost();
        }
        cluster.delete(name);
    }
}
