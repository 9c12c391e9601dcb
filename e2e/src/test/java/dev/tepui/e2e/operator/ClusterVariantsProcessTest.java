package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.POOL;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The operator in clusters with a service mesh, or with a StatefulSet controller that replaces no unready pod. */
@OperatorSuite
@Timeout(300)
class ClusterVariantsProcessTest {
    private static final String POLICY = "/apis/networking.k8s.io/v1/namespaces/shop/networkpolicies/default-members";
    private static final String STATEFUL_SET = "/apis/apps/v1/namespaces/shop/statefulsets/default-";
    private static final String POD = "/api/v1/namespaces/shop/pods/default-a-0";

    @TempDir
    private static Path directory;

    private static OperatorUnderTest operator;
    private static ApiClient api;

    @BeforeAll
    static void startOperator() throws IOException, InterruptedException {
        operator = new OperatorUnderTest(directory);
        api = operator.api();
        api.apply(TABLES + "orders", ORDERS);
        operator.awaitReady(POOL);
    }

    @AfterAll
    static void stopOperator() {
        operator.close();
    }

    @Test
    void shouldOpenIstiosTunnelToMembersAndDeleteTheNetworkPolicyWhileItIsDisabled() throws Exception {
        assertThat(api.get(POLICY).at("/spec/ingress/0/ports").findValuesAsText("port"))
                .doesNotContain("15008");
        assertThat(api.get(POLICY).at("/spec/ingress/1/ports").findValuesAsText("port"))
                .containsExactly("8010", "15008");

        api.mergePatch(POOL, "{\"spec\":{\"networkPolicy\":{\"enabled\":false}}}");
        operator.awaitGone(POLICY);

        api.mergePatch(POOL, "{\"spec\":{\"networkPolicy\":null}}");
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> api.get(POLICY).has("spec"));
    }

    @Test
    void shouldDeleteAnUnreadyPodWhoseTemplateWasRolledBack() throws Exception {
        api.apply(POD, """
                apiVersion: v1
                kind: Pod
                metadata: {name: default-a-0, namespace: shop, labels: {controller-revision-hash: bad}}
                spec: {containers: [{name: storage-node, image: tepui/storage-node:does-not-exist}]}
                """);

        reportPods("b", 1);
        reportPods("c", 1);
        reportPods("a", 0);

        operator.awaitGone(POD);
    }

    /** No controller runs here. The high generation reports that it has seen every later change of the partition. */
    private static void reportPods(String zone, int readyAndUpdated) throws IOException, InterruptedException {
        api.mergePatch(STATEFUL_SET + zone + "/status", """
                {"status": {"observedGeneration": 1000, "replicas": 1, "readyReplicas": %1$d, "updatedReplicas": %1$d,
                 "currentRevision": "good", "updateRevision": "good"}}""".formatted(readyAndUpdated));
    }
}
