package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.POOL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the operator generates client access keys, writes them to Secrets, and never loses them by accident. */
@OperatorSuite
@Timeout(300)
class AccessProcessTest {
    private static final String SECRETS = "/api/v1/namespaces/shop/secrets/";
    private static final String MEMBERS = "/api/v1/namespaces/shop/configmaps/default-node";
    private static final String LOCATIONS = "TEPUI_OBJECT_STORE_ALLOWED_LOCATIONS";
    private static final String MANIFEST = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {name: default}
            spec:
              zones: [{name: a}, {name: b}, {name: c}]
            """;
    /** A Secret as it is stored in Git, without keys. */
    private static final String ORDERS = """
            apiVersion: v1
            kind: Secret
            metadata:
              name: orders
              namespace: shop
              labels: {tepui.dev/credentials: default}
              annotations: {tepui.dev/service-account: orders}
            """;

    @TempDir
    Path directory;

    private OperatorUnderTest operator;
    private ApiClient api;

    @BeforeEach
    void startOperator() throws IOException, InterruptedException {
        operator = new OperatorUnderTest(directory);
        api = operator.api();
    }

    @AfterEach
    void stopOperator() {
        operator.close();
    }

    @Test
    void shouldPreserveExistingClientKeys() throws Exception {
        // Without its Secret, a pool whose members report that they are open would stay open.
        operator.pool().reportProtection();
        operator.requests().reject("PATCH", SECRETS + "default-access", "exceeded quota");
        api.apply(POOL, MANIFEST);
        operator.awaitReason(POOL, "Stalled", "ObjectRefused");
        assertThat(api.get("/apis/apps/v1/namespaces/shop/statefulsets").at("/items"))
                .as("pods that miss a file do not start")
                .isEmpty();
        operator.requests().rejectNothing();
        operator.awaitReady(POOL);
        String ofPool = value("default-credentials", "AWS_ACCESS_KEY_ID");
        assertThat(access().at("/authentication").asText()).isEqualTo("Required");
        assertThat(access().at("/keys/0/id").asText()).isEqualTo(ofPool);
        assertThat(value("default-credentials", "AWS_ENDPOINT_URL_DYNAMODB")).isEqualTo("http://default.shop.svc:8000");

        api.apply(SECRETS + "orders", ORDERS);
        await().atMost(Duration.ofSeconds(60)).until(() -> access().at("/keys").size() == 2);
        String ofOrders = value("orders", "AWS_ACCESS_KEY_ID");
        assertThat(access().at("/keys/1/id").asText()).isEqualTo(ofOrders);
        assertThat(access().at("/keys/1/serviceAccount").asText()).isEqualTo("orders");
        JsonNode settled = access();

        // Like 'kubectl replace', removes the fields that the manifest does not have.
        api.mergePatch(SECRETS + "orders", "{\"data\":null}");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> value("orders", "AWS_ACCESS_KEY_ID").equals(ofOrders));
        operator.restart();
        api.apply(SECRETS + "other", ORDERS.replace("name: orders", "name: other"));

        await().atMost(Duration.ofSeconds(60)).until(() -> access().at("/keys").size() == 3);
        assertThat(access().at("/keys/0")).isEqualTo(settled.at("/keys/0"));
        assertThat(access().at("/keys/1")).isEqualTo(settled.at("/keys/1"));
        assertThat(access().at("/sessionKeys")).isEqualTo(settled.at("/sessionKeys"));

        JsonNode known = access();
        api.delete(SECRETS + "default-access");
        await().atMost(Duration.ofSeconds(60)).until(() -> access().equals(known));

        api.apply(
                SECRETS + "broken",
                ORDERS.replace("name: orders", "name: broken") + "stringData: {AWS_ACCESS_KEY_ID: a}");
        operator.awaitReason(POOL, "CredentialsInvalid", "SecretUnusable");
        assertThat(access().at("/keys")).hasSize(3);
        awaitQuiet();
    }

    @Test
    void shouldKeepTheLastModeWhenAManifestDropsIt() throws Exception {
        api.apply(POOL, MANIFEST + "  authentication: None\n");
        operator.awaitReason(POOL, "AuthenticationRequired", "NobodyLooks");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> api.get("/api/v1/namespaces/shop/events")
                        .get("items")
                        .valueStream()
                        .anyMatch(event ->
                                "NobodyLooks".equals(event.path("reason").asText())
                                        && "Warning".equals(event.path("type").asText())));

        api.apply(POOL, MANIFEST);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> api.get(POOL).at("/spec/authentication").asText(), "None"::equals);

        api.mergePatch(POOL, "{\"spec\": {\"authentication\": \"Required\"}}");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> access().at("/authentication").asText(), "Required"::equals);
        api.mergePatch(POOL, "{\"spec\": {\"authentication\": null}}");
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> api.get(POOL),
                        pool -> pool.at("/metadata/generation").equals(pool.at("/status/observedGeneration")));
        assertThat(access().at("/authentication").asText()).isEqualTo("Required");
        assertThat(api.get(POOL).get("spec").has("authentication")).isFalse();
    }

    @Test
    void shouldKeepTheLocationsOfAnUpgradedPoolUntilItsSpecOmitsThem() throws Exception {
        api.apply(POOL, MANIFEST + "  objectStore: {s3: {bucket: backups}}\n");
        operator.awaitReady(POOL);
        awaitLocations("backups/shop.default");

        // The ConfigMap as the earlier release writes it.
        api.mergePatch(MEMBERS, "{\"data\":{\"%s\":null}}".formatted(LOCATIONS));
        awaitLocations("*");
        assertThat(api.get(POOL).at("/spec/objectStore/allowedLocations")).hasToString("[\"*\"]");

        api.mergePatch(POOL, "{\"spec\":{\"objectStore\":{\"allowedLocations\":null}}}");
        awaitLocations("backups/shop.default");
    }

    private void awaitLocations(String expected) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> api.get(MEMBERS).path("data").path(LOCATIONS).asText(), expected::equals);
    }

    /** The operator reconciles the pool every second, and writes nothing if nothing has changed. */
    private void awaitQuiet() {
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            int writes = operator.requests().writesOfOperator().size();
            TimeUnit.SECONDS.sleep(3);
            return operator.requests().writesOfOperator().size() == writes;
        });
    }

    private JsonNode access() throws IOException, InterruptedException {
        return new ObjectMapper().readTree(value("default-access", "access.json"));
    }

    private String value(String secret, String key) throws IOException, InterruptedException {
        String encoded = api.get(SECRETS + secret).path("data").path(key).asText();
        return new String(Base64.getDecoder().decode(encoded));
    }
}
