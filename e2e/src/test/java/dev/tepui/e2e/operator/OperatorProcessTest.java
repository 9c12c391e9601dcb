package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.POOL;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.e2e.pool.FakePool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the operator process over a pool's lifecycle, including deletion, rejected changes and data loss. */
@OperatorSuite
@Timeout(600)
class OperatorProcessTest {
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    @TempDir
    static Path directory;

    private static OperatorUnderTest operator;
    private static ApiClient api;

    private final String namespace = "lifecycle-" + NAMESPACES.incrementAndGet();
    private final String tablePath = inNamespace(TABLES) + "orders";
    private final String poolPath = inNamespace(POOL);
    private final String setPath = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/default-a";
    private final String servicePath = "/api/v1/namespaces/" + namespace + "/services/default";
    private final String orders = inNamespace(ORDERS);
    private FakePool pool;

    @BeforeAll
    static void startOperator() throws IOException, InterruptedException {
        operator = new OperatorUnderTest(directory);
        api = operator.api();
    }

    @BeforeEach
    void createNamespace() throws IOException, InterruptedException {
        pool = operator.createNamespaceWithPool(namespace);
    }

    @AfterEach
    void clearNamespace() {
        operator.requests().rejectNothing();
        operator.clearNamespace(namespace);
        pool.close();
    }

    @AfterAll
    static void stopOperator() {
        operator.close();
    }

    private String inNamespace(String text) {
        return text.replace(OperatorUnderTest.NAMESPACE, namespace);
    }

    /** Deletion waits for deletion protection and for the tables, and also deletes the table in the pool. */
    @Test
    void shouldDeleteInOrder() throws Exception {
        api.apply(tablePath, orders + "  deletionProtectionEnabled: true\n");
        operator.awaitReady(tablePath);

        api.delete(poolPath);
        api.delete(tablePath);

        operator.awaitReason(tablePath, "Stalled", "DeletionProtected");
        operator.awaitReason(poolPath, "Stalled", "TablesRemain");
        assertThat(Kstatus.of(api.get(tablePath))).isEqualTo(Kstatus.TERMINATING);
        assertThat(Kstatus.of(api.get(poolPath))).isEqualTo(Kstatus.TERMINATING);
        assertThat(pool.tableNames()).containsExactly("orders");

        api.mergePatch(tablePath, "{\"spec\":{\"deletionProtectionEnabled\":false}}");

        operator.awaitGone(tablePath);
        operator.awaitGone(poolPath);
        assertThat(pool.tableNames()).isEmpty();
    }

    @Test
    void shouldNameTheFinalizerOfAnotherController() throws Exception {
        api.apply(tablePath, orders);
        operator.awaitReady(tablePath);
        api.mergePatch(tablePath, "{\"metadata\":{\"finalizers\":[\"tepui.dev/table\",\"example.com/other\"]}}");

        api.delete(tablePath);

        await().atMost(Duration.ofSeconds(90))
                .until(() -> api.get(tablePath).at("/metadata/finalizers").size() == 1);
        JsonNode ready = operator.condition(tablePath, "Ready");
        api.mergePatch(tablePath, "{\"metadata\":{\"finalizers\":null}}");
        assertThat(ready.path("message").asText()).contains("example.com/other");
    }

    /** The operator is still removing the finalizer of the deleted Table when the new one is created. */
    @Test
    void shouldReconcileATableThatIsRecreatedDuringItsCleanup() throws Exception {
        JsonNode deletedUid = api.apply(tablePath, orders).at("/metadata/uid");
        operator.awaitReady(tablePath);
        operator.requests()
                .before(
                        "PATCH",
                        tablePath,
                        () -> assertThatCode(() -> {
                                    api.mergePatch(tablePath, "{\"metadata\":{\"finalizers\":null}}");
                                    api.apply(tablePath, orders);
                                })
                                .doesNotThrowAnyException());

        api.delete(tablePath);

        await().atMost(Duration.ofSeconds(90))
                .until(() -> api.get(tablePath).at("/metadata/uid"), uid -> uid.isTextual() && !uid.equals(deletedUid));
        operator.awaitReady(tablePath);
        assertThat(pool.tableNames()).containsExactly("orders");
    }

