package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.cluster.LocalCluster;
import dev.tepui.e2e.kube.kubelet.Kubelet;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * A namespace is deleted with its volumes, and the unchanged manifests are applied again. The object store survives,
 * because the local cluster keeps the directory of a claim that has no object.
 */
@SystemTest
class TotalLossTest {

    private final TotalLossDrill drill = new TotalLossDrill();

    @ClusterTest
    void shouldRecoverEveryAcknowledgedWriteFromUnchangedManifests(TestCluster cluster) throws InterruptedException {
        loseNamespace(cluster, (namespace, client) -> drill.assertCreateTableRecovers(client));
    }

    @ClusterTest
    @Slow
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void shouldRecoverTablesWithoutManifestsAndThenFromTheLossOfAllVolumes(TestCluster cluster)
            throws InterruptedException {
        loseNamespace(cluster, (namespace, client) -> {
            drill.assertTablesWithoutManifestRecovered(client);
            loseOnlyTheVolumes(cluster, namespace);
            drill.assertOrdersRecovered(client);
            drill.assertTablesWithoutManifestRecovered(client);
        });
    }

    private void loseNamespace(TestCluster cluster, BiConsumer<String, DynamoDbClient> afterRecovery)
            throws InterruptedException {
        KubernetesClient kubernetes = cluster.cluster().client();
        String namespace = cluster.uniqueName("total-loss");
        try {
            try (DynamoDbClient client = deploy(cluster, namespace)) {
                drill.prepare(client);
                drill.writeAndLose(client, () -> delete(kubernetes, namespace));
            }
            try (DynamoDbClient client = deploy(cluster, namespace)) {
                drill.assertOrdersRecovered(client);
                afterRecovery.accept(namespace, client);
            }
        } finally {
            delete(kubernetes, namespace);
        }
    }

    /** A second loss, without an orderly stop. The resources stay. */
    private void loseOnlyTheVolumes(TestCluster cluster, String namespace) {
        Kubelet kubelet = cluster.cluster().kubelet();
        List<String> pods = LocalCluster.ZONES.stream().map(TestCluster::member).toList();
        drill.lose(() -> {
            // Otherwise the others would rebuild the first member before they lose their own data.
            pods.forEach(pod -> kubelet.pause(namespace, pod));
            pods.forEach(pod -> DirectoryTree.delete(kubelet.claimDirectory(namespace, "data-" + pod)));
            pods.forEach(pod -> kubelet.killPod(namespace, pod));
        });
    }

    private static DynamoDbClient deploy(TestCluster cluster, String namespace) {
        return deploy(cluster, namespace, TotalLossDrill.manifests("archiveIntervalSeconds: 5"));
    }

    static DynamoDbClient deploy(TestCluster cluster, String namespace, String yaml) {
        KubernetesClient kubernetes = cluster.cluster().client();
        kubernetes
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        byte[] manifests = yaml.getBytes(StandardCharsets.UTF_8);
        kubernetes
                .load(new ByteArrayInputStream(manifests))
                .inNamespace(namespace)
                .serverSideApply();
        return DynamoDbClients.of(await("the pool has a Service")
                .atMost(TotalLossDrill.PATIENCE)
                .ignoreExceptions()
                .until(() -> cluster.cluster().endpoint(namespace, TestCluster.POOL), Objects::nonNull));
    }

    static void delete(KubernetesClient kubernetes, String namespace) {
        kubernetes.namespaces().withName(namespace).delete();
        await("namespace " + namespace + " is deleted")
                .atMost(TotalLossDrill.PATIENCE)
                .until(() -> kubernetes.namespaces().withName(namespace).get() == null);
    }
}
