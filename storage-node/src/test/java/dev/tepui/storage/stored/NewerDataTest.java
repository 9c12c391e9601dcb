package dev.tepui.storage.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.transport.PoolIdentity;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.node.NodeInProcess;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that data and messages from a later version are rejected with a specific error and have no effect. */
@Independent
@ExtendWith(StoredAddressLock.class)
@Timeout(120)
@IntegrationTest
class NewerDataTest {
    private static final int KIND_AT = 1 + 2 * Long.BYTES + 1 + Long.BYTES;
    private static final byte WRITE = 5;
    private static final byte REJECTED = 2;

    private final StoredVersion version = StoredVersion.ofThisRelease();

    @TempDir
    Path directory;

    private Path data;
    private Map<String, String> environment;

    @BeforeEach
    void unpack() throws IOException {
        data = version.unpack(directory.resolve("data"));
        environment = version.environment(data);
    }

    /** A request with a command that only a later version knows. */
    private static byte[] newerCommand() {
        byte[] request =
                CommandCodec.encode(new Request(UUID.randomUUID(), 0, 1, null, new Command.FinishIndex(7, 17)));
        assertThat(request[KIND_AT]).isEqualTo((byte) 19);
        request[KIND_AT] = 77;
        return request;
    }

    private void assertRejects(String message) throws IOException {
        SortedMap<String, String> before = files();
        assertThatThrownBy(() -> NodeInProcess.start(environment).close())
                .hasMessageContaining(message)
                .satisfies(rejection ->
                        assertThat(NodeInProcess.exitCode(rejection)).isEqualTo(65));
        assertThat(files()).isEqualTo(before);
    }

    /** Returns the contents of all files except RocksDB's info logs. */
    private SortedMap<String, String> files() throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(data)) {
            for (Path file : walk.filter(file -> !StoredVersion.isJournal(file)).toList()) {
                files.put(data.relativize(file).toString(), Files.isDirectory(file) ? "directory" : checksum(file));
            }
        }
        return files;
    }

    private static String checksum(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return content.length + " bytes, CRC " + checksum.getValue();
    }

    @Test
    void shouldRejectANewerDataDirectory() throws IOException {
        Path record = data.resolve("node");
        Files.writeString(record, Files.readString(record).replace("tepui-node 1\n", "tepui-node 2\n"));

        assertRejects("has format 2, but this release reads format 1; run the release that wrote it");
    }

    @Test
    void shouldRejectANewerStore() throws IOException {
        Files.writeString(data.resolve("store").resolve("FORMAT"), "tepui-store 2\n");

        assertRejects("'tepui-store 2', but this release reads 'tepui-store 1'. Run the release that wrote it.");
    }

    /** Skipping the command, or applying something else, would make this replica diverge from the others. */
    @Test
    void shouldStopAReplicaThatMeetsANewerCommandInItsLog() {
        String address = environment.get("TEPUI_ADDRESS");
        try (BareReplicas replicas =
                new BareReplicas(data, address, Integer.parseInt(environment.get("TEPUI_GROUPS")))) {
            assertThat(replicas.propose(0, newerCommand())).isNotInstanceOf(Replica.Applied.class);
        }
        try (NodeInProcess node = NodeInProcess.start(environment).awaitServing()) {
            assertThat(node).isNotNull();
            Client client = new Client(address);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> client.call("GET", "/live", "").body().contains("group 0 has failed"));
            assertThat(client.call("GET", "/live", "").statusCode()).isEqualTo(503);
            assertThat(client.call("GET", "/ready", "").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void shouldRejectMessagesOfANewerMember() throws IOException {
        String address = environment.get("TEPUI_ADDRESS");
        RaftSettings other = RaftSettings.of(directory.resolve("other"), "127.55.0.3", "127.55.0.3", 8010);
        PoolIdentity pool = new PoolIdentity("default", () -> "");
        try (NodeInProcess node = NodeInProcess.start(environment).awaitServing();
                RaftConsensus member = new RaftConsensus(other, pool)) {
            assertThat(node).isNotNull();
            Messenger messenger = member.messenger();
            byte[] write = ByteBuffer.allocate(5 + newerCommand().length)
                    .put(WRITE)
                    .putInt(0)
                    .put(newerCommand())
                    .array();
            byte[] response = send(messenger, address, write);
            assertThat(response[0]).isEqualTo((byte) (0x40 | REJECTED));
            assertThat(new String(response, StandardCharsets.UTF_8)).endsWith("unreadable: command of unknown kind 77");
            assertThatThrownBy(() -> send(messenger, address, new byte[] {99}))
                    .hasMessageContaining("unknown kind of message 99");
            await().atMost(Duration.ofSeconds(30))
                    .until(() ->
                            new JsonObject(new Client(address).admin("GET", "/v1/status", "")).getBoolean("ready"));
        }
    }

    private static byte[] send(Messenger messenger, String address, byte[] message) {
        return messenger
                .send(address + ":8010", message, Duration.ofSeconds(5))
                .toCompletableFuture()
                .join();
    }
}
