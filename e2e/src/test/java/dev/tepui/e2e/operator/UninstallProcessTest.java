package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.POOL;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the chart's uninstall hook, which removes the operator's finalizers after the operator is deleted. */
@OperatorSuite
@Timeout(600)
class UninstallProcessTest {
    private static final String OTHERS = "example.org/others";

    @TempDir
    Path directory;

    @Test
    void shouldRemoveItsFinalizersAndChangeNothingElse() throws Exception {
        try (OperatorUnderTest operator = new OperatorUnderTest(directory)) {
            ApiClient api = operator.api();
            api.apply(TABLES + "orders", ORDERS);
            operator.awaitReady(TABLES + "orders");
            api.mergePatch(
                    TABLES + "orders", "{\"metadata\":{\"finalizers\":[\"tepui.dev/table\",\"" + OTHERS + "\"]}}");
            JsonNode table = api.get(TABLES + "orders");

            assertThat(operator.runInstead("release")).isZero();

            JsonNode released = api.get(TABLES + "orders");
            assertThat(released.at("/metadata/finalizers")).hasSize(1);
            assertThat(released.at("/metadata/finalizers/0").asText()).isEqualTo(OTHERS);
            assertThat(released.path("spec")).isEqualTo(table.path("spec"));
            assertThat(operator.pool().tableNames()).containsExactly("orders");

            api.mergePatch(TABLES + "orders", "{\"metadata\":{\"finalizers\":null}}");
            api.delete(TABLES + "orders");
            api.delete(POOL);
            operator.awaitGone(TABLES + "orders");
            operator.awaitGone(POOL);
        }
    }
}
