package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Runs the nodes of one pool as processes, in the pool's own loopback subnet. Nodes are ordered by cell. */
final class PoolOfProcesses implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(120);
    static final String TABLE = "orders";

    /** The initial group count of a single-cell pool. */
    static final int GROUPS = 3;

    final List<NodeProcess> nodes = new ArrayList<>();

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final Path root;
    private final List<String> zones;
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, Map<String, String>> zoneEnvironments = new HashMap<>();

    PoolOfProcesses(Path root, List<String> zones) {
        this.root = root;
        this.zones = zones;
    }

    /** Sets an environment variable for all nodes that start from now on. */
    PoolOfProcesses with(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Sets variables only for the nodes of one zone. */
    PoolOfProcesses withInZone(String zone, Map<String, String> variables) {
        zoneEnvironments.put(zone, variables);
        return this;
    }

    /** Returns the configured member list for the given number of cells. */
    String members(int cells) {
        List<String> members = new ArrayList<>();
        for (int zone = 0; zone < zones.size(); zone++) {
            for (int cell = 0; cell < cells; cell++) {
                members.add(zones.get(zone) + "/" + network.address(1 + cell * zones.size() + zone));
            }
        }
        return String.join(",", members);
    }

    /** Starts the nodes of the next cell, configured with all cells up to their own. */
    void startCell() {
        int cell = nodes.size() / zones.size();
        for (String zone : zones) {
            NodeProcess node = new NodeProcess(root, zone + "-" + cell, network.address(nodes.size() + 1))
                    .with("TEPUI_ZONE", zone)
                    .with("TEPUI_MEMBERS", members(cell + 1))
                    .with("TEPUI_FORM", "operator")
                    .with("TEPUI_RAFT_LOG_LEVEL", "INFO");
            environment.forEach(node::with);
            zoneEnvironments.getOrDefault(zone, Map.of()).forEach(node::with);
            nodes.add(node.start());
        }
    }

    /** Starts the first cell and bootstraps the pool. */
    void form() throws Exception {
        startCell();
        for (NodeProcess node : nodes) {
            await().atMost(PATIENCE).until(() -> responds(node));
            assertThat(node.isReady()).isFalse();
            assertThat(node.admin("GET", "/v1/tables", "").statusCode()).isEqualTo(503);
        }
        for (NodeProcess node : nodes) {
            assertThat(node.admin("POST", "/v1/form", "{\"poolId\":\"uid-1\"}").statusCode())
                    .isEqualTo(200);
        }
        nodes.forEach(NodeProcess::awaitNewestVersion);
    }

    private static boolean responds(NodeProcess node) {
        try {
            return node.admin("GET", "/live", "").statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    void awaitReady(NodeProcess node) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(100))
                .failFast(node.log(), () -> !node.isAlive())
                .until(node::isReady);
    }

    /** Creates {@link #TABLE} through the last node and waits until all nodes know it. */
    void createTable() throws Exception {
        assertThat(nodes.getLast()
                        .api("CreateTable", NodeProcessTest.table(TABLE))
                        .getInteger("status"))
                .isEqualTo(200);
        for (NodeProcess node : nodes) {
            await().atMost(PATIENCE)
                    .until(() -> node.api("DescribeTable", new JsonObject().put("TableName", TABLE))
                                    .getInteger("status")
                            == 200);
        }
    }

    /**
     * Scales the pool as the operator does: sends the members of all cells and the number of cells that hold groups.
     */
    void use(int cells) {
        String body = new JsonObject()
                .put("members", members(nodes.size() / zones.size()))
                .put("cells", cells)
                .encode();
        await().atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> nodes.getFirst().admin("PUT", "/v1/members", body).statusCode() == 200);
    }

    /** Returns the group count as known to the first node. */
    int groups() throws Exception {
        return placed().size();
    }

    private JsonArray placed() throws Exception {
        return status(nodes.getFirst()).getJsonObject("placement").getJsonArray("groups");
    }

    /** Returns each group's cell as known to the first node, omitting moving groups. */
    List<Integer> settledCells() throws Exception {
        JsonArray groups = placed();
        return IntStream.range(0, groups.size())
                .mapToObj(groups::getJsonObject)
                .filter(group -> !group.containsKey("from"))
                .map(group -> group.getInteger("cell"))
                .toList();
    }

    /** Returns the number of replicas on a node, including the catalogue's. */
    static int replicas(NodeProcess node) throws Exception {
        return status(node).getJsonArray("groups").size();
    }

    static JsonObject status(NodeProcess node) throws Exception {
        return new JsonObject(node.admin("GET", "/v1/status", "").body());
    }

    @Override
    public void close() {
        nodes.forEach(NodeProcess::close);
    }
}
