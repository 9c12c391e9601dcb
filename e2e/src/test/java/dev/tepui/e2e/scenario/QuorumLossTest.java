package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.InternalServerErrorException;

/**
 * Tests quorum loss with two of three zones down: the pool reports it, returns no false results, and recovers as soon
 * as one zone returns.
 */
@SystemTest
class QuorumLossTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int ENOUGH = 200;

    /** The paging alerts and the alerts that only explain the cause. */
    private static final List<String> ALERTS = List.of(
            "TepuiGroupWithoutLeader",
            "TepuiMemberNotReady",
            "TepuiMemberGone",
            "TepuiPoolNotReady",
            "TepuiRequestsFail");

    @TempDir
    private Path directory;

    @ClusterTest
    void shouldReportQuorumLossAndRecoverWhenOneZoneReturns(TestCluster cluster) throws InterruptedException {
        ExternalCommand.require("Prometheus", ExternalCommand.isInstalled("prometheus"));
        String name = cluster.uniqueName("quorum");
        cluster.apply(Manifests.table(name));
        cluster.awaitReady(name);
        Map<String, AttributeValue> old = Map.of("pk", AttributeValue.fromS("old"));
        try (DynamoDbClient client = cluster.dynamoDb();
                DynamoDbClient rest = DynamoDbClients.withoutRetries(cluster.memberEndpoint("c"));
                Ledger ledger = new Ledger(client, name)) {
            client.putItem(request -> request.tableName(name).item(old));
            ledger.awaitMore(ENOUGH);
            Set<String> claims = cluster.claims();

            cluster.killZone("a");
            cluster.killZone("b");

            await("the pool reports that it has no quorum")
                    .atMost(PATIENCE)
                    .until(() -> cluster.reason(TestCluster.POOL, "Ready"), "GroupsWithoutLeader"::equals);
            assertThat(cluster.condition(TestCluster.POOL, "Ready")).isEqualTo("False");
            assertThatThrownBy(() ->
                            rest.putItem(request -> request.tableName(name).item(old)))
                    .isInstanceOf(InternalServerErrorException.class);
            assertThatThrownBy(() -> rest.getItem(request ->
                            request.tableName(name).consistentRead(true).key(old)))
                    .isInstanceOf(InternalServerErrorException.class);
            // The data that can be rescued if the other zones are lost permanently.
            assertThat(rest.scan(request -> request.tableName(name)).items()).contains(old);
            // A failing probe would have removed the member by now, but clients still reach it for the requests it can
            // serve.
            assertThat(client.scan(request -> request.tableName(name)).items()).contains(old);
            assertThatAlertsReport(cluster);

            cluster.restoreZone("a");

            ledger.awaitMore(ENOUGH);
            ledger.stop();
            ledger.assertNothingLost();
            assertThat(cluster.claims())
                    .as("volumes, of which each may be the only one")
                    .isEqualTo(claims);
        } finally {
            cluster.restoreZone("a");
            cluster.restoreZone("b");
            cluster.awaitAllMembersReady();
        }
        cluster.delete(name);
    }

    private void assertThatAlertsReport(TestCluster cluster) {
        try (Prometheus prometheus = Prometheus.start(directory, cluster)) {
            for (String alert : ALERTS) {
                await(alert).atMost(PATIENCE).until(() -> prometheus.isPending(alert));
            }
        }
    }
}
