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
    static final Set<Family> REPLACEABLE_IN_PART = Set.of(Family.ITEMS, Family.CHANGES, Family.EXPIRY);

    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families;
    private final DataDirectory directory;
    private final NativeCallGate gate;
    private final DamageReports reports;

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
    }

    static Stream<Damage> damagedFiles(DamageReports reports) {
        return reports.present().stream().filter(damage -> damage.isInStore() && damage.extent() != Extent.RECORDS);
    }

    boolean hasDamagedFiles() {
        return damagedFiles(reports).findAny().isPresent();
    }

    boolean rejectsWrites() {
        return rejectsWrites;
    }

    /** Returns the exception for a failed read, and reports any damage. Call inside the gate. */
    StoreException ofRead(String what, RocksDBException e) {
        String message = what + " failed: " + e.getMessage();
        return report(e, Finder.REQUEST)
                .<StoreException>map(damage -> new DamageException(damage, message, e))
                .orElseGet(() -> new StoreException(message, e));
    }

    /** The same for a write, which returns the error of an earlier compaction. */
    StoreException ofWrite(String what, RocksDBException e) {
        if (RocksFiles.causeOf(e).isPresent()) {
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

    /** Reports and returns the damage that a failure shows, if any. */
    Optional<Damage> report(RocksDBException e, Finder finder) {
        return RocksFiles.damageOf(e, directory.database(), Extent.STORE, finder)
                .map(found -> report(found, e.getMessage()));
    }

    private synchronized Damage report(Damage found, String reason) {
        Optional<Damage> known = damagedFiles(reports).filter(found::isSameAs).findAny();
        if (known.isPresent()) {
            return known.get().withCause(found.cause());
        }
        Optional<LiveFileMetaData> live = metadata(found.file());
        if (live.isEmpty() && RocksFiles.isTable(found.file())) {
            // An old cursor has read a file that the store no longer needs.
            return found.withExtent(Extent.FILE);
        }
        Damage damage = live.map(table -> locate(table, found)).orElse(found);
        reports.report(damage, reason);
        compactOnlyIntactFamilies();
        return damage;
    }

    /** See {@link Store#recheck}. Divergence and undecryptable values have been found in intact files. */
    Optional<Damage> recheck(Damage damage) {
        Path file = damage.file();
        if (file == null || !file.startsWith(directory.root())) {
            return Optional.of(damage);
        }
        gate.enter();
        try {
            if (!RocksFiles.isTable(file)) {
                return find(directory.database(), Pacer.NONE).map(e -> damage.withCause(RocksFiles.causeIn(file, e)));
            }
            Optional<LiveFileMetaData> live = metadata(file);
            // Requests read the page cache, which can hold a wrong copy of an intact file.
            return live.flatMap(table -> find(file, Pacer.NONE).or(() -> findInPageCache(file)))
                    .map(e -> damage.withCause(RocksFiles.causeIn(file, e)))
                    .map(now -> now.range() == null
                            ? locate(live.get(), now)
                            : now.withUnreadable(unreadablePart(file, now.range())));
        } finally {
            gate.leave();
        }
    }

    private Optional<LiveFileMetaData> metadata(Path file) {
        return database.getLiveFilesMetaData().stream()
                .filter(table -> RocksFiles.pathOf(table).equals(file))
                .findAny();
    }

    /** RocksDB cannot delete a file of level 0, whose range spans all groups anyway. */
    private static Damage locate(LiveFileMetaData table, Damage found) {
        Family family = Family.named(new String(table.columnFamilyName(), StandardCharsets.UTF_8));
        Store.Range range = new Store.Range(family, table.smallestKey(), SstFiles.after(table.largestKey()));
        Extent extent = table.level() > 0 && REPLACEABLE_IN_PART.contains(family) ? Extent.TABLE_FILE : Extent.STORE;
        // A read error may end at once, so only a recheck narrows it down.
        Store.Range unreadable = found.isReadError() ? range : unreadablePart(found.file(), range);
        return new Damage(extent, found.finder(), found.file(), range, unreadable, found.cause());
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
        gate.enter();
        try {
            families.forEach(this::switchCompactions);
        } finally {
            gate.leave();
        }
    }

    private void switchCompactions(Family family, ColumnFamilyHandle handle) {
        boolean isDamaged = damagedFiles(reports)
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
                    "cannot switch the compactions of a family family={} reason={}", family.diskName(), e.getMessage());
        }
    }

    /** Deletes the files that lie inside a range, except those of level 0 and of a compaction in progress. */
    synchronized void deleteFilesIn(Store.Range range) {
        gate.enter();
        try {
            database.deleteFilesInRanges(families.get(range.family()), List.of(range.from(), range.to()), false);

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
            find(file, pacer).ifPresent(e -> {
                Damage found = new Damage(Extent.STORE, Finder.SCRUB, file).withCause(RocksFiles.causeIn(file, e));
                if (RocksFiles.isTable(file)) {
                    report(found, e.getMessage());
                } else {
                    report(e, Finder.SCRUB);
                }
            });
        } finally {
            gate.leave();
        }
    }

    /** Checks a table file, or the small files of the database. Returns the failure, if there is one. */
    private Optional<RocksDBException> find(Path file, Pacer pacer) {
        return RocksFiles.failureOf(() -> {
            if (RocksFiles.isTable(file)) {
                RocksFiles.verifyTable(file, pacer);
            } else {
                directory.verifyFormat(reports);
                RocksFiles.verifyManifest(database, file);
            }
        });
    }

    private static Optional<RocksDBException> findInPageCache(Path table) {
        return RocksFiles.failureOf(() -> RocksFiles.verifyTable(table, false));
    }
}
