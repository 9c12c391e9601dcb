package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.project.ManualCommands;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Tests the installed product through typical operational events, using the commands from the manual. */
class InstalledProductTest {
    private static final String PAGE = "docs/install.md";
    private static final String NEXT = "next";
    private static final int WRITES = 300;

    @KubernetesTest
    void shouldLoseNothingInAPowerCutAnUpgradeAndWithoutItsOperator(RealCluster cluster)
            throws IOException, InterruptedException {
        RealDeployment shop = new RealDeployment(cluster, "installed");
        RealPool pool = new RealPool(cluster, shop.namespace());
        try (ProtectedTable orders = new ProtectedTable()) {
            String manifests =
                    String.join("---\n", Manifests.credentials("default"), shop.newObjectStore(), orders.manifest());
            deploy(pool, manifests);
            cluster.awaitAllMembersReady(pool.namespace());
            String volumes = pool.all("pvc --selector tepui.dev/pool", "spec.volumeName");
            // The volumes of most storage classes have this policy.
            pool.kubectl("patch pv " + volumes + " -p 'spec: {persistentVolumeReclaimPolicy: Delete}'");
            // Pools of version 15 gave their StatefulSets this one.
            pool.kubectl("patch statefulset default-a default-b default-c"
                    + " -p 'spec: {persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}'");
            try (DynamoDbClient client = cluster.dynamoDb(pool.namespace());
                    Ledger ledger = new Ledger(client, "orders")) {
                ledger.awaitMore(WRITES);

                cluster.cutPower("c");
                ledger.awaitMore(WRITES);
                cluster.boot("c");
                cluster.awaitAllMembersReady(pool.namespace());

                upgrade(pool);
                cluster.apply(pool.namespace(), manifests + ProtectedTable.PITR);
                Instant earliest = ProtectedTable.awaitEarliestRecoveryPoint(client);
                await().atMost(RealPool.PATIENCE)
                        .until(
                                () -> pool.all("pv " + volumes, "spec.persistentVolumeReclaimPolicy"),
                                "Retain Retain Retain"::equals);
                ledger.awaitMore(WRITES);

                ManualCommands.of(PAGE, "Uninstall").forEach(cluster::run);
                try {
                    ledger.awaitMore(WRITES);
                    ledger.stop();
                    scaleToZeroAndDeleteTheNamespace(pool);
                } finally {
                    // Other tests need the operator.
                    ManualCommands.of(PAGE, "Install").forEach(cluster::run);
                }

                deploy(pool, manifests + ProtectedTable.PITR);
                try (DynamoDbClient recovered = cluster.dynamoDb(pool.namespace())) {
                    assertThat(pool.all("pvc", "spec.volumeName")).contains(volumes);
                    ledger.assertNothingLost(recovered);
                    orders.assertIndexAndSinkAreComplete(recovered);
                    assertThat(ProtectedTable.awaitEarliestRecoveryPoint(recovered))
                            .isEqualTo(earliest);
                }
            }
            shop.delete();
        }
    }

    private static void deploy(RealPool pool, String manifests) {
        pool.cluster().run("kubectl create namespace " + pool.namespace());
        pool.cluster().apply(pool.namespace(), manifests);
        pool.kubectl("wait --for=condition=Ready --timeout=180s table.tepui.dev/orders");
    }

    private static void scaleToZeroAndDeleteTheNamespace(RealPool pool) {
        String claims = pool.all("pvc", "metadata.uid");
        pool.kubectl("scale statefulset --all --replicas=0");
        await().atMost(RealPool.PATIENCE).until(() -> pool.all("pods", "metadata.name"), String::isEmpty);

        assertThat(pool.all("pvc", "metadata.uid")).isEqualTo(claims);
        assertThat(pool.all("pvc", "metadata.ownerReferences")).isEmpty();
        assertThat(pool.all("pvc", "metadata.deletionTimestamp")).isEmpty();
        pool.cluster().deleteNamespace(pool.namespace());
    }

    /** The same rolling restart gives the default pool an object store. */
    private static void upgrade(RealPool pool) {
        RealCluster cluster = pool.cluster();
        String namespace = pool.namespace();
        cluster.nameStorageNodeImage(NEXT);
        for (String command : ManualCommands.of(PAGE, "Upgrade")) {
            if (command.startsWith("helm upgrade")) {
                cluster.run(command + " --set storageNode.image.tag=" + NEXT);
            } else if (command.startsWith("helm show")) {
                cluster.run(command);
            }
        }
        pool.patch("objectStore: {volumeClaim: {claimName: objects}, archiveIntervalSeconds: 5}");
        await("all members run the next release")
                .atMost(Duration.ofMinutes(4))
                .until(() -> cluster.run("kubectl get pods --namespace " + namespace
                                + " -o jsonpath='{.items[*].spec.containers[*].image}'")
                        .matches("(\\S+:" + NEXT + " ?){3}"));
        cluster.awaitAllMembersReady(namespace);
    }
}
