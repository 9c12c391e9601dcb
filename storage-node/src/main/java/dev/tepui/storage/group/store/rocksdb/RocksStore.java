package dev.tepui.storage.group.store.rocksdb;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.ExportedFile;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.WriteStalls;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.WriteOptions;

/**
 * Implements {@link Store} on one RocksDB database with one column family per {@link Family}.
 *
 * <p>After a failed flush (full or broken disk), RocksDB rejects further writes until a flush succeeds. Previously
 * flushed data is unaffected, and the Raft log still has the rest. The process must then be restarted.
 */
public final class RocksStore implements Store {
    static {
        RocksDB.loadLibrary();
    }

    /** An ingested file is not rewritten, so smaller ones would be too many. */
    private static final long INGESTED_MIN_BYTES = 1 << 20;

    private final DataDirectory directory;
    private final StoredValues values;
    private final NativeCallGate gate = new NativeCallGate();
    private final OpenObjects open = new OpenObjects(gate);
    private final NativeHandles handles = new NativeHandles();
    private final Map<Family, ColumnFamilyHandle> families = new EnumMap<>(Family.class);
    private final SharedFlush sharedFlush = new SharedFlush(this::flushNow);
    private final GarbageTracker garbage = new GarbageTracker();
    private final StatisticsCache statistics = new StatisticsCache();
    private final EmptyRanges emptyRanges = new EmptyRanges();
    private final SpaceReclaimer reclaimer;
    private final SmallFileMerger merger;
    private final Cache cache;
    private final RateLimiter limiter = RocksTuning.limiter(handles);
    private final Compactions compactions;
    private final RocksDB database;
    private final RocksProperties properties;
    private final StoreIntegrity integrity;
    private final RocksView.Source source;

    /** Whether RocksDB's own checks are off, because it could not have opened a damaged file otherwise. */
    private final boolean isLenient;

    private final RocksView now;
    private final FileExports exports;
    private final FileImports imports;
    private final WriteOptions unlogged;
    private final MemoryReader memory;
    private final long cachedScanMaxBytes;
    private final FlushOptions flushOptions;
    private final CompactRangeOptions encryptingCompaction;
    private final CompactRangeOptions reclaimingCompaction;
    private volatile Supplier<Pacer> pacers = () -> Pacer.NONE;

    private RocksStore(
            DataDirectory directory,
            StoreLimits limits,
            StoredValues values,
            DamageReports reports,
            RocksDBException rejectionOrNull)
            throws RocksDBException {
        this.isLenient = rejectionOrNull != null;
        this.directory = directory;
        this.values = values;
        this.cache = RocksTuning.cache(limits, handles);
        this.unlogged = handles.own(new WriteOptions()).setDisableWAL(true);
        this.flushOptions =
                handles.own(new FlushOptions()).setWaitForFlush(true).setAllowWriteStall(true);
        // A compaction can be canceled only if the flag was set before it began.
        this.encryptingCompaction = handles.own(new CompactRangeOptions()).setCanceled(false);
        // Tombstones that reached the last level while a snapshot was open remain there beside the entries that they
        // cover.
        this.reclaimingCompaction = handles.own(new CompactRangeOptions())
                .setCanceled(false)
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
        boolean isDamaged =
                isLenient || StoreIntegrity.damagedFiles(reports).findAny().isPresent();
        this.database = openDatabase(limits, isDamaged);
        this.cachedScanMaxBytes = RocksTuning.cachedScanMaxBytes(limits);
        this.memory = new MemoryReader(database, handles.own(new ReadOptions()));
        this.properties = new RocksProperties(database, families, cache, gate);
        this.integrity = new StoreIntegrity(database, families, directory, gate, reports);
        this.source = new RocksView.Source(database, families, values, integrity, emptyRanges);
        if (isLenient) {
            integrity.report(rejectionOrNull, Damage.Finder.STARTUP);
        }
        if (isDamaged) {
            integrity.compactOnlyIntactFamilies();
        }
        this.now = new RocksView(source, open, handles.own(new ReadOptions()), null);
        this.exports = new FileExports(this::files, values, gate, limits.fileBytes());
        this.compactions = new RocksCompactions(database, families.values(), limiter, gate, limits);
        this.imports = new FileImports(source, directory, reports, compactions, limits.reserveBytes());
        this.reclaimer = new SpaceReclaimer(this, garbage, limits.fileBytes());
        this.merger = new SmallFileMerger(this, limits.fileBytes());
    }

