package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DirectoryTrees;
import dev.tepui.storage.task.Pacer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Recognizes and finds damage in the files of a RocksDB database. */
public final class RocksFiles {

    private static final Logger LOG = LoggerFactory.getLogger(RocksFiles.class);
    private static final Pattern FILE = Pattern.compile("\\d+\\.(sst|blob|log)|MANIFEST-\\d+|CURRENT");
    private static final Pattern MISSING = Pattern.compile("No such file or directory|does not exist");

    /** Not "while appending", "while fsync" or "while open a file for appending". */
    private static final Pattern READ_ERROR = Pattern.compile("(?i)while [^/]*read.*" + Damage.Cause.READ_ERROR_TEXT);

    private static final int PACED_STEP_BYTES = 1 << 20;

    private RocksFiles() {}

    /** Also checks the message, because RocksDB wraps some failures in others that have no status code. */
    public static boolean isFull(RocksDBException e) {
        boolean code = e.getStatus() != null && e.getStatus().getSubCode() == Status.SubCode.NoSpace;
        return code || String.valueOf(e.getMessage()).contains("No space left on device");
    }

    /** Empty if the failure is not about a file's content, such as a failed write or a lack of descriptors. */
    public static Optional<Damage.Cause> causeOf(RocksDBException e) {
        String message = String.valueOf(e.getMessage());
        if (READ_ERROR.matcher(message).find()) {
            return Optional.of(Damage.Cause.READ_ERROR);
        }
        boolean isCorruption = e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption;
        // While it opens a database, RocksDB wraps every I/O error in a corruption.
        return MISSING.matcher(message).find() || isCorruption && !isFull(e) && !message.contains("IO error")
                ? Optional.of(Damage.Cause.CORRUPTION)
                : Optional.empty();
    }

    /** Returns what a failed check of a file shows. Throws a {@link StoreException} if that is not damage. */
    public static Damage.Cause causeIn(Path file, RocksDBException e) {
        return causeOf(e).orElseThrow(() -> ofVerifying(file, e));
    }

    /** Returns the damage that a failure of a database shows, if any. */
    public static Optional<Damage> damageOf(
            RocksDBException e, Path directory, Damage.Extent extent, Damage.Finder finder) {
        return causeOf(e).map(cause -> new Damage(extent, finder, fileOf(e, directory)).withCause(cause));
    }

    /** Returns the file that a failure names, or else the directory. */
    private static Path fileOf(RocksDBException e, Path directory) {
        Matcher name = FILE.matcher(String.valueOf(e.getMessage()).replace(directory.toString(), ""));
        return name.find() ? directory.resolve(name.group()) : directory;
    }

    /** Returns the exception for a database that cannot be opened. */
    public static StoreException ofOpening(String name, Path directory, Damage.Extent extent, RocksDBException e) {
        String what = "cannot open " + name + " in " + directory + ": " + e.getMessage();
        if (isFull(e)) {
            return new StoreException(what + ". The disk is full: free up space or expand the volume.", e, true);
        }
        return damageOf(e, directory, extent, Damage.Finder.STARTUP)
                .<StoreException>map(damage -> new DamageException(
                        damage,
                        what + (damage.isReadError() ? "" : ". The files are damaged") + ". Nothing was changed.",
                        e))
                .orElseGet(() -> new StoreException(what + ". Nothing was changed.", e));
    }

    /** Returns the exception for a check that has failed without showing damage. */
    public static StoreException ofVerifying(Path file, RocksDBException e) {
        return new StoreException("cannot verify " + file + ": " + e.getMessage(), e);
    }

    /** A check of files. */
    public interface Check {
        void run() throws RocksDBException;
    }

    /** Runs a check, and returns its failure, if any. */
    public static Optional<RocksDBException> failureOf(Check check) {
        try {
            check.run();
            return Optional.empty();
        } catch (RocksDBException e) {
            return Optional.of(e);
        }
    }

    public static boolean isTable(Path file) {
        return file.toString().endsWith(".sst");
    }

    /** Prevents RocksDB from creating a new database over one that has lost the pointer to its manifest. */
    public static void checkNotOrphaned(Path directory) throws RocksDBException {
        try {
            if (Files.notExists(directory.resolve("CURRENT"))
                    && DirectoryTrees.list(directory).stream()
                            .anyMatch(file -> file.getFileName().toString().matches("\\d+\\.(sst|log)"))) {
                throw corruption("CURRENT is missing");
            }
        } catch (IOException e) {
            throw new RocksDBException(FailureText.of(e));
        }
    }

    /** Returns the table files of a database with their sizes. */
    public static Map<Path, Long> tables(RocksDB database) {
        return database.getLiveFilesMetaData().stream()
                .collect(Collectors.toMap(RocksFiles::pathOf, LiveFileMetaData::size));
    }

    static Path pathOf(LiveFileMetaData file) {
        return Path.of(file.path(), file.fileName());
    }

    /** Checks every block of a table file. Reads the disk instead of the page cache if the file system allows that. */
    public static void verifyTable(Path file, Pacer pacer) throws RocksDBException {
        for (long left = file.toFile().length(); left > 0; left -= PACED_STEP_BYTES) {
            pacer.paceBytes(Math.min(left, PACED_STEP_BYTES));
        }
        try {
            verifyTable(file, true);
        } catch (RocksDBException e) {
            if (causeOf(e).isPresent()) {
                throw e;
            }
            LOG.debug("cannot read a file with direct I/O file={}", file, e);
            verifyTable(file, false);
        }
    }

    static void verifyTable(Path file, boolean direct) throws RocksDBException {
        try (NativeHandles handles = new NativeHandles()) {
            open(file, direct, handles).verifyChecksum();
        }
    }

    static SstFileReader open(Path file, boolean direct, NativeHandles handles) throws RocksDBException {
        SstFileReader reader =
                handles.own(new SstFileReader(RocksTuning.verifiedFile(handles).setUseDirectReads(direct)));
        reader.open(file.toString());
        return reader;
    }

    /** Checks that an open database could be opened again: its manifest is whole, and its files exist. */
    public static void verifyManifest(RocksDB database, Path directory) throws RocksDBException {
        database.disableFileDeletions();
        try (Options options = new Options()) {
            RocksDB.LiveFiles live = database.getLiveFiles(false);
            for (String name : live.files) {
                long bytesMin = name.contains("MANIFEST") ? live.manifestFileSize : 1;
                if (!name.contains("OPTIONS") && sizeOf(Path.of(directory.toString(), name)) < bytesMin) {
                    throw corruption(name + " is missing or truncated");
                }
            }
            RecordHeaders.checkManifest(directory);
            if (RocksDB.listColumnFamilies(options, directory.toString()).isEmpty()) {
                // The listing hides its failure, which opening reports.
                RocksDB.openReadOnly(options, directory.toString()).close();
            }
        } finally {
            database.enableFileDeletions();
        }
    }

    /** Returns 0 for a missing file. */
    private static long sizeOf(Path file) throws RocksDBException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException missing) {
            return 0;
        } catch (IOException e) {
            throw new RocksDBException(FailureText.of(e));
        }
    }

    /** Makes a recovery stop at the records that it would skip. Call it while the database is closed. Blocks. */
    public static void exposeDamagedHeaders(Path directory) throws RocksDBException {
        RecordHeaders.exposeDamage(directory);
    }

    static RocksDBException corruption(String message) {
        return new RocksDBException(message, new Status(Status.Code.Corruption, Status.SubCode.None, message));
    }
}
