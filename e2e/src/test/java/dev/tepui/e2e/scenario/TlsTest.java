package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Tests disabling TLS on a running pool, enabling it again and rotating its certificates, while applications keep
 * running.
 */
class TlsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The example from the manual: all clients of the pool, including the operator, must use TLS. */
    @ClusterTest
    void shouldStartWithTlsOnly(TestCluster cluster) throws Exception {
        List<GenericKubernetesResource> objects =
                ExamplesTest.objects(ProjectFiles.find().root().resolve("examples/tls.yaml"));
        try {
            objects.forEach(cluster::apply);
            objects.forEach(cluster::awaitReady);
            await("TLSReady")
                    .atMost(Duration.ofSeconds(120))
                    .until(() -> cluster.condition("secure", "TLSReady"), "True"::equals);
        } finally {
            objects.reversed().forEach(cluster::remove);
        }
    }

    @Slow
    @ClusterTest
    @Timeout(900)
    void shouldDisableAndEnableTlsOnARunningPool(TestCluster cluster) throws Exception {
        PoolCertificates certificates = new PoolCertificates(cluster);
        URI endpoint = certificates.endpoint();
        try (WatchedTable watch = new WatchedTable(cluster, "encrypted")) {
            watch.awaitMoreWrites();
            cluster.patchPool("{\"spec\":{\"tls\":{\"enabled\":false}}}");
            watch.awaitThat(
                    "no member has a certificate",
                    PATIENCE,
                    () -> cluster.condition(TestCluster.POOL, "TLSReady").isEmpty() && certificates.holders() == 0);
            cluster.awaitAllMembersReady();
            watch.awaitMoreWrites();
            cluster.patchPool("{\"spec\":{\"tls\":{\"enabled\":true,\"names\":[\"" + endpoint.getHost() + "\"]}}}");
            watch.awaitThat("all members use TLS", PATIENCE, () -> isEncrypted(cluster));
            cluster.awaitAllMembersReady();
            watch.awaitMoreWrites();
            try (DynamoDbClient client = DynamoDbClients.trusting(endpoint, certificates.cas());
                    DynamoDbClient unknownPeer = DynamoDbClients.withoutRetries(endpoint)) {
                assertThat(client.listTables().tableNames()).isNotEmpty();
                assertThatThrownBy(unknownPeer::listTables).isInstanceOf(SdkClientException.class);

                String before = certificates.ofMembers();
                certificates.request(Instant.now().truncatedTo(ChronoUnit.SECONDS));
                watch.awaitThat(
                        "members have another certificate and trust no other one",
                        PATIENCE,
                        () -> !certificates.ofMembers().equals(before)
                                && certificates.trustedByMembers().equals(certificates.ofMembers()));
                watch.awaitMoreWrites();
                assertThat(client.listTables().tableNames()).isNotEmpty();
            }
            assertThat(watch.failures()).as("calls that failed").isEmpty();
            watch.assertNoAnomalies();
        }
    }

    private static boolean isEncrypted(TestCluster cluster) {
        assertThat(cluster.membersNotReady())
                .as("members that do not serve at a time")
                .isLessThanOrEqualTo(1);
        return cluster.condition(TestCluster.POOL, "TLSReady").equals("True");
    }
}
