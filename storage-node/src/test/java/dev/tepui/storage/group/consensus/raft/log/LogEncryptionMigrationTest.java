package dev.tepui.storage.group.consensus.raft.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolSecret;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@IntegrationTest
class LogEncryptionMigrationTest {
    private static final String MARKER = "confidential-payload ";
    private static final long ENTRIES = 300;

    @TempDir
    Path root;

    private KeyRing ring() {
        KeyRing ring = KeyRing.open(
                        root.resolve("keys"),
                        new PoolSecret(root.resolve("secret")).with(1).directory())
                .orElseThrow();
        return ring;
    }

    private Path directory() {
        return root.resolve("raft").resolve("log");
    }

    @Test
    void shouldHaveNoPlainEntryInAnyFile() throws IOException {
        try (LogStore store = LogStore.open(directory(), SyncedPositions.currentBootId(), ring())) {
            append(log(store, 1), 1, 1, ENTRIES);
            assertHolds(log(store, 1), 1, ENTRIES);
        }
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("raft"))).isEmpty();
        try (LogStore store = LogStore.open(directory(), SyncedPositions.currentBootId(), ring())) {
            assertHolds(log(store, 1), 1, ENTRIES);
        }
    }

    @Test
    void shouldEncryptExistingEntries() throws IOException {
        try (LogStore store = LogStore.open(directory(), SyncedPositions.currentBootId(), null)) {
            append(log(store, -1), 1, 1, ENTRIES);
            append(log(store, 2), 1, 1, ENTRIES);
        }
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("raft"))).isNotEmpty();
        try (LogStore store = LogStore.open(directory(), SyncedPositions.currentBootId(), ring())) {
            assertThat(new LogEncryptionMigration(store, ring()).encryptMore(5_000))
                    .isTrue();
            append(log(store, 2), 1, ENTRIES + 1, ENTRIES + 5);
        }
        // The process restarts midway.
        KeyRing ring = ring();
        try (LogStore store = LogStore.open(directory(), SyncedPositions.currentBootId(), ring)) {
            LogEncryptionMigration log = new LogEncryptionMigration(store, ring);
            while (log.encryptMore(5_000)) {
                assertThat(log.encryptedShare()).isZero();
            }
            assertThat(log.encryptedShare()).isOne();
            assertHolds(log(store, -1), 1, ENTRIES);
            assertHolds(log(store, 2), 1, ENTRIES + 5);
        }
        assertThat(PoolSecret.filesWith(MARKER, root.resolve("raft"))).isEmpty();
        assertThat(LogStore.open(directory(), SyncedPositions.currentBootId(), ring())
                        .lost())
                .isEmpty();
    }

    /** A new leader may replace entries at any time, and replaced entries must not reappear. */
    @Test
    void shouldNotResurrectConcurrentlyReplacedEntries() throws Exception {
        try (LogStore store = LogStore.open(directory(), SyncedPositions.currentBootId(), null)) {
            append(log(store, 1), 1, 1, ENTRIES);
        }
        KeyRing ring = ring();
        try (LogStore store = LogStore.open(directory(), SyncedPositions.currentBootId(), ring)) {
            AtomicBoolean done = new AtomicBoolean();
            GroupLogStorage log = log(store, 1);
            CompletableFuture<Long> leaders = CompletableFuture.supplyAsync(() -> {
                long term = 1;
                while (!done.get()) {
                    long kept = ENTRIES - ++term % 50;
                    log.truncateSuffix(kept);
                    append(log, term, kept + 1, ENTRIES);
                    for (long index = kept + 1; index <= ENTRIES; index++) {
                        assertThat(log.getEntry(index).getId().getTerm()).isEqualTo(term);
                    }
                }
                return term;
            });
            LogEncryptionMigration files = new LogEncryptionMigration(store, ring);
            while (files.encryptMore(500)) {
                assertThat(leaders).isNotCompletedExceptionally();
            }
            done.set(true);
            assertThat(leaders.get()).isGreaterThan(1);
            assertHolds(log, 1, ENTRIES);
        }
    }

    private static GroupLogStorage log(LogStore store, int group) {
        LogStorageOptions options = new LogStorageOptions();
        options.setGroupId(PeerIds.groupName(group));
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        GroupLogStorage log = new GroupLogStorage(store, group);
        assertThat(log.init(options)).isTrue();
        return log;
    }

    private static void append(GroupLogStorage log, long term, long from, long to) {
        List<LogEntry> entries = LongStream.rangeClosed(from, to)
                .mapToObj(index -> {
                    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
                    entry.setId(new LogId(index, term));
                    entry.setData(ByteBuffer.wrap(text(index).getBytes(UTF_8)));
                    return entry;
                })
                .toList();
        assertThat(log.appendEntries(entries)).isEqualTo(entries.size());
    }

    /** Short entries are stored inline, and long ones in blob files. */
    private static String text(long index) {
        return MARKER + index + (index % 3 == 0 ? "" : " long".repeat(20));
    }

    private static void assertHolds(GroupLogStorage log, long from, long to) {
        assertThat(log.getLastLogIndex()).isEqualTo(to);
        for (long index = from; index <= to; index++) {
            assertThat(UTF_8.decode(log.getEntry(index).getData()).toString()).isEqualTo(text(index));
        }
    }
}