    /** A node with too little memory exits immediately, and by then the previous pod would be deleted. */
    @Test
    void shouldKeepExistingPodsIfTheNewSpecCannotRun() throws Exception {
        api.apply(tablePath, orders);
        operator.awaitReady(poolPath);
        JsonNode template = api.get(setPath).at("/spec/template");

        api.mergePatch(poolPath, limitOfMemory("256Mi"));

        operator.awaitReason(poolPath, "Stalled", "PodsImpossible");
        assertThat(operator.condition(poolPath, "Stalled").path("message").asText())
                .startsWith("spec.resources.limits.memory is 256Mi: a member needs at least 512Mi.");
        assertThat(Kstatus.of(api.get(poolPath))).isEqualTo(Kstatus.FAILED);
        assertThat(api.get(setPath).at("/spec/template")).isEqualTo(template);

        api.mergePatch(poolPath, limitOfMemory("512Mi"));

        await().atMost(Duration.ofSeconds(20))
                .until(() -> api.get(setPath)
                        .at("/spec/template/spec/containers/0/resources/limits/memory")
                        .asText()
                        .equals("512Mi"));
        await().atMost(Duration.ofSeconds(20))
                .until(() -> operator.condition(poolPath, "Stalled").isMissingNode());
    }

    private static String limitOfMemory(String limit) {
        return "{\"spec\":{\"resources\":{\"requests\":{\"memory\":\"" + limit + "\"},\"limits\":{\"memory\":\"" + limit
                + "\"}}}}";
    }

    /** A StatefulSet accepts any template. By the time a pod is rejected, the previous pod would be deleted. */
    @Test
    void shouldKeepExistingPodsIfTheClusterWouldRejectNewOnes() throws Exception {
        api.apply(tablePath, orders);
        operator.awaitReady(poolPath);
        JsonNode template = api.get(setPath).at("/spec/template");

        api.mergePatch(
                poolPath,
                "{\"spec\":{\"podTemplate\":{\"spec\":{\"containers\":[{\"name\":\"storage-node\",\"env\":["
                        + "{\"name\":\"A=B\",\"value\":\"1\"}]}]}}}}");

        operator.awaitReason(poolPath, "Stalled", "ObjectRefused");
        assertThat(operator.condition(poolPath, "Stalled").path("message").asText())
                .contains("StatefulSet default-a: Pod ", ".name: Invalid value: \"A=B\"");
        assertThat(api.get(setPath).at("/spec/template")).isEqualTo(template);

        api.mergePatch(poolPath, "{\"spec\":{\"podTemplate\":null}}");

        await().atMost(Duration.ofSeconds(20))
                .until(() -> operator.condition(poolPath, "Stalled").isMissingNode());
    }

    /** Applying the pool again neither reverts nor loses the cell count that the operator has written. */
    @Test
    void shouldWriteTheCellCountUnlessAManifestSetsIt() throws Exception {
        String manifest = """
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: default}
                spec:
                  zones: [{name: x}]
                  autoscaling: {minCells: 2, maxCells: 4}
                """;
        api.apply(poolPath, manifest);
        awaitCells(2, "FollowingLoad");
        assertThat(api.apply(poolPath, manifest).at("/spec/cells").asInt()).isEqualTo(2);

        api.apply(poolPath, manifest + "  cells: 3\n");
        awaitCells(3, "CellsApplied");

        // The API server replaces it with the default, 1.
        api.apply(poolPath, manifest);
        awaitCells(3, "FollowingLoad");
    }

