package dev.tepui.storage.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.LimitedTables;
import dev.tepui.storage.pool.request.capacity.TableCapacity;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the members of a real pool share the capacity of a table. */
@Timeout(180)
@IntegrationTest
class CapacityInPoolTest {
    private static final int PER_SECOND = 10;
    private static final int SAVED = 300 * PER_SECOND;
    private static final int OWED = 300 * PER_SECOND;
    private static final Table TABLE = LimitedTables.provisioned(PER_SECOND);

    @TempDir
    Path root;

    private PoolInProcess pool;

    @AfterEach
    void stop() {
        pool.close();
    }

    /** A member without current information admits requests until the capacity coordinator corrects it. */
    private static void awaitRejection(PoolInProcess.Node node) {
        TableCapacity capacity = node.pool.capacities().of(TABLE);
        await().atMost(PoolInProcess.PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    boolean rejected = capacity.throttled(null, Units.WRITE) != null;
                    if (!rejected) {
                        capacity.take(null, Units.WRITE, 1);
                    }
                    return rejected;
                });
    }

    @Test
    void shouldShareCapacityDebtWithAllMembersWhicheverLeads() {
        pool = new PoolInProcess(root, 3, 1).form();
        pool.change(new Command.RaiseVersion(PoolVersion.NEWEST));
        PoolInProcess.Node first = pool.leader(Replica.CATALOGUE);
        first.pool.capacities().of(TABLE).take(null, Units.WRITE, SAVED + OWED);
        pool.nodes.forEach(CapacityInPoolTest::awaitRejection);

        first.kill();
        PoolInProcess.Node next = pool.leader(Replica.CATALOGUE);
        awaitRejection(next);
        first.start();
        pool.awaitReady();
        assertThat(first.pool.capacities().of(TABLE).throttled(null, Units.WRITE))
                .as("it has forgotten")
                .isNull();
        awaitRejection(first);
    }
}
