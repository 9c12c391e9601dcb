package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests operator startup while requests to the Kubernetes API fail. */
@OperatorSuite
@Timeout(300)
class StartupProcessTest {
    private static final String ALL_TABLES = "/apis/tepui.dev/v1alpha1/tables";
    private static final String ALL_STATEFUL_SETS = "/apis/apps/v1/statefulsets";
    /** The backoffs add up to several seconds, in which a Table that waits for its pool would be polled again. */
    private static final int FAILURES_OF_ONE_CONTROLLER = 4;

    @Test
    void shouldRetryAfterClosedConnectionsAndExplainMissingPermissions(@TempDir Path directory) throws Exception {
        try (OperatorUnderTest operator = new OperatorUnderTest(directory)) {
            // The probe, the claims on namespaces, and a primary informer.
            for (String path : List.of("/version", "/api/v1/configmaps", ALL_TABLES)) {
                operator.requests().closeOnce("GET", path);
            }
            for (int failure = 0; failure < FAILURES_OF_ONE_CONTROLLER; failure++) {
                operator.requests().closeOnce("GET", ALL_STATEFUL_SETS);
            }
            CompletableFuture<List<RequestLog.Write>> writesBeforeLastInformer = new CompletableFuture<>();
            operator.requests()
                    .before(
                            "GET",
                            ALL_STATEFUL_SETS,
                            () -> writesBeforeLastInformer.complete(
                                    operator.requests().writesOfOperator()));
            operator.api().apply(TABLES + "orders", OperatorUnderTest.ORDERS);

            operator.awaitReady(TABLES + "orders");
            assertThat(operator.requests().notClosedYet()).isEmpty();
            assertThat(writesBeforeLastInformer).isCompletedWithValue(List.of());

            operator.requests().reject("GET", ALL_TABLES, "tables are forbidden");
            assertThat(operator.runInstead("operate")).isEqualTo(4);
            assertThat(operator.log()).contains("the operator has permission to read them", "tables are forbidden");
        }
    }
}
