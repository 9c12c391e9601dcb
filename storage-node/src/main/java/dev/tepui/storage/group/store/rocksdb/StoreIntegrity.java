package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.group.store.Damage.Finder;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.task.Pacer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locates, reports and deletes the damaged files of a store. A compaction that meets damage makes RocksDB reject all
 * writes, so a family is not compacted while it has a damaged file. Thread-safe.
 */
final class StoreIntegrity implements VerifiableFiles {

    private static final Logger LOG = LoggerFactory.getLogger(StoreIntegrity.class);

    /** The large families. The others are needed to open and remove a replica. */
    private static final Set<Family> REPLACEABLE_IN_PART = Set.of(Family.ITEMS, Family.CHANGES, Family.EXPIRY);

    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families;
    private final DataDirectory directory;
    private final NativeCallGate gate;
    private final DamageReports reports;
    private final Map<Path, Damage> damaged = new ConcurrentHashMap<>();
    private volatile boolean rejectsWrites;

    StoreIntegrity(
            RocksDB database,
            Map<Family, ColumnFamilyHandle> families,
            DataDirectory directory,
            NativeCallGate gate,
            DamageReports reports) {
        this.database = database;
        this.families = families;
        this.directory = directory;
        this.gate = gate;
        this.reports = reports;
        damagedFiles(reports).forEach(damage -> damaged.put(damage.file(), damage));
    }

    static Stream<Damage> damagedFiles(DamageReports reports) {
        return reports.present().stream().filter(damage -> damage.isInStore() && damage.extent() != Extent.RECORDS);
    }

    boolean hasDamagedFiles() {
        return !damaged.isEmpty();
    }

    boolean rejectsWrites() {
        return rejectsWrites;
    }

    /** Returns the exception for a failed read, and reports any damage. Call inside the gate. */
    StoreException ofRead(String what, RocksDBException e) {
        String message = what + " failed: " + e.getMessage();
        return RocksFiles.isDamage(e)
                ? new DamageException(report(e, Finder.REQUEST), message, e)
                : new StoreException(message, e);
    }

    /** The same for a write, which returns the error of an earlier compaction. */
    StoreException ofWrite(String what, RocksDBException e) {
        if (RocksFiles.isDamage(e)) {
            rejectsWrites = true;
            report(e, Finder.COMPACTION);
        }
        return new StoreException(
                what + " " + directory.root() + " failed: " + e.getMessage(), e, RocksFiles.isFull(e));
    }

    /** Reports a value that its data key does not decrypt. All values of that key are then suspect. */
    DamageException ofUndecryptable(Family family, KeyName name, Path keyFile, StoreException e) {
        Store.Range table = new Store.Range(
                family, StoreLayout.itemsFrom(name.table(), 0), StoreLayout.itemsFrom(name.table() + 1, 0));
        Damage damage = family == Family.ITEMS
                ? new Damage(Extent.RECORDS, Finder.REQUEST, keyFile, table, table)
                : new Damage(Extent.STORE, Finder.REQUEST, keyFile);
        reports.report(damage, e.getMessage());
        return new DamageException(damage, e.getMessage(), e);
    }

    Damage report(RocksDBException e, Finder finder) {
        return report(RocksFiles.fileOf(e, directory.database()), finder, e.getMessage());
    }

    private synchronized Damage report(Path file, Finder finder, String reason) {
        Damage damage = damaged.get(file);
        if (damage == null) {
            Optional<LiveFileMetaData> live = metadata(file);
            if (live.isEmpty() && RocksFiles.isTable(file)) {
                // An old cursor has read a file that the store no longer needs.
                return new Damage(Extent.FILE, finder, file);
            }
            damage = live.map(table -> locate(table, finder)).orElse(new Damage(Extent.STORE, finder, file));
            damaged.put(file, damage);
            reports.report(damage, reason);
            compactOnlyIntactFamilies();
        }
        return damage;
    }

