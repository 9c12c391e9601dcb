package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.Slow;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the procedures of docs/pools.md on real Kubernetes, under a writer with a ledger. A member and the operator
 * are killed in the middle of each change. CI does not run it.
 */
class RealMemberChangesTest {
    private RealPool pool;

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldChangeZones(RealCluster started) throws InterruptedException {
        String onAnyNode = ", {name: d, nodeSelector: {}}";
        underLoad(started, "zones: [{name: a}], encryption: {secretRef: {name: keys}}", () -> {
            pool.patch("zones: [" + RealPool.THREE_ZONES + "]");
            finishDespiteKilling("default-c-0");
            assertMembers("a", "b", "c");

            pool.patch("zones: [" + RealPool.THREE_ZONES + onAnyNode + ", {name: e, nodeSelector: {}}]");
            finishDespiteKilling("default-a-0");
            assertMembers("a", "b", "c", "d", "e");

            pool.patch("zones: [{name: a}, {name: b}" + onAnyNode + "]");
            pool.awaitMessage("tepui.dev/confirm-copies=3");
            pool.kubectl("annotate storagepool default tepui.dev/confirm-copies=3");
            finishDespiteKilling("default-b-0");
            assertMembers("a", "b", "d");

            pool.patch("zones: [" + RealPool.THREE_ZONES + "]");
            finishDespiteKilling("default-d-0");
            assertMembers("a", "b", "c");
        });
    }

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldChangeTheClassAndThenTheSize(RealCluster started) throws InterruptedException {
        underLoad(started, "zones: [" + RealPool.THREE_ZONES + "]", () -> {
            pool.patch("storage: {storageClassName: memory}");
            finishDespiteKilling(RealPool.STAND_IN);
            assertThat(pool.kubectl("get pvc -o jsonpath='{.items[*].spec.storageClassName}'"))
                    .isEqualTo("memory memory memory");

            pool.patch("storage: {size: 5Gi}");
            finishDespiteKilling("default-b-0");
            assertThat(pool.kubectl("get pvc -o jsonpath='{.items[*].spec.resources.requests.storage}'"))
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
        KubectlPlugin plugin = pool.plugin(scratch);
        pool.cluster().run("kubectl label node node-b rack=two");
        pool.cluster().run("kubectl drain node-c --delete-emptydir-data --pod-selector=tepui.dev/pool --timeout=120s");
        pool.awaitMessage("kubectl tepui replace");

        assertThat(plugin.run("replace default-c-0 --no-wait").code()).isZero();
        killDuringTheMove(RealPool.STAND_IN);

        assertThat(plugin.run("replace default-c-0").text()).contains("Replaced default-c-0.");
        assertThat(pool.kubectl("get pod default-c-0 -o jsonpath='{.spec.nodeName}'"))
                .isEqualTo("node-b");
    }

    private void underLoad(RealCluster started, String spec, Runnable changes) throws InterruptedException {
        pool = RealPool.start(started, spec);
        pool.serveDuring(changes);
    }

    private void killDuringTheMove(String pod) {
        pool.awaitMessage(" the replica");
        pool.cluster().process(pool.namespace(), pod).destroyForcibly();
        pool.cluster().killOperator();
    }

    private void finishDespiteKilling(String pod) {
        killDuringTheMove(pod);
        pool.awaitSettled();
    }

    private void assertMembers(String... zones) {
        assertThat(pool.kubectl("get pods -o name").lines())
                .containsExactlyElementsOf(
                        Stream.of(zones).map("pod/default-%s-0"::formatted).toList());
    }
}
