package dev.tepui.storage.pool.member.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.pool.member.membership.DataDirectoryException.Kind;
import dev.tepui.storage.pool.member.membership.NodeRecord.Origin;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class NodeDirectoryTest {
    @TempDir
    Path root;

    private NodeDirectory open() {
        return NodeDirectory.open(root, "default", "default-a-0");
    }

    private Kind rejection(String pool, String node) {
        try (NodeDirectory opened = NodeDirectory.open(root, pool, node)) {
            throw new AssertionError("opened " + opened.node());
        } catch (DataDirectoryException rejected) {
            assertThat(rejected.getMessage()).isNotBlank();
            return rejected.kind();
        }
    }

    @Test
    void shouldRememberWhatWasSaved() throws IOException {
        try (NodeDirectory directory = open()) {
            assertThat(directory.node().formed()).isFalse();
            directory.save(directory
                    .node()
                    .formedAs("uid-1", Origin.REJOINED, Set.of())
                    .withJoined(Set.of(-1, 4))
                    .withArriving(7)
                    .withGroups(5));
            Files.createDirectories(directory.store());
            Files.createDirectories(directory.raft());
        }
        try (NodeDirectory directory = open()) {
            assertThat(directory.node())
                    .isEqualTo(new NodeRecord(
                            "default", "default-a-0", "uid-1", Origin.REJOINED, Set.of(), Set.of(7), Set.of(-1, 4), 5));
            assertThat(directory.groups(12)).isEqualTo(5);
        }
    }

    /** Network threads read the record, with heartbeats queued behind them, and a disk can be slow. */
    @Test
    void shouldReturnTheRecordWithoutBlockingDuringASave() {
        try (NodeDirectory directory = open()) {
            synchronized (directory) { // Hold the lock, as save does until the record is on disk.
                assertThat(CompletableFuture.supplyAsync(directory::node)).succeedsWithin(Duration.ofSeconds(20));
            }
        }
    }

    /** The first version derived its bootstrapped groups from the configuration, so that is consulted once more. */
    @Test
    void shouldReadWhatTheFirstVersionWrote() throws IOException {
        String text = "tepui-node 1\npool default\nnode default-a-0\npoolId uid-1\norigin FORMED\njoined -1,0\n";
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        NodeRecord old = NodeRecord.decode(text + "crc32c %08x\n".formatted(crc.getValue()));

        assertThat(old.bootstrap()).isNull();
        assertThat(old.groups()).isZero();
        assertThat(old.withBootstrap(Set.of(-1, 0, 2)).bootstrap()).containsExactly(2);
    }

    /** If the process was killed, the catalogue may not have the count yet when the groups start. */
    @Test
    void shouldInferTheGroupCountOfAPoolFromAnEarlierVersion() {
        try (NodeDirectory directory = open()) {
            assertThat(directory.groups(3)).isEqualTo(3);

            directory.save(directory.node().formedAs("uid-1", Origin.FORMED, Set.of(-1, 0, 1, 2)));
            assertThat(directory.groups(3)).isEqualTo(3);

            directory.save(directory.node().withJoined(Set.of(-1, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)));
            assertThat(directory.groups(3)).isEqualTo(12);
            assertThat(directory.groups(24)).isEqualTo(24);
        }
    }

    @Test
    void shouldRejectADirectoryOfAnotherNodeOrPool() {
        open().close();

        assertThat(rejection("default", "default-b-0")).isEqualTo(Kind.FOREIGN);
        assertThat(rejection("other", "default-a-0")).isEqualTo(Kind.FOREIGN);
    }

    @Test
    void shouldRejectANewerFormat() throws IOException {
        Files.writeString(root.resolve("node"), "tepui-node 2\nanything\n");

        assertThat(rejection("default", "default-a-0")).isEqualTo(Kind.FOREIGN);
    }

    @Test
    void shouldRejectADirectoryThatIsInUse() {
        try (NodeDirectory held = open()) {
            assertThat(held.node()).isNotNull();
            assertThat(rejection("default", "default-a-0")).isEqualTo(Kind.LOCKED);
        }
        open().close();
    }

    @Test
    void shouldRejectDataWithoutANodeFileAndANodeFileWithoutItsData() throws IOException {
        Files.createDirectories(root.resolve("raft"));
        assertThat(rejection("default", "default-a-0")).isEqualTo(Kind.DAMAGED);
        Files.delete(root.resolve("raft"));

        try (NodeDirectory directory = open()) {
            directory.save(directory
                    .node()
                    .formedAs("uid-1", Origin.FORMED, Set.of(0, 1))
                    .withJoined(Set.of(0)));
        }
        assertThat(rejection("default", "default-a-0")).isEqualTo(Kind.DAMAGED);
    }

    @Test
    void shouldRejectAPathThatCannotBeWritten() throws IOException {
        Path file = Files.writeString(root.resolve("file"), "");

        assertThatThrownBy(() -> NodeDirectory.open(file.resolve("below"), "p", "n"))
                .isInstanceOfSatisfying(
                        DataDirectoryException.class, e -> assertThat(e.kind()).isEqualTo(Kind.UNUSABLE));
    }

    /** However the file is corrupted, it either reads as before or is rejected. It never yields a different value. */
    @Test
    void shouldDetectEveryDamagedByte() {
        NodeRecord record = new NodeRecord(
                "default", "default-a-0", "uid-1", Origin.FORMED, Set.of(1, 2), Set.of(3), Set.of(-1, 0), 4);
        String text = record.encode();
        Random random = new Random(42);
        for (int i = 0; i < 2_000; i++) {
            StringBuilder damaged = new StringBuilder(text);
            if (random.nextBoolean()) {
                damaged.setCharAt(random.nextInt(text.length()), (char) (32 + random.nextInt(90)));
            } else {
                damaged.setLength(random.nextInt(text.length()));
            }
            try {
                assertThat(NodeRecord.decode(damaged.toString())).isEqualTo(record);
            } catch (DataDirectoryException rejected) {
                assertThat(rejected.kind()).isIn(Kind.DAMAGED, Kind.FOREIGN);
            }
        }
    }
}