    private void awaitCells(int cells, String reason) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            JsonNode present = api.get(poolPath);
            assertThat(present.at("/spec/cells").asInt()).isEqualTo(cells);
            assertThat(present.at("/status/cells").asInt()).isEqualTo(cells);
            assertThat(operator.condition(poolPath, "Autoscaling")
                            .path("reason")
                            .asText())
                    .isEqualTo(reason);
        });
    }

    /** The API server defaults some fields from others. Unless handled, those fields would remain or reappear. */
    @Test
    void shouldRemoveSettingsThatUsersHadAdded() throws Exception {
        String account = "/api/v1/namespaces/" + namespace + "/serviceaccounts/shop";
        api.apply(account, "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: shop}\n");
        api.apply(tablePath, orders);
        operator.awaitReady(poolPath);
        JsonNode pod = api.get(setPath).at("/spec/template/spec");
        JsonNode ports = api.get(servicePath).at("/spec/ports");

        api.mergePatch(
                poolPath,
                "{\"spec\":{\"podTemplate\":{\"spec\":{\"serviceAccountName\":\"shop\",\"securityContext\":{}}},"
                        + "\"serviceTemplate\":{\"spec\":"
                        + "{\"type\":\"LoadBalancer\",\"externalTrafficPolicy\":\"Local\"}}}}");
        await().atMost(Duration.ofSeconds(20))
                .until(() -> api.get(setPath)
                        .at("/spec/template/spec/serviceAccountName")
                        .asText()
                        .equals("shop"));
        assertThat(api.get(setPath).at("/spec/template/spec/securityContext").has("runAsUser"))
                .isFalse();
        assertThat(api.get(servicePath).at("/spec/externalTrafficPolicy").asText())
                .isEqualTo("Local");

        api.mergePatch(poolPath, "{\"spec\":{\"podTemplate\":null,\"serviceTemplate\":null}}");

        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() ->
                        assertThat(api.get(setPath).at("/spec/template/spec")).isEqualTo(pod));
        assertThat(api.get(servicePath).at("/spec/type").asText()).isEqualTo("ClusterIP");
        assertThat(api.get(servicePath).at("/spec/ports")).isEqualTo(ports);
        assertThat(operator.condition(poolPath, "Stalled").isMissingNode()).isTrue();
    }

    /** A quota, a policy or missing permissions cause the rejection. The pool keeps serving and is still reconciled. */
    @Test
    void shouldReportWhatTheClusterRejectsAndContinue() throws Exception {
        api.apply(tablePath, orders);
        operator.awaitReady(poolPath);

        operator.requests().reject("PATCH", setPath, "images must come from registry.example.com");
        api.mergePatch(poolPath, "{\"spec\":{\"image\":\"example.org/node:1\"}}");

        operator.awaitReason(poolPath, "Stalled", "ObjectRefused");
        assertThat(operator.condition(poolPath, "Stalled").path("message").asText())
                .contains("StatefulSet default-a: images must come from registry.example.com");
        assertThat(operator.condition(poolPath, "Ready").path("status").asText())
                .isEqualTo("True");

        operator.requests().rejectNothing();

        await().atMost(Duration.ofSeconds(20))
                .until(() -> operator.condition(poolPath, "Stalled").isMissingNode());
    }

    /** Applying would merge the pool's desired state into the existing object. */
    @Test
    void shouldNotModifyAnObjectThatItDoesNotOwn() throws Exception {
        api.apply(servicePath, """
                apiVersion: v1
                kind: Service
                metadata: {name: default}
                spec: {selector: {app: web}, ports: [{port: 80}]}
                """);
        JsonNode before = api.get(servicePath);

        api.apply(tablePath, orders);

        operator.awaitReason(poolPath, "Stalled", "ObjectConflict");
        assertThat(operator.condition(poolPath, "Stalled").path("message").asText())
                .contains("Service default");
        assertThat(api.get(servicePath)).isEqualTo(before);

        api.delete(servicePath);

        operator.awaitReady(poolPath);
        assertThat(api.get(servicePath).at("/spec/ports/0/port").asInt()).isEqualTo(8000);
    }

    /** Bootstrapping again after data loss would make the loss permanent and hide it. */
    @Test
    void shouldNeverBootstrapAgainAfterDataLoss() throws Exception {
        api.apply(tablePath, orders);
        operator.awaitReady(poolPath);

        pool.loseEverything();
        api.mergePatch(
                poolPath,
                "{\"metadata\":{\"annotations\":{\"look\":\"now\"}},\"spec\":{\"podAnnotations\":{\"a\":\"b\"}}}");

        operator.awaitReason(poolPath, "Ready", "DataLost");
        await().atMost(Duration.ofSeconds(20)).until(() -> Kstatus.of(api.get(poolPath)), Kstatus.FAILED::equals);
        await().during(Duration.ofSeconds(2))
                .atMost(Duration.ofSeconds(20))
                .until(() -> pool.bootstrappedMembers() == 0);
    }
}
