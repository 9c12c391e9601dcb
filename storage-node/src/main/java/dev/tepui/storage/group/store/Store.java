package dev.tepui.storage.group.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A node's local key-value store, shared by all its replicas.
 *
 * <p>The store has no write-ahead log, because the Raft log serves as one. A write is immediately visible to every
 * reader, but survives a crash only after a {@link #flush}, and then together with all earlier writes in all families.
 * An applied index written in a batch therefore always matches that batch. After a crash, the store holds a prefix of
 * the batches.
 *
 * <p>Thread-safe. All methods may block on the disk; failures throw {@link StoreException}.
 */
public interface Store extends ReadView, AutoCloseable {
    /** The rate of the slowest import, for which its sender must wait. */
    long IMPORT_BYTES_PER_SECOND_MIN = 5_000_000;

    /** Applies a batch atomically; readers see all of it or nothing. Not yet durable. */
    void write(WriteBatch batch);

    /** Whether this many bytes of sorted items are cheaper to {@link #ingest} than to {@link #write}. */
    boolean isWorthIngesting(long bytes);

    /**
     * Adds items as one file, which no flush or compaction has to rewrite. They are durable on return, even if earlier
     * batches are not.
     *
     * @param items only puts into {@link Family#ITEMS}, with ascending keys
     */
    void ingest(WriteBatch items);

    /** Makes every write that has returned durable. Concurrent calls share the work. */
    void flush();

    /** Returns a point-in-time view. The caller must close it; while it is open, deleted data stays on disk. */
    Snapshot snapshot();

    /** An immutable point-in-time view of the store. */
    interface Snapshot extends ReadView, AutoCloseable {
        /**
         * Like an ascending {@link #scan}, for large ranges that are read once. Does not evict other data from the
         * block cache.
         */
        default Cursor scanOnce(Family family, byte[] from, byte[] to) {
            return scan(family, from, to, true);
        }

        @Override
        void close();
    }

    /** A half-open range of keys in one family. */
    record Range(Family family, byte[] from, byte[] to) {}

    /**
     * Returns files, by name, that hold everything that {@code view} holds in {@code ranges}, in a form that
     * {@link #importFiles} reads. Each is about as large as a table file, and can be written while the view is open.
     */
    SequencedMap<String, ExportedFile> exportRanges(Snapshot view, List<Range> ranges);

    /** Reads exported files completely, and throws a {@link DamageException} if one is damaged. */
    default void verifyFiles(Path directory, List<String> files) {}

    /**
     * Flushes, and deletes the files of items, changes and expiry times that lie inside the ranges. This frees their
     * space without a compaction, but leaves an arbitrary part of their history. The caller must therefore have marked
     * the ranges as invalid, and must delete them next. No file is deleted while an earlier snapshot is open.
     */
    default void dropFiles(List<Range> ranges) {}

    /**
     * Deletes a damaged table file and all other data in its range, which no running replica may own. Durable on
     * return.
     *
     * @return false if the file cannot be deleted on its own
     */
    default boolean tryDiscard(Damage tableFile) {
        return true;
    }

    /**
     * Reads a damaged file again. Returns the damage as it is now; empty if the file reads correctly or is obsolete.
     */
    default Optional<Damage> recheck(Damage damage) {
        return Optional.of(damage);
    }

    /** Resumes the compactions that damage has stopped, as far as it is no longer {@link DamageReports#present}. */
    default void resumeCompactions() {}

    /** Whether damage has left the store in a state that only a restart of the process ends. Does not block. */
    default boolean needsRestart() {
        return false;
    }

    /**
     * Adds the entries of exported files. The target ranges must be empty and must not be written to during the import.
     * The directory is left in place if the volume has room for a second copy, and is consumed otherwise. Each file is
     * durable on return; a crash during the import may leave only some files imported.
     */
    void importFiles(Path directory, List<String> files);

    /**
     * Like {@link ReadView#get}, but never touches the disk.
     *
     * @return the value, {@link #NOT_IN_MEMORY} if the lookup would need the disk or the value is empty, or null if the
     *     key is absent
     */
    byte[] getFromMemory(Family family, byte[] key);

    /**
     * Reads a key into the cache. Returns what {@link #get} would, but may return {@link #NOT_IN_MEMORY} instead of
     * copying more than 4 KiB to the heap.
     */
    default byte[] load(Family family, byte[] key) {
        return get(family, key);
    }

    /** See {@link #getFromMemory}; compared by identity. */
    byte[] NOT_IN_MEMORY = new byte[0];

    /** Bytes of memory that this store holds outside the Java heap, by purpose; for metrics. */
    java.util.Map<String, Long> memoryBytes();

    /** Bytes on disk. */
    long diskBytes();

    /** Bytes of one family on disk, without what is still in memory; for metrics. */
    long diskBytes(Family family);

    /** Estimates the size of a range on disk and in memory, in bytes. Cheap for ranges of any size. */
    long approximateBytes(Range range);

    /**
     * Performs one step of returning the disk space of deleted entries, or else of merging small files. Blocks, usually
     * for seconds. One thread at a time.
     *
     * @param urgent whether the disk is almost full, so that even a small gain is worth a large compaction
     * @param freeBytes the free space on the disk; no step begins that needs more
     * @return whether it did anything, in which case more may be left to do
     */
    boolean reclaimSpace(boolean urgent, long freeBytes);

    /** Flushes and releases everything. Further calls throw. Calling it twice is fine. */
    @Override
    void close();
}
