package dev.tepui.storage.group.rocksdb;

import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;

/**
 * Makes a RocksDB database write and delete large files in small steps, because the Raft log's fsyncs wait for the same
 * disk. Writing 48 MiB at once delays them by 90 ms, and deleting that much by 30 ms.
 */
public final class SteppedFiles {
    /** A file is written back whenever it has grown by this much. */
    public static final long SYNC_STEP_BYTES = 256 << 10;

    private static final long DELETE_STEP_BYTES = 2 << 20;
    private static final long DELETED_BYTES_PER_SECOND = 256 << 20;

    /** RocksDB deletes at once above this share of obsolete files. A purge makes most of the Raft log obsolete. */
    private static final double OBSOLETE_SHARE_MAX = 1;

    private SteppedFiles() {}

    /** Sets the options. The caller closes the returned manager after the database. */
    public static SstFileManager configure(DBOptions options) throws RocksDBException {
        SstFileManager files = new SstFileManager(
                Env.getDefault(), null, DELETED_BYTES_PER_SECOND, OBSOLETE_SHARE_MAX, DELETE_STEP_BYTES);
        options.setSstFileManager(files).setBytesPerSync(SYNC_STEP_BYTES).setStrictBytesPerSync(true);
        return files;
    }
}
