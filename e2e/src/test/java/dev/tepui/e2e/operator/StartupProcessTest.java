package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests operator startup while requests to the Kubernetes API fail. */
@OperatorSuite
@Timeout(300)
class StartupProcessTest {
    private static final String ALL_TABLES = "/apis/tepui.dev/v1alpha1/tables";

    @Test
    void shouldRetryAfterClosedConnectionsAndExplainMissingPermissions(@TempDir Path directory) throws Exception {
        try (OperatorUnderTest operator = new OperatorUnderTest(directory)) {
            // The probe, the claims on namespaces, a primary informer and a secondary one.
            for (String path : List.of("/version", "/api/v1/configmaps", ALL_TABLES, "/apis/apps/v1/statefulsets")) {
                operator.requests().closeOnce("GET", path);
            }
            operator.api().apply(TABLES + "orders", OperatorUnderTest.ORDERS);

            operator.awaitReady(TABLES + "orders");
            assertThat(operator.requests().notClosedYet()).isEmpty();

            operator.requests().reject("GET", ALL_TABLES, "tables are forbidden");
            assertThat(operator.runInstead("operate")).isEqualTo(4);
            assertThat(operator.log()).contains("the operator has permission to read them", "tables are forbidden");
        }
    }
}