    private Optional<LiveFileMetaData> metadata(Path file) {
        return database.getLiveFilesMetaData().stream()
                .filter(table -> RocksFiles.pathOf(table).equals(file))
                .findAny();
    }

    /** RocksDB cannot delete a file of level 0, whose range spans all groups anyway. */
    private static Damage locate(LiveFileMetaData table, Finder finder) {
        Family family = Family.named(new String(table.columnFamilyName(), StandardCharsets.UTF_8));
        Store.Range range = new Store.Range(family, table.smallestKey(), SstFiles.after(table.largestKey()));
        Extent extent = table.level() > 0 && REPLACEABLE_IN_PART.contains(family) ? Extent.TABLE_FILE : Extent.STORE;
        Path file = RocksFiles.pathOf(table);
        return new Damage(extent, finder, file, range, unreadablePart(file, range));
    }

    /** Reads the file from both ends up to the damage. */
    private static Store.Range unreadablePart(Path file, Store.Range range) {
        byte[] from = range.from();
        byte[] to = range.to();
        try (NativeHandles handles = new NativeHandles()) {
            SstFileReader reader = RocksFiles.open(file, false, handles);
            ReadOptions reads = handles.own(new ReadOptions()).setFillCache(false);
            SstFileReaderIterator up = handles.own(reader.newIterator(reads));
            for (up.seekToFirst(); up.isValid(); up.next()) {
                from = up.key();
            }
            SstFileReaderIterator down = handles.own(reader.newIterator(reads));
            for (down.seekToLast(); down.isValid(); down.prev()) {
                to = down.key();
            }
        } catch (RocksDBException e) {
            LOG.debug("cannot open a damaged file file={}", file, e);
        }
        return Arrays.compareUnsigned(from, to) < 0 ? new Store.Range(range.family(), from, to) : range;
    }

    synchronized void compactOnlyIntactFamilies() {
        families.forEach((family, handle) -> {
            boolean isDamaged = damaged.values().stream()
                    .anyMatch(damage -> damage.range() == null
                            ? damage.file().equals(directory.database())
                            : damage.range().family() == family);
            try {
                if (database.getOptions(handle).disableAutoCompactions() != isDamaged) {
                    database.setOptions(
                            handle,
                            MutableColumnFamilyOptions.builder()
                                    .setDisableAutoCompactions(isDamaged)
                                    .build());
                }
            } catch (RocksDBException e) {
                LOG.warn(
                        "cannot switch the compactions of a family family={} reason={}",
                        family.diskName(),
                        e.getMessage());
            }
        });
    }

    /** Deletes a file whose range has been deleted durably. Returns whether it is gone. */
    synchronized boolean tryDelete(Damage damage) {
        Store.Range range = damage.range();
        gate.enter();
        try {
            database.deleteFilesInRanges(families.get(range.family()), List.of(range.from(), range.to()), false);
            if (metadata(damage.file()).isPresent()) {
                return false;
            }
            damaged.remove(damage.file());
            compactOnlyIntactFamilies();
            return true;
        } catch (RocksDBException e) {
            throw ofWrite("deleting a file of", e);
        } finally {
            gate.leave();
        }
    }

    @Override
    public Map<Path, Long> list() {
        gate.enter();
        try {
            Map<Path, Long> files = new HashMap<>(RocksFiles.tables(database));
            files.put(directory.database(), 0L);
            return files;
        } finally {
            gate.leave();
        }
    }

    @Override
    public void verify(Path file, Pacer pacer) {
        gate.enter();
        try {
            if (RocksFiles.isTable(file)) {
                RocksFiles.verifyTable(file, pacer);
            } else {
                directory.verifyFormat(reports);
                RocksFiles.verifyManifest(database, file);
            }
        } catch (RocksDBException e) {
            if (!RocksFiles.isDamage(e)) {
                throw new StoreException("cannot verify " + file + ": " + e.getMessage(), e);
            }
            report(RocksFiles.isTable(file) ? file : RocksFiles.fileOf(e, file), Finder.SCRUB, e.getMessage());
        } finally {
            gate.leave();
        }
    }
}
