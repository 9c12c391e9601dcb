package dev.tepui.e2e.scenario;

import static dev.tepui.e2e.scenario.TenantNamespace.PATIENCE;
import static dev.tepui.e2e.scenario.TenantNamespace.POOL_REF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;

/** Namespaces join, use and leave a shared pool. */
class TenantsTest {
    private static final String ORDERS = "orders";
    private static final String TABLE = Manifests.table(ORDERS) + POOL_REF;
    private static final String READY = "True";

    private TestCluster shared;

    @AfterEach
    void stopSharing() {
        if (shared != null) {
            shared.patchPool("{\"spec\": {\"sharing\": null}}");
        }
    }

    private void share(TestCluster cluster, String tenants) {
        shared = cluster;
        TenantNamespace.share(cluster, tenants);
    }

    private static Map<String, AttributeValue> item(String word) {
        return Map.of("pk", AttributeValue.fromS(word));
    }

    private static void put(DynamoDbClient client, String table, String word) {
        client.putItem(request -> request.tableName(table).item(item(word)));
    }

    private static List<Map<String, AttributeValue>> items(DynamoDbClient client, String table) {
        return client.scan(request -> request.tableName(table).consistentRead(true))
                .items();
    }

    @ClusterTest
    void shouldKeepTheResourcesAndPermissionsOfATenantInItsNamespace(TestCluster cluster) throws Exception {
        share(cluster, "");
        try (var red = new TenantNamespace(cluster, "red");
                var blue = new TenantNamespace(cluster, "blue")) {
            List.of(red, blue).forEach(tenant -> tenant.apply(TABLE));
            List.of(red, blue).forEach(tenant -> tenant.awaitReady(ORDERS, READY));
            for (TenantNamespace tenant : List.of(red, blue)) {
                try (DynamoDbClient client = tenant.client()) {
                    put(client, ORDERS, tenant.name);
                    assertThat(items(client, ORDERS)).isEqualTo(List.of(item(tenant.name)));
                    assertThat(client.listTables().tableNames()).containsExactly(ORDERS);
                }
            }
            try (DynamoDbClient client = red.client()) {
                TestCluster.createTable(client, "carts");
                client.createBackup(request -> request.tableName(ORDERS).backupName("by-sdk"));
                red.awaitReady("carts", READY);
                await().atMost(PATIENCE).until(() -> red.names(Backup.class).size() == 1);
            }

            assertThat(blue.names(Table.class)).containsExactly(ORDERS);
            assertThat(blue.names(Backup.class)).isEmpty();
            assertThat(red.names(StoragePool.class)).isEmpty();
            checkRoles(red, blue);
        }
    }

