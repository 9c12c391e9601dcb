package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import com.alipay.sofa.jraft.entity.codec.LogEntryEncoder;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.StoreException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongConsumer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One group's Raft log in the shared {@link LogStore}.
 *
 * <p>Invariant: the log holds the entries from {@code firstIndex} to the last without a gap. Entries before
 * {@code firstIndex} are dead even if they are still on disk. Every change is one atomic batch, so a crash never leaves
 * a partial change. Failures are reported as JRaft expects (false, 0, null), and JRaft then stops the replica.
 */
public class GroupLogStorage implements LogStorage {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLogStorage.class);
    private static final String FIRST_INDEX = "firstIndex";

    /** Passed as the last index when it does not change. */
    private static final long UNCHANGED = -1;

    private final LogStore store;
    private final int group;
    private LogEntryEncoder encoder;
    private LogEntryDecoder decoder;
    private volatile long firstIndex = 1;

    /**
     * The last appended entry, or null. JRaft reads the previous entry for its term before each message, and has
     * usually evicted it from its own cache by then. {@code FollowerBacklog} relies on its identity.
     */
    private volatile LogEntry lastAppended;

    private volatile LongConsumer appendListener = lastIndex -> {};

    /**
     * The entries that {@link #writeAhead} has handled and JRaft has not appended yet. Used by one thread at a time.
     */
    private final Queue<LogEntry> writtenAhead = new ArrayDeque<>();

    private boolean hasWriteAheadFailed;

    public GroupLogStorage(LogStore store, int group) {
        this.store = store;
        this.group = group;
    }

    /** Sets the listener that receives the last index of each durable append. */
    public void onAppend(LongConsumer listener) {
        appendListener = listener;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        encoder = options.getLogEntryCodecFactory().encoder();
        decoder = options.getLogEntryCodecFactory().decoder();
        try {
            firstIndex = firstIndex(store, group);
            loadConfigurations(options.getConfigurationManager());
            return true;
        } catch (StoreException e) {
            LOG.error("cannot read the Raft log group={}", group, e);
            return false;
        }
    }

    private void loadConfigurations(ConfigurationManager manager) {
        store.call(db -> {
            try (Slice end = new Slice(key(Long.MAX_VALUE));
                    ReadOptions bounded = new ReadOptions().setIterateUpperBound(end);
                    RocksIterator entries = db.newIterator(family(LogStore.Part.CONFIGURATIONS), bounded)) {
                for (entries.seek(key(firstIndex)); entries.isValid(); entries.next()) {
                    LogEntry entry = decoder.decode(entries.value());
                    if (entry == null) {
                        throw new StoreException(
                                "a configuration entry in the Raft log of " + Replica.nameOf(group)
                                        + " is damaged or has an unknown version",
                                null);
                    }
                    manager.add(configuration(entry));
                }
                entries.status();
                return null;
            }
        });
    }

    private static ConfigurationEntry configuration(LogEntry entry) {
        Configuration old = entry.getOldPeers() == null
                ? new Configuration()
                : new Configuration(entry.getOldPeers(), entry.getOldLearners());
        LogId id = new LogId(entry.getId().getIndex(), entry.getId().getTerm());
        return new ConfigurationEntry(id, new Configuration(entry.getPeers(), entry.getLearners()), old);
    }

    /** The store belongs to the node, not to the group. */
    @Override
    public void shutdown() {}

    @Override
    public long getFirstLogIndex() {
        return firstIndex;
    }

    /** Returns 0 if the log is empty, including after a purge. JRaft then continues after its snapshot. */
    @Override
    public long getLastLogIndex() {
        return store.call(db -> {
            try (Slice start = new Slice(key(firstIndex));
                    ReadOptions bounded = new ReadOptions().setIterateLowerBound(start);
                    RocksIterator entries = db.newIterator(family(LogStore.Part.ENTRIES), bounded)) {
                entries.seekForPrev(key(Long.MAX_VALUE));
                entries.status();
                return entries.isValid() ? ByteBuffer.wrap(entries.key()).getLong(Integer.BYTES) : 0L;
            }
        });
    }

    @Override
    public LogEntry getEntry(long index) {
        if (index < firstIndex) {
            return null;
        }
        LogEntry last = lastAppended;
        if (last != null && last.getId().getIndex() == index) {
            return last;
        }
        try {
            byte[] value = store.get(LogStore.Part.ENTRIES, key(index));
            return value == null ? null : store.decode(key(index), value, Damage.Finder.REPLICATION);
        } catch (StoreException e) {
            LOG.error("cannot read a Raft log entry group={} index={}", group, index, e);
            return null;
        }
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        long last = entries.isEmpty() ? UNCHANGED : entries.getLast().getId().getIndex();
        boolean written = writtenAhead.isEmpty() ? tryPut("append", last, entries) : tryConfirm(entries);
        lastAppended = written && !entries.isEmpty() ? entries.getLast() : null;
        if (lastAppended != null) {
            appendListener.accept(last);
        }
        return written ? entries.size() : 0;
    }

    /**
     * Writes the entries that JRaft will append next to several logs, in one atomic batch. Each {@link #appendEntries}
     * of them then only returns the outcome.
     */
    static void writeAhead(LogStore store, Map<GroupLogStorage, List<LogEntry>> appends) {
        Map<Integer, Long> lastIndexes = new HashMap<>();
        appends.forEach((log, entries) ->
                lastIndexes.put(log.group, entries.getLast().getId().getIndex()));
        try {
            store.write(lastIndexes, batch -> {
                for (Map.Entry<GroupLogStorage, List<LogEntry>> append : appends.entrySet()) {
                    append.getKey().put(batch, append.getValue());
                }
            });
        } catch (StoreException e) {
            LOG.error(
                    "cannot write the Raft log; stopping the replicas groups={} operation=append",
                    lastIndexes.keySet(),
                    e);
            appends.keySet().forEach(log -> log.hasWriteAheadFailed = true);
        }
        appends.forEach((log, entries) -> log.writtenAhead.addAll(entries));
    }

    private boolean tryConfirm(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            if (entry != writtenAhead.poll()) {
                throw new IllegalStateException(
                        "another entry was written to the Raft log instead of " + entry.getId());
            }
        }
        return !hasWriteAheadFailed;
    }

    /** Atomically and durably replaces committed entries with empty ones. */
    public void erase(List<StateMachine.Entry> entries) {
        lastAppended = null;
        if (!tryPut(
                "erase",
                UNCHANGED,
                entries.stream().map(GroupLogStorage::emptied).toList())) {
            throw new StoreException("cannot write the Raft log of " + Replica.nameOf(group), null, true);
        }
    }

    private static LogEntry emptied(StateMachine.Entry entry) {
        LogEntry empty = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
        empty.setId(new LogId(entry.index(), entry.term()));
        return empty;
    }

    private boolean tryPut(String operation, long lastIndex, List<LogEntry> entries) {
        return tryWrite(operation, lastIndex, batch -> put(batch, entries));
    }

    private void put(WriteBatch batch, List<LogEntry> entries) throws RocksDBException {
        for (LogEntry entry : entries) {
            byte[] key = key(entry.getId().getIndex());
            byte[] value = encoder.encode(entry);
            batch.put(family(LogStore.Part.ENTRIES), key, store.seal(key, value));
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                batch.put(family(LogStore.Part.CONFIGURATIONS), key, value);
            }
        }
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        long from = firstIndex;
        if (firstIndexKept <= from) {
            return true;
        }
        boolean written = tryWrite("purge", UNCHANGED, batch -> {
            putFirstIndex(batch, firstIndexKept);
            deleteEntries(batch, from, firstIndexKept);
        });
        if (written) {
            firstIndex = firstIndexKept;
            store.markPurged();
        }
        return written;
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        lastAppended = null;
        return tryWrite("truncate", lastIndexKept, batch -> deleteEntries(batch, lastIndexKept + 1, Long.MAX_VALUE));
    }

    /** Drops the whole log in one step; the next entry will be {@code nextLogIndex}, after an installed snapshot. */
    @Override
    public boolean reset(long nextLogIndex) {
        lastAppended = null;
        boolean written = tryWrite("reset", nextLogIndex - 1, batch -> {
            putFirstIndex(batch, nextLogIndex);
            deleteEntries(batch, 0, Long.MAX_VALUE);
        });
        if (written) {
            firstIndex = nextLogIndex;
            store.markPurged();
        }
        return written;
    }

    private void putFirstIndex(WriteBatch batch, long index) throws RocksDBException {
        putFirstIndex(store, group, batch, index);
    }

    /** The index of a group's first entry, or of the next one when there is none. */
    public static long firstIndex(LogStore store, int group) {
        byte[] first = store.get(LogStore.Part.META, LogStore.metaKey(group, FIRST_INDEX));
        return first == null ? 1 : ByteBuffer.wrap(first).getLong();
    }

    /** Stores the first index of a log that is empty or is being truncated up to it. */
    static void putFirstIndex(LogStore store, int group, WriteBatch batch, long index) throws RocksDBException {
        batch.put(
                store.family(LogStore.Part.META),
                LogStore.metaKey(group, FIRST_INDEX),
                ByteBuffer.allocate(Long.BYTES).putLong(index).array());
    }

    private void deleteEntries(WriteBatch batch, long from, long to) throws RocksDBException {
        batch.deleteRange(family(LogStore.Part.ENTRIES), key(from), key(to));
        batch.deleteRange(family(LogStore.Part.CONFIGURATIONS), key(from), key(to));
    }

    private boolean tryWrite(String operation, long lastIndex, LogStore.Changes changes) {
        try {
            store.write(group, lastIndex, changes);
            return true;
        } catch (StoreException e) {
            LOG.error("cannot write the Raft log; stopping the replica group={} operation={}", group, operation, e);
            return false;
        }
    }

    private ColumnFamilyHandle family(LogStore.Part part) {
        return store.family(part);
    }

    private byte[] key(long index) {
        return LogStore.entryKey(group, index);
    }
}
