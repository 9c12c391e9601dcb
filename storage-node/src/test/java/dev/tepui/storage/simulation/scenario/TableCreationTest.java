package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of a table change follow each other without waiting for a periodic task. */
@IntegrationTest
class TableCreationTest {
    private static final int TABLES = 20;
    private static final String STREAM =
            "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'KEYS_ONLY'}";

    @Test
    void shouldActivateATableWithAStreamAfterAFewCommits(@TempDir Path directory) {
        Scripts.run(directory, new Setup(3, Map.of()), world -> {
            Client client = world.pools().getFirst().client();
            for (int number = 0; number < TABLES; number++) {
                String table = "table-" + number;
                client.once("CreateTable", "{" + new NewTable(table).with(STREAM) + "}")
                        .expecting();
                world.loop().pause(40);

                assertThat(new Tables(world, world.pools().getFirst())
                                .state(table)
                                .get("status")
                                .asText())
                        .isEqualTo("ACTIVE");
            }
        });
    }
}
