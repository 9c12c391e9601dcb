package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.RandomCases;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.group.store.DamagedFiles;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksIterator;

/**
 * Tests log files as crashes and bad disks leave them: truncated, with unwritten pages, or with flipped bits. Either
 * all acknowledged data is present, or the log reports the groups that have lost some. {@code -Ddamages=10000} runs
 * longer.
 */
@Independent
@Timeout(600)
@IntegrationTest
public class DamagedLogTest {
    private static final int DAMAGES = Integer.getInteger("damages", RandomCases.of(60));
    private static final int WRITES = 80;
    private static final int PAGE = 4096;
    private static final int BLOCK = 32_768;
    private static final UUID BOOT = new UUID(1, 1);
    private static final UUID NEXT_BOOT = new UUID(2, 2);

    /**
     * The disk state after a write.
     *
     * @param content the expected content, by group and key
     * @param noted the content of the file SYNCED
     */
    private record PointInTime(
            int group, Path file, long end, TreeMap<Integer, TreeMap<String, String>> content, byte[] noted) {}

    @TempDir
    Path directory;

    private final long seed = Seed.of(DamagedLogTest.class);
    private final Random random = new Random(seed);
    private final List<PointInTime> moments = new ArrayList<>();
    private final Path crashed = Path.of("crashed");
    private int copies;

    /** Writes for several groups in turn, across two RocksDB log files. The last write is in flight at the crash. */
    @BeforeEach
    void writeAndCrash() throws Exception {
        Path log = directory.resolve("log");
        TreeMap<Integer, TreeMap<String, String>> content = new TreeMap<>();
        LogStore store = LogStore.open(log, BOOT, null);
        for (int i = 0; i < WRITES; i++) {
            if (i == WRITES / 3) {
                flush(store, true);
            } else if (i == 2 * WRITES / 3) {
                store.call(db -> {
                    db.pauseBackgroundWork();
                    return null;
                });
                flush(store, false);
            }
            int group = random.nextInt(5) - 1;
            change(store, group, i);
            content.put(group, dump(store, group));
            Path file = newest(log);
            moments.add(new PointInTime(
                    group,
                    file,
                    DamagedFiles.endOfData(file),
                    new TreeMap<>(content),
                    Files.readAllBytes(log.resolve("SYNCED"))));
        }
        copy(log, directory.resolve(crashed));
        store.call(db -> {
            db.continueBackgroundWork();
            return null;
        });
        store.close();
    }

    private static void flush(LogStore store, boolean wait) {
        store.callFlushing(db -> {
            try (FlushOptions options = new FlushOptions().setWaitForFlush(wait).setAllowWriteStall(true)) {
                db.flush(options, List.of(store.family(LogStore.Part.ENTRIES), store.family(LogStore.Part.META)));
                return null;
            }
        });
    }

    private void change(LogStore store, int group, int number) {
        byte[] value = new byte[1 + random.nextInt(random.nextInt(8) == 0 ? 60_000 : 2_000)];
        random.nextBytes(value);
        // A zero would look like padding.
        value[value.length - 1] |= 1;
        if (random.nextInt(4) == 0) {
            store.write(
                    group,
                    batch -> batch.put(store.family(LogStore.Part.META), LogStore.metaKey(group, "vote"), value));
        } else {
            store.write(
                    group,
                    number,
                    batch -> batch.put(store.family(LogStore.Part.ENTRIES), LogStore.entryKey(group, number), value));
        }
    }

    /** A power failure during the last write loses nothing, because that write was never acknowledged. */
    @Test
    void shouldKeepSyncedDataDespiteDamageAfterIt() throws IOException {
        for (int i = 0; i < DAMAGES; i++) {
            PointInTime synced = moments.get(WRITES - 2);
            PointInTime inFlight = moments.getLast();
            boolean powerFailed = random.nextBoolean();
            int noted = powerFailed ? WRITES - 2 - random.nextInt(10) : WRITES - 2;
            Path copy = copyCrashed(noted);
            long at = synced.end() + random.nextLong(inFlight.end() - synced.end());
            String what = damage(copy.resolve(synced.file().getFileName()), at, synced.end());
            try (LogStore store = LogStore.open(copy, powerFailed ? NEXT_BOOT : BOOT, null)) {
                assertThat(store.lost()).as(what).isEmpty();
                for (int group : synced.content().keySet()) {
                    assertThat(dump(store, group))
                            .as("%s, group %d", what, group)
                            .isIn(
                                    synced.content().get(group),
                                    inFlight.content().get(group));
                }
            }
        }
    }