    /** Opens or creates an unencrypted store, see {@link #open(Path, StoreLimits, KeyRing)}. */
    public static RocksStore open(Path directory, StoreLimits limits) {
        return open(directory, limits, null);
    }

    /**
     * Opens or creates the store.
     *
     * @param ring the keys for encryption at rest, or null for no encryption
     * @throws StoreException if the directory is inaccessible, damaged, in use or of another format; the message
     *     specifies which
     */
    public static RocksStore open(Path directory, StoreLimits limits, KeyRing ring) {
        return open(directory, limits, ring, DamageReports.NONE);
    }

    /** The same for a store whose damage is repaired. It opens even if some table files are truncated or missing. */
    public static RocksStore open(Path directory, StoreLimits limits, KeyRing ring, DamageReports reports) {
        DataDirectory data = new DataDirectory(directory.toAbsolutePath());
        data.prepare();
        StoredValues values = ring == null ? StoredValues.PLAIN : new StoredValues(ring);
        try {
            RocksFiles.checkNotOrphaned(data.database());
            RecordHeaders.checkManifest(data.database());
            return new RocksStore(data, limits, values, reports, null);
        } catch (RocksDBException e) {
            StoreException failure = RocksFiles.ofOpening("the database", data.database(), Damage.Extent.STORE, e);
            // The caller retries a read error until it counts as damage.
            if (reports != DamageReports.NONE
                    && failure instanceof DamageException found
                    && RocksFiles.isTable(found.damage().file())
                    && (!found.damage().isReadError() || !reports.present().isEmpty())) {
                try {
                    return new RocksStore(data, limits, values, reports, e);
                } catch (RocksDBException again) {
                    e.addSuppressed(again);
                }
            }
            throw failure;
        }
    }

    private RocksDB openDatabase(StoreLimits limits, boolean isDamaged) throws RocksDBException {
        List<ColumnFamilyHandle> opened = new ArrayList<>();
        try {
            DBOptions options = RocksTuning.database(limits, cache, limiter, handles);
            options.setParanoidChecks(!isLenient);
            List<ColumnFamilyDescriptor> descriptors = RocksTuning.families(limits, cache, handles);
            descriptors.forEach(family -> family.getOptions().setDisableAutoCompactions(isDamaged));
            RocksDB result =
                    handles.own(RocksDB.open(options, directory.database().toString(), descriptors, opened));
            opened.forEach(handles::own);
            for (Family family : Family.values()) {
                families.put(family, opened.get(1 + family.ordinal()));
            }
            return result;
        } catch (RocksDBException e) {
            handles.close();
            throw e;
        }
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        return StatisticsCache.covers(family, key)
                ? statistics.get(key, () -> now.get(family, key))
                : now.get(family, key);
    }

    @Override
    public byte[] load(Family family, byte[] key) {
        return now.load(family, key);
    }

