package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Upgrades the chart, the operator and the members of the previous release by the manual, on real Kubernetes. */
class RealUpgradeTest {
    private static final String PREVIOUS = "58013ff6b";
    private static final String PAGE = "docs/install.md";
    private static final String CLOSED = "zones: [" + RealPool.THREE_ZONES + "], authentication: Required";

    @Slow
    @KubernetesTest
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void shouldProtectThePoolsOfThePreviousReleaseWithoutAFailedRequest(RealCluster cluster)
            throws IOException, InterruptedException {
        install(cluster, ReleasedBinary.withImages(PREVIOUS));
        RealPool open = new RealPool(cluster, cluster.newPool("open"));
        RealPool closed = new RealPool(cluster, cluster.newPool("closed", RealPool.manifest(CLOSED)));
        try (ProtectedTable orders = new ProtectedTable();
                ForeignPod foreign = new ForeignPod(cluster);
                DynamoDbClient anonymous = DynamoDbClients.withSdkDefaults(cluster.endpoint(open.namespace()));
                DynamoDbClient known = DynamoDbClients.withSdkDefaults(cluster.endpoint(closed.namespace()))) {
            open.kubectl("delete secret e2e-default");
            String manifest = orders.manifest().replace("deletionProtectionEnabled: true", "");
            cluster.apply(closed.namespace(), manifest);
            await().atMost(RealPool.PATIENCE)
                    .until(() -> closed.all("tables.tepui.dev", "status.streamSinks[0].name"), "receiver"::equals);
            assertThat(foreign.isTakenForAMember(member(closed))).isTrue();
            String volumes = open.all("pvc", "spec.volumeName");
            open.kubectl("patch pv " + volumes + " -p 'spec: {persistentVolumeReclaimPolicy: Delete}'");

            try (Ledger ofOpen = Ledger.paced(List.of(anonymous), "orders");
                    Ledger ofClosed = Ledger.paced(List.of(known), "orders")) {
                ofOpen.awaitMore(100);
                ofClosed.awaitMore(100);
                ManualCommands.of(PAGE, "Upgrade").stream().limit(2).forEach(cluster::run);
                List.of(open, closed).forEach(RealUpgradeTest::awaitUpgrade);
                for (Ledger ledger : List.of(ofOpen, ofClosed)) {
                    ledger.awaitMore(100);
                    ledger.stop();
                    ledger.assertNothingFailed();
                    ledger.assertNothingLost();
                }

                assertThat(open.all("storagepools", "spec.authentication")).isEqualTo("Observe");
                assertThat(closed.status("access.authentication")).isEqualTo("Required");
                assertThat(List.of(open, closed)).noneMatch(pool -> foreign.isTakenForAMember(member(pool)));
                assertThat(open.all("statefulsets", "spec.persistentVolumeClaimRetentionPolicy.whenScaled"))
                        .isEqualTo("Retain Retain Retain");
                assertThat(open.all("pv " + volumes, "spec.persistentVolumeReclaimPolicy"))
                        .isEqualTo("Retain Retain Retain");

                closed.kubectl("delete table.tepui.dev/orders");
                cluster.apply(closed.namespace(), manifest);
                closed.kubectl("wait --for=condition=Ready --timeout=180s table.tepui.dev/orders");
                ofClosed.assertNothingLost();
                orders.assertIndexAndSinkAreComplete(known);
            }
        }
        cluster.deleteNamespace(open.namespace() + " " + closed.namespace());
    }

    /** The tags are in the chart's defaults, so that the upgrade resets them as it would for another version. */
    private static void install(RealCluster cluster, ProjectFiles release) {
        cluster.loadImages(release.root().resolve("images/target/images"), PREVIOUS);
        ManualCommands.of(PAGE, "Uninstall").stream().limit(1).forEach(cluster::run);
        cluster.run("kubectl delete -f helm/tepui/crds");
        cluster.run(
                "helm package --app-version %s --destination %2$s %2$s/helm/tepui".formatted(PREVIOUS, release.root()));
        cluster.run("helm install tepui " + release.root() + "/tepui-0.1.0.tgz --namespace tepui-system --wait");
    }

    private static void awaitUpgrade(RealPool pool) {
        await().atMost(RealPool.PATIENCE.multipliedBy(2))
                .untilAsserted(() -> assertThat(pool.status("version.current") + " "
                                + pool.status("conditions[?(@.type==\"TLSReady\")].status"))
                        .isEqualTo("16 True"));
        pool.awaitSettled();
    }

    private static String member(RealPool pool) {
        return pool.kubectl("get pod default-a-0 -o jsonpath='{.status.podIP}'");
    }
}
