package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.consensus.raft.log.SyncedPositions.Position;
import dev.tepui.storage.group.store.rocksdb.RocksFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a log store has lost synced data. It runs before the store is opened, because opening discards
 * everything after a corruption.
 *
 * <p>A crash leaves a torn tail: arbitrary pages of the last write, which was never acknowledged. That is not data
 * loss. It is data loss if {@link SyncedPositions} records more, or if readable data follows the corruption, because
 * each write is synced before the next one starts. The last sequence number shows the loss, because
 * {@link RocksFiles#exposeDamagedHeaders} ensures that a recovery skips no record.
 */
final class LogInspection {
    private static final Logger LOG = LoggerFactory.getLogger(LogInspection.class);

    /** The readable content: RocksDB's last sequence number and the last index of each group. */
    private record Content(long sequence, Map<Integer, Long> lastIndexes) {}

    private final Path directory;
    private final SyncedPositions synced;

    private LogInspection(Path directory, SyncedPositions synced) {
        this.directory = directory;
        this.synced = synced;
    }

    /** Marks the groups that have lost data, and preserves the damaged files under {@code kept}. */
    static void run(Path directory, SyncedPositions synced, Path kept) throws RocksDBException, IOException {
        new LogInspection(directory, synced).run(kept);
    }

    private void run(Path kept) throws RocksDBException, IOException {
        RocksFiles.exposeDamagedHeaders(directory);
        Content now = read(WALRecoveryMode.PointInTimeRecovery);
        // A higher sequence means that another version, which records no positions, has written, or that this one was
        // just killed.
        boolean complete = synced.complete() && now.sequence() <= synced.sequence();
        Content readable = complete ? now : readPastCorruption(now);
        long sequence = Math.max(synced.sequence(), readable.sequence());
        if (now.sequence() >= sequence) {
            return;
        }
        keepFiles(kept);
        Set<Integer> groups = new TreeSet<>(readable.lastIndexes().keySet());
        synced.positions().forEach(position -> groups.add(position.group()));
        // The node's own record is not Raft state; the node generates a new identity if it is lost.
        groups.remove(StoredIdentities.NODE);
        synced.remove(StoredIdentities.NODE);
        for (int group : groups) {
            Position position = synced.of(group);
            // If the positions may be incomplete, any group may have lost an unrecorded change.
            if (!complete || position == null || position.sequence() > now.sequence()) {
                long had = Math.max(
                        position == null ? 0 : position.lastIndex(),
                        readable.lastIndexes().getOrDefault(group, 0L));
                synced.markLost(group, sequence, had);
                LOG.error(
                        "the Raft log is damaged and has lost durable entries group={} directory={}"
                                + " previousLastIndex={} lastIndex={}",
                        group,
                        directory,
                        had,
                        now.lastIndexes().getOrDefault(group, 0L));
            }
        }
    }

    private Content readPastCorruption(Content now) {
        try {
            return read(WALRecoveryMode.SkipAnyCorruptedRecords);
        } catch (RocksDBException halves) {
            // The last write may also have lost its middle, in which case RocksDB joins the remaining fragments.
            LOG.info(
                    "cannot read the Raft log beyond the damaged record directory={} reason={}",
                    directory,
                    halves.getMessage());
            return now;
        }
    }

    /** Uses hard links, which cost no space while the files are still in use. */
    private void keepFiles(Path kept) throws IOException {
        if (Files.exists(kept)) {
            return;
        }
        Files.createDirectories(kept);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.createLink(kept.resolve(file.getFileName()), file);
            }
        }
    }

    private Content read(WALRecoveryMode mode) throws RocksDBException {
        if (Files.notExists(directory.resolve("CURRENT"))) {
            return new Content(0, Map.of());
        }
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (Options plain = new Options();
                ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
                DBOptions options = LogOptions.recoveryOptions(mode)) {
            // A crash during the very first start may have created only some families.
            for (byte[] name : RocksDB.listColumnFamilies(plain, directory.toString())) {
                families.add(new ColumnFamilyDescriptor(name, familyOptions));
            }
            if (families.isEmpty()) {
                // The listing hides its failure, which opening then reports.
                families.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions));
            }
            try (RocksDB database = RocksDB.openReadOnly(options, directory.toString(), families, handles)) {
                Map<Integer, Long> lastIndexes = lastIndexes(database, handles);
                handles.forEach(ColumnFamilyHandle::close);
                return new Content(database.getLatestSequenceNumber(), lastIndexes);
            }
        }
    }

    /** Every group has a key in the family of votes and identities. */
    private static Map<Integer, Long> lastIndexes(RocksDB database, List<ColumnFamilyHandle> handles)
            throws RocksDBException {
        Map<Integer, Long> result = new TreeMap<>();
        for (ColumnFamilyHandle handle : handles) {
            if (new String(handle.getName(), StandardCharsets.UTF_8).equals("meta")) {
                try (RocksIterator groups = database.newIterator(handle);
                        RocksIterator entries = database.newIterator(handles.getFirst())) {
                    for (groups.seekToFirst(); groups.isValid(); groups.next()) {
                        int group = LogStore.group(groups.key());
                        result.computeIfAbsent(group, ignored -> lastIndex(entries, group));
                    }
                    groups.status();
                    entries.status();
                }
            }
        }
        return result;
    }

    private static long lastIndex(RocksIterator entries, int group) {
        entries.seekForPrev(LogStore.entryKey(group, Long.MAX_VALUE));
        boolean found = entries.isValid() && LogStore.group(entries.key()) == group;
        return found ? ByteBuffer.wrap(entries.key()).getLong(Integer.BYTES) : 0;
    }
}