    @Override
    public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
        return now.scan(family, from, to, ascending);
    }

    /** A large range bypasses the block cache, from which it would evict the blocks that other requests read again. */
    @Override
    public Cursor scanPage(Family family, byte[] from, byte[] to, long pageBytes) {
        return approximateBytes(new Range(family, from, to), SizeApproximationFlag.INCLUDE_FILES) > cachedScanMaxBytes
                ? now.scanOnce(family, from, to, RocksTuning.readAheadBytes(pageBytes))
                : scan(family, from, to, true);
    }

    @Override
    public byte[] getFromMemory(Family family, byte[] key) {
        return StatisticsCache.covers(family, key) ? statistics.get(key, () -> probe(family, key)) : probe(family, key);
    }

    private byte[] probe(Family family, byte[] key) {
        gate.enter();
        try {
            byte[] found = memory.read(families.get(family), key);
            return found == null || found == NOT_IN_MEMORY ? found : source.open(family, key, found);
        } finally {
            gate.leave();
        }
    }

    @Override
    public void write(WriteBatch batch) {
        statistics.write(batch, () -> emptyRanges.write(batch, () -> writeToDatabase(batch)));
    }

    private void writeToDatabase(WriteBatch batch) {
        gate.enter();
        values.beginWriting();
        try (org.rocksdb.WriteBatch changes = new org.rocksdb.WriteBatch()) {
            for (WriteBatch.Change change : batch.changes()) {
                switch (change) {
                    case WriteBatch.Put put ->
                        changes.put(
                                families.get(put.family()),
                                put.key(),
                                values.seal(put.family(), put.key(), put.value()));
                    case WriteBatch.Delete delete -> changes.delete(families.get(delete.family()), delete.key());
                    case WriteBatch.DeleteRange range ->
                        changes.deleteRange(families.get(range.family()), range.from(), range.to());
                }
            }
            database.write(unlogged, changes);
            garbage.record(batch);
        } catch (RocksDBException e) {
            throw integrity.ofWrite("writing to", e);
        } finally {
            values.endWriting();
            gate.leave();
        }
    }

    @Override
    public void flush() {
        gate.enter();
        try {
            sharedFlush.run();
        } finally {
            gate.leave();
        }
    }

    /** Flushes all families atomically. Empty ones cost nothing. */
    private void flushNow() {
        try {
            database.flush(flushOptions, List.copyOf(families.values()));
        } catch (RocksDBException e) {
            throw integrity.ofWrite("flushing to", e);
        }
    }

    @Override
    public Snapshot snapshot() {
        gate.enter();
        try {
            return new RocksSnapshot(source, open);
        } finally {
            gate.leave();
        }
    }

    @Override
    public SequencedMap<String, ExportedFile> exportRanges(Snapshot view, List<Range> ranges) {
        gate.enter();
        try {
            return exports.plan((RocksSnapshot) view, ranges, pacers.get());
        } finally {
            gate.leave();
        }
    }

    @Override
    public void importFiles(Path export, List<String> files) {
        gate.enter();
        try {
            // RocksDB would block all writes while it flushes a memtable that overlaps a file.
            sharedFlush.run();
            statistics.writeAny(() -> emptyRanges.write(null, () -> imports.importFiles(export, files, pacers.get())));
        } finally {
            gate.leave();
        }
    }

    @Override
    public boolean isWorthIngesting(long bytes) {
        return bytes >= INGESTED_MIN_BYTES;
    }

    @Override
    public void ingest(WriteBatch items) {
        gate.enter();
        try {
            emptyRanges.write(items, () -> ingestNow(items));
        } finally {
            gate.leave();
        }
    }

    private void ingestNow(WriteBatch items) {
        try {
            imports.ingestItems(items);
            merger.recordIngestion();
        } catch (RocksDBException e) {
            throw integrity.ofWrite("adding a file to", e);
        }
    }

    /**
     * {@inheritDoc}
     *
     * <p>{@code block_cache} includes {@code memtables}, which are charged to it, and {@code block_cache_pinned}, which
     * cannot currently be evicted.
     */
    @Override
    public Map<String, Long> memoryBytes() {
        return properties.memoryBytes();
    }

    /** Returns the size of the index and filter blocks of all files; 0 while a damaged file may hide its own. */
    public long indexBytes() {
        return integrity.hasDamagedFiles() ? 0 : properties.indexBytes();
    }

    /** Returns the directory of the table files. */
    public Path databaseDirectory() {
        return directory.database();
    }

    /** Paces each later export and import with a pacer from the supplier. */
    public void paceTransfers(Supplier<Pacer> transferPacers) {
        pacers = transferPacers;
    }

    /** Verifies a received file while it is in the page cache, so that {@link #verifyFiles} need not read it. */
    public void verifyEarly(Path file) {
        imports.verifyEarly(file);
    }

    /** Returns the control of the store's flushes and compactions. */
    public Compactions compactions() {
        return compactions;
    }

    /** Reads the counters that RocksDB maintains even without statistics, so they add no cost to a write. */
    public WriteStalls writeStalls() {
        return properties.writeStalls();
    }

    @Override
    public long diskBytes(Family family) {
        return properties.diskBytes(family);
    }

    @Override
    public long diskBytes() {
        return directory.bytes();
    }

    @Override
    public long storedBytes(Family family, byte[] from, byte[] to) {
        return approximateBytes(new Range(family, from, to), SizeApproximationFlag.INCLUDE_FILES)
                + now.memtableBytes(family, from, to);
    }

    @Override
    public long approximateBytes(Range range) {
        return approximateBytes(range, SizeApproximationFlag.INCLUDE_FILES, SizeApproximationFlag.INCLUDE_MEMTABLES);
    }

    private long approximateBytes(Range range, SizeApproximationFlag... parts) {
        if (Arrays.compareUnsigned(range.from(), range.to()) >= 0) {
            return 0;
        }
        gate.enter();
        try (Slice from = new Slice(range.from());
                Slice to = new Slice(range.to())) {
            return database.getApproximateSizes(
                            families.get(range.family()), List.of(new org.rocksdb.Range(from, to)), parts)[0];
        } finally {
            gate.leave();
        }
    }

    @Override
    public boolean reclaimSpace(boolean urgent, long freeBytes) {
        return !integrity.hasDamagedFiles()
                && (reclaimer.step(urgent, freeBytes)
                        || !urgent && merger.step((long) (SpaceReclaimer.USABLE_FREE_SHARE * freeBytes)));
    }

    @Override
    public void verifyFiles(Path export, List<String> files) {
        imports.verify(export, files);
    }

    @Override
    public void dropFiles(List<Range> ranges) {
        if (ranges.isEmpty()) {
            return;
        }
        long sequence = latestSequence();
        flush();
        if (!hasSnapshotBefore(sequence)) {
            ranges.stream()
                    .filter(range -> StoreIntegrity.REPLACEABLE_IN_PART.contains(range.family()))
                    .forEach(integrity::deleteFilesIn);
        }
    }

    @Override
    public boolean tryDiscard(Damage tableFile) {
        // Without the file's tombstones, older entries would reappear.
        WriteBatch deletion = new WriteBatch();
        deletion.deleteRange(
                tableFile.range().family(),
                tableFile.range().from(),
                tableFile.range().to());
        write(deletion);
        flush();
        exports.invalidateBefore(latestSequence());
        integrity.deleteFilesIn(tableFile.range());
        return !integrity.list().containsKey(tableFile.file());
    }

    @Override
    public Optional<Damage> recheck(Damage damage) {
        return integrity.recheck(damage);
    }

    @Override
    public void resumeCompactions() {
        integrity.compactOnlyIntactFamilies();
    }

    @Override
    public boolean needsRestart() {
        return integrity.rejectsWrites() || isLenient && !integrity.hasDamagedFiles();
    }

    public VerifiableFiles verifiableFiles() {
        return integrity;
    }

    SstFiles files(Family family) {
        return properties.files(family);
    }

    /** Compacts a range through all levels. Closing the store cancels it. */
    void compact(Range range) {
        gate.enter();
        try {
            database.compactRange(families.get(range.family()), range.from(), range.to(), reclaimingCompaction);
        } catch (RocksDBException e) {
            throw integrity.ofWrite("compacting in", e);
        } finally {
            gate.leave();
        }
    }

    /** The sequence number of the latest write. */
    long latestSequence() {
        return properties.latestSequence();
    }

    /** Whether a snapshot is open that does not see all writes up to a sequence number. */
    boolean hasSnapshotBefore(long sequence) {
        return properties.hasSnapshotBefore(sequence);
    }

    /** Returns the migration of files that were written before encryption was enabled. Requires a key ring. */
    public EncryptedFiles encryptedFiles() {
        return new ValueEncryptionMigration(this, source, gate, encryptingCompaction);
    }

    @Override
    public void close() {
        if (gate.tryEnter()) {
            limiter.setBytesPerSecond(Compactions.UNLIMITED);
            encryptingCompaction.setCanceled(true);
            reclaimingCompaction.setCanceled(true);
            gate.leave();
        }
        if (!gate.shut()) {
            return;
        }
        open.releaseAll();
        try {
            flushNow();
        } finally {
            handles.close();
        }
    }
}
