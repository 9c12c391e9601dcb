package dev.tepui.storage.group.store.rocksdb;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.task.Batches;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.Pacer;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.SstFileWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds whole files to the store: sorted items, and the files of {@link FileExports}. With encryption at rest, it writes
 * them with this member's keys.
 */
final class FileImports {
    private static final Logger LOG = LoggerFactory.getLogger(FileImports.class);

    /** Files that overlap other data enter the upper levels, so an import adds a few at a time. */
    private static final int FILES_AT_ONCE = 2;

    /** An import waits at this backlog, before the member throttles other writes. */
    private static final double BACKLOG_CYCLES_MAX = 1.25;

    /** It keeps this mean rate whatever the backlog, because its leader would otherwise stop waiting for it. */
    private static final double BYTES_PER_SECOND_MIN = 1.2 * Store.IMPORT_BYTES_PER_SECOND_MIN;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The files of aborted downloads are never imported. */
    private static final int VERIFIED_MAX = 10_000;

    /** Identifies the content of a file, also after its directory has been renamed. */
    private record Version(Object inode, long bytes, FileTime modified) {
        static Version of(Path file) throws IOException {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return new Version(found.fileKey(), found.size(), found.lastModifiedTime());
        }
    }

    /** @param copyKey null if the received values are plain */
    private record Rewriting(DataKey copyKey, Pacer pacer) {}

    private final Set<Version> verified = Collections.newSetFromMap(Caffeine.newBuilder()
            .maximumSize(VERIFIED_MAX)
            .executor(Runnable::run)
            .<Version, Boolean>build()
            .asMap());
    private final RocksDB database;
    private final Map<Family, ColumnFamilyHandle> families;
    private final StoredValues values;
    private final DataDirectory directory;
    private final DamageReports reports;
    private final Compactions compactions;
    private final long reserveBytes;
    private final AtomicLong imports = new AtomicLong();

    FileImports(
            RocksView.Source store,
            DataDirectory directory,
            DamageReports reports,
            Compactions compactions,
            long reserveBytes) {
        this.compactions = compactions;
        this.database = store.database();
        this.families = store.families();
        this.values = store.values();
        this.directory = directory;
        this.reports = reports;
        this.reserveBytes = reserveBytes;
    }

    /** Lets {@link #verify} skip a file if it is intact. Otherwise that reads it again, and reports why it is not. */
    void verifyEarly(Path file) {
        try {
            Version version = Version.of(file);
            RocksFiles.verifyTable(file, false);
            verified.add(version);
        } catch (IOException | RocksDBException e) {
            LOG.debug("cannot verify a received file yet file={} reason={}", file, FailureText.of(e));
        }
    }

    void verify(Path source, List<String> names) {
        for (String name : names) {
            Path file = source.resolve(name);
            try {
                if (name.equals(FileExports.KEY)) {
                    BinaryReader.ofChecksummed(Files.readAllBytes(file));
                } else if (!verified.remove(Version.of(file))) {
                    RocksFiles.verifyTable(file, false);
                }
            } catch (IOException | EncodingException | RocksDBException e) {
                Damage.Cause cause = e instanceof RocksDBException table
                        ? RocksFiles.causeIn(file, table)
                        : Damage.Cause.of(file, e);
                Damage damage = new Damage(Damage.Extent.FILE, Damage.Finder.SNAPSHOT, file).withCause(cause);
                reports.report(damage, FailureText.of(e));
                throw new DamageException(damage, "the received file " + file + " is damaged: " + FailureText.of(e), e);
            }
        }
    }

    void importFiles(Path received, List<String> names, Pacer pacer) {
        Rewriting rewriting = new Rewriting(
                names.contains(FileExports.KEY) ? openKey(received.resolve(FileExports.KEY)) : null, pacer);
        Map<Family, List<String>> byFamily = new EnumMap<>(Family.class);
        names.stream()
                .filter(name -> !name.equals(FileExports.KEY))
                .forEach(name -> byFamily.computeIfAbsent(familyOf(name), first -> new ArrayList<>())
                        .add(name));
        Path work = directory.imports().resolve(Long.toString(imports.incrementAndGet()));
        long dueNanos = System.nanoTime();
        values.beginWriting();
        try {
            try {
                Files.createDirectories(work);
                boolean consumes = !hasRoomForCopy(received, names);
                // In one step, so that a crash leaves all files or none.
                Path source = consumes ? Files.move(received, work.resolve("received")) : received;
                for (Map.Entry<Family, List<String>> family : byFamily.entrySet()) {
                    for (List<String> batch : Batches.of(family.getValue(), FILES_AT_ONCE)) {
                        List<Path> files = batch.stream().map(source::resolve).toList();
                        long bytes = files.stream()
                                .mapToLong(file -> file.toFile().length())
                                .sum();
                        dueNanos += (long) (1e9 * bytes / BYTES_PER_SECOND_MIN);
                        List<String> own = prepare(family.getKey(), files, rewriting, work, consumes);
                        awaitCompactions(dueNanos);
                        ingest(family.getKey(), own);
                    }
                }
            } finally {
                DirectoryTrees.delete(work);
            }
        } catch (IOException | RocksDBException e) {
            throw new StoreException("importing files of " + received + " failed: " + e.getMessage(), e);
        } finally {
            values.endWriting();
        }
    }

