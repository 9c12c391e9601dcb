package dev.tepui.crd.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.evaluation.Evaluator;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the Java model holds exactly the fields of the YAML. */
class ModelTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void shouldKeepEveryFieldOfATable() {
        shouldSurviveARoundTrip("tables/valid-every-field.yaml", Table.class);
        shouldSurviveARoundTrip("tables/valid-vector-indexes.yaml", Table.class);
        shouldSurviveARoundTrip("tables/valid-sinks-of-every-kind.yaml", Table.class);
        shouldSurviveARoundTrip("tables/valid-migration.yaml", Table.class);
    }

    @Test
    void shouldKeepEveryFieldOfAGlobalTable() {
        shouldSurviveARoundTrip("globaltables/valid-two-regions.yaml", GlobalTable.class);
    }

    @Test
    void shouldKeepEveryFieldOfAPool() {
        shouldSurviveARoundTrip("pools/valid-every-field.yaml", StoragePool.class);
    }

    @Test
    void shouldKeepEveryFieldOfBackupsAndSchedules() {
        shouldSurviveARoundTrip("backups/valid-default-pool-written-out.yaml", Backup.class);
        shouldSurviveARoundTrip("schedules/valid-every-field.yaml", BackupSchedule.class);
    }

    /** A field that is not set is not managed: a null or an empty list in a server-side apply would claim it. */
    @Test
    void shouldLeaveOutWhatIsNotSet() {
        assertThat(tree(new TableSpec())).isEqualTo(JSON.createObjectNode());
        shouldSurviveARoundTrip("tables/valid-minimal.yaml", Table.class);
        shouldSurviveARoundTrip("tables/valid-empty-index-lists.yaml", Table.class);
    }

    /** A newer CRD may be installed before the operator is: fields that it does not know must not stop it. */
    @Test
    void shouldIgnoreUnknownFields() {
        Table table = Serialization.unmarshal("{\"spec\":{\"tableName\":\"orders\",\"later\":{\"a\":1}}}", Table.class);
        assertThat(table.getSpec().tableName).isEqualTo("orders");
    }

    /** A pool that was not read from an API server must have the same defaults as one that was. */
    @Test
    void shouldHaveTheDefaultsOfTheSchema() {
        ObjectNode empty = JSON.createObjectNode();
        empty.putObject("spec");
        JsonNode defaults = Evaluator.of(Path.of("storagepools.tepui.dev-v1.yaml"))
                .withDefaults(empty)
                .get("spec");
        assertThat(tree(new StoragePoolSpec())).isEqualTo(defaults);
        assertThat(tree(Serialization.unmarshal("{\"storage\":{}}", StoragePoolSpec.class)))
                .isEqualTo(defaults);
    }

    /** An absent field is unmanaged, so the API server must not default any. */
    @Test
    void shouldHaveNoDefaultsInTables() {
        JsonNode table = Evaluator.yaml(Path.of("src/test/resources/tables/valid-minimal.yaml"));
        assertThat(Evaluator.of(Path.of("tables.tepui.dev-v1.yaml"))
                        .withDefaults(table)
                        .get("spec"))
                .isEqualTo(table.get("spec"));
    }

    /** Tools that wait with kstatus treat a resource without status as ready. */
    @Test
    void shouldMarkANewResourceAsNotYetObserved() {
        for (String kind : List.of("tables", "globaltables", "storagepools", "backups", "backupschedules")) {
            JsonNode created =
                    Evaluator.of(Path.of(kind + ".tepui.dev-v1.yaml")).withDefaults(JSON.createObjectNode());
            assertThat(created.at("/status/observedGeneration").asInt())
                    .as(kind)
                    .isEqualTo(-1);
        }
    }

    private static void shouldSurviveARoundTrip(String file, Class<? extends CustomResource<?, ?>> type) {
        JsonNode written = Evaluator.yaml(Path.of("src/test/resources").resolve(file));
        JsonNode read = tree(Serialization.unmarshal(written.toString(), type));
        assertThat(read.get("spec")).isEqualTo(written.get("spec"));
    }

    private static JsonNode tree(Object value) {
        return Serialization.unmarshal(Serialization.asJson(value), JsonNode.class);
    }
}
