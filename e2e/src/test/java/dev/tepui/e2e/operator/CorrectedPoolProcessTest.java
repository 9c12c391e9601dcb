package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.NAMESPACE;
import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.POOL;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a pool's spec can be corrected until the pool is bootstrapped, but not afterwards. */
@OperatorSuite
@Timeout(600)
class CorrectedPoolProcessTest {
    private static final String SETS = "/apis/apps/v1/namespaces/" + NAMESPACE + "/statefulsets";
    private static final String OWN_POOL = """
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata:
              name: default
            spec:
              zones: [{name: a}, {name: b}, {name: c}]
              storage: {storageClassName: fast}
            """;

    @TempDir
    Path directory;

    /**
     * Tables sort before a pool in the same directory, so they first get a default pool. No member responds in its
     * zones.
     */
    @Test
    void shouldReplaceTheDefaultPoolWithTheUsersPool() throws Exception {
        try (OperatorUnderTest operator = new OperatorUnderTest(
                directory,
                Map.of(
                        "TEPUI_DEFAULT_POOL_SPEC",
                        "{\"zones\": [{\"name\": \"x\"}, {\"name\": \"y\"}, {\"name\": \"z\"}]}"))) {
            ApiClient api = operator.api();
            api.apply(TABLES + "orders", ORDERS);
            await().atMost(Duration.ofSeconds(90))
                    .until(() -> statefulSets(api), List.of("default-x", "default-y", "default-z")::equals);

            api.apply(POOL, OWN_POOL);

            operator.awaitReady(POOL);
            operator.awaitReady(TABLES + "orders");
            assertThat(statefulSets(api)).containsExactly("default-a", "default-b", "default-c");
            assertThat(api.get(SETS + "/default-a")
                            .at("/spec/volumeClaimTemplates/0/spec/storageClassName")
                            .asText())
                    .isEqualTo("fast");
            assertThatThrownBy(() -> api.mergePatch(POOL, "{\"spec\":{\"region\":\"eu-north-1\"}}"))
                    .hasMessageContaining("region is immutable after the pool has bootstrapped");
        }
    }

    private static List<String> statefulSets(ApiClient api) throws Exception {
        return api.get(SETS)
                .path("items")
                .valueStream()
                .map(set -> set.at("/metadata/name").asText())
                .sorted()
                .toList();
    }
}
