package dev.tepui.storage.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.TableState;
import dev.tepui.storage.admin.AdminRecordsTest;
import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.model.table.TableReplica;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplicaStatesTest {
    /** The operator reads the same file. */
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin/replicas.json");

    @Test
    void shouldReportTheProgressOfReplicaRegions() throws IOException {
        TableReplica active = new TableReplica("eu-west-1", "id", true, TableReplica.Status.ACTIVE, null);
        TableReplica failed = new TableReplica(
                "ap-south-1", null, false, TableReplica.Status.CREATION_FAILED, "The table there has another key");
        List<TableState.Replica> replicas = List.of(
                ReplicaStates.describe(
                        active, new Backlog(1_764_000_000_125L, "eu-west-1 does not respond"), 1_763_999_000_500L),
                ReplicaStates.describe(failed, Backlog.NONE, 0));

        assertThat(AdminRecordsTest.json(Map.of("Replicas", replicas)))
                .isEqualTo(new JsonObject(Files.readString(GOLDEN)));
    }
}
