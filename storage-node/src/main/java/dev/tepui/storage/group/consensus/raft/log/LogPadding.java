package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.task.DirectoryTrees;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends zeros to RocksDB's write-ahead log, which its next records overwrite. Their syncs then take one disk write,
 * where a growing file needs two more for the file system's journal. RocksDB reads zeros as padding. Thread-safe.
 *
 * <p>Invariant: a file has no padding left when RocksDB begins the next one. That one records its predecessor's size,
 * and a recovery would treat a difference as damage. Padding therefore ends well before a memtable is full, and
 * {@link LogStore#callFlushing} uses it up.
 */
final class LogPadding {
    private static final Logger LOG = LoggerFactory.getLogger(LogPadding.class);
    private static final byte[] STEP = new byte[256 << 10];

    /** For larger records, writing their bytes twice would cost more than the journal does. */
    private static final long RECORD_MAX_BYTES = 64 << 10;

    /** The smallest entries take 2.5 times their size in a memtable, and each family has a partly used arena block. */
    private static final long MEMTABLES_MAX_BYTES = LogOptions.WRITE_BUFFER_BYTES - 8L * STEP.length;

    private static final int RECORD_HEADER_BYTES = 7;
    private static final int BATCH_HEADER_BYTES = 12;

    private final Path directory;

    /** Never less than the padding that is left. */
    private final AtomicLong leftBytes = new AtomicLong();

    private volatile long lastRecordBytes;

    LogPadding(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns whether the write was small and has only overwritten padding.
     *
     * @param mayBeMerged whether another write was in progress, with which RocksDB may have shared a record
     */
    boolean recordWrite(long batchBytes, boolean mayBeMerged) {
        long bytes = batchBytes + (mayBeMerged ? -BATCH_HEADER_BYTES : RECORD_HEADER_BYTES);
        lastRecordBytes = bytes;
        long before = leftBytes.getAndUpdate(left -> Math.max(0, left - bytes));
        // The first sync after a step also writes the step.
        return bytes <= Math.min(before, RECORD_MAX_BYTES) && before < STEP.length;
    }

    int leftBytes() {
        return Math.toIntExact(leftBytes.get());
    }

    boolean isDue() {
        long expected = lastRecordBytes;
        return expected <= RECORD_MAX_BYTES && leftBytes.get() <= 2 * expected;
    }

    /** Pads the current file, or has RocksDB begin the next one. Needs exclusive access to the database. */
    void extend(RocksDB database, List<ColumnFamilyHandle> families) throws RocksDBException {
        if (database.getAggregatedLongProperty("rocksdb.cur-size-active-mem-table") < MEMTABLES_MAX_BYTES) {
            appendZeros();
        } else if (leftBytes.get() == 0) {
            try (FlushOptions options =
                    new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
                database.flush(options, families);
            }
        }
    }

    /** RocksDB writes at an offset of its own, and an append cannot overwrite its records. */
    private void appendZeros() {
        leftBytes.addAndGet(STEP.length);
        try (OutputStream file = new FileOutputStream(currentFile().toFile(), true)) {
            file.write(STEP);
        } catch (IOException e) {
            LOG.warn("cannot pad the Raft log, so its syncs take longer directory={}", directory, e);
        }
    }

    private Path currentFile() throws IOException {
        return DirectoryTrees.list(directory).stream()
                .filter(file -> file.getFileName().toString().matches("\\d+\\.log"))
                .max(Comparator.comparingLong(
                        file -> Long.parseLong(file.getFileName().toString().replace(".log", ""))))
                .orElseThrow(() -> new IOException("there is no write-ahead log"));
    }
}