    /** If a disk loses or corrupts data, the log reports the affected groups, and the others are complete. */
    @Test
    void shouldReportTheGroupsThatLostSyncedData() throws IOException {
        for (int i = 0; i < DAMAGES; i++) {
            PointInTime synced = moments.get(WRITES - 2);
            boolean powerFailed = random.nextBoolean();
            int noted = powerFailed ? WRITES - 2 - random.nextInt(10) : WRITES - 2;
            Path copy = copyCrashed(noted);
            int hit = WRITES / 3 + random.nextInt(noted - WRITES / 3 + 1);
            PointInTime before = moments.get(hit - 1);
            PointInTime damaged = moments.get(hit);
            long from = before.file().equals(damaged.file()) ? before.end() : 0;
            String what = damage(
                    copy.resolve(damaged.file().getFileName()), from + random.nextLong(damaged.end() - from), from);
            Set<Integer> behind = new TreeSet<>();
            moments.subList(hit, WRITES - 1).forEach(moment -> behind.add(moment.group()));
            Set<Integer> lost;
            try (LogStore store = LogStore.open(copy, powerFailed ? NEXT_BOOT : BOOT, null)) {
                lost = store.lost();
                assertThat(store.lost()).as(what).containsAll(behind);
                if (!powerFailed) {
                    assertThat(store.lost()).as(what).hasSameElementsAs(behind);
                }
                for (int group : synced.content().keySet()) {
                    if (!store.lost().contains(group)) {
                        assertThat(dump(store, group))
                                .as(what)
                                .isEqualTo(synced.content().get(group));
                    }
                }
            }
            assertThat(copy.resolveSibling("log-damaged")).as(what).isNotEmptyDirectory();
            assertStaysLost(copy, lost, what);
        }
    }

    /**
     * A member may be temporarily downgraded to the previous version, which records no positions. RocksDB joins the
     * remainder of a multi-block write with the next write, as it does for the last, unacknowledged one.
     */
    @Test
    void shouldReportLostDataThatAnotherVersionWrote() throws IOException {
        for (int hit = WRITES / 3 + 2; hit < WRITES / 2; hit++) {
            PointInTime damaged = moments.get(hit);
            if (moments.get(hit - 1).end() / BLOCK != (damaged.end() - 1) / BLOCK) {
                continue;
            }
            Path copy = copyCrashed(WRITES / 3);
            flip(copy.resolve(damaged.file().getFileName()), damaged.end() - 1);
            try (LogStore store = LogStore.open(copy, BOOT, null)) {
                assertThat(store.lost()).as("seed %d: write %d", seed, hit).contains(damaged.group());
            }
        }
    }

    private void flip(Path path, long at) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            flip(file, at);
        }
    }

    private void flip(RandomAccessFile file, long at) throws IOException {
        file.seek(at);
        int old = file.read();
        file.seek(at);
        file.write(old ^ 1 << random.nextInt(8));
    }

    /**
     * A group stays marked as lost until it is removed, even after another power failure, and no other group is
     * affected.
     */
    private void assertStaysLost(Path copy, Set<Integer> lost, String what) throws IOException {
        Path again = copy.resolveSibling("again");
        int first = lost.iterator().next();
        try (LogStore store = LogStore.open(copy, NEXT_BOOT, null)) {
            assertThat(store.lost()).as(what).isEqualTo(lost);
            copy(copy, again);
            store.deleteGroup(first);
            assertThat(store.lost()).as(what).doesNotContain(first);
        }
        try (LogStore store = LogStore.open(again, BOOT, null)) {
            assertThat(store.lost()).as(what).isEqualTo(lost);
        }
    }

    /** Past {@code behind}, changes only what an unwritten page, a truncation or a bit flip would change. */
    private String damage(Path path, long at, long behind) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            long page = Math.max(behind, at / PAGE * PAGE);
            String what;
            switch (random.nextInt(4)) {
                case 0 -> {
                    what = "cut";
                    file.setLength(at);
                }
                case 1 -> {
                    what = "page zeroed";
                    zero(file, page, Math.min(file.length(), at / PAGE * PAGE + PAGE));
                }
                case 2 -> {
                    what = "zeroed to the end";
                    zero(file, page, file.length());
                }
                default -> {
                    what = "bit flipped";
                    flip(file, at);
                }
            }
            return "seed %d: %s at %d of %s".formatted(seed, what, at, path);
        }
    }

    private static void zero(RandomAccessFile file, long from, long to) throws IOException {
        file.seek(from);
        file.write(new byte[(int) (to - from)]);
    }

    private Path copyCrashed(int noted) throws IOException {
        Path copy = directory.resolve("copy-" + copies++).resolve("log");
        DirectoryTrees.delete(directory.resolve("copy-" + (copies - 2)));
        copy(directory.resolve(crashed), copy);
        Files.write(copy.resolve("SYNCED"), moments.get(noted).noted());
        return copy;
    }

    public static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    public static Path newest(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .toList()
                    .getLast();
        }
    }

    private static TreeMap<String, String> dump(LogStore store, int group) {
        TreeMap<String, String> content = new TreeMap<>();
        for (LogStore.Part part : LogStore.Part.values()) {
            store.call(db -> {
                try (RocksIterator entries = db.newIterator(store.family(part))) {
                    byte[] start = ByteBuffer.allocate(4)
                            .putInt(group ^ Integer.MIN_VALUE)
                            .array();
                    for (entries.seek(start); entries.isValid(); entries.next()) {
                        if (LogStore.group(entries.key()) != group) {
                            break;
                        }
                        content.put(
                                part + HexFormat.of().formatHex(entries.key()),
                                entries.value().length + ":" + java.util.Arrays.hashCode(entries.value()));
                    }
                    entries.status();
                    return null;
                }
            });
        }
        return content;
    }
}
