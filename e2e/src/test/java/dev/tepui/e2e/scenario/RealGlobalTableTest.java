package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Tests the kept volumes of a global table's region on real Kubernetes. Each region is a namespace with one member. */
class RealGlobalTableTest {
    private static final String US = "us-east-1";
    private static final String EU = "eu-west-1";
    private static final String PEER =
            "{region: %1$s, endpoint: \"default-regions.%2$s.svc:8030\", caSecretRef: {name: region-%1$s}}";
    private static final String REPLICAS = "  tableReplicas: [{regionName: %s}, {regionName: %s}]\n".formatted(US, EU);

    private final String suffix = "-" + UUID.randomUUID().toString().substring(0, 8);

    @Slow
    @KubernetesTest
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldRejoinARegionOnTheVolumesOfItsDeletedNamespace(RealCluster cluster) throws InterruptedException {
        RealPool us = deploy(cluster, US);
        RealPool eu = deploy(cluster, EU);
        join(us, eu);
        String volume = eu.all("pvc", "spec.volumeName");
        eu.kubectl("patch pv " + volume + " -p 'spec: {persistentVolumeReclaimPolicy: Delete}'");
        Ledger before = write(eu, "orders");
        await().atMost(RealPool.PATIENCE)
                .until(
                        () -> eu.kubectl("get pv " + volume + " -o jsonpath='{.spec.persistentVolumeReclaimPolicy}'"),
                        "Retain"::equals);

        cluster.deleteNamespace(eu.namespace());
        Ledger meanwhile = write(us, "carts");
        deploy(cluster, EU);
        join(us, eu);

        await().atMost(RealPool.PATIENCE).until(() -> eu.all("pvc", "spec.volumeName"), volume::equals);
        for (RealPool region : List.of(us, eu)) {
            try (DynamoDbClient client = cluster.dynamoDb(region.namespace())) {
                await().atMost(RealPool.PATIENCE).untilAsserted(() -> {
                    before.assertNothingLost(client);
                    meanwhile.assertNothingLost(client);
                });
            }
        }
        cluster.deleteNamespace(us.namespace() + " " + eu.namespace());
    }

    private RealPool deploy(RealCluster cluster, String region) {
        String spec =
                "region: %s, zones: [{name: a}], regionServiceTemplate: {spec: {type: ClusterIP}}, peers: [%s, %s]"
                        .formatted(region, PEER.formatted(US, US + suffix), PEER.formatted(EU, EU + suffix));
        RealPool pool = new RealPool(cluster, region + suffix);
        cluster.run("kubectl create namespace " + pool.namespace());
        cluster.apply(
                pool.namespace(),
                String.join(
                        "---\n",
                        Manifests.credentials("default"),
                        RealPool.manifest(spec),
                        Manifests.table("orders") + REPLICAS,
                        Manifests.table("carts") + REPLICAS));
        return pool;
    }

    /** A region's CA is deleted with its namespace, so the manual's copying is repeated. */
    private static void join(RealPool us, RealPool eu) {
        copyCa(us, US, eu);
        copyCa(eu, EU, us);
        for (RealPool region : List.of(us, eu)) {
            region.kubectl("wait --for=condition=Ready --timeout=220s tables.tepui.dev --all");
        }
    }

    private static void copyCa(RealPool from, String region, RealPool to) {
        from.kubectl("wait --for=create --timeout=2m configmap/default-region-ca");
        from.kubectl("get configmap default-region-ca -o jsonpath='{.data.ca\\.crt}'"
                + " | kubectl create secret generic region-" + region
                + " --from-file=ca.crt=/dev/stdin --dry-run=client -o yaml"
                + " | kubectl apply --namespace " + to.namespace() + " -f -");
    }

    private static Ledger write(RealPool region, String table) throws InterruptedException {
        try (DynamoDbClient client = region.cluster().dynamoDb(region.namespace());
                Ledger ledger = Ledger.paced(List.of(client), table)) {
            ledger.awaitMore(300);
            ledger.stop();
            return ledger;
        }
    }
}
