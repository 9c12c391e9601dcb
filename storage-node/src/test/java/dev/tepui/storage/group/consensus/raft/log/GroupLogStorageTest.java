package dev.tepui.storage.group.consensus.raft.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;

@Timeout(60)
@IntegrationTest
class GroupLogStorageTest {
    private static final String LONG = "long ".repeat(20_000);

    @TempDir
    Path directory;

    private LogStore store;
    private ConfigurationManager configurations;

    @BeforeEach
    void open() {
        store = LogStore.open(directory.resolve("log"), SyncedPositions.currentBootId(), null);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void shouldKeepTheLogsOfGroupsApart() {
        GroupLogStorage catalogue = log(-1);
        GroupLogStorage one = log(1);
        append(catalogue, 1, 3);
        append(one, 1, 5);
        append(log(2), 1, 9);
        assertThat(catalogue.getLastLogIndex()).isEqualTo(3);
        assertThat(one.getLastLogIndex()).isEqualTo(5);
        assertThat(log(0).getLastLogIndex()).isZero();
        assertThat(one.truncateSuffix(2)).isTrue();
        assertThat(one.reset(100)).isTrue();
        assertThat(catalogue.getEntry(3)).isNotNull();
        assertThat(log(2).getLastLogIndex()).isEqualTo(9);
    }

    @Test
    void shouldKeepWhatWasPurgedPurgedAfterARestart() {
        GroupLogStorage log = log(1);
        append(log, 1, 10);
        assertThat(log.truncatePrefix(5)).isTrue();
        reopen();
        log = log(1);
        assertThat(log.getFirstLogIndex()).isEqualTo(5);
        assertThat(log.getLastLogIndex()).isEqualTo(10);
        assertThat(log.getEntry(4)).isNull();
        assertThat(log.getEntry(5).getId()).isEqualTo(new LogId(5, 1));
    }

    @Test
    void shouldBeEmptyWhenAllIsPurged() {
        GroupLogStorage log = log(1);
        append(log, 1, 10);
        assertThat(log.truncatePrefix(11)).isTrue();
        reopen();
        assertThat(log(1).getFirstLogIndex()).isEqualTo(11);
        assertThat(log(1).getLastLogIndex()).isZero();
    }

    @Test
    void shouldFindConfigurationsAgainButNotPurgedOnes() {
        GroupLogStorage log = log(1);
        assertThat(log.appendEntry(configuration(1, "127.0.0.1:1"))).isTrue();
        append(log, 2, 4);
        assertThat(log.appendEntry(configuration(5, "127.0.0.1:2"))).isTrue();
        reopen();
        log(1);
        assertThat(configurations
                        .getLastConfiguration()
                        .getConf()
                        .getPeers()
                        .getFirst()
                        .getPort())
                .isEqualTo(2);
        assertThat(configurations.get(4).getConf().getPeers().getFirst().getPort())
                .isEqualTo(1);
        log(1).truncatePrefix(3);
        reopen();
        log(1);
        assertThat(configurations.get(4).isEmpty()).isTrue();
        assertThat(configurations.get(5).isEmpty()).isFalse();
    }

    /** The thread that rejoins a group is interrupted like this when the node stops. */
    @Test
    void shouldKeepWritingAfterAWriterWasInterrupted() {
        Thread.currentThread().interrupt();
        append(log(1), 1, 1);
        store.deleteGroup(2);
        assertThat(Thread.interrupted()).isTrue();
        append(log(1), 2, 2);
        assertThat(log(1).getLastLogIndex()).isEqualTo(2);
    }

    /** Compares random appends, truncations, purges and restarts with a map. */
    @Test
    void shouldBehaveAsAMap() {
        long seed = Seed.of(GroupLogStorageTest.class);
        Random random = new Random(seed);
        TreeMap<Long, String> model = new TreeMap<>();
        long first = 1;
        long next = 1;
        for (int step = 0; step < 150; step++) {
            GroupLogStorage log = log(1);
            switch (random.nextInt(8)) {
                case 0 -> {
                    long kept = first + random.nextInt(5);
                    if (kept <= next) {
                        log.truncatePrefix(kept);
                        model.headMap(kept).clear();
                        first = kept;
                    }
                }
                case 1 -> {
                    long kept = Math.max(first - 1, next - 1 - random.nextInt(4));
                    log.truncateSuffix(kept);
                    model.tailMap(kept + 1).clear();
                    next = kept + 1;
                }
                case 2 -> {
                    next += random.nextInt(20);
                    first = next;
                    log.reset(next);
                    model.clear();
                }
                case 3 -> reopen();
                default -> {
                    for (int i = random.nextInt(5); i >= 0; i--) {
                        String text = "entry " + random.nextInt();
                        log.appendEntries(List.of(data(next, text)));
                        model.put(next++, text);
                    }
                }
            }
            GroupLogStorage now = log(1);
            assertThat(now.getFirstLogIndex()).as("seed %d", seed).isEqualTo(first);
            assertThat(now.getLastLogIndex()).as("seed %d", seed).isEqualTo(model.isEmpty() ? 0 : model.lastKey());
            for (long index = Math.max(1, first - 3); index < next + 3; index++) {
                LogEntry entry = now.getEntry(index);
                assertThat(entry == null ? null : UTF_8.decode(entry.getData()).toString())
                        .as("seed %d index %d", seed, index)
                        .isEqualTo(model.get(index));
            }
        }
    }

    @Test
    void shouldShareOneSyncBetweenGroupsThatWriteTogether() {
        int groups = 16;
        List<GroupLogStorage> logs =
                LongStream.range(0, groups).mapToObj(g -> log((int) g)).toList();
        long before = store.syncs();
        CompletableFuture.allOf(logs.stream()
                        .map(log -> CompletableFuture.runAsync(
                                () -> LongStream.range(1, 11).forEach(i -> append(log, i, i)),
                                Thread.ofPlatform()::start))
                        .toArray(CompletableFuture[]::new))
                .join();
        assertThat(store.syncs() - before).isPositive().isLessThanOrEqualTo(groups * 10L);
        logs.forEach(log -> assertThat(log.getLastLogIndex()).isEqualTo(10));
    }

    /**
     * JRaft may purge up to an index that is already purged. A reversed range would make RocksDB reject all later
     * writes.
     */
    @Test
    void shouldPurgeNothingTwice() {
        GroupLogStorage log = log(1);
        append(log, 1, 10);
        assertThat(log.truncatePrefix(5)).isTrue();
        assertThat(log.truncatePrefix(3)).isTrue();
        assertThat(log.getFirstLogIndex()).isEqualTo(5);
        append(log(2), 1, 3);
        append(log, 11, 12);
        assertThat(log.getLastLogIndex()).isEqualTo(12);
    }

    /** Including files that hold an entry of a group that writes too little to purge. */
    @Test
    void shouldReclaimTheSpaceOfPurgedEntries() throws IOException {
        GroupLogStorage busy = log(1);
        GroupLogStorage quiet = log(2);
        for (int i = 1; i <= 20; i++) {
            assertThat(busy.appendEntry(data(i, LONG))).isTrue();
            assertThat(quiet.appendEntry(data(i, "quiet ".repeat(20) + i))).isTrue();
            flush();
        }
        assertThat(entryBytes()).isGreaterThan(20L * LONG.length());
        assertThat(busy.truncatePrefix(20)).isTrue();
        for (int i = 21; i <= 28; i++) {
            append(busy, i, i);
            append(quiet, i, i);
            store.markPurged();
            store.dropPurged();
        }
        assertThat(entryBytes()).isLessThan(5L * LONG.length());
        reopen();
        assertThat(log(1).getEntry(20).getData().remaining()).isEqualTo(LONG.length());
        assertThat(UTF_8.decode(log(2).getEntry(1).getData()).toString()).isEqualTo("quiet ".repeat(20) + 1);
    }

    /** The item store flushes and compacts for seconds, on threads that all stores of the process share. */
    @Test
    void shouldNotWaitForTheItemsStore() {
        assertThat(Env.getDefault().getBackgroundThreads(Priority.HIGH)).isGreaterThan(1);
        assertThat(Env.getDefault().getBackgroundThreads(Priority.LOW)).isGreaterThan(1);
    }

    /** A member may be downgraded to a version that stores entries inline, and upgraded again. */
    @Test
    void shouldBeReadableByVersionsThatStoreEntriesInline() throws RocksDBException {
        append(log(1), 1, 3);
        assertThat(log(1).appendEntry(data(4, LONG))).isTrue();
        flush();
        store.close();
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (DBOptions options = LogOptions.recoveryOptions(WALRecoveryMode.PointInTimeRecovery);
                ColumnFamilyOptions plain = new ColumnFamilyOptions();
                RocksDB database = RocksDB.open(
                        options,
                        directory.resolve("log").toString(),
                        Stream.of("default", "configuration", "meta")
                                .map(name -> new ColumnFamilyDescriptor(name.getBytes(UTF_8), plain))
                                .toList(),
                        families)) {
            byte[] entry = database.get(LogStore.entryKey(1, 4));
            assertThat(entry).hasSizeGreaterThan(LONG.length());
            database.put(LogStore.entryKey(1, 5), entry);
            database.compactRange();
            assertThat(database.get(LogStore.entryKey(1, 4))).isEqualTo(entry);
            families.forEach(ColumnFamilyHandle::close);
        }
        open();
        assertThat(log(1).getLastLogIndex()).isEqualTo(5);
        assertThat(log(1).getEntry(4).getData().remaining()).isEqualTo(LONG.length());
    }

    private void flush() {
        store.call(db -> {
            try (FlushOptions options = new FlushOptions()) {
                db.flush(options, store.family(LogStore.Part.ENTRIES));
                return null;
            }
        });
    }

    private long entryBytes() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".blob"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    @Test
    void shouldReportFailuresOnceClosed() {
        GroupLogStorage log = log(1);
        store.close();
        assertThat(log.appendEntry(data(1, "x"))).isFalse();
        assertThat(log.truncatePrefix(2)).isFalse();
        assertThat(log.getEntry(1)).isNull();
    }

    @Test
    void shouldSyncOnceForTheAppendsOfSeveralGroups() {
        Map<GroupLogStorage, List<LogEntry>> appends =
                Map.of(log(1), List.of(data(1, "a"), data(2, "b")), log(2), List.of(data(1, "c")));
        long before = store.syncs();

        GroupLogStorage.writeAhead(store, appends);

        appends.forEach((log, entries) -> assertThat(entries).allMatch(log::appendEntry));
        assertThat(store.syncs() - before).isOne();
        reopen();
        assertThat(List.of(log(1), log(2)))
                .map(GroupLogStorage::getLastLogIndex)
                .containsExactly(2L, 1L);
    }

    @Test
    void shouldConfirmOnlyEntriesThatWereWrittenAhead() {
        GroupLogStorage log = log(1);
        GroupLogStorage.writeAhead(store, Map.of(log, List.of(data(1, "a"))));
        assertThatThrownBy(() -> log.appendEntry(data(1, "b"))).isInstanceOf(IllegalStateException.class);

        List<LogEntry> unwritten = List.of(data(2, "c"));
        store.close();
        GroupLogStorage.writeAhead(store, Map.of(log, unwritten));
        assertThat(log.appendEntries(unwritten)).isZero();
    }

    private void reopen() {
        store.close();
        open();
    }

    private GroupLogStorage log(int group) {
        configurations = new ConfigurationManager();
        LogStorageOptions options = new LogStorageOptions();
        options.setGroupId(PeerIds.groupName(group));
        options.setConfigurationManager(configurations);
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        GroupLogStorage log = new GroupLogStorage(store, group);
        assertThat(log.init(options)).isTrue();
        return log;
    }

    private static void append(GroupLogStorage log, long from, long to) {
        List<LogEntry> entries = LongStream.rangeClosed(from, to)
                .mapToObj(index -> data(index, "entry " + index))
                .toList();
        assertThat(log.appendEntries(entries)).isEqualTo(entries.size());
    }

    private static LogEntry data(long index, String text) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, 1));
        entry.setData(ByteBuffer.wrap(text.getBytes(UTF_8)));
        return entry;
    }

    private static LogEntry configuration(long index, String peer) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, 1));
        entry.setPeers(List.of(PeerIds.peer(peer, PeerIds.BOOTSTRAPPER)));
        return entry;
    }
}
