package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
    private static final Pattern UNREADABLE =
            Pattern.compile("No such file or directory|does not exist|read.*Input/output error");
    private static final int PACED_STEP_BYTES = 1 << 20;

    private RocksFiles() {}

    /** Also checks the message, because RocksDB wraps some failures in others that have no status code. */
    public static boolean isFull(RocksDBException e) {
        boolean code = e.getStatus() != null && e.getStatus().getSubCode() == Status.SubCode.NoSpace;
        return code || String.valueOf(e.getMessage()).contains("No space left on device");
    }

    /** Whether a file is corrupt, missing or unreadable, as opposed to a lack of space, memory or permissions. */
    public static boolean isDamage(RocksDBException e) {
        String message = String.valueOf(e.getMessage());
        boolean isCorruption = e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption;
        // While it opens a database, RocksDB wraps every I/O error in a corruption.
        return UNREADABLE.matcher(message).find() || isCorruption && !isFull(e) && !message.contains("IO error");
    }

    /** Returns the file that a failure names, or else the directory. */
    public static Path fileOf(RocksDBException e, Path directory) {
        Matcher name = FILE.matcher(String.valueOf(e.getMessage()).replace(directory.toString(), ""));
        return name.find() ? directory.resolve(name.group()) : directory;
    }

    /** Returns the exception for a database that cannot be opened. */
    public static StoreException ofOpening(String name, Path directory, Damage.Extent extent, RocksDBException e) {
        String what = "cannot open " + name + " in " + directory + ": " + e.getMessage();
        if (isFull(e)) {
            return new StoreException(what + ". The disk is full: free up space or expand the volume.", e, true);
        }
        return isDamage(e)
                ? new DamageException(
                        new Damage(extent, Damage.Finder.STARTUP, fileOf(e, directory)),
                        what + ". The files are damaged. Nothing was changed.",
                        e)
                : new StoreException(what + ". Nothing was changed.", e);
    }

    public static boolean isTable(Path file) {
        return file.toString().endsWith(".sst");
    }

    /** Prevents RocksDB from creating a new database over one that has lost the pointer to its manifest. */
    public static void checkNotOrphaned(Path directory) throws RocksDBException {
        String[] data = directory.toFile().list((parent, name) -> name.matches("\\d+\\.(sst|log)"));
        if (data != null && data.length > 0 && Files.notExists(directory.resolve("CURRENT"))) {
            throw corruption("CURRENT is missing");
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
            if (isDamage(e)) {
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
                handles.own(new SstFileReader(RocksTuning.exportedFile(handles).setUseDirectReads(direct)));
        reader.open(file.toString());
        return reader;
    }

    /** Checks that an open database could be opened again: its manifest is whole, and its files exist. */
    public static void verifyManifest(RocksDB database, Path directory) throws RocksDBException {
        database.disableFileDeletions();
        try (Options options = new Options()) {
            RocksDB.LiveFiles live = database.getLiveFiles(false);
            for (String name : live.files) {
                long bytes = Path.of(directory.toString(), name).toFile().length();
                if (!name.contains("OPTIONS") && bytes < (name.contains("MANIFEST") ? live.manifestFileSize : 1)) {
                    throw corruption(name + " is missing or truncated");
                }
            }
            if (RocksDB.listColumnFamilies(options, directory.toString()).isEmpty()) {
                throw corruption("the manifest that CURRENT names is unreadable");
            }
        } finally {
            database.enableFileDeletions();
        }
    }

    private static RocksDBException corruption(String message) {
        return new RocksDBException(message, new Status(Status.Code.Corruption, Status.SubCode.None, message));
    }
}
