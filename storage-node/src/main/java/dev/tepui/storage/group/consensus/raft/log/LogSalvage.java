package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.rocksdb.RocksFiles;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a damaged Raft log with a copy of what is readable, before the engine opens it. A group whose votes or
 * unapplied entries are unreadable is marked as lost, and rejoins. The others need nothing from other members. Each
 * method can be repeated after a crash. Not thread-safe.
 */
public final class LogSalvage {
    private static final Logger LOG = LoggerFactory.getLogger(LogSalvage.class);

    private final RaftSettings settings;
    private final IntFunction<StateMachine.Position> applied;
    private final Path log;
    private final Path copy;

    /** The groups of which the copy lacks something. */
    private final Set<Integer> lost = new TreeSet<>();

    private final Set<Integer> restored = new TreeSet<>();
    private boolean hasReadErrors;

    /** Whether the copy lacks something that the log is not known to have lost before. */
    private boolean hasLostMore;

    /** @param applied what the store has durably applied, by group */
    public LogSalvage(RaftSettings settings, IntFunction<StateMachine.Position> applied) {
        this.settings = settings;
        this.applied = applied;
        log = settings.directory().resolve("log").toAbsolutePath();
        copy = log.resolveSibling("log-new");
    }

    /**
     * Moves the damaged log into a folder, and puts the copy in its place.
     *
     * @param folder is called after the copying
     * @param mayLoseGroups whether other members have the groups
     * @return false if the log is unchanged, because a group would have been lost
     */
    public boolean tryReplace(Supplier<Path> folder, boolean mayLoseGroups) {
        return tryReplace(null, folder, isWhole -> isWhole || mayLoseGroups);
    }

    /** Completes the log with the lost groups that the log from before a salvage now yields, and returns them. */
    public Set<Integer> restoreFrom(Path earlier, Supplier<Path> folder) {
        tryReplace(earlier, folder, isWhole -> !restored.isEmpty() && !hasLostMore);
        return hasLostMore ? Set.of() : Set.copyOf(restored);
    }

    /** Whether a later attempt may be able to read more. */
    public boolean hasReadErrors() {
        return hasReadErrors;
    }

    private boolean tryReplace(Path earlierOrNull, Supplier<Path> folder, Predicate<Boolean> isAcceptable) {
        try {
            if (!Files.notExists(log)) {
                DirectoryTrees.delete(copy);
                if (!isAcceptable.test(copyAll(earlierOrNull))) {
                    DirectoryTrees.delete(copy);
                    return false;
                }
                Path aside = folder.get();
                DurableFiles.createDirectories(aside);
                DurableFiles.rename(log, aside.resolve("log"));
            }
            if (!Files.notExists(copy)) {
                DurableFiles.rename(copy, log);
            }
            return true;
        } catch (IOException e) {
            throw new StoreException("cannot copy the Raft log to " + copy + ": " + FailureText.of(e), e, true);
        }
    }

    /** Returns whether every group is complete. */
    private boolean copyAll(Path earlierOrNull) throws IOException {
        SyncedPositions synced = positionsOf(log);
        Set<Integer> lostBefore = new TreeSet<>();
        for (SyncedPositions.Position position : synced.positions()) {
            (position.lost() ? lostBefore : lost).add(position.group());
        }
        try (LogStore target = LogStore.open(copy, SyncedPositions.currentBootId(), settings.ring())) {
            boolean isReadable = tryCopyGroups(log, synced, target, group -> !lostBefore.contains(group));
            lost.remove(StoredIdentities.NODE);
            hasLostMore = !isReadable || !lost.isEmpty();
            lost.addAll(lostBefore);
            if (earlierOrNull != null) {
                tryCopyGroups(earlierOrNull, positionsOf(earlierOrNull), target, lostBefore::contains);
                lostBefore.stream().filter(group -> !lost.contains(group)).forEach(restored::add);
            }
            for (int group : lost) {
                target.deleteGroup(group);
                target.markLost(group);
            }
            LOG.warn("copied the readable part of the damaged Raft log lostGroups={}", lost);
            return isReadable && lost.isEmpty();
        }
    }

    private static SyncedPositions positionsOf(Path source) throws IOException {
        SyncedPositions synced = SyncedPositions.open(source.resolve("SYNCED"), SyncedPositions.currentBootId());
        synced.closeUnchanged();
        return synced;
    }

    /** Returns false if the source cannot be opened or listed. */
    private boolean tryCopyGroups(Path source, SyncedPositions synced, LogStore target, IntPredicate isWanted)
            throws IOException {
        try {
            copyGroups(source, synced, target, isWanted);
            return true;
        } catch (RocksDBException e) {
            noteFailure(e);
            LOG.error("cannot read the damaged Raft log reason={}", e.getMessage());
            return false;
        }
    }

    /** Throws unless the failure shows damage. Another one, such as a lack of memory, must not cost a replica. */
    void noteFailure(RocksDBException e) {
        if (!String.valueOf(e.getMessage()).contains("Column family not found")) {
            noteCause(RocksFiles.causeOf(e)
                    .orElseThrow(() -> new StoreException("cannot read the Raft log: " + e.getMessage(), e)));
        }
    }

    void noteCause(Damage.Cause cause) {
        hasReadErrors |= cause == Damage.Cause.READ_ERROR;
    }

    RaftSettings settings() {
        return settings;
    }

    StateMachine.Position applied(int group) {
        return applied.apply(group);
    }

    private void copyGroups(Path directory, SyncedPositions synced, LogStore target, IntPredicate isWanted)
            throws RocksDBException, IOException {
        RocksFiles.exposeDamagedHeaders(directory);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (LogOptions options = new LogOptions();
                RocksDB source = RocksDB.openReadOnly(
                        options.own(LogOptions.recoveryOptions(WALRecoveryMode.PointInTimeRecovery))
                                .setParanoidChecks(false),
                        directory.toString(),
                        options.families(),
                        handles)) {
            long sequence = source.getLatestSequenceNumber();
            for (int group : groups(source, handles.getLast())) {
                if (!isWanted.test(group)) {
                    continue;
                }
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
