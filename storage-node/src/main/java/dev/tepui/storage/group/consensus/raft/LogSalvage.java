package dev.tepui.storage.group.consensus.raft;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a damaged Raft log with a copy of what is readable, before the engine opens it. A group whose votes or
 * unapplied entries are unreadable is marked as lost, and rejoins. The others need nothing from other members.
 *
 * @param applied what the store has durably applied, by group
 */
public record LogSalvage(RaftSettings settings, IntFunction<StateMachine.Position> applied) {

    private static final Logger LOG = LoggerFactory.getLogger(LogSalvage.class);

    /**
     * Moves the damaged log to {@code aside}, and puts the copy in its place. Can be repeated after a crash.
     *
     * @param mayLoseGroups whether other members have the groups
     * @return false if the log is unchanged, because a group would have been lost
     */
    public boolean tryReplace(Path aside, boolean mayLoseGroups) {
        Path log = settings.directory().resolve("log").toAbsolutePath();
        Path copy = log.resolveSibling("log-new");
        try {
            if (Files.exists(log)) {
                DirectoryTrees.delete(copy);
                if (!copy(log, copy) && !mayLoseGroups) {
                    DirectoryTrees.delete(copy);
                    return false;
                }
                DurableFiles.createDirectories(aside);
                DurableFiles.rename(log, aside.resolve("log"));
            }
            if (Files.exists(copy)) {
                DurableFiles.rename(copy, log);
            }
            return true;
        } catch (IOException e) {
            throw new StoreException("cannot copy the Raft log to " + copy + ": " + FailureText.of(e), e, true);
        }
    }

    /** Returns whether every group is complete. */
    private boolean copy(Path log, Path copy) throws IOException {
        UUID boot = SyncedPositions.currentBootId();
        SyncedPositions synced = SyncedPositions.open(log.resolve("SYNCED"), boot);
        synced.closeUnchanged();
        Set<Integer> lost = new TreeSet<>();
        synced.positions().forEach(position -> lost.add(position.group()));
        boolean isReadable = true;
        try (LogStore target = LogStore.open(copy, boot, settings.ring())) {
            try {
                copyGroups(log, synced, target, lost);
            } catch (RocksDBException e) {
                GroupLogCopy.requireDamage(e);
                LOG.error("cannot read the damaged Raft log reason={}", e.getMessage());
                isReadable = false;
            }
            lost.remove(StoredIdentities.NODE);
            for (int group : lost) {
                target.deleteGroup(group);
                target.markLost(group);
            }
        }
        LOG.warn("copied the readable part of the damaged Raft log lostGroups={}", lost);
        return isReadable && lost.isEmpty();
    }

    private void copyGroups(Path log, SyncedPositions synced, LogStore target, Set<Integer> lost)
            throws RocksDBException, IOException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (LogOptions options = new LogOptions();
                RocksDB source = RocksDB.openReadOnly(
                        options.own(LogOptions.recoveryOptions(WALRecoveryMode.PointInTimeRecovery))
                                .setParanoidChecks(false),
                        log.toString(),
                        options.families(),
                        handles)) {
            long sequence = source.getLatestSequenceNumber();
            for (int group : groups(source, handles.getLast())) {
                SyncedPositions.Position position = synced.of(group);
                lost.add(group);
                boolean isExact = position != null && synced.complete() && sequence == synced.sequence();
                boolean mayBeWhole = sequence >= synced.sequence() && (position == null || !position.lost());
                if (mayBeWhole
                        && new GroupLogCopy(source, handles, target, group, this).tryCopy(isExact ? position : null)) {
                    lost.remove(group);
                }
            }
        }
    }

    private static Set<Integer> groups(RocksDB source, ColumnFamilyHandle meta) throws RocksDBException {
        Set<Integer> groups = new TreeSet<>();
        try (RocksIterator keys = source.newIterator(meta)) {
            for (keys.seekToFirst(); keys.isValid(); keys.next()) {
                groups.add(LogStore.group(keys.key()));
            }
            keys.status();
        }
        return groups;
    }
}
