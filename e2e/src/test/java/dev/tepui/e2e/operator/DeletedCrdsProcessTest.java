package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the deletion of a CRD deletes no data. */
@OperatorSuite
@Timeout(600)
class DeletedCrdsProcessTest {
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";
    private static final String BACKUPS = "/apis/tepui.dev/v1alpha1/namespaces/shop/backups/";
    private static final String SCHEDULE = "/apis/tepui.dev/v1alpha1/namespaces/shop/backupschedules/yearly";

    private static final String SCHEDULED_BACKUP = """
            apiVersion: tepui.dev/v1alpha1
            kind: Backup
            metadata:
              name: %1$s
              labels: {app.kubernetes.io/managed-by: tepui-operator, tepui.dev/schedule: yearly}
            spec: {tableName: orders, backupName: %1$s}
            """;

    @TempDir
    Path directory;

    @Test
    void shouldKeepTablesAndBackupsAndAdoptTheTablesAgain() throws Exception {
        try (OperatorUnderTest operator = new OperatorUnderTest(directory)) {
            ApiClient api = operator.api();
            api.apply(TABLES + "orders", ORDERS);
            operator.awaitReady(TABLES + "orders");
            operator.pool().fill("orders", 3);
            for (String name : List.of("yearly-1", "yearly-2", "yearly-3")) {
                api.apply(BACKUPS + name, SCHEDULED_BACKUP.formatted(name));
                operator.awaitReady(BACKUPS + name);
            }
            api.mergePatch(
                    BACKUPS + "yearly-1",
                    "{\"metadata\":{\"annotations\":{\"tepui.dev/deletion-policy\":\"retain\"}}}");

            for (String kind : new String[] {"backups", "tables", "storagepools"}) {
                api.delete(CRDS + kind + ".tepui.dev");
                operator.awaitGone(CRDS + kind + ".tepui.dev");
            }

            assertThat(operator.pool().tableNames()).containsExactly("orders");
            assertThat(operator.pool().backups().findValuesAsText("name")).hasSize(3);

            operator.installDefinitions();
            api.apply(TABLES + "orders", ORDERS);
            operator.awaitReady(TABLES + "orders");

            assertThat(api.get(TABLES + "orders").at("/status/itemCount").asInt())
                    .isEqualTo(3);
            assertThatTheSchedulePrunesAllButTheRetainedAndTheNewest(operator);
        }
    }

    private static void assertThatTheSchedulePrunesAllButTheRetainedAndTheNewest(OperatorUnderTest operator)
            throws Exception {
        operator.awaitReady(BACKUPS + "yearly-1");
        assertThat(operator.api().get(BACKUPS + "yearly-1").findValuesAsText("tepui.dev/schedule"))
                .containsExactly("yearly");
        operator.api().apply(SCHEDULE, """
                apiVersion: tepui.dev/v1alpha1
                kind: BackupSchedule
                metadata: {name: yearly}
                spec: {tableName: orders, schedule: "0 0 29 2 *", keep: {count: 1}}
                """);
        await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            assertThat(operator.pool().backups().findValuesAsText("name"))
                    .containsExactlyInAnyOrder("yearly-1", "yearly-3");
            assertThat(operator.api()
                            .get("/api/v1/namespaces/shop/configmaps/default-scheduled-backups")
                            .path("data"))
                    .hasSize(2);
        });
    }
}
