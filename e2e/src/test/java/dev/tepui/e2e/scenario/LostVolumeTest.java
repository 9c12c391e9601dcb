package dev.tepui.e2e.scenario;

import dev.tepui.testing.SystemTest;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Tests that a member that loses its volume is rebuilt from the others, so that the pool then tolerates the loss of
 * another member.
 */
@SystemTest
class LostVolumeTest {
    @ClusterTest
    void shouldRebuildAMemberThatLostItsData(TestCluster cluster) throws InterruptedException {
        String name = cluster.uniqueName("lost-volume");
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb();
                Ledger ledger = new Ledger(client, name)) {
            ledger.awaitMore(500);

            cluster.loseVolume("c");

            cluster.awaitAllMembersReady();
            cluster.killZone("a");
            ledger.awaitMore(200);
            ledger.stop();
            ledger.assertNothingLost();
        } finally {
            cluster.restoreZone("a");
            cluster.awaitAllMembersReady();
        }
        cluster.delete(name);
    }
}
