package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.tepui.e2e.Slow;
import dev.tepui.e2e.client.DynamoDbClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Follows the procedures of docs/pools.md on real Kubernetes, under a writer with a ledger. A member and the operator
 * are killed in the middle of each change. CI does not run it.
 */
class RealMemberChangesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(6);
    private static final String STAND_IN = "default-stand-in-100";
    private static final String THREE_ZONES = "{name: a}, {name: b}, {name: c}";

    private RealCluster cluster;
    private String namespace;

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldChangeZones(RealCluster started) throws InterruptedException {
        String onAnyNode = ", {name: d, nodeSelector: {}}";
        underLoad(started, "zones: [{name: a}], tls: {}, encryption: {secretRef: {name: keys}}", () -> {
            patch("zones: [" + THREE_ZONES + "]");
            finishDespiteKilling("default-c-0");
            assertMembers("a", "b", "c");

            patch("zones: [" + THREE_ZONES + onAnyNode + ", {name: e, nodeSelector: {}}]");
            finishDespiteKilling("default-a-0");
            assertMembers("a", "b", "c", "d", "e");

            patch("zones: [{name: a}, {name: b}" + onAnyNode + "]");
            awaitMessage("tepui.dev/confirm-copies=3");
            kubectl("annotate storagepool default tepui.dev/confirm-copies=3");
            finishDespiteKilling("default-b-0");
            assertMembers("a", "b", "d");

            patch("zones: [" + THREE_ZONES + "]");
            finishDespiteKilling("default-d-0");
            assertMembers("a", "b", "c");
        });
    }

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldChangeTheClassAndThenTheSize(RealCluster started) throws InterruptedException {
        underLoad(started, "zones: [" + THREE_ZONES + "]", () -> {
            patch("storage: {storageClassName: memory}");
            finishDespiteKilling(STAND_IN);
            assertThat(kubectl("get pvc -o jsonpath='{.items[*].spec.storageClassName}'"))
                    .isEqualTo("memory memory memory");

            patch("storage: {size: 5Gi}");
            finishDespiteKilling("default-b-0");
            assertThat(kubectl("get pvc -o jsonpath='{.items[*].spec.resources.requests.storage}'"))
                    .isEqualTo("5Gi 5Gi 5Gi");
        });
    }

    /** Two members share a node, so that the cluster has a spare one. */
    @Slow
    @KubernetesTest
    void shouldRetireANodeWithALocalVolume(RealCluster started, @TempDir Path scratch) throws InterruptedException {
        String zones = "zones: [{name: a}, {name: b, nodeSelector: {kubernetes.io/hostname: node-a}},"
                + " {name: c, nodeSelector: {rack: two}}]";
        started.run("kubectl label node node-c rack=two");
        try {
            underLoad(started, zones, () -> retire(scratch));
        } finally {
            started.run("kubectl uncordon node-c; kubectl label nodes --all rack-");
        }
    }

    private void retire(Path scratch) {
        KubectlPlugin plugin = assertDoesNotThrow(() -> new KubectlPlugin(cluster, namespace, scratch));
        cluster.run("kubectl label node node-b rack=two");
        cluster.run("kubectl drain node-c --delete-emptydir-data --pod-selector=tepui.dev/pool --timeout=120s");
        await().atMost(PATIENCE)
                .until(() -> status("conditions[*].message"), text -> text.contains("kubectl tepui replace"));

        assertThat(plugin.run("replace default-c-0 --no-wait").code()).isZero();
        killDuringTheMove(STAND_IN);

        assertThat(plugin.run("replace default-c-0").text()).contains("Replaced default-c-0.");
        assertThat(kubectl("get pod default-c-0 -o jsonpath='{.spec.nodeName}'"))
                .isEqualTo("node-b");
    }

    private void underLoad(RealCluster started, String spec, Runnable changes) throws InterruptedException {
        cluster = started;
        namespace = cluster.newTable("changes", Manifests.ENCRYPTION_KEYS, """
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: default}
                spec: {replicationGroups: 3, %s}
                """.formatted(spec));
        try (DynamoDbClient client = DynamoDbClients.withSdkDefaults(cluster.endpoint(namespace));
                Ledger ledger = Ledger.paced(List.of(client), "orders")) {
            ledger.awaitMore(500);
            changes.run();
            ledger.awaitMore(100);
            ledger.stop();
            ledger.assertNothingLost();
            ledger.assertNothingFailed();
        }
        cluster.deleteNamespace(namespace);
    }

    private void killDuringTheMove(String pod) {
        awaitMessage(" the replica");
        cluster.process(namespace, pod).destroyForcibly();
        cluster.killOperator();
    }

    private void finishDespiteKilling(String pod) {
        killDuringTheMove(pod);
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> status("membership.message"), String::isEmpty);
    }

    private void awaitMessage(String part) {
        await().atMost(PATIENCE).until(() -> status("membership.message"), message -> message.contains(part));
    }

    private void assertMembers(String... zones) {
        assertThat(kubectl("get pods -o name").lines())
                .containsExactlyElementsOf(
                        Stream.of(zones).map("pod/default-%s-0"::formatted).toList());
    }

    private void patch(String spec) {
        kubectl("patch storagepool default --type=merge -p 'spec: {" + spec + "}'");
    }

    private String status(String path) {
        return kubectl("get storagepool default -o jsonpath='{.status." + path + "}'");
    }

    private String kubectl(String arguments) {
        return cluster.run("kubectl --namespace " + namespace + " " + arguments);
    }
}
