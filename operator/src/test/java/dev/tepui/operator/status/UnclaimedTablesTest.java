package dev.tepui.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnclaimedTablesTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Tenancy POOL = Tenancy.ofOwner(new PoolNames("shop", "default"));

    private static TableState table(String name, String status) {
        return YAML.unmarshal("{\"name\": \"" + name + "\", \"status\": \"" + status + "\"}", TableState.class);
    }

    private static Table resource(String table, String pool) {
        String text = "metadata: {namespace: shop}\nspec: {tableName: " + table + ", poolRef: {name: " + pool + "}}";
        return YAML.unmarshal(text, Table.class);
    }

    @Test
    void shouldNameOnlyLiveTablesWithoutAResourceOfTheirPool() {
        List<TableState> tables = List.of(table("kept", "ACTIVE"), table("left", "ACTIVE"), table("gone", "DELETING"));

        assertThat(UnclaimedTables.notice(
                        POOL, tables, List.of(resource("kept", "default"), resource("left", "other"))))
                .hasValueSatisfying(notice -> assertThat(notice.message())
                        .startsWith("Tables have no Table resource: left. ")
                        .contains("kubectl apply -n shop"));
        assertThat(UnclaimedTables.notice(
                        POOL, tables, List.of(resource("kept", "default"), resource("left", "default"))))
                .isEmpty();
    }
}
