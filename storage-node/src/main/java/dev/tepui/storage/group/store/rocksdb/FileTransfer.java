package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.Pacer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.SstFileWriter;

/**
 * Exports key ranges to SST files and imports such files. A file is named {@code <family>-<range>-<number>.sst}: the
 * name identifies its column family, and its keys determine its position there.
 *
 * <p>With encryption at rest, each member has its own keys. An export for another member is therefore encrypted with a
 * dedicated key, which is stored beside the files and wrapped with the pool's keys, see {@link KeyRing.Parcel}. The
 * importing member rewrites the files with its own keys. File format: never change.
 */
final class FileTransfer {
    /** Close to RocksDB's own target file size, since the files are ingested as they are. */
    private static final long FILE_BYTES = 64L << 20;

    private static final String SUFFIX = ".sst";
    private static final String KEY = "key";

    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families;
    private final DataDirectory directory;
    private final StoredValues values;
    private final DamageReports reports;
    private final AtomicLong imports = new AtomicLong();

    FileTransfer(
            RocksDB database,
            Map<Family, ColumnFamilyHandle> families,
            DataDirectory directory,
            StoredValues values,
            DamageReports reports) {
        this.reports = reports;
        this.database = database;
        this.families = families;
        this.directory = directory;
        this.values = values;
    }

    List<String> export(RocksSnapshot view, List<Store.Range> ranges, Path target, Pacer pacer) {
        List<String> files = new ArrayList<>();
        DataKey key = keyFor(target, files);
        for (int i = 0; i < ranges.size(); i++) {
            Store.Range range = ranges.get(i);
            String prefix = range.family().diskName() + "-" + i + "-";
            try (Cursor cursor = view.scanOnce(range.family(), range.from(), range.to())) {
                boolean more = cursor.next();
                for (int n = 0; more; n++) {
                    String name = prefix + n + SUFFIX;
                    more = writeFile(cursor, key, target.resolve(name), pacer);
                    files.add(name);
                }
            } catch (RocksDBException e) {
                throw new StoreException("exporting to " + target + " failed: " + e.getMessage(), e);
            }
        }
        return files;
    }

    /**
     * Creates the key of an export and writes it as one of the export's files. Returns null for an unencrypted export.
     */
    private DataKey keyFor(Path target, List<String> files) {
        KeyRing.Parcel parcel = values.newParcel().orElse(null);
        if (parcel == null) {
            return null;
        }
        try {
            Files.write(target.resolve(KEY), parcel.wrapped());
        } catch (IOException e) {
            throw new StoreException("exporting to " + target + " failed: " + FailureText.of(e), e);
        }
        files.add(KEY);
        return parcel.key();
    }

    /**
     * Writes from the cursor's current entry on until the file is full; true when entries are left.
     *
     * @param copyKey null for plain values
     */
    private static boolean writeFile(Cursor cursor, DataKey copyKey, Path file, Pacer pacer) throws RocksDBException {
        try (NativeHandles handles = new NativeHandles()) {
            Options options = RocksTuning.exportedFile(handles);
            SstFileWriter writer = handles.own(new SstFileWriter(RocksTuning.exportedWrites(handles), options));
            writer.open(file.toString());
            long bytes = 0;
            boolean more = true;
            while (more && bytes < FILE_BYTES) {
                byte[] key = cursor.key();
                byte[] value = cursor.value();
                writer.put(key, copyKey == null ? value : copyKey.seal(key, value));
                bytes += key.length + value.length;
                pacer.paceBytes(key.length + value.length);
                more = cursor.next();
            }
            writer.finish();
            return more;
        }
    }

