package dev.tepui.storage.group.consensus.raft.log;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.rocksdb.RocksFiles;
import dev.tepui.storage.task.DurableFiles;
import dev.tepui.storage.task.ThreadCounts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.Env;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Statistics;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * A single RocksDB that stores the Raft logs, votes and identities of all groups of a node. Concurrent writers share
 * one write-ahead log write and one fsync (group commit), so busy groups share the cost.
 *
 * <pre>
 * family         | key                        | value                          on disk, never change
 * default        | group (4), index (8)       | log entry, JRaft's codec 2; may be encrypted
 * configuration  | group (4), index (8)       | the entry, plain, if it changes the members
 * meta           | group (4), name            | first index (8) · term (8), vote · identity (4)
 *                |                            | · all encrypted: 01
 * </pre>
 *
 * Numbers are big-endian, and groups are shifted so that -1 sorts first. Every write is synced before the next starts,
 * so a crash can damage only the last, unacknowledged one. {@link SyncedPositions} records what must be present.
 * Thread-safe. After {@link #close}, methods throw {@link StoreException} and touch nothing native.
 */
public final class LogStore implements AutoCloseable {
    static {
        RocksDB.loadLibrary();
        // All stores of a process share these threads, and the item store occupies its own for seconds. Without a spare
        // flush thread, log writes would stall whenever the log's buffers are full. Without a spare compaction thread,
        // purged entries would keep their space, and a stopping node would wait for the item store's compaction.
        Env.getDefault().setBackgroundThreads(2, Priority.HIGH);
        Env.getDefault().setBackgroundThreads(ThreadCounts.ofThisProcess().compactions() + 1, Priority.LOW);
    }

    /** The column families. */
    public enum Part {
        ENTRIES,
        CONFIGURATIONS,
        META
    }

    /** A call into RocksDB. */
    public interface Call<T> {
        T run(RocksDB database) throws RocksDBException, IOException;
    }

    /** Fills a batch. */
    public interface Changes {
        void addTo(WriteBatch batch) throws RocksDBException;
    }

    /** The key that encrypts entries. On disk, never change. */
    private static final KeyName KEY = new KeyName("log");

    private final Path directory;
    private final KeyRing ring;
    private final DamageReports reports;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    /** Held during a compaction, which takes seconds. Acquired before {@code lock}. */
    private final Lock compacting = new ReentrantLock();

    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final LogOptions options = new LogOptions();
    private final LogStatistics statistics;
    private final LatencyHistogram syncLatency = new LatencyHistogram();
    private final SyncDelays syncDelays = new SyncDelays();
    private final WriteOptions synced;
    private final CompactRangeOptions dropping;
    private final SyncedPositions positions;
    private final LogPadding padding;
    private final AtomicBoolean markPurged = new AtomicBoolean();
    private final AtomicLong writesBegun = new AtomicLong();
    private final AtomicLong writesEnded = new AtomicLong();
    private RocksDB database;
    private volatile StoreException failure;

    private LogStore(Path directory, SyncedPositions positions, KeyRing ring, DamageReports reports)
            throws RocksDBException {
        this.reports = reports;
        this.directory = directory;
        this.ring = ring;
        this.positions = positions;
        this.padding = new LogPadding(directory);
        this.statistics = new LogStatistics(options.own(new Statistics()));
        this.synced = options.own(new WriteOptions()).setSync(true);
        // A compaction observes only a cancellation flag that was set up before it started.
        this.dropping = options.own(new CompactRangeOptions()).setCanceled(false);
        try {
            database = RocksDB.open(
                    options.databaseOptions(statistics), directory.toString(), options.families(), families);
        } catch (RocksDBException e) {
            release();
            throw e;
        }
    }

    /**
     * Opens or creates the log store; throws {@link StoreException} with a text for the administrator.
     *
     * @param boot the ID of this boot of the machine, which distinguishes a power failure from a crash
     * @param ring null when entries are not encrypted
     */
    public static LogStore open(Path directory, UUID boot, KeyRing ring) {
        return open(directory, boot, ring, DamageReports.NONE);
    }

    public static LogStore open(Path directory, UUID boot, KeyRing ring, DamageReports reports) {
        Path absolute = directory.toAbsolutePath();
        try {
            DurableFiles.createDirectories(absolute);
            SyncedPositions positions = SyncedPositions.open(absolute.resolve("SYNCED"), boot);
            RocksFiles.checkNotOrphaned(absolute);
            LogInspection.run(absolute, positions, absolute.resolveSibling("log-damaged"));
            LogStore store = new LogStore(absolute, positions, ring, reports);
            positions.begin();
            if (!store.lost().isEmpty()) {
                reports.report(
                        new Damage(Damage.Extent.FILE, Damage.Finder.STARTUP, absolute),
                        "the Raft log has lost entries");
            }
            return store;
        } catch (IOException e) {
            throw new StoreException(
                    "the directory " + directory + " cannot be written: " + FailureText.of(e), e, true);
        } catch (RocksDBException e) {
            throw RocksFiles.ofOpening("the Raft log", absolute, Damage.Extent.LOG, e);
        }
    }

    /** The key of an entry; index {@code 0} and {@link Long#MAX_VALUE} bound a group. */
    public static byte[] entryKey(int group, long index) {
        return ByteBuffer.allocate(12)
                .putInt(group ^ Integer.MIN_VALUE)
                .putLong(index)
                .array();
    }

    /** The group of a key of any family. */
    public static int group(byte[] key) {
        return ByteBuffer.wrap(key).getInt() ^ Integer.MIN_VALUE;
    }

    public static byte[] metaKey(int group, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(4 + bytes.length)
                .putInt(group ^ Integer.MIN_VALUE)
                .put(bytes)
                .array();
    }

    public ColumnFamilyHandle family(Part part) {
        return families.get(part.ordinal());
    }

    /** Atomically writes changes of a group other than to its log entries. Durable on return. */
    public void write(int group, Changes changes) {
        write(group, -1, changes);
    }

    /** Atomically and durably writes changes of a group's log, whose last index is then {@code lastIndex}. */
    public void write(int group, long lastIndex, Changes changes) {
        write(Map.of(group, lastIndex), changes);
    }

    /** The same for the logs of several groups. */
    public void write(Map<Integer, Long> lastIndexes, Changes changes) {
        if (padding.isDue()) {
            padIfUnused();
        }
        call(db -> {
            sync(db, changes);
            // Other threads may have written in the meantime, but everything with a sequence number is synced.
            long sequence = db.getLatestSequenceNumber();
            for (Map.Entry<Integer, Long> log : lastIndexes.entrySet()) {
                positions.note(log.getKey(), sequence, log.getValue());
            }
            return null;
        });
    }

    private void padIfUnused() {
        if (lock.writeLock().tryLock()) {
            try {
                call(db -> {
                    padding.extend(db, families);
                    return null;
                });
            } finally {
                lock.writeLock().unlock();
            }
        }
    }

    private void sync(RocksDB db, Changes changes) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            changes.addTo(batch);
            long began = System.nanoTime();
            long ended = writesEnded.get();
            boolean mayBeMerged = writesBegun.getAndIncrement() > ended;
            try {
                db.write(synced, batch);
            } finally {
                writesEnded.incrementAndGet();
            }
            long nanos = System.nanoTime() - began;
            syncLatency.record(nanos);
            if (padding.recordWrite(batch.getDataSize(), mayBeMerged) && !mayBeMerged) {
                syncDelays.record(nanos);
            }
        }
    }

    /** Returns the number of the write that must end next, or 0 if none is in progress. Non-blocking. */
    public long pendingWrite() {
        long ended = writesEnded.get();
        return writesBegun.get() > ended ? ended + 1 : 0;
    }

    /** Returns the groups that have lost synced data on this node. They must not run with the remaining state. */
    public Set<Integer> lost() {
        return positions.positions().stream()
                .filter(SyncedPositions.Position::lost)
                .map(SyncedPositions.Position::group)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Runs a call with exclusive access. Returns null during a compaction, because waiting for it would block all
     * groups' logs.
     */
    <T> T tryCallExclusively(Call<T> call) {
        if (!compacting.tryLock()) {
            return null;
        }
        lock.writeLock().lock();
        try {
            return call(call);
        } finally {
            lock.writeLock().unlock();
            compacting.unlock();
        }
    }

    /** Encrypts an entry if encryption is enabled, because entries contain client data. */
    byte[] seal(byte[] key, byte[] entry) {
        return ring == null ? entry : ring.forWriting(KEY).seal(key, entry);
    }

    /** Decrypts an entry, or returns a plaintext one unchanged. */
    public byte[] open(byte[] key, byte[] entry) {
        return ring == null ? entry : ring.open(KEY, key, entry);
    }

    /** Returns a stored entry. Reports the damage and returns null if it is invalid. */
    LogEntry decode(byte[] key, byte[] value, Damage.Finder finder) {
        String problem = "it is damaged or has an unknown version";
        try {
            LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(open(key, value));
            if (entry != null && !entry.isCorrupted()) {
                return entry;
            }
        } catch (StoreException undecryptable) {
            problem = undecryptable.getMessage();
        }
        report(
                new Damage(Damage.Extent.LOG, finder, directory),
                "cannot read an entry of " + Replica.nameOf(group(key)) + ": " + problem);
        return null;
    }

    void report(Damage damage, String reason) {
        reports.report(damage, reason);
    }

    Path directory() {
        return directory;
    }

    /** Records that a group has lost durable data. */
    void markLost(int group) throws IOException {
        positions.markLost(group, 0, 0);
    }

    byte[] get(Part part, byte[] key) {
        return call(db -> db.get(family(part), key));
    }

    /** Runs a call unless closed; the database stays open meanwhile. */
    public <T> T call(Call<T> call) {
        RaftThreads.STEPS.leave();
        lock.readLock().lock();
        try {
            if (database == null) {
                throw new StoreException("the Raft log is closed", null);
            }
            return call.run(database);
        } catch (RocksDBException e) {
            failure = new StoreException(
                    "the Raft log in " + directory + " failed: " + e.getMessage(), e, RocksFiles.isFull(e));
            RocksFiles.damageOf(e, directory, Damage.Extent.LOG, Damage.Finder.REPLICATION)
                    .ifPresent(damage -> report(damage, e.getMessage()));
            throw failure;
        } catch (IOException e) {
            failure = new StoreException("the Raft log in " + directory + " failed: " + FailureText.of(e), e, true);
            throw failure;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Runs a call that may flush, and so begin a new write-ahead log. No {@link LogPadding} is added meanwhile. */
    public <T> T callFlushing(Call<T> call) {
        return call(db -> {
            int left = padding.leftBytes();
            if (left > 0) {
                sync(db, batch -> batch.putLogData(new byte[left]));
            }
            return call.run(db);
        });
    }

    /** Returns the last disk failure, or null. JRaft does not expose these causes. */
    public StoreException failure() {
        return failure;
    }

    /** Fsyncs of the log since the start. */
    public long syncs() {
        return call(db -> statistics.syncs());
    }

    /** Returns the bytes written since the start, by source. */
    public Map<String, Long> writtenBytes() {
        return call(db -> statistics.writtenBytes());
    }

    /** The durations of the synced writes, including the wait for a write of another group. */
    public LatencyHistogram syncLatency() {
        return syncLatency;
    }

    public SyncDelays syncDelays() {
        return syncDelays;
    }

    /** Bytes of memory outside the Java heap, for metrics. */
    public long memoryBytes() {
        return call(db -> db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables")
                + db.getLongProperty("rocksdb.block-cache-usage"));
    }

    /** Whether any entry of the group is stored. */
    public boolean hasEntries(int group) {
        return call(db -> {
            try (RocksIterator entries = db.newIterator(family(Part.ENTRIES))) {
                entries.seek(entryKey(group, 0));
                entries.status();
                return entries.isValid() && ByteBuffer.wrap(entries.key()).getInt() == (group ^ Integer.MIN_VALUE);
            }
        });
    }

    /** Records that entries were purged, so that the next {@link #dropPurged} compacts. */
    void markPurged() {
        markPurged.set(true);
    }

    /**
     * Reclaims the space of purged entries. This moves the remaining keys, and the few entries that alone pin an old
     * file. It is therefore cheap after all groups have purged, and expensive in between.
     */
    public void dropPurged() {
        // A compaction that meets damage would end all writes.
        if (reports.present().stream().noneMatch(damage -> damage.extent() == Damage.Extent.LOG)
                && markPurged.getAndSet(false)) {
            compact();
        }
    }

    /** Compacts the log, rewriting the remaining entries where necessary. */
    void compact() {
        compacting.lock();
        try {
            callFlushing(this::compactEntries);
        } finally {
            compacting.unlock();
        }
    }

    /** Rewriting entries needs space. Without it, a blob file is deleted only when all its entries are purged. */
    private Void compactEntries(RocksDB db) throws RocksDBException {
        ColumnFamilyHandle entries = family(Part.ENTRIES);
        boolean hasRoom =
                directory.toFile().getUsableSpace() > db.getLongProperty(entries, "rocksdb.total-blob-file-size");
        if (hasRoom != db.getOptions(entries).enableBlobGarbageCollection()) {
            db.setOptions(
                    entries,
                    MutableColumnFamilyOptions.builder()
                            .setEnableBlobGarbageCollection(hasRoom)
                            .build());
        }
        try {
            db.compactRange(entries, null, null, dropping);
        } catch (RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                throw e;
            }
            // Cancelled by close. The space is reclaimed after a purge following the next start.
        }
        return null;
    }

    /** Deletes all data of a group. Durable on return. */
    public void deleteGroup(int group) {
        call(db -> {
            sync(db, batch -> {
                for (Part part : List.of(Part.ENTRIES, Part.CONFIGURATIONS)) {
                    batch.deleteRange(family(part), entryKey(group, 0), entryKey(group + 1, 0));
                }
                batch.deleteRange(family(Part.META), metaKey(group, ""), metaKey(group + 1, ""));
            });
            positions.remove(group);
            return null;
        });
        markPurged();
    }

    @Override
    public void close() {
        cancelDropping();
        lock.writeLock().lock();
        try {
            if (database != null) {
                release();
                positions.close();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void cancelDropping() {
        lock.readLock().lock();
        try {
            if (database != null) {
                dropping.setCanceled(true);
            }
        } finally {
            lock.readLock().unlock();
        }
    }

    private void release() {
        families.forEach(ColumnFamilyHandle::close);
        if (database != null) {
            database.close();
            database = null;
        }
        options.close();
    }
}
