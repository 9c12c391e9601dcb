package dev.tepui.storage.group.consensus.raft;

import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Damage.Finder;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.rocksdb.RocksFiles;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Checks the files of the Raft log and of the running replicas' snapshots. */
record LogVerification(LogStore store, RaftSettings settings, Set<Integer> running) implements VerifiableFiles {

    private static final int STEP_BYTES = 256 << 10;

    @Override
    public Map<Path, Long> list() {
        return store.call(db -> {
            Map<Path, Long> files = new HashMap<>(RocksFiles.tables(db));
            files.put(store.directory(), db.getLongProperty("rocksdb.total-blob-file-size"));
            return files;
        });
    }

    @Override
    public void verify(Path file, Pacer pacer) {
        if (RocksFiles.isTable(file)) {
            verifyTable(file, pacer);
            return;
        }
        running.forEach(this::verifySnapshot);
        check(db -> {
            // The write-ahead log cannot be read while it is open. A flush makes it obsolete.
            try (FlushOptions options = new FlushOptions().setWaitForFlush(true)) {
                db.flush(
                        options,
                        Stream.of(LogStore.Part.values()).map(store::family).toList());
            }
            RocksFiles.verifyManifest(db, file);
            return null;
        });
        for (byte[] key = verifyEntries(new byte[0]); key != null; key = verifyEntries(key)) {
            pacer.paceBytes(STEP_BYTES);
        }
    }

    private void verifyTable(Path file, Pacer pacer) {
        try {
            RocksFiles.verifyTable(file, pacer);
        } catch (RocksDBException e) {
            if (store.call(RocksFiles::tables).containsKey(file)) {
                report(file, e);
            }
        }
    }

    /** Also gives a new snapshot its checksum. */
    void verifySnapshot(int group) {
        try {
            new SnapshotDirectory(settings.snapshots(group)).verify(Finder.SCRUB);
        } catch (DamageException e) {
            if (running.contains(group)) {
                store.report(e.damage().file(), Finder.SCRUB, e.getMessage());
            }
        }
    }

    /** Reads one step of entries from their blob files. Returns the next key, or null at the end or after damage. */
    private byte[] verifyEntries(byte[] from) {
        return check(db -> {
            try (ReadOptions once = new ReadOptions().setFillCache(false);
                    RocksIterator entries = db.newIterator(store.family(LogStore.Part.ENTRIES), once)) {
                int bytes = 0;
                for (entries.seek(from); entries.isValid() && bytes < STEP_BYTES; entries.next()) {
                    byte[] value = entries.value();
                    bytes += value.length;
                    if (store.decode(entries.key(), value, Finder.SCRUB) == null) {
                        return null;
                    }
                }
                entries.status();
                return entries.isValid() ? entries.key() : null;
            }
        });
    }

    private <T> T check(LogStore.Call<T> check) {
        return store.call(db -> {
            try {
                return check.run(db);
            } catch (RocksDBException e) {
                report(RocksFiles.fileOf(e, store.directory()), e);
                return null;
            }
        });
    }

    private void report(Path file, RocksDBException e) {
        if (!RocksFiles.isDamage(e)) {
            throw new StoreException("cannot verify " + file + ": " + e.getMessage(), e);
        }
        store.report(file, Finder.SCRUB, e.getMessage());
    }
}
