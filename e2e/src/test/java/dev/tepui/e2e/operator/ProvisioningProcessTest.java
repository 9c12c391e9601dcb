package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static dev.tepui.e2e.operator.ProvisioningClient.PREFIX;
import static dev.tepui.e2e.operator.ProvisioningClient.createTable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.e2e.client.Trust;
import dev.tepui.e2e.operator.ProvisioningClient.Response;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the operator's HTTP endpoint as storage nodes, the kubelet and Prometheus use it. */
@OperatorSuite
@Timeout(300)
class ProvisioningProcessTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String EXPIRY = "{\"TimeToLiveSpecification\":{\"Enabled\":true,\"AttributeName\":\"t\"}}";
    private static final String MANIFEST = """
            apiVersion: tepui.dev/v1alpha1
            kind: Table
            metadata:
              name: %s
            spec:
              tableName: %s
              billingMode: PAY_PER_REQUEST
              attributeDefinitions: [{attributeName: customer, attributeType: S}]
              keySchema: [{attributeName: customer, keyType: HASH}]
            """;

    @TempDir
    private static Path directory;

    private static OperatorUnderTest operator;
    private static ApiClient api;
    private static ProvisioningClient client;

    @BeforeAll
    static void startOperator() throws IOException, InterruptedException {
        // A deletion by an SDK must not wait for a renamed resource. If it did, these tests would time out.
        operator = new OperatorUnderTest(directory, Map.of("TEPUI_TABLE_RENAMING", "1h"));
        api = operator.api();
        api.apply(TABLES + "first", MANIFEST.formatted("first", "first"));
        operator.awaitReady(TABLES + "first");
        client = new ProvisioningClient(operator);
    }

    @AfterAll
    static void stopOperator() {
        operator.close();
    }

    @AfterEach
    void rejectNothing() {
        operator.requests().rejectNothing();
    }

    /** Nodes find the CA in a ConfigMap of their pool, and the certificate is valid for the address they call. */
    @Test
    void shouldBeTrustedByTheNodesOfPoolsWithTls() throws Exception {
        String pool = "/apis/tepui.dev/v1alpha1/namespaces/shop/storagepools/secure";
        operator.requests().reject("PATCH", "/api/v1/namespaces/shop/secrets/secure-tls", "exceeded quota");
        api.apply(pool, """
                apiVersion: tepui.dev/v1alpha1
                kind: StoragePool
                metadata:
                  name: secure
                spec:
                  zones: [{name: a}]
                  tls: {names: [orders.example.com]}
                """);
        operator.awaitReason(pool, "Stalled", "PodsImpossible");
        operator.requests().rejectNothing();
        String cas = "/api/v1/namespaces/shop/configmaps/secure-operator-ca";
        patiently().until(() -> !api.get(cas).at("/data/ca.crt").asText().isEmpty());
        HttpClient trusting = HttpClient.newBuilder()
                .sslContext(Trust.in(api.get(cas).at("/data/ca.crt").asText()))
                .build();
        HttpRequest request = HttpRequest.newBuilder(URI.create(operator.tlsUrl() + PREFIX))
                .POST(BodyPublishers.noBody())
                .build();

        patiently()
                .ignoreExceptions()
                .until(() -> trusting.send(request, BodyHandlers.discarding()).statusCode() == 401);
        String certificate = "/api/v1/namespaces/shop/secrets/secure-tls";
        patiently().until(() -> api.get(certificate).at("/type").asText().equals("kubernetes.io/tls"));
        String set = "/apis/apps/v1/namespaces/shop/statefulsets/secure-a";
        patiently().until(() -> !api.get(set).at("/metadata/uid").asText().isEmpty());
        shouldWriteNothingMoreAbout("/secure");

        String members = "/api/v1/namespaces/shop/secrets/secure-member-tls";
        JsonNode known = api.get(members).get("data");
        api.delete(members);
        patiently().until(() -> known.equals(api.get(members).get("data")));
    }

    private static void shouldWriteNothingMoreAbout(String name) {
        // One reconcile may be in progress.
        awaitReconciliations(2);
        long before = writesAbout(name);
        awaitReconciliations(3);
        assertThat(writesAbout(name)).isEqualTo(before);
    }

    /** All pools are reconciled every second. */
    private static void awaitReconciliations(int times) {
        long reads = operator.pool().statusReads();
        patiently().until(() -> operator.pool().statusReads() >= reads + times);
    }

    /** Excludes the status, which changes while members start. */
    private static long writesAbout(String name) {
        return operator.requests().writes().stream()
                .filter(request -> request.contains(name) && !request.endsWith("/status"))
                .count();
    }

    @Test
    void shouldRejectRequestsWithoutThePoolsToken() throws Exception {
        Set<String> before = resources();
        String token = client.token();
        for (String authorization : List.of("", "Bearer ", "Bearer wrong", "Bearer " + token + "x", "Basic " + token)) {
            for (HttpRequest.Builder request : List.of(
                    client.request(PREFIX).POST(BodyPublishers.ofString(createTable("intruder"))),
                    client.request(PREFIX + "/first")
                            .method("PATCH", BodyPublishers.ofString("{\"DeletionProtectionEnabled\":true}")),
                    client.request(PREFIX + "/first").DELETE())) {
                if (!authorization.isEmpty()) {
                    request.header("Authorization", authorization);
                }
                assertUnauthorized(client.send(request));
            }
        }
        // A token is valid only for its own pool.
        for (String other : List.of("/namespaces/shop/pools/other/", "/namespaces/kube-system/pools/default/")) {
            String path = PREFIX.replace("/namespaces/shop/pools/default/", other);
            assertUnauthorized(client.post(path, createTable("intruder")));
        }
        assertThat(resources()).isEqualTo(before);
        JsonNode first = api.get(TABLES + "first");
        assertThat(first.at("/metadata").has("deletionTimestamp")).isFalse();
        assertThat(first.at("/spec").has("deletionProtectionEnabled")).isFalse();
    }

    private static void assertUnauthorized(Response response) {
        assertThat(response.status()).isEqualTo(401);
        assertThat(response.error()).isEqualTo("Unauthorized");
    }

    @Test
    void shouldCreateTheResourceThatARequestDescribes() throws Exception {
        Set<String> before = resources();

        Response response = client.post(PREFIX, golden("create-table.json").toString());

        assertThat(response.status()).as(response.body().toString()).isEqualTo(201);
        Set<String> added = resources();
        added.removeAll(before);
        assertThat(added).singleElement().asString().matches("shop-orders-2026-[0-9a-f]{8}");
        JsonNode table = api.get(TABLES + added.iterator().next());
        assertThat(table.get("spec")).isEqualTo(golden("table-spec.json"));
        assertThat(table.at("/metadata/labels/app.kubernetes.io~1managed-by").asText())
                .isEqualTo("tepui-operator");
        awaitInPool("Shop.Orders_2026");
    }

    /** Runs concurrently, because each table takes several seconds to create and delete. */
    @Test
    void shouldFindAResourceNameForEveryTableName() throws Exception {
        Map<String, String> expected = Map.of(
                "plain-name",
                "plain-name",
                "with.dots",
                "with.dots",
                "UpperCase",
                "uppercase",
                "under_score",
                "under-score-[0-9a-f]{8}",
                "-dash-",
                "dash-[0-9a-f]{8}",
                "two..dots",
                "two-dots-[0-9a-f]{8}",
                "___",
                "t-[0-9a-f]{8}",
                "a".repeat(253),
                "a{253}",
                "b".repeat(255),
                "b{244}-[0-9a-f]{8}");
        Map<String, String> resources = new HashMap<>();
        for (String tableName : expected.keySet()) {
            Set<String> before = resources();
            assertThat(client.post(PREFIX, createTable(tableName)).status()).isEqualTo(201);
            Set<String> added = resources();
            added.removeAll(before);
            assertThat(added).singleElement().asString().matches(expected.get(tableName));
            resources.put(tableName, added.iterator().next());
        }

        for (String tableName : expected.keySet()) {
            String resource = TABLES + resources.get(tableName);
            assertThat(api.get(resource).at("/spec/tableName").asText()).isEqualTo(tableName);
            operator.awaitReady(resource);
        }
        assertThat(operator.pool().tableNames()).containsAll(expected.keySet());

        for (String tableName : expected.keySet()) {
            assertThat(client.delete(tableName).status()).isEqualTo(202);
        }
        for (String resource : resources.values()) {
            operator.awaitGone(TABLES + resource);
        }
        assertThat(operator.pool().tableNames()).doesNotContainAnyElementsOf(expected.keySet());
    }

    @Test
    void shouldDistinguishTablesWhoseNamesDifferOnlyInCase() throws Exception {
        assertThat(client.post(PREFIX, createTable("case")).status()).isEqualTo(201);
        assertThat(client.post(PREFIX, createTable("CASE")).status()).isEqualTo(201);

        awaitInPool("case");
        awaitInPool("CASE");
        assertThat(client.delete("case").status()).isEqualTo(202);
        operator.awaitGone(TABLES + "case");
        assertThat(operator.pool().tableNames()).contains("CASE").doesNotContain("case");
    }

    @Test
    void shouldRejectANameThatIsTaken() throws Exception {
        api.apply(TABLES + "of-a-manifest", MANIFEST.formatted("of-a-manifest", "Taken"));
        assertThat(client.post(PREFIX, createTable("taken-too")).status()).isEqualTo(201);
        Set<String> before = resources();

        for (String name : List.of("Taken", "taken-too")) {
            Response response = client.post(PREFIX, createTable(name));
            assertThat(response.status()).isEqualTo(409);
            assertThat(response.error()).isEqualTo("ResourceInUse");
            assertThat(response.message()).isEqualTo("Table already exists: " + name);
        }
        assertThat(resources()).isEqualTo(before);
    }

    @Test
    void shouldNotExecuteSupersededRequestsOrThoseAboutAnEarlierTable() throws Exception {
        operator.pool().supersede("old");
        JsonNode spec = api.get(TABLES + "first").get("spec");

        assertThat(client.send("POST", PREFIX, createTable("late"), "Tepui-Fence", "old")
                        .status())
                .isEqualTo(503);
        for (String method : List.of("PATCH", "DELETE")) {
            assertThat(client.send(method, PREFIX + "/first", EXPIRY, "Tepui-Fence", "old")
                            .status())
                    .isEqualTo(503);
            assertThat(client.send(method, PREFIX + "/first", EXPIRY, "Tepui-Table-Id", "earlier")
                            .status())
                    .isEqualTo(404);
        }

        assertThat(resources()).doesNotContain("late");
        assertThat(api.get(TABLES + "first").get("spec")).isEqualTo(spec);
        assertThat(api.get(TABLES + "first").at("/metadata").has("deletionTimestamp"))
                .isFalse();
    }

    /** The write is delayed on its way to the API server, while its retry begins and the resource changes. */
    @Test
    void shouldNotDeleteWithARequestThatIsSupersededAfterItsCheck() throws Exception {
        operator.requests().before("DELETE", TABLES + "first", () -> {
            operator.pool().supersede("slow");
            assertThatCode(() -> api.mergePatch(TABLES + "first", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"))
                    .doesNotThrowAnyException();
        });

        assertThat(client.send("DELETE", PREFIX + "/first", "", "Tepui-Fence", "slow")
                        .status())
                .isEqualTo(503);
        assertThat(api.get(TABLES + "first").at("/metadata").has("deletionTimestamp"))
                .isFalse();
    }

    /** Meanwhile, the retry has created its table, and the client has deleted that again. */
    @Test
    void shouldNotCreateATableForARequestThatIsSupersededAfterItsCheck() throws Exception {
        String tables = TABLES.substring(0, TABLES.length() - 1);
        operator.requests().before("POST", tables, () -> operator.pool().supersede("stalled"));

        Response response = client.send(
                "POST",
                PREFIX,
                createTable("stale"),
                "Tepui-Fence",
                "stalled",
                "Tepui-Attempt",
                UUID.randomUUID() + "/1");

        assertThat(response.status()).isEqualTo(201);
        patiently().until(() -> !resources().contains("stale"));
        assertThat(operator.pool().tableNames()).doesNotContain("stale");
    }

    @Test
    void shouldCreateATableAsSoonAsThePoolHasDeletedItsPredecessor() throws Exception {
        client.post(PREFIX, createTable("again"));
        operator.awaitReady(TABLES + "again");
        String uid = api.get(TABLES + "again").at("/metadata/uid").asText();
        client.delete("again");
        patiently()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !operator.pool().tableNames().contains("again"));

        // SDKs retry after a 503, which a slow machine can cause, but not after a 409.
        int status = patiently()
                .pollDelay(Duration.ZERO)
                .until(() -> client.post(PREFIX, createTable("again")).status(), code -> code != 503);

        assertThat(status).isEqualTo(201);
        assertThat(api.get(TABLES + "again").at("/metadata/uid").asText()).isNotEqualTo(uid);
    }

    /** Deleting one of the resources would only transfer the table to the other. */
    @Test
    void shouldNotDeleteATableThatTwoResourcesClaim() throws Exception {
        api.apply(TABLES + "wanted", MANIFEST.formatted("wanted", "Wanted"));
        operator.awaitReady(TABLES + "wanted");
        api.apply(TABLES + "also-wanted", MANIFEST.formatted("also-wanted", "Wanted"));

        Response response = client.delete("Wanted");

        assertThat(response.status()).isEqualTo(409);
        assertThat(response.message()).startsWith("The Table resources wanted and also-wanted in namespace shop both");
        assertThat(api.get(TABLES + "wanted").at("/metadata").has("deletionTimestamp"))
                .isFalse();
    }

    /** Nodes validate requests against DynamoDB's model, but the resource's schema and rules are authoritative. */
    @Test
    void shouldReturnTheValidationErrorsOfTheResource() throws Exception {
        Set<String> before = resources();
        ObjectNode request = (ObjectNode) JSON.readTree(createTable("invalid"));
        request.withArray("KeySchema").addObject().put("AttributeName", "other").put("KeyType", "RANGE");

        Response response = client.post(PREFIX, request.toString());

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.message())
                .startsWith("One or more parameter values were invalid: Some index key attributes are not defined in"
                        + " AttributeDefinitions.");
        assertThat(resources()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "null",
                "7",
                "{}",
                "{\"TableName\": null}",
                "{\"TableName\": \"ab\"}",
                "{\"TableName\": {\"a\": 1}}",
                "{\"TableName\": \"orders\", \"KeySchema\": 5}",
                "{\"TableName\": \"orders\", \"BillingMode\": \"FREE\"}"
            })
    void shouldRejectMalformedRequests(String body) throws Exception {
        Set<String> before = resources();

        Response response = client.post(PREFIX, body);

        assertThat(response.status()).as(response.body().toString()).isIn(400, 422);
        assertThat(response.error()).isIn("Validation", "Refused");
        assertThat(response.message()).isNotBlank();
        assertThat(resources()).isEqualTo(before);
    }

    @Test
    void shouldReturnAdmissionPolicyRejections() throws Exception {
        operator.requests().reject("POST", TABLES.replaceAll("/$", ""), "no tables on Fridays");
        Response created = client.post(PREFIX, createTable("friday"));
        operator.requests().reject("DELETE", TABLES + "first", "first is for ever");
        Response deleted = client.delete("first");

        assertThat(created.status()).isEqualTo(403);
        assertThat(created.message()).contains("no tables on Fridays");
        assertThat(deleted.status()).isEqualTo(403);
        assertThat(deleted.message()).contains("first is for ever");
    }

    @Test
    void shouldNotDeleteUnknownOrProtectedTables() throws Exception {
        assertThat(client.delete("nobody").status()).isEqualTo(404);
        assertThat(client.delete("nobody").error()).isEqualTo("NoTableResource");

        ObjectNode request = (ObjectNode) JSON.readTree(createTable("protected"));
        assertThat(client.post(
                                PREFIX,
                                request.put("DeletionProtectionEnabled", true).toString())
                        .status())
                .isEqualTo(201);
        Response response = client.delete("protected");
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.error()).isNotEqualTo("ResourceInUse");
        assertThat(response.message()).contains("protected against deletion");

        api.mergePatch(TABLES + "protected", """
                {"spec": {"deletionProtectionEnabled": false},
                 "metadata": {"annotations": {"tepui.dev/deletion-policy": "retain"}}}
                """);
        response = client.delete("protected");
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.message()).contains("deletion-policy retain");

        api.mergePatch(
                TABLES + "protected", "{\"metadata\": {\"annotations\": {\"tepui.dev/deletion-policy\": null}}}");
        assertThat(client.delete("protected").status()).isEqualTo(202);
        operator.awaitGone(TABLES + "protected");
        assertThat(client.delete("protected").status()).isEqualTo(404);
    }

    @Test
    void shouldReportWhatRolesAllow() throws Exception {
        PermissionChecks rights = new PermissionChecks(operator, client);
        rights.reportsWhatRolesAllow();
        rights.rejectsUnauthenticatedAndMalformed();
        rights.rejectsTokensOfDeletedPodsAndServiceAccounts();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/q/health/live", "/q/health/ready"})
    void shouldRespondToTheProbesOfTheChart(String path) throws Exception {
        Response response = client.send(client.request(path));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body().path("status").asText()).isEqualTo("UP");
    }

    @Test
    void shouldExposeMetrics() throws Exception {
        assertThat(client.text("/q/metrics")).contains("operator_sdk_reconciliations", "jvm_memory_used_bytes");
    }

    private static JsonNode golden(String name) throws IOException {
        try (InputStream file = ProvisioningProcessTest.class.getResourceAsStream(name)) {
            return JSON.readTree(file);
        }
    }

    private static Set<String> resources() throws IOException, InterruptedException {
        Set<String> names = new TreeSet<>();
        api.get(TABLES.replaceAll("/$", ""))
                .path("items")
                .forEach(item -> names.add(item.at("/metadata/name").asText()));
        return names;
    }

    private static void awaitInPool(String tableName) {
        patiently().until(() -> operator.pool().tableNames().contains(tableName));
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60));
    }
}
