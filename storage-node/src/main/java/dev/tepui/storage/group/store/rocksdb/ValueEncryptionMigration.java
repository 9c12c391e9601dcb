package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Encrypts the values that a store wrote before encryption was enabled, in family and key order. Each value is read and
 * rewritten while other writers are blocked, so it never overwrites a newer one.
 *
 * <p>The plaintext values disappear when RocksDB compacts the old and new versions, which is requested after every
 * {@link #STEP_BYTES}. Only then is the progress stored, in META under {@code e}: 01 · name of the family · length of
 * the next key varint · that key. An empty family name means that the migration is complete. On disk, never change.
 */
final class ValueEncryptionMigration implements EncryptedFiles {
    private static final long STEP_BYTES = 64L << 20;
    /** The number of bytes rewritten at a time while other writers are blocked. */
    private static final int EXCLUSIVE_BYTES = 64 << 10;

    /**
     * The time limit of one call. Small values are slow to process, and other writers must be able to run most of the
     * time.
     */
    private static final long CALL_NANOS = 20_000_000;

    private static final byte[] POSITION = {'e'};
    private static final int VERSION = 1;
    private static final byte[] FIRST = {};

    private final RocksStore store;
    private final RocksView.Source source;
    private final NativeCallGate gate;
    private final KeyRing ring;
    private final List<Family> families = Arrays.stream(Family.values())
            .filter(family -> StoredValues.keyName(family, FIRST) != null)
            .toList();
    private final CompactRangeOptions compaction;

    /** The index of the family being scanned, and the key at which the scan resumes. */
    private volatile int family = -1;

    private volatile byte[] next = FIRST;
    private byte[] compactedTo = FIRST;
    private long sinceCompaction;

    /** The data keys that had no values at the last check, each with how much it had encrypted by then. */
    private Map<KeyName, Long> unused = Map.of();

    private long unusedSequence;

    /** @param compaction closed by the store, which cancels it first */
    ValueEncryptionMigration(
            RocksStore store, RocksView.Source source, NativeCallGate gate, CompactRangeOptions compaction) {
        this.store = store;
        this.source = source;
        this.gate = gate;
        this.ring = source.values().ring();
        // Other compactions must continue meanwhile, or writers would stall waiting for them.
        this.compaction = compaction
                .setExclusiveManualCompaction(false)
                // Even a range in which nothing was encrypted may still hold deleted plaintext values.
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)
                .setCanceled(false);
    }

    @Override
    public boolean encryptMore(int bytes) {
        if (source.integrity().hasDamagedFiles()) {
            return true;
        }
        if (family < 0) {
            load();
        }
        long began = System.nanoTime();
        long left = bytes;
        while (left > 0 && family < families.size() && System.nanoTime() - began < CALL_NANOS) {
            left -= encryptSome(left);
        }
        return family < families.size();
    }

    /** Returns the number of bytes scanned, or the whole budget if the write lock could not be acquired. */
    private long encryptSome(long bytes) {
        List<byte[]> plain = new ArrayList<>();
        long seen = 0;
        long found = 0;
        byte[] last = null;
        boolean more;
        gate.enter();
        try (ReadOptions reads = new ReadOptions().setFillCache(false);
                RocksIterator values = source.database().newIterator(handle(), reads)) {
            values.seek(next);
            while (values.isValid() && seen < bytes && found < EXCLUSIVE_BYTES) {
                last = values.key();
                byte[] value = values.value();
                if (value.length > 0 && !DataKey.isSealed(value)) {
                    plain.add(last);
                    found += value.length;
                }
                seen += last.length + value.length;
                values.next();
            }
            values.status();
            more = values.isValid();
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            gate.leave();
        }
        if (!plain.isEmpty() && !source.values().tryRunExclusively(() -> encrypt(plain))) {
            return bytes;
        }
        // The immediate successor of the last key.
        next = last == null ? next : Arrays.copyOf(last, last.length + 1);
        sinceCompaction += found;
        if (!more || sinceCompaction >= STEP_BYTES) {
            finishStep(more);
        }
        return seen;
    }

    private ColumnFamilyHandle handle() {
        return source.families().get(families.get(family));
    }

    private void encrypt(List<byte[]> keys) {
        WriteBatch batch = new WriteBatch();
        for (byte[] key : keys) {
            byte[] value = store.get(families.get(family), key);
            if (value != null) {
                batch.put(families.get(family), key, value);
            }
        }
        store.write(batch);
    }

    private void finishStep(boolean more) {
        store.flush();
        gate.enter();
        try {
            byte[] end = more ? next : null;
            source.database().compactRange(handle(), compactedTo.length == 0 ? null : compactedTo, end, compaction);
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            gate.leave();
        }
        sinceCompaction = 0;
        compactedTo = more ? next : FIRST;
        if (!more) {
            next = FIRST;
            family++;
        }
        save();
    }

    private void load() {
        byte[] saved = store.get(Family.META, POSITION);
        if (saved == null) {
            family = 0;
            return;
        }
        BinaryReader in = new BinaryReader(saved);
        int version = in.getByte();
        if (version != VERSION) {
            throw new StoreException(
                    "the store's record of encryption progress has the unknown version " + version, null);
        }
        String name = in.getString();
        next = in.getBytes();
        compactedTo = next;
        family = (int) families.stream()
                .takeWhile(each -> !each.diskName().equals(name))
                .count();
    }

    private void save() {
        BinaryWriter out = new BinaryWriter(64)
                .putByte(VERSION)
                .putString(family < families.size() ? families.get(family).diskName() : "")
                .putBytes(next);
        WriteBatch batch = new WriteBatch();
        batch.put(Family.META, POSITION, out.toByteArray());
        store.write(batch);
    }

    @Override
    public double encryptedShare() {
        int current = family;
        if (current < 0) {
            return 0;
        }
        if (current == families.size()) {
            return 1;
        }
        double done = 0;
        double all = 1;
        for (int i = 0; i < families.size(); i++) {
            long bytes = store.diskBytes(families.get(i));
            all += bytes;
            done += i < current ? bytes : 0;
        }
        done += store.approximateBytes(new Store.Range(families.get(current), FIRST, next));
        return Math.min(done / all, 0.99);
    }

    /**
     * {@inheritDoc}
     *
     * <p>A key is destroyed when it already had no values in the previous round, their deletion is on disk, no older
     * snapshot is open, and it has encrypted nothing since. A later write of such a value uses a new key.
     */
    @Override
    public void destroyUnusedKeys() {
        Map<KeyName, Long> now = new HashMap<>();
        Set<KeyName> names = ring.names();
        for (KeyName name : names) {
            if (StoredValues.isDestroyable(name, names) && isUnused(name)) {
                now.put(name, ring.sealedCount(name));
            }
        }
        // Reads that start after this point see none of their values.
        long sequence = store.latestSequence();
        List<KeyName> due = now.keySet().stream()
                .filter(name -> now.get(name).equals(unused.get(name)))
                .toList();
        if (!due.isEmpty() && !store.hasSnapshotBefore(unusedSequence)) {
            store.flush();
            for (KeyName name : due) {
                source.values().tryRunExclusively(() -> {
                    if (ring.sealedCount(name) == now.get(name) && isUnused(name)) {
                        ring.destroy(name);
                    }
                });
            }
        }
        unused = now;
        unusedSequence = sequence;
    }

    private boolean isUnused(KeyName name) {
        gate.enter();
        try {
            return !StoredValues.hasValues(name, source);
        } catch (RocksDBException e) {
            throw failed(e);
        } finally {
            gate.leave();
        }
    }

    private static StoreException failed(RocksDBException e) {
        return new StoreException("encrypting the values of the store failed: " + e.getMessage(), e);
    }
}
