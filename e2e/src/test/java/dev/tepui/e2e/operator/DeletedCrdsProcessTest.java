package dev.tepui.e2e.operator;

import static dev.tepui.e2e.operator.OperatorUnderTest.ORDERS;
import static dev.tepui.e2e.operator.OperatorUnderTest.TABLES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the deletion of a CRD deletes no data. */
@OperatorSuite
@Timeout(600)
class DeletedCrdsProcessTest {
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";
    private static final String BACKUP = "/apis/tepui.dev/v1alpha1/namespaces/shop/backups/nightly";

    @TempDir
    Path directory;

    @Test
    void shouldKeepTablesAndBackupsAndAdoptTheTablesAgain() throws Exception {
        try (OperatorUnderTest operator = new OperatorUnderTest(directory)) {
            ApiClient api = operator.api();
            api.apply(TABLES + "orders", ORDERS);
            operator.awaitReady(TABLES + "orders");
            operator.pool().fill("orders", 3);
            api.apply(BACKUP, """
                    apiVersion: tepui.dev/v1alpha1
                    kind: Backup
                    metadata: {name: nightly}
                    spec: {tableName: orders, backupName: nightly}
                    """);
            operator.awaitReady(BACKUP);

            for (String kind : new String[] {"backups", "tables", "storagepools"}) {
                api.delete(CRDS + kind + ".tepui.dev");
                operator.awaitGone(CRDS + kind + ".tepui.dev");
            }

            assertThat(operator.pool().tableNames()).containsExactly("orders");
            assertThat(operator.pool().backups().findValuesAsText("name")).containsExactly("nightly");

            operator.installDefinitions();
            api.apply(TABLES + "orders", ORDERS);
            operator.awaitReady(TABLES + "orders");

            assertThat(api.get(TABLES + "orders").at("/status/itemCount").asInt())
                    .isEqualTo(3);
        }
    }
}