    /** See {@link Store#ingest}. */
    void ingestItems(WriteBatch items) throws RocksDBException {
        Path file = directory.imports().resolve(imports.incrementAndGet() + FileExports.SUFFIX);
        values.beginWriting();
        try (NativeHandles handles = new NativeHandles()) {
            Files.createDirectories(directory.imports());
            try {
                SstFileWriter writer = openWriter(file, handles);
                for (WriteBatch.Change change : items.changes()) {
                    WriteBatch.Put put = (WriteBatch.Put) change;
                    writer.put(put.key(), values.seal(Family.ITEMS, put.key(), put.value()));
                }
                writer.finish();
                ingest(Family.ITEMS, List.of(file.toString()));
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new StoreException("cannot write " + file + ": " + FailureText.of(e), e);
        } finally {
            values.endWriting();
        }
    }

    private static SstFileWriter openWriter(Path file, NativeHandles handles) throws RocksDBException {
        SstFileWriter writer =
                handles.own(new SstFileWriter(RocksTuning.exportedWrites(handles), RocksTuning.exportedFile(handles)));
        writer.open(file.toString());
        return writer;
    }

    /** Encryption and compactions copy the data, while the received files keep their space. */
    private boolean hasRoomForCopy(Path received, List<String> names) throws IOException {
        long neededBytes = reserveBytes;
        for (String name : names) {
            neededBytes += Files.size(received.resolve(name));
        }
        return received.toFile().getUsableSpace() > neededBytes;
    }

    /** Returns the paths of the files in the form that this member stores. */
    private List<String> prepare(Family family, List<Path> files, Rewriting rewriting, Path work, boolean consumes)
            throws IOException, RocksDBException {
        List<String> own = new ArrayList<>();
        for (Path file : files) {
            Path target = work.resolve(file.getFileName());
            if (values.ring() == null) {
                linkOrCopy(file, target);
            } else {
                rewrite(family, file, rewriting, target);
            }
            own.add(target.toString());
            if (consumes) {
                Files.delete(file);
            }
        }
        return own;
    }

    private void ingest(Family family, List<String> own) throws RocksDBException {
        try (IngestExternalFileOptions options = new IngestExternalFileOptions()) {
            // The file may be a hard link to the original. That is safe, because RocksDB never writes into it.
            options.setMoveFiles(true);
            database.ingestExternalFile(families.get(family), own, options);
        }
    }

    private void awaitCompactions(long dueNanos) {
        while (System.nanoTime() - dueNanos < 0 && compactions.backlog().cycles() > BACKLOG_CYCLES_MAX) {
            LockSupport.parkNanos(POLL_NANOS);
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
    private void rewrite(Family family, Path from, Rewriting rewriting, Path to) throws RocksDBException {
        DataKey copyKey = rewriting.copyKey();
        try (NativeHandles handles = new NativeHandles()) {
            SstFileReader reader = handles.own(new SstFileReader(handles.own(new Options())));
            reader.open(from.toString());
            ReadOptions reads =
                    handles.own(new ReadOptions()).setFillCache(false).setReadaheadSize(RocksTuning.READ_AHEAD_BYTES);
            SstFileReaderIterator entries = handles.own(reader.newIterator(reads));
            SstFileWriter writer = openWriter(to, handles);
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                byte[] key = entries.key();
                byte[] value = entries.value();
                writer.put(key, values.seal(family, key, copyKey == null ? value : copyKey.open(key, value)));
                // Each byte is read and written.
                rewriting.pacer().paceBytes(2L * (key.length + value.length));
            }
            entries.status();
            writer.finish();
        }
    }

    /** RocksDB moves the files that it ingests, so a link preserves the original. */
    private static void linkOrCopy(Path file, Path link) throws IOException {
        try {
            Files.createLink(link, file);
        } catch (UnsupportedOperationException | FileSystemException e) {
            Files.copy(file, link);
        }
    }

    private static Family familyOf(String name) {
        for (Family family : Family.values()) {
            if (name.startsWith(family.diskName() + "-") && name.endsWith(FileExports.SUFFIX)) {
                return family;
            }
        }
        throw new StoreException("not an exported file: " + name, null);
    }
}
