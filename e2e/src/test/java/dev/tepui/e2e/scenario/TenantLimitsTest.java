package dev.tepui.e2e.scenario;

import static dev.tepui.e2e.scenario.TenantNamespace.PATIENCE;
import static dev.tepui.e2e.scenario.TenantNamespace.POOL_REF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.kept.PurgeRequest;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.LimitExceededException;

/** Tests what a tenant of a shared pool may use and see, and what its departure leaves behind. */
class TenantLimitsTest {
    private static final String ORDERS = "orders";
    private static final String TABLE = Manifests.table(ORDERS) + POOL_REF;

    private TestCluster cluster;
    private TenantNamespace tenant;

    private void join(TestCluster started, String quota, String table) {
        cluster = started;
        tenant = new TenantNamespace(cluster, "team");
        TenantNamespace.share(cluster, "{'namespace': '%s', 'quota': {%s}}".formatted(tenant.name, quota));
        tenant.apply(table);
        tenant.awaitReady(ORDERS, "True");
    }

    @AfterEach
    void leave() {
        if (tenant != null) {
            tenant.close();
            cluster.patchPool("{\"spec\": {\"sharing\": null}}");
        }
    }

    @ClusterTest
    void shouldEnforceAndReportItsQuotasAndHideItsTablesFromAnonymousScrapes(TestCluster started) throws IOException {
        join(started, "'tables': 3, 'storage': '50k'", TABLE);

        try (DynamoDbClient client = tenant.client()) {
            List<CompletableFuture<Boolean>> creations = IntStream.range(0, 6)
                    .mapToObj(n -> CompletableFuture.supplyAsync(
                            () -> tryCreate(client, "more" + n), Thread::startVirtualThread))
                    .toList();
            assertThat(creations).filteredOn(CompletableFuture::join).hasSize(2);
            assertThat(tenant.names(Table.class)).hasSize(3);
            client.putItem(put -> put.tableName(ORDERS)
                    .item(Map.of("pk", AttributeValue.fromS("a"), "v", AttributeValue.fromS("x".repeat(60_000)))));
        }

        TableStatus status =
                await().atMost(PATIENCE).until(this::refreshedStatus, now -> now.tenant.storageBytes() > 0);
        assertThat(status.tenant.storageBytesQuota()).isEqualTo(50_000);
        assertThat(status.conditions).extracting(Condition::getType).contains("QuotaExceeded");
        assertThat(scrapeAll(true)).contains("table=\"" + tenant.name + "/orders\"", "tepui_tenant_quota{");
        assertThat(scrapeAll(false)).contains("tepui_ready").doesNotContain(tenant.name);
    }

    private static boolean tryCreate(DynamoDbClient client, String table) {
        try {
            TestCluster.createTable(client, table);
            return true;
        } catch (LimitExceededException beyondQuota) {
            return false;
        }
    }

    private TableStatus refreshedStatus() {
        tenant.apply(TABLE.replace(
                "metadata:\n",
                "metadata:\n  annotations: {tepui.dev/reconcile-requested-at: '%d'}\n"
                        .formatted(System.currentTimeMillis() / 1_000)));
        return tenant.table(ORDERS).getStatus();
    }

