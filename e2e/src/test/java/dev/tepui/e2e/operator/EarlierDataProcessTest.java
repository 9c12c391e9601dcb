package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.POOL;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an empty pool or table never replaces an earlier one. The steps share an operator to save its startup. */
@OperatorSuite
@Timeout(600)
class EarlierDataProcessTest {
    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/storagepools.tepui.dev";
    private static final String CLAIMS = "/api/v1/namespaces/shop/persistentvolumeclaims/";
    private static final String SETS = "/apis/apps/v1/namespaces/shop/statefulsets";
    private static final String VOLUME = "/api/v1/persistentvolumes/retained";
    private static final String TABLE = TABLES + "orders";
    private static final List<String> ZONES = List.of("a", "b", "c");

    private OperatorUnderTest operator;
    private ApiClient api;

    @Test
    void shouldWaitWhereThereIsEvidenceOfEarlierData(@TempDir Path directory) throws Exception {
        try (OperatorUnderTest started = new OperatorUnderTest(directory)) {
            operator = started;
            api = started.api();
            api.apply(POOL, pool("a", "b", "c"));
            api.apply(TABLE, ORDERS);
            operator.awaitReady(TABLE);
            operator.pool().fill("orders", 968);
            for (String zone : ZONES) {
                createClaim(zone);
            }

            waitsForTheManifestAfterTheCrdWasDeleted();
            startsNoMembersInOtherZones();
            holdsATableWhoseItemsWereLost();
            waitsForTheVolumesOfADeletedNamespace();
        }
    }

    private void waitsForTheManifestAfterTheCrdWasDeleted() throws Exception {
        api.delete(CRD);
        operator.awaitGone(CRD);
        operator.installDefinitions();

        await().atMost(Duration.ofSeconds(90))
                .failFast("a default pool was created", () -> api.get(POOL).has("spec"))
                .until(() -> message(TABLE).contains("zones a, b, c"));
        operator.awaitGone(SETS + "/default-a");
    }

    private void startsNoMembersInOtherZones() throws Exception {
        api.apply(POOL, pool("z1", "z2", "z3"));

        operator.awaitReason(POOL, "Stalled", "EarlierDataFound");
        assertThat(api.get(SETS).findValuesAsText("name")).doesNotContain("default-z1");

        api.apply(POOL, pool("a", "b", "c"));
        operator.awaitReady(TABLE);
        assertThat(api.get(TABLE).at("/status/itemCount").asInt()).isEqualTo(968);
    }

    private void holdsATableWhoseItemsWereLost() throws Exception {
        operator.pool().lose("orders");

        operator.awaitReason(TABLE, "Ready", "HeldForRecovery");
        assertThat(operator.pool().tableNames()).isEmpty();

        api.mergePatch(TABLE, "{\"metadata\":{\"annotations\":{\"tepui.dev/recovery-policy\":\"Skip\"}}}");
        operator.awaitReady(TABLE);
    }

    private void waitsForTheVolumesOfADeletedNamespace() throws Exception {
        operator.createNamespace("recreated");
        api.apply(VOLUME, """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: retained}
                spec:
                  accessModes: [ReadWriteOnce]
                  capacity: {storage: 10Gi}
                  hostPath: {path: /retained}
                  persistentVolumeReclaimPolicy: Retain
                  claimRef: {namespace: recreated, name: data-default-a-0, uid: deleted}
                """);
        String table = TABLE.replace("shop", "recreated");
        String pool = POOL.replace("shop", "recreated");
        try {
            api.apply(table, ORDERS.replace("shop", "recreated"));
            operator.awaitReason(table, "Ready", "EarlierDataFound");
            api.apply(pool, pool("a", "b", "c"));
            operator.awaitReason(pool, "Stalled", "EarlierDataFound");
            assertThat(message(pool)).contains("PersistentVolume retained");

            api.mergePatch(VOLUME, "{\"spec\":{\"claimRef\":{\"uid\":null}}}");
            operator.awaitReason(pool, "Ready", "Starting");
        } finally {
            api.mergePatch(VOLUME, "{\"metadata\":{\"finalizers\":null}}");
            api.delete(VOLUME);
        }
    }

    private String message(String path) throws Exception {
        return operator.condition(path, "Ready").path("message").asText();
    }

    private void createClaim(String zone) throws Exception {
        api.apply(CLAIMS + "data-default-" + zone + "-0", """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata:
                  name: data-default-%1$s-0
                  labels: {app.kubernetes.io/managed-by: tepui-operator, tepui.dev/pool: default}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeName: %1$s}
                """.formatted(zone));
    }

    private static String pool(String first, String second, String third) {
        return """
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: default}
                spec: {zones: [{name: %s}, {name: %s}, {name: %s}]}
                """.formatted(first, second, third);
    }
}
