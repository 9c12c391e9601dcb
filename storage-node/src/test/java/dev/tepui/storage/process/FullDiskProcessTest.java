package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a node whose disk fills up. It first rejects new data. If that does not help, it reports the failure,
 * acknowledges nothing that it cannot persist, and recovers when space is freed.
 */
@SystemTest
@Timeout(240)
@IntegrationTest
class FullDiskProcessTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int WRITERS = 4;
    private static final long RESERVE_BYTES = 64 << 20;

    private static final String FILLING = "x".repeat(200_000);

    @TempDir
    Path root;

    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final Set<String> problems = new ConcurrentSkipListSet<>();
    private final AtomicInteger failures = new AtomicInteger();
    private SmallDisk disk;
    private NodeProcess node;

    @BeforeEach
    void mount() throws Exception {
        disk = SmallDisk.mount(root.resolve("disk"), 64);
        node = new NodeProcess(root, "a-0", new LoopbackNetwork().address(1))
                .with("TEPUI_DATA_DIR", disk.root.resolve("data").toString());
    }

    @AfterEach
    void stop() throws Exception {
        if (node != null) {
            node.close();
        }
        if (disk != null) {
            disk.close();
        }
    }

    private void startAndAwaitReady() {
        node.start();
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(50))
                .failFast(node.log(), () -> !node.isAlive())
                .until(node::isReady);
    }

    /** Writes an item and records it in the ledger if it is acknowledged. */
    private boolean write(String id, String value) {
        try {
            JsonObject response = node.api("PutItem", NodeProcessTest.put("orders", id, value));
            if (response.getInteger("status") == 200) {
                acknowledged.put(id, value);
                return true;
            }
            problems.add(response.getInteger("status") + " "
                    + response.getString("__type", "").replaceAll(".*#", ""));
        } catch (IOException noResponse) {
            problems.add("no response: " + noResponse);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        failures.incrementAndGet();
        return false;
    }

    /** Runs several writers. Each writes new items until it reaches the given number of failures or attempts. */
    private void writeUntil(int writers, String prefix, String filling, int failuresOfEach, int itemsOfEach)
            throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(writers)) {
            for (int writer = 0; writer < writers; writer++) {
                String begin = prefix + writer + "-";
                threads.submit(() -> {
                    int failed = 0;
                    for (int i = 0; failed < failuresOfEach && i < itemsOfEach; i++) {
                        String id = begin + i;
                        failed += write(id, id + filling) ? 0 : 1;
                    }
                });
            }
        }
    }

    private void createTable() throws Exception {
        assertThat(node.api("CreateTable", NodeProcessTest.table("orders")).getInteger("status"))
                .isEqualTo(200);
    }

    private void assertHoldsEverythingAcknowledged() throws Exception {
        Set<String> wrong = new TreeSet<>();
        for (Map.Entry<String, String> entry : acknowledged.entrySet()) {
            JsonObject response = node.api("GetItem", NodeProcessTest.get("orders", entry.getKey(), true));
            if (!entry.getValue().equals(NodeProcessTest.value(response))) {
                wrong.add(entry.getKey() + " " + response.getInteger("status"));
            }
        }
        assertThat(wrong).as("acknowledged but not there").isEmpty();
    }

    private void startUnprotected() {
        node.with("TEPUI_DISK_RESERVE_BYTES", "0");
        startAndAwaitReady();
    }

    private boolean deleteAll(Collection<String> ids) throws Exception {
        boolean all = true;
        for (String id : ids) {
            JsonObject request = new JsonObject()
                    .put("TableName", "orders")
                    .put("Key", NodeProcessTest.get("orders", id, false).getJsonObject("Key"));
            all &= node.api("DeleteItem", request).getInteger("status") == 200;
        }
        return all;
    }

    @Test
    void shouldRejectDataWhileTheDiskIsAlmostFullUntilATableIsDeleted() throws Exception {
        disk.resize(256);
        node.with("TEPUI_DISK_RESERVE_BYTES", String.valueOf(RESERVE_BYTES));
        startAndAwaitReady();
        createTable();
        writeUntil(WRITERS, "k", "", 1, 16);
        createLargeTable();

        // The Raft log releases its space first, and the filler takes that too.
        await().atMost(PATIENCE).until(() -> {
            boolean purged = raftLogBytes() < 4 << 20;
            disk.fillDownTo(RESERVE_BYTES - (4 << 20));
            return purged && !write("one-more", "x");
        });

        assertThat(problems).containsExactly("500 InternalServerError");
        assertThat(node.api("PutItem", NodeProcessTest.put("orders", "one-more", "x"))
                        .getString("message"))
                .startsWith("The storage of the table is almost full");
        assertThat(node.isReady()).as(node.log()).isTrue();
        assertHoldsEverythingAcknowledged();
        Set<String> deleted =
                Set.copyOf(acknowledged.keySet().stream().limit(10).toList());
        assertThat(deleteAll(deleted)).isTrue();
        acknowledged.keySet().removeAll(deleted);

        assertThat(node.api("DeleteTable", new JsonObject().put("TableName", "large"))
                        .getInteger("status"))
                .isEqualTo(200);

        await().atMost(PATIENCE).until(() -> write("again", "x"));
        assertThat(node.isReady()).isTrue();
        assertHoldsEverythingAcknowledged();
        assertThat(node.log()).doesNotContain("failed unexpectedly");
    }

    /** Takes about 40 MiB. */
    private void createLargeTable() throws Exception {
        assertThat(node.api("CreateTable", NodeProcessTest.table("large")).getInteger("status"))
                .isEqualTo(200);
        Random incompressible = new Random(1);
        byte[] value = new byte[240_000];
        for (int i = 0; i < 128; i++) {
            incompressible.nextBytes(value);
            JsonObject put =
                    NodeProcessTest.put("large", "k" + i, Base64.getEncoder().encodeToString(value));
            assertThat(node.api("PutItem", put).getInteger("status")).isEqualTo(200);
        }
    }

    private long raftLogBytes() {
        File[] files = disk.root.resolve("data/raft/log").toFile().listFiles();
        return Arrays.stream(files).mapToLong(File::length).sum();
    }

    @Test
    void shouldFailWritesButLoseNoneWhenTheDiskBecomesFull() throws Exception {
        startUnprotected();
        createTable();
        writeUntil(WRITERS, "k", FILLING, 2, 1_000);
        System.out.printf("full disk: %d acknowledged, %d failed: %s%n", acknowledged.size(), failures.get(), problems);

        assertThat(acknowledged).isNotEmpty();
        assertThat(failures.get()).isEqualTo(WRITERS * 2);
        // Failed replicas do not recover, so the process exits and its pod restarts it.
        assertThat(problems).as(node.log()).allMatch(problem -> problem.matches("50[03] \\w+|no response: .*"));
        assertThat(node.exitCode()).as(node.log()).isEqualTo(70);
        assertThat(node.log()).containsPattern("a restart is required reason=group \\d+ has failed");

        // First a few pages, then enough space for one database but not for the replay of the other.
        for (long spare : new long[] {16 << 10, 1 << 20}) {
            disk.fillUpTo(spare);
            assertThat(node.start().exitCode())
                    .as(spare + " bytes free: " + node.log())
                    .isEqualTo(73);
        }
        assertThat(node.log()).contains("cannot start").containsPattern("No space left on device|disk is full");

        disk.free();
        disk.resize(512);
        startAndAwaitReady();
        assertHoldsEverythingAcknowledged();
        failures.set(0);
        writeUntil(WRITERS, "after", "", 1, 16);
        assertThat(failures.get()).as(problems::toString).isZero();
        assertThat(node.terminate()).as(node.log()).isZero();
        startAndAwaitReady();
        assertHoldsEverythingAcknowledged();
    }

    /** Groups that did not write meanwhile keep running, and the writes that they acknowledge must survive too. */
    @Test
    void shouldLoseNothingWhenSpaceIsFreedWhileTheNodeRuns() throws Exception {
        startUnprotected();
        createTable();
        writeUntil(1, "k", FILLING, 1, 1_000);
        int before = acknowledged.size();
        disk.resize(512);
        // The log detects the free space a few seconds later; a group that writes before that fails too.
        writeUntil(1, "soon", "", 1, 50);
        writeUntil(WRITERS, "after", "", 1, 50);
        System.out.printf(
                "full disk, then room: %d acknowledged, then %d more%n", before, acknowledged.size() - before);
        node.kill();

        startAndAwaitReady();
        assertHoldsEverythingAcknowledged();
    }
}
