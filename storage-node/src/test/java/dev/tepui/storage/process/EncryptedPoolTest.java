package dev.tepui.storage.process;

import static dev.tepui.storage.process.PoolOfProcesses.PATIENCE;
import static dev.tepui.storage.process.PoolOfProcesses.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.storage.node.NodeInProcess;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Enables encryption at rest with a rolling restart while clients write, members lose their volumes and the pool's key
 * is rotated.
 */
@Independent
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@IntegrationTest
class EncryptedPoolTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final String MARKER = "nobody-may-read-this-";
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final int ITEMS = 30;

    @TempDir
    private Path root;

    /** Used only as clients; the members run in this process. */
    private final List<NodeProcess> clients = new ArrayList<>();

    private final List<NodeInProcess> members = new ArrayList<>();
    private PoolSecret secret;

    @BeforeEach
    void formPool() throws Exception {
        secret = new PoolSecret(root.resolve("secret")).with(1);
        for (int i = 0; i < ZONES.size(); i++) {
            clients.add(new NodeProcess(root, ZONES.get(i) + "-0", NETWORK.address(i + 1)));
            members.add(start(i, false));
        }
        for (int i = 0; i < ZONES.size(); i++) {
            form(i);
        }
        members.forEach(NodeInProcess::awaitServing);
        assertThat(clients.getFirst()
                        .api("CreateTable", NodeProcessTest.table(TABLE))
                        .getInteger("status"))
                .isEqualTo(200);
        for (int i = 0; i < ITEMS; i++) {
            JsonObject put = NodeProcessTest.put(TABLE, "marked-" + i, MARKER + i);
            await().atMost(PATIENCE)
                    .until(() -> clients.getFirst().api("PutItem", put).getInteger("status") == 200);
        }
    }

    private NodeInProcess start(int member, boolean encrypts) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "TEPUI_ZONE",
                ZONES.get(member),
                "TEPUI_NODE",
                ZONES.get(member) + "-0",
                "TEPUI_ADDRESS",
                NETWORK.address(member + 1),
                "TEPUI_MEMBERS",
                NETWORK.members("a", "b", "c"),
                "TEPUI_DATA_DIR",
                clients.get(member).data().toString(),
                "TEPUI_FORM",
                "operator"));
        if (encrypts) {
            environment.put("TEPUI_ENCRYPTION_DIR", secret.directory().toString());
        }
        return NodeInProcess.start(environment);
    }

    private void form(int member) throws Exception {
        assertThat(clients.get(member)
                        .admin("POST", "/v1/form", "{\"poolId\":\"uid-1\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    @AfterEach
    void stop() {
        members.forEach(NodeInProcess::close);
    }

    @Test
    void shouldLoseNothingAndLeaveNoPlaintext() throws Exception {
        AscendingWriter writer = new AscendingWriter(clients).start();
        for (int i = 0; i < ZONES.size(); i++) {
            members.get(i).close();
            if (i == 1) {
                // It gets its snapshots from members of which one already encrypts, and it cannot read encrypted files
                // yet.
                replaceVolume(i, false);
                members.get(i).close();
            }
            members.set(i, start(i, true).awaitServing());
        }
        secret.with(2);
        awaitState(state -> new JsonArray(List.of("key-1")).equals(state.getJsonArray("removable")));
        secret.without(1);
        members.get(2).close();
        replaceVolume(2, true);
        awaitState(state -> state.getInteger("percent") == 100);
        writer.stop();

        for (NodeProcess client : clients) {
            writer.check(client, true);
            for (int i = 0; i < ITEMS; i++) {
                JsonObject item = client.api("GetItem", NodeProcessTest.get(TABLE, "marked-" + i, true));
                assertThat(NodeProcessTest.value(item)).isEqualTo(MARKER + i);
            }
        }
        members.forEach(NodeInProcess::close);
        members.clear();
        for (NodeProcess client : clients) {
            assertThat(PoolSecret.filesWith(MARKER, client.data())).isEmpty();
        }
    }

    private interface Expectation {
        boolean isMet(JsonObject state);
    }

    private void awaitState(Expectation expected) {
        for (NodeProcess client : clients) {
            await().atMost(PATIENCE)
                    .until(() -> expected.isMet(PoolOfProcesses.status(client).getJsonObject("encryption")));
        }
    }

    private void replaceVolume(int member, boolean encrypts) throws Exception {
        DirectoryTrees.delete(clients.get(member).data());
        members.set(member, start(member, encrypts));
        form(member);
        members.get(member).awaitServing();
    }
}
