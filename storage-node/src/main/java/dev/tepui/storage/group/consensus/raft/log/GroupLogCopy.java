package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftOptions;
import dev.tepui.storage.group.consensus.raft.log.LogStore.Part;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies one group of a damaged log: its votes, and the entries after the last unreadable one. If the store has applied
 * that entry, the result looks like a purge.
 *
 * @param families those of the source, in the order of {@link Part}
 */
record GroupLogCopy(RocksDB source, List<ColumnFamilyHandle> families, LogStore target, int group, LogSalvage salvage) {

    private static final Logger LOG = LoggerFactory.getLogger(GroupLogCopy.class);
    private static final int BATCH_BYTES = 4 << 20;

    /** Returns whether the copy has all that the replica has promised. {@code syncedOrNull} must be exact. */
    boolean tryCopy(SyncedPositions.Position syncedOrNull) throws IOException {
        try {
            copyMeta();
            if (group == StoredIdentities.NODE) {
                return true;
            }
            long first = GroupLogStorage.firstIndex(target, group);
            long last = Math.max(first - 1, lastIndex(syncedOrNull));
            long kept = copyEntries(first, last);
            target.write(group, last, batch -> GroupLogStorage.putFirstIndex(target, group, batch, kept));
            return tryCoverWithSnapshot(kept, last);
        } catch (RocksDBException e) {
            salvage.noteFailure(e);
            LOG.error("cannot read a group of the damaged Raft log group={} reason={}", group, e.getMessage());
            return false;
        }
    }

    private void copyMeta() throws RocksDBException {
        try (RocksIterator meta = source.newIterator(families.getLast())) {
            target.write(group, batch -> {
                for (meta.seek(LogStore.metaKey(group, "")); isInGroup(meta); meta.next()) {
                    batch.put(target.family(Part.META), meta.key(), meta.value());
                }
            });
            meta.status();
        }
    }

    private boolean isInGroup(RocksIterator keys) {
        return keys.isValid() && LogStore.group(keys.key()) == group;
    }

    private long lastIndex(SyncedPositions.Position syncedOrNull) throws RocksDBException {
        try (RocksIterator entries = source.newIterator(families.getFirst())) {
            entries.seekForPrev(LogStore.entryKey(group, Long.MAX_VALUE));
            entries.status();
            return isInGroup(entries) ? ByteBuffer.wrap(entries.key()).getLong(Integer.BYTES) : 0;
        } catch (RocksDBException e) {
            if (syncedOrNull == null || syncedOrNull.lastIndex() == 0) {
                throw e;
            }
            return syncedOrNull.lastIndex();
        }
    }

    /** Copies backwards, and returns the first index of the copy. */
    private long copyEntries(long first, long last) {
        AtomicLong kept = new AtomicLong(last + 1);
        long before;
        do {
            before = kept.get();
            target.write(group, batch -> {
                while (kept.get() > first && batch.getDataSize() < BATCH_BYTES && tryAdd(kept.get() - 1, batch)) {
                    kept.decrementAndGet();
                }
            });
        } while (kept.get() < before);
        return kept.get();
    }

    private boolean tryAdd(long index, org.rocksdb.WriteBatch batch) throws RocksDBException {
        byte[] key = LogStore.entryKey(group, index);
        byte[] value = read(families.getFirst(), key);
        LogEntry entry = decode(key, value);
        if (entry == null) {
            // The log of a quiet group ends with the configurations of its elections, which are stored twice.
            byte[] configuration = read(families.get(1), key);
            entry = decode(key, configuration);
            value = entry == null ? null : target.seal(key, configuration);
        }
        if (entry != null) {
            batch.put(target.family(Part.ENTRIES), key, value);
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                batch.put(target.family(Part.CONFIGURATIONS), key, target.open(key, value));
            }
        }
        return entry != null;
    }

    /** Null if the value is missing or damaged. */
    private byte[] read(ColumnFamilyHandle family, byte[] key) {
        try {
            return source.get(family, key);
        } catch (RocksDBException e) {
            salvage.noteFailure(e);
            return null;
        }
    }

    private LogEntry decode(byte[] key, byte[] valueOrNull) {
        return valueOrNull == null ? null : target.decode(key, valueOrNull, Damage.Finder.STARTUP);
    }

    /** Ensures that a valid snapshot stands for all entries before {@code kept}. */
    private boolean tryCoverWithSnapshot(long kept, long last) throws RocksDBException, IOException {
        SnapshotDirectory snapshots = new SnapshotDirectory(salvage.settings().snapshots(group));
        Optional<SnapshotMeta> valid = Optional.empty();
        try {
            valid = snapshots.verify(Damage.Finder.STARTUP);
            if (kept <= valid.map(SnapshotMeta::getLastIncludedIndex).orElse(0L) + 1) {
                return true;
            }
        } catch (DamageException e) {
            salvage.noteCause(e.damage().cause());
            LOG.warn("replacing a damaged Raft snapshot group={} reason={}", group, e.getMessage());
        }
        StateMachine.Position applied = salvage.applied(group);
        SnapshotMeta members = membersAt(applied.index()).orElse(valid.orElse(null));
        if (members == null || applied.index() < kept - 1 || applied.index() > last) {
            return false;
        }
        if (valid.isEmpty()) {
            DirectoryTrees.delete(snapshots.root());
        }
        snapshots.write(
                members.toBuilder()
                        .setLastIncludedIndex(applied.index())
                        .setLastIncludedTerm(applied.term())
                        .build(),
                JRaftOptions.raft(salvage.settings()));
        return true;
    }

    /** Empty if the log has no configuration up to that index. */
    private Optional<SnapshotMeta> membersAt(long index) throws RocksDBException {
        try (RocksIterator configurations = source.newIterator(families.get(1))) {
            configurations.seekForPrev(LogStore.entryKey(group, index));
            configurations.status();
            if (!isInGroup(configurations)) {
                return Optional.empty();
            }
            LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(configurations.value());
            return Optional.of(SnapshotMeta.newBuilder()
                    .addAllPeers(names(entry.getPeers()))
                    .addAllOldPeers(names(entry.getOldPeers()))
                    .addAllLearners(names(entry.getLearners()))
                    .addAllOldLearners(names(entry.getOldLearners()))
                    .buildPartial());
        }
    }

    private static List<String> names(List<PeerId> peersOrNull) {
        return peersOrNull == null
                ? List.of()
                : peersOrNull.stream().map(PeerId::toString).toList();
    }
}
