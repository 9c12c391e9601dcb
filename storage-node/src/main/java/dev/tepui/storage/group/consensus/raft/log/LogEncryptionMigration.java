package dev.tepui.storage.group.consensus.raft.log;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.encryption.KeyRing;
import java.util.LinkedHashMap;
import java.util.Map;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Encrypts the Raft log entries that were written before encryption was enabled. Entries are rewritten with exclusive
 * access to the log, so that an entry that a new leader has replaced is not resurrected.
 */
public final class LogEncryptionMigration implements EncryptedFiles {
    private static final byte[] DONE_KEY = LogStore.metaKey(StoredIdentities.NODE, "encrypted");
    private static final byte[] DONE = {1};

    /** Bytes rewritten per exclusive section, which blocks other users of the log for a few milliseconds. */
    private static final int EXCLUSIVE_BYTES = 256 << 10;

    private final LogStore store;
    private final KeyRing ring;
    /** The key at which to resume; null for the beginning. */
    private byte[] from;

    public LogEncryptionMigration(LogStore store, KeyRing ring) {
        this.store = store;
        this.ring = ring;
    }

    @Override
    public boolean encryptMore(int bytes) {
        if (isDone()) {
            return false;
        }
        Boolean more = store.tryCallExclusively(db -> {
            try (ReadOptions reads = new ReadOptions().setFillCache(false);
                    RocksIterator entries = db.newIterator(store.family(LogStore.Part.ENTRIES), reads)) {
                return encrypt(entries, Math.min(bytes, EXCLUSIVE_BYTES));
            }
        });
        if (more == null || more) {
            return true;
        }
        store.compact();
        store.write(StoredIdentities.NODE, batch -> batch.put(store.family(LogStore.Part.META), DONE_KEY, DONE));
        return false;
    }

    private boolean isDone() {
        return store.get(LogStore.Part.META, DONE_KEY) != null;
    }

    /** Encrypts entries of at most one group. Returns false at the end of the log. */
    private boolean encrypt(RocksIterator entries, int bytes) throws RocksDBException {
        if (from == null) {
            entries.seekToFirst();
        } else {
            entries.seek(from);
        }
        entries.status();
        if (!entries.isValid()) {
            return false;
        }
        int group = LogStore.group(entries.key());
        Map<byte[], byte[]> changed = new LinkedHashMap<>();
        int seen = 0;
        while (seen < bytes && entries.isValid() && LogStore.group(entries.key()) == group) {
            byte[] key = entries.key();
            byte[] entry = entries.value();
            if (!DataKey.isSealed(entry)) {
                changed.put(key, store.seal(key, entry));
            }
            seen += entry.length;
            entries.next();
        }
        entries.status();
        if (!changed.isEmpty()) {
            store.write(group, batch -> {
                for (Map.Entry<byte[], byte[]> entry : changed.entrySet()) {
                    batch.put(store.family(LogStore.Part.ENTRIES), entry.getKey(), entry.getValue());
                }
            });
        }
        if (!entries.isValid()) {
            return false;
        }
        from = entries.key();
        return true;
    }

    @Override
    public double encryptedShare() {
        return isDone() ? 1 : 0;
    }

    /** The log has a single key for its whole lifetime. */
    @Override
    public void destroyUnusedKeys() {}
}
