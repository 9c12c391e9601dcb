package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.TableNames;
import org.junit.jupiter.api.Test;

class ForeignFinalizersTest {
    @Test
    void shouldNameOnlyTheFinalizersOfOtherControllers() {
        Table table = new Table();
        table.addFinalizer(TableNames.FINALIZER);
        assertThat(ForeignFinalizers.describe(table, TableNames.FINALIZER)).isEmpty();

        table.addFinalizer("finalizers.dynamodb.services.k8s.aws/Table");
        assertThat(ForeignFinalizers.describe(table, TableNames.FINALIZER).orElseThrow())
                .contains("services.k8s.aws/Table")
                .doesNotContain(TableNames.FINALIZER);
    }
}
