package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Damage.Finder;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.group.store.rocksdb.RocksFiles;
import dev.tepui.storage.task.Pacer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Checks the files of the Raft log and of the running replicas' snapshots. */
public record LogVerification(LogStore store, RaftSettings settings, Set<Integer> running) implements VerifiableFiles {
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
            report(() -> checkTable(file, pacer));
            return;
        }
        running.forEach(this::verifySnapshot);
        // The write-ahead log cannot be read while it is open. A flush makes it obsolete.
        store.callFlushing(db -> {
            try (FlushOptions options = new FlushOptions().setWaitForFlush(true)) {
                db.flush(
                        options,
                        Stream.of(LogStore.Part.values()).map(store::family).toList());
            }
            return null;
        });
        report(() -> checkEntries(pacer));
    }

    /** Also gives a new snapshot its checksum. */
    public void verifySnapshot(int group) {
        try {
            new SnapshotDirectory(settings.snapshots(group)).verify(Finder.SCRUB);
        } catch (DamageException e) {
            if (running.contains(group)) {
                store.report(e.damage(), e.getMessage());
            }
        }
    }

    private void report(Runnable check) {
        try {
            check.run();
        } catch (DamageException e) {
            store.report(e.damage(), e.getMessage());
        }
    }

    /** See {@link Consensus#recheck}. */
    public Optional<Damage> recheck(Damage damage) {
        try {
            if (!damage.file().toAbsolutePath().startsWith(store.directory())) {
                new SnapshotDirectory(damage.file().getParent()).verify(damage.finder());
            } else if (RocksFiles.isTable(damage.file())) {
                checkTable(damage.file(), Pacer.NONE);
            } else {
                checkEntries(Pacer.NONE);
            }
            return Optional.empty();
        } catch (DamageException e) {
            return Optional.of(damage.withCause(e.damage().cause()));
        }
    }

    private void checkTable(Path file, Pacer pacer) {
        Optional<RocksDBException> failure = RocksFiles.failureOf(() -> RocksFiles.verifyTable(file, pacer));
        if (failure.isPresent() && store.call(RocksFiles::tables).containsKey(file)) {
            RocksDBException e = failure.get();
            Damage.Cause cause = RocksFiles.causeIn(file, e);
            throw new DamageException(
                    new Damage(Damage.Extent.LOG, Finder.SCRUB, file).withCause(cause), e.getMessage(), e);
        }
    }

    private void checkEntries(Pacer pacer) {
        check(db -> {
            RocksFiles.verifyManifest(db, store.directory());
            return null;
        });
        for (byte[] key = checkEntriesFrom(new byte[0]); key != null; key = checkEntriesFrom(key)) {
            pacer.paceBytes(STEP_BYTES);
        }
    }

    /** Reads one step of entries from their blob files. Returns the next key, or null at the end. */
    private byte[] checkEntriesFrom(byte[] from) {
        return check(db -> {
            try (ReadOptions once = new ReadOptions().setFillCache(false);
                    RocksIterator entries = db.newIterator(store.family(LogStore.Part.ENTRIES), once)) {
                int bytes = 0;
                for (entries.seek(from); entries.isValid() && bytes < STEP_BYTES; entries.next()) {
                    byte[] value = entries.value();
                    bytes += value.length;
                    if (store.decode(entries.key(), value, Finder.SCRUB) == null) {
                        throw new DamageException(
                                new Damage(Damage.Extent.LOG, Finder.SCRUB, store.directory()),
                                "an entry is damaged",
                                null);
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
                Damage damage = RocksFiles.damageOf(e, store.directory(), Damage.Extent.LOG, Finder.SCRUB)
                        .orElseThrow(() -> RocksFiles.ofVerifying(store.directory(), e));
                throw new DamageException(damage, e.getMessage(), e);
            }
        });
    }
}