    private static void checkRoles(TenantNamespace red, TenantNamespace blue) throws Exception {
        Stream.of(Files.readString(ProjectFiles.find().example("application.yaml"))
                        .split("---\n"))
                .filter(manifest -> manifest.contains("kind: Role"))
                .forEach(red::apply);
        try (DynamoDbClient allowed = red.clientOf(ORDERS);
                DynamoDbClient namesake = blue.clientOf(ORDERS)) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> items(allowed, ORDERS), List.of(item(red.name))::equals);
            assertThatThrownBy(() -> items(allowed, "carts")).hasMessageContaining("not authorized");
            assertThatThrownBy(() -> items(namesake, ORDERS)).hasMessageContaining("not authorized");
        }
    }

    @SystemTest
    @ClusterTest
    void shouldLoseNothingByAccidentWhenATenantLeaves(TestCluster cluster) {
        share(cluster, "");
        try (var team = new TenantNamespace(cluster, "team")) {
            team.apply(TABLE.replace("metadata:\n", "metadata:\n  annotations: {tepui.dev/deletion-policy: retain}\n"));
            team.apply(Manifests.table("cache") + POOL_REF);
            List.of(ORDERS, "cache").forEach(table -> team.awaitReady(table, READY));
            String account = team.table(ORDERS).getStatus().ackResourceMetadata.ownerAccountID();
            try (DynamoDbClient client = team.client()) {
                put(client, ORDERS, "kept");

                team.label(false);
                team.awaitReady(ORDERS, "PoolNotShared");
                assertThatThrownBy(() -> items(client, ORDERS)).isInstanceOf(DynamoDbException.class);
                team.label(true);
                team.awaitReady(ORDERS, READY);
                assertThat(items(client, ORDERS)).hasSize(1);
            }

            team.delete();
            team.label(true);
            team.apply(TABLE);
            assertThat(team.awaitReady(ORDERS, "PoolNotShared")).contains("an earlier namespace with this name");

            share(cluster, "{'namespace': '%s', 'accountID': '%s'}".formatted(team.name, account));
            team.awaitReady(ORDERS, READY);
            try (DynamoDbClient client = team.client()) {
                assertThat(client.listTables().tableNames()).containsExactly(ORDERS);
                assertThat(items(client, ORDERS)).isEqualTo(List.of(item("kept")));
            }
        }
    }

    @SystemTest
    @ClusterTest
    void shouldMigrateATableToADedicatedPoolAndBack(TestCluster cluster) {
        try (var team = new TenantNamespace(cluster, "team")) {
            share(
                    cluster,
                    "{'namespace': '%s', 'allowedDestinations': ['http://own.{namespace}.svc']}".formatted(team.name));
            team.apply(Manifests.tableWithStream(ORDERS) + POOL_REF);
            team.apply("apiVersion: tepui.dev/v1alpha1\nkind: StoragePool\nmetadata: {name: own}\n"
                    + "spec: {zones: [{name: a}]}");
            team.awaitReady(ORDERS, READY);
            try (DynamoDbClient client = team.client()) {
                put(client, ORDERS, "moved");

                migrate(team, "default", TestCluster.NAMESPACE, ORDERS, "dedicated");
                migrate(team, "own", team.name, "dedicated", "returned");

                assertThat(items(client, "returned")).isEqualTo(List.of(item("moved")));
            }
        }
    }

    /** Migrates a table from a pool to the other one, and cuts over. */
    private static void migrate(TenantNamespace team, String pool, String poolNamespace, String source, String target) {
        team.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: %s, labels: {tepui.dev/external-credentials: "true"}}
                stringData: {AWS_ACCESS_KEY_ID: "%s", AWS_SECRET_ACCESS_KEY: "%s"}
                """.formatted(
                        source, team.key(pool).accessKeyId(), team.key(pool).secretAccessKey()));
        String manifest = Manifests.tableWithStream(target)
                + (pool.equals("own") ? POOL_REF : "  poolRef: {name: own}\n")
                + """
                  migration:
                    quietPeriodSeconds: 1
                    source:
                      {tableName: %s, region: us-east-1, credentialsSecretName: %1$s, endpoint: "http://%s.%s.svc:8000"}
                """.formatted(source, pool, poolNamespace);
        for (var step : List.of(Map.entry("Source", "Following"), Map.entry("Target", "CutOver"))) {
            team.apply(manifest + "    primary: " + step.getKey());
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    Serialization.asJson(team.table(target).getStatus()))
                            .contains("\"phase\":\"" + step.getValue()));
        }
    }

    @ClusterTest
    void shouldCloneATableOfAnotherTenantOnlyWithConsent(TestCluster cluster) {
        share(cluster, "");
        try (var red = new TenantNamespace(cluster, "red");
                var blue = new TenantNamespace(cluster, "blue")) {
            red.apply(TABLE);
            red.awaitReady(ORDERS, READY);
            try (DynamoDbClient client = red.client()) {
                put(client, ORDERS, "cloned");
                String arn = client.createBackup(
                                request -> request.tableName(ORDERS).backupName("copy"))
                        .backupDetails()
                        .backupArn();
                put(client, ORDERS, "later");
                await().atMost(PATIENCE)
                        .until(() -> client.describeBackup(request -> request.backupArn(arn))
                                .toString()
                                .contains("AVAILABLE"));
                blue.apply(TABLE + "  restoreFrom: {namespace: %s, backupARN: '%s'}\n".formatted(red.name, arn));
            }
            assertThat(blue.awaitReady(ORDERS, "CloneNotAllowed")).contains("allowClonesTo");

            red.apply(TABLE + "  allowClonesTo: [" + blue.name + "]\n");

            blue.awaitReady(ORDERS, READY);
            try (DynamoDbClient client = blue.client()) {
                assertThat(items(client, ORDERS)).isEqualTo(List.of(item("cloned")));
            }
        }
    }
}
