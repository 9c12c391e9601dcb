package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the operator handles the regions that pools and tables specify. */
@OperatorSuite
@Timeout(300)
class RegionsProcessTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String POOLS = "/apis/tepui.dev/v1alpha1/namespaces/shop/storagepools/";
    private static final String GLOBAL_TABLE = "/apis/tepui.dev/v1alpha1/namespaces/shop/globaltables/orders";
    private static final String SECRETS = "/api/v1/namespaces/shop/secrets/";
    private static final String PEERS = """
              peers:
              - {region: eu-west-1, endpoint: "eu.example.com:8030", caSecretRef: {name: of-eu}}
              - {region: us-east-1, endpoint: "us.example.com:8030", caSecretRef: {name: of-us}}
            """;

    @TempDir
    private static Path directory;

    private static OperatorUnderTest operator;
    private static ApiClient api;

    @BeforeAll
    static void startOperator() throws IOException, InterruptedException {
        operator = new OperatorUnderTest(directory);
        api = operator.api();
    }

    @AfterAll
    static void stopOperator() {
        operator.close();
    }

    private static void applyPool(String name, String region, String peers) throws Exception {
        api.apply(POOLS + name, """
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata: {name: %s}
                spec:
                  zones: [{name: a}]
                  region: %s
                """.formatted(name, region) + peers.indent(0));
    }

    /** Equivalent to the two commands in the manual. */
    private static void copyCa(String pool, String secret) throws Exception {
        String source = "/api/v1/namespaces/shop/configmaps/" + pool + "-region-ca";
        patiently().until(() -> api.get(source).at("/data").has("ca.crt"));
        api.apply(SECRETS + secret, """
                apiVersion: v1
                kind: Secret
                metadata: {name: %s}
                stringData: %s
                """.formatted(secret, api.get(source).path("data")));
    }

    private static JsonNode peersOf(String pool) throws Exception {
        String encoded =
                api.get(SECRETS + pool + "-region-tls").at("/data/peers.json").asText();
        return JSON.readTree(new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8))
                .path("peers");
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60));
    }

    @Test
    void shouldConfigureAPeerRegionOnceItsCaExists() throws Exception {
        applyPool("eu", "eu-west-1", PEERS);
        applyPool("us", "us-east-1", PEERS);
        operator.awaitReason(POOLS + "eu", "RegionsReachable", "PeerIncomplete");
        assertThat(operator.condition(POOLS + "eu", "RegionsReachable")
                        .path("message")
                        .asText())
                .isEqualTo("us-east-1: Secret of-us does not exist."
                        + " Copy ca.crt from the ConfigMap <pool>-region-ca in us-east-1 into it.");
        String set = "/apis/apps/v1/namespaces/shop/statefulsets/eu-a";
        patiently().until(() -> api.get(set).has("spec"));
        JsonNode template = api.get(set).at("/spec/template");

        copyCa("us", "of-us");

        patiently().until(() -> peersOf("eu").path(0).has("ca"));
        assertThat(peersOf("eu")).hasSize(1);
        assertThat(peersOf("eu").at("/0/endpoint").asText()).isEqualTo("us.example.com:8030");
        operator.awaitReason(POOLS + "eu", "RegionsReachable", "Updating");
        assertThat(api.get(set).at("/spec/template"))
                .as("no member is restarted")
                .isEqualTo(template);

        applyPool("eu", "eu-west-1", "");

        operator.awaitGone("/api/v1/namespaces/shop/services/eu-regions");
        assertThat(peersOf("eu")).isEmpty();
    }

    @Test
    void shouldKeepMembersWhileAnotherObjectHasTheNameOfItsCa() throws Exception {
        api.apply("/api/v1/namespaces/shop/configmaps/taken-region-ca", """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: taken-region-ca}
                """);
        applyPool("taken", "eu-west-1", PEERS);
        operator.awaitReason(POOLS + "taken", "Stalled", "ObjectConflict");
        assertThat(operator.condition(POOLS + "taken", "Stalled")
                        .path("message")
                        .asText())
                .contains("ConfigMap taken-region-ca");
        String set = "/apis/apps/v1/namespaces/shop/statefulsets/taken-a";
        String before = api.get(set).at("/metadata/uid").asText();

        api.delete(set);

        patiently().until(() -> {
            String uid = api.get(set).at("/metadata/uid").asText();
            return !uid.isEmpty() && !uid.equals(before);
        });
    }

    @Test
    void shouldReportTheStatusOfAGlobalTable() throws Exception {
        api.apply(GLOBAL_TABLE, """
                apiVersion: tepui.dev/v1alpha1
                kind: GlobalTable
                metadata: {name: orders}
                spec:
                  globalTableName: orders
                  replicationGroup: [{regionName: us-east-1}]
                """);
        operator.awaitReason(GLOBAL_TABLE, "Ready", "TableNotFound");
        assertThat(Kstatus.of(api.get(GLOBAL_TABLE))).isEqualTo(Kstatus.IN_PROGRESS);

        api.apply(
                TABLES + "orders",
                OperatorUnderTest.ORDERS + "  continuousBackups: {pointInTimeRecoveryEnabled: true}\n");

        operator.awaitReason(GLOBAL_TABLE, "Stalled", "ProtectionUnavailable");
        assertThat(Kstatus.of(api.get(TABLES + "orders"))).isEqualTo(Kstatus.FAILED);
        assertThat(ArgoHealth.of(api.get(TABLES + "orders")).message()).contains("spec.objectStore");
        assertThat(operator.pool().tableNames()).isEmpty();

        api.apply(TABLES + "orders", OperatorUnderTest.ORDERS);

        operator.awaitReady(GLOBAL_TABLE);
        assertThat(Kstatus.of(api.get(GLOBAL_TABLE))).isEqualTo(Kstatus.CURRENT);
        assertThat(ArgoHealth.of(api.get(GLOBAL_TABLE)).status()).isEqualTo("Healthy");

        api.apply(TABLES + "orders", OperatorUnderTest.ORDERS + "  tableReplicas: []\n");

        operator.awaitReason(GLOBAL_TABLE, "Stalled", "ReplicasSaid");
        assertThat(ArgoHealth.of(api.get(GLOBAL_TABLE)).status()).isEqualTo("Degraded");
    }
}