    void verify(Path source, List<String> names) {
        for (String name : names) {
            Path file = source.resolve(name);
            try {
                if (name.equals(KEY)) {
                    BinaryReader.ofChecksummed(Files.readAllBytes(file));
                } else {
                    RocksFiles.verifyTable(file, false);
                }
            } catch (IOException | EncodingException | RocksDBException e) {
                if (!(e instanceof RocksDBException table
                        ? RocksFiles.isDamage(table)
                        : DamageException.indicatesDamage(e))) {
                    throw new StoreException("cannot read " + file + ": " + FailureText.of(e), e);
                }
                Damage damage = new Damage(Damage.Extent.FILE, Damage.Finder.SNAPSHOT, file);
                reports.report(damage, FailureText.of(e));
                throw new DamageException(damage, "the received file " + file + " is damaged: " + FailureText.of(e), e);
            }
        }
    }

    void importFiles(Path source, List<String> names) {
        Map<Family, List<String>> byFamily = new EnumMap<>(Family.class);
        DataKey key = names.contains(KEY) ? openKey(source.resolve(KEY)) : null;
        values.beginWriting();
        Path links = directory.imports().resolve(Long.toString(imports.incrementAndGet()));
        try {
            Files.createDirectories(links);
            for (String name : names) {
                if (name.equals(KEY)) {
                    continue;
                }
                Path own = links.resolve(name);
                Family family = familyOf(name);
                if (values.ring() == null) {
                    linkOrCopy(source.resolve(name), own);
                } else {
                    rewrite(family, source.resolve(name), key, own);
                }
                byFamily.computeIfAbsent(family, f -> new ArrayList<>()).add(own.toString());
            }
            for (Map.Entry<Family, List<String>> entry : byFamily.entrySet()) {
                ingest(entry.getKey(), entry.getValue());
            }
            DirectoryTrees.delete(links);
        } catch (IOException | RocksDBException e) {
            throw new StoreException("importing files of " + source + " failed: " + e.getMessage(), e);
        } finally {
            values.endWriting();
        }
    }

    private DataKey openKey(Path file) {
        if (values.ring() == null) {
            throw new StoreException(
                    "the Raft snapshot in " + file.getParent()
                            + " is encrypted, but this member was not given the pool's keys",
                    null);
        }
        try {
            return values.ring().openParcel(Files.readAllBytes(file));
        } catch (IOException | PoolKeyException | EncodingException e) {
            throw new StoreException("cannot read the Raft snapshot in " + file.getParent() + ": " + e.getMessage(), e);
        }
    }

    /** Rewrites a file with its values in this member's stored form. */
    private void rewrite(Family family, Path from, DataKey copyKey, Path to) throws RocksDBException {
        try (NativeHandles handles = new NativeHandles()) {
            SstFileReader reader = handles.own(new SstFileReader(handles.own(new Options())));
            reader.open(from.toString());
            ReadOptions reads = handles.own(new ReadOptions()).setFillCache(false);
            SstFileReaderIterator entries = handles.own(reader.newIterator(reads));
            SstFileWriter writer = handles.own(
                    new SstFileWriter(RocksTuning.exportedWrites(handles), RocksTuning.exportedFile(handles)));
            writer.open(to.toString());
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                byte[] key = entries.key();
                byte[] value = entries.value();
                writer.put(key, values.seal(family, key, copyKey == null ? value : copyKey.open(key, value)));
            }
            entries.status();
            writer.finish();
        }
    }

    /** RocksDB moves the files that it ingests, so a link preserves the original. */
    private static void linkOrCopy(Path file, Path link) throws IOException {
        try {
            Files.createLink(link, file);
        } catch (UnsupportedOperationException | java.nio.file.FileSystemException e) {
            Files.copy(file, link);
        }
    }

    private void ingest(Family family, List<String> files) throws RocksDBException {
        try (NativeHandles handles = new NativeHandles()) {
            IngestExternalFileOptions options = handles.own(new IngestExternalFileOptions());
            options.setMoveFiles(true);
            // The file is shared with the original by a hard link: nothing may be written into it.
            options.setWriteGlobalSeqno(false);
            database.ingestExternalFile(families.get(family), files, options);
        }
    }

    private static Family familyOf(String name) {
        for (Family family : Family.values()) {
            if (name.startsWith(family.diskName() + "-") && name.endsWith(SUFFIX)) {
                return family;
            }
        }
        throw new StoreException("not an exported file: " + name, null);
    }
}
