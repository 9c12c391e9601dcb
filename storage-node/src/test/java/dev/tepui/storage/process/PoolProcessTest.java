package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.GROUPS;
import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.group.store.DamagedFiles;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests three node processes in three zones: bootstrap, node failure and disk loss. */
@Independent
@Timeout(400)
@IntegrationTest
class PoolProcessTest {
    @TempDir
    Path root;

    private PoolOfProcesses pool;
    private List<NodeProcess> nodes;

    @BeforeEach
    void startPool() throws Exception {
        pool = new PoolOfProcesses(root, List.of("a", "b", "c"));
        nodes = pool.nodes;
        pool.form();
    }

    @AfterEach
    void stopPool() {
        pool.close();
    }

    private Set<String> leaders() throws Exception {
        Set<String> leaders = new HashSet<>();
        JsonArray groups = PoolOfProcesses.status(nodes.get(0)).getJsonArray("groups");
        for (int i = 0; i < groups.size(); i++) {
            leaders.add(groups.getJsonObject(i).getString("leader"));
        }
        return leaders;
    }

    /** Corrupts the middle of the file. */
    @Test
    void shouldLoseNothingWhenANodeIsKilledReturnsAndLosesItsDisk() throws Exception {
        pool.createTable();
        await().atMost(PATIENCE).until(() -> leaders().size() == 2);
        AscendingWriter writer = new AscendingWriter(nodes).start();
        writer.awaitMore(150);

        nodes.get(0).kill();
        writer.avoided.add(0);
        long killed = System.nanoTime();
        writer.awaitMore(50);
        System.out.printf("50 writes after kill -9 within %d ms%n", (System.nanoTime() - killed) / 1_000_000);

        DamagedFiles.flipMiddleByte(nodes.get(0).raftLog());
        nodes.get(0).start();
        pool.awaitReady(nodes.get(0));
        assertThat(nodes.get(0).log())
                .contains("the Raft log is damaged and has lost durable entries")
                .contains("joined a group as a voter group=0");
        writer.avoided.clear();
        writer.awaitMore(100);

        writer.avoided.add(2);
        nodes.get(2).kill();
        DirectoryTrees.delete(nodes.get(2).data);
        long lost = System.nanoTime();
        nodes.get(2).start();
        pool.awaitReady(nodes.get(2));
        System.out.printf("rebuilt after the loss of its disk in %d ms%n", (System.nanoTime() - lost) / 1_000_000);
        assertThat(nodes.get(2).log())
                .contains("the data directory is empty; rejoining")
                .contains("joined a group as a voter group=0");
        writer.avoided.clear();
        writer.awaitMore(100);
        writer.stop();

        for (NodeProcess node : nodes) {
            writer.check(node, true);
        }
        // Read the rebuilt node's own replica, without involving the other nodes.
        await().atMost(PATIENCE).untilAsserted(() -> writer.check(nodes.get(2), false));
    }

    @SystemTest
    @Test
    void shouldSplitAndMoveGroupsToANewCellWhileNodesOfBothCrash() throws Exception {
        pool.createTable();
        AscendingWriter writer = new AscendingWriter(nodes).start();
        writer.awaitMore(100);
        pool.startCell();
        pool.use(2);
        // One of the groups is split, because their number is odd.
        int groupsPerCell = (GROUPS + 1) / 2;

        nodes.forEach(pool::awaitReady);
        // Wait until the first group is moving or has moved, a condition that stays true however slow the machine is.
        await().atMost(PATIENCE)
                .until(() -> pool.settledCells().size() < pool.groups()
                        || pool.settledCells().contains(1));
        // Kill a source node and a target node during the move.
        writer.avoided.add(1);
        nodes.get(1).kill();
        nodes.get(5).kill();
        nodes.get(1).start();
        nodes.get(5).start();
        nodes.forEach(pool::awaitReady);
        writer.avoided.clear();
        await().atMost(PATIENCE)
                .until(() ->
                        pool.settledCells().stream().filter(cell -> cell == 1).count() == groupsPerCell
                                && pool.settledCells().size() == 2 * groupsPerCell);
        writer.awaitMore(100);
        // Check one node of each cell, and that the replicas that moved away are deleted.
        writer.check(nodes.get(0), true);
        writer.check(nodes.get(4), true);
        await().atMost(PATIENCE)
                .until(() -> PoolOfProcesses.replicas(nodes.get(0)) == groupsPerCell + 1
                        && PoolOfProcesses.replicas(nodes.get(4)) == groupsPerCell + 1);
        writer.stop();

        for (NodeProcess node : nodes) {
            writer.check(node, true);
        }
        assertThat(writer.errors())
                .as("errors beside those of the node that was killed")
                .isLessThan(20);
    }
}