    private String scrapeAll(boolean withKey) throws IOException {
        StringBuilder metrics = new StringBuilder();
        for (Pod member : cluster.members(TestCluster.POOL)) {
            String key = withKey ? member.getMetadata().getAnnotations().get("tepui.dev/metrics-key") : "";
            URI page = URI.create("http://" + member.getStatus().getPodIP() + ":8020/metrics?key=" + key);
            try (InputStream in = page.toURL().openStream()) {
                metrics.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return metrics.toString();
    }

    @SystemTest
    @ClusterTest
    void shouldBlameOnlyTheTenantForItsSecretsAndReplicas(TestCluster started) {
        join(started, "", TABLE);
        String replicas = "  tableReplicas: [{regionName: eu-west-1}]\n";

        tenant.apply(TABLE + replicas);
        tenant.apply(Manifests.table("carts") + POOL_REF + replicas + "  sseSpecification: {enabled: true}\n");
        tenant.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: broken, labels: {tepui.dev/credentials: default}, annotations: {tepui.dev/typo: a}}
                """);

        await().atMost(PATIENCE).until(() -> entry().orElseThrow().unusableSecrets() != null);
        assertThat(pool().getStatus().conditions).extracting(Condition::getType).doesNotContain("CredentialsInvalid");
        assertThat(tenant.awaitReady(ORDERS, "ProtectionUnavailable"))
                .contains("serves requests", "cannot have global tables")
                .doesNotContain("spec.peers");
        assertThat(tenant.awaitReady("carts", "ProtectionUnavailable"))
                .contains("not created", "Ask the pool's owner to set spec.encryption");
        try (DynamoDbClient client = tenant.client()) {
            assertThat(client.listTables().tableNames()).containsExactly(ORDERS);
        }
    }

    @SystemTest
    @ClusterTest
    void shouldDeleteARetainedTableThroughTheApiAndKeepItsBackupsAfterItsNamespace(TestCluster started) {
        join(
                started,
                "",
                TABLE.replace("metadata:\n", "metadata:\n  annotations: {tepui.dev/deletion-policy: retain}\n"));
        try (DynamoDbClient client = tenant.client()) {
            tenant.apply("""
                    apiVersion: tepui.dev/v1alpha1
                    kind: Backup
                    metadata: {name: nightly}
                    spec: {backupName: nightly, tableName: orders}
                    """);
            await().atMost(PATIENCE)
                    .until(() -> client.listBackups().backupSummaries().stream()
                            .anyMatch(backup -> backup.backupStatusAsString().equals("AVAILABLE")));
            cluster.cluster().client().resource(tenant.table(ORDERS)).delete();
            await().atMost(PATIENCE).until(() -> tenant.names(Table.class).isEmpty());

            client.deleteTable(request -> request.tableName(ORDERS));

            await().atMost(PATIENCE)
                    .until(() -> client.listTables().tableNames().isEmpty());
        }
        // The deletion of a namespace removes its objects in any order, so the Backup can be the last one.
        cluster.cluster().client().services().inNamespace(tenant.name).delete();
        await("the Service is restored")
                .atMost(PATIENCE)
                .until(() -> !tenant.names(Service.class).isEmpty());
        assertThat(entry().orElseThrow().state()).isEqualTo(PoolTenantStatus.State.Active);

        tenant.delete();
        await("the account stays for its kept backup")
                .atMost(PATIENCE)
                .until(() -> entry().orElseThrow().state() == PoolTenantStatus.State.Retired);

        // The pool's owner purges it.
        var lists = cluster.cluster()
                .client()
                .configMaps()
                .inNamespace(TestCluster.NAMESPACE)
                .withName("default-kept");
        List<String> ids = await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> KeptList.in(lists.require())
                                .orElseThrow()
                                .select(kept -> tenant.name.equals(kept.tenant()))
                                .ids(),
                        found -> found.size() == 1);
        cluster.cluster()
                .client()
                .resource(new PurgeRequest(TestCluster.POOL, ids).toSecret())
                .inNamespace(TestCluster.NAMESPACE)
                .create();
        await("the account is removed").atMost(PATIENCE).until(() -> entry().isEmpty());
    }

    @SystemTest
    @ClusterTest
    void shouldKeepATableWhoseProtectionIsNoLongerInItsManifestWithoutBlockingItsNamespace(TestCluster started) {
        join(started, "", TABLE + "  deletionProtectionEnabled: true\n");
        tenant.apply(TABLE);

        tenant.delete();

        await().atMost(PATIENCE).until(() -> entry().orElseThrow().state() == PoolTenantStatus.State.Retired);
        assertThat(entry().orElseThrow().tables()).isEqualTo(1);
    }

    private StoragePool pool() {
        return cluster.cluster()
                .client()
                .resources(StoragePool.class)
                .inNamespace(TestCluster.NAMESPACE)
                .withName(TestCluster.POOL)
                .require();
    }

    private Optional<PoolTenantStatus> entry() {
        return Optional.ofNullable(pool().getStatus().tenants).orElse(List.of()).stream()
                .filter(entry -> entry.namespace().equals(tenant.name))
                .findFirst();
    }
}
