package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that an operator restricted to certain namespaces ignores all others, and also ignores a namespace that another
 * operator has claimed.
 */
@OperatorSuite
@Timeout(300)
class WatchedNamespacesProcessTest {
    private static final String CLAIM = """
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: tepui-operator
              namespace: claimed
              labels:
                tepui.dev/claim: ""
            data:
              operator: http://another.team.svc
            """;

    @TempDir
    Path directory;

    @Test
    void shouldIgnoreNamespacesThatAreNotItsOwn() throws Exception {
        Map<String, String> settings = Map.of(
                "TEPUI_WATCH_NAMESPACES", "shop,claimed",
                "TEPUI_PROVISIONING_URL", "http://this.team.svc");
        try (OperatorUnderTest operator = new OperatorUnderTest(directory, settings)) {
            ApiClient api = operator.api();
            operator.createNamespace("claimed");
            operator.createNamespace("elsewhere");
            api.apply("/api/v1/namespaces/claimed/configmaps/tepui-operator", CLAIM);
            createTable(api, "claimed");
            createTable(api, "elsewhere");
            api.apply(TABLES + "orders", ORDERS);
            operator.awaitReady(TABLES + "orders");

            assertThat(pools(api, "claimed")).isEmpty();
            assertThat(api.get(TABLES.replace("shop", "claimed") + "orders")
                            .at("/status/conditions")
                            .isMissingNode())
                    .isTrue();

            api.delete("/api/v1/namespaces/claimed/configmaps/tepui-operator");
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(pools(api, "claimed")).hasSize(1));
            assertThat(pools(api, "elsewhere")).isEmpty();
            assertThat(api.get(TABLES.replace("shop", "elsewhere") + "orders")
                            .at("/metadata/finalizers")
                            .isMissingNode())
                    .isTrue();
        }
    }

    static void createTable(ApiClient api, String namespace) throws IOException, InterruptedException {
        api.apply(TABLES.replace("shop", namespace) + "orders", ORDERS.replace("shop", namespace));
    }

    private static JsonNode pools(ApiClient api, String namespace) throws IOException, InterruptedException {
        return api.get("/apis/tepui.dev/v1alpha1/namespaces/" + namespace + "/storagepools")
                .path("items");
    }
}
