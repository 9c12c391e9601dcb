package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.DataKey;
import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.StoreLayout;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Converts values to and from their stored form, which is encrypted or plaintext. All user data is encrypted except for
 * keys, which must stay sorted. Statistics, expiry times and replica metadata contain only keys, attribute names and
 * numbers, and stay in plaintext.
 */
final class StoredValues {
    /** For a member without encryption. */
    static final StoredValues PLAIN = new StoredValues(null);

    private static final String ITEMS = "items";
    private static final long QUIET_MILLIS = 5;

    private final KeyRing ring;
    /** Writers hold the shared lock from encrypting a value until it is in the database. */
    private final ReadWriteLock writing = new ReentrantReadWriteLock();

    /** A null {@code ring} disables encryption. */
    StoredValues(KeyRing ring) {
        this.ring = ring;
    }

    /** Null when this member does not encrypt. */
    KeyRing ring() {
        return ring;
    }

    /** Returns the name of the data key for a value, or null if the value stays in plaintext. On disk, never change. */
    static KeyName keyName(Family family, byte[] key) {
        return switch (family) {
            case ITEMS -> new KeyName(ITEMS, key.length < StoreLayout.TABLE_BYTES ? 0 : new BinaryReader(key).getInt());
            case CHANGES -> new KeyName("changes", Math.max(0, StoreLayout.tableOfChange(key)));
            case REQUESTS -> new KeyName("requests");
            case CATALOGUE -> new KeyName("catalogue");
            case TRANSACTIONS -> new KeyName("transactions");
            case STATISTICS, EXPIRY, META -> null;
        };
    }

    /**
     * Returns whether a data key may be destroyed once it has no values. The key of a table's changes is kept as long
     * as the key of its items: changes are trimmed within seconds, so an occasionally written table would need a new
     * key each time.
     */
    static boolean isDestroyable(KeyName name, Set<KeyName> all) {
        return name.table() != 0 && (name.part().equals(ITEMS) || !all.contains(new KeyName(ITEMS, name.table())));
    }

    /** Returns whether the store holds any value that belongs to a table's data key. */
    static boolean hasValues(KeyName name, RocksView.Source source) throws RocksDBException {
        Family family = name.part().equals(ITEMS) ? Family.ITEMS : Family.CHANGES;
        try (RocksIterator values =
                source.database().newIterator(source.families().get(family))) {
            if (family == Family.ITEMS) {
                values.seek(StoreLayout.itemsFrom(name.table(), 0));
                values.status();
                return values.isValid() && new BinaryReader(values.key()).getInt() == name.table();
            }
            // Changes are ordered by group, then by table.
            values.seekToFirst();
            while (values.isValid()) {
                int group = new BinaryReader(values.key()).getInt();
                values.seek(StoreLayout.changesAfter(group, name.table(), Position.START));
                // The next seek would clear a failure of this one.
                values.status();
                if (values.isValid() && keyName(family, values.key()).equals(name)) {
                    return true;
                }
                values.seek(StoreLayout.groupTo(group));
            }
            values.status();
            return false;
        }
    }

    /** Returns the stored form of a value. Call only between {@link #beginWriting} and {@link #endWriting}. */
    byte[] seal(Family family, byte[] key, byte[] value) {
        if (ring == null || value.length == 0) {
            return value;
        }
        KeyName name = keyName(family, key);
        return name == null ? value : ring.forWriting(name).seal(key, value);
    }

    /** Returns the plaintext of a stored value, or null for null. */
    byte[] open(Family family, byte[] key, byte[] value) {
        if (ring == null || value == null || !DataKey.isSealed(value)) {
            return value;
        }
        KeyName name = keyName(family, key);
        return name == null ? value : ring.open(name, key, value);
    }

    /** Returns a new key for an export, or empty if the export is unencrypted. */
    Optional<KeyRing.Parcel> newParcel() {
        return ring == null ? Optional.empty() : ring.newParcel();
    }

    void beginWriting() {
        if (ring != null) {
            writing.readLock().lock();
        }
    }

    void endWriting() {
        if (ring != null) {
            writing.readLock().unlock();
        }
    }

    /**
     * Runs {@code work} while no other thread writes. Returns false if the lock could not be acquired in time. Writers
     * are blocked meanwhile, so the work must be short.
     */
    boolean tryRunExclusively(Runnable work) {
        try {
            if (!writing.writeLock().tryLock(QUIET_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            work.run();
            return true;
        } finally {
            writing.writeLock().unlock();
        }
    }
}
