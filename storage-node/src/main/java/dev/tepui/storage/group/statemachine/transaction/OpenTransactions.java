package dev.tepui.storage.group.statemachine.transaction;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.TransactionLayout;
import dev.tepui.storage.model.item.Bytes;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * A view of the store that holds a group's locks, prepared parts and commitments in memory. Every write checks a lock,
 * and recovery polls the other two, where the store has mostly tombstones. While any exist, it also holds the items
 * that were read last, because a part reads its items when it is prepared and again when it is applied.
 *
 * <p>{@link #scan} is thread-safe. The other methods belong to the applying thread.
 */
public final class OpenTransactions implements ReadView {
    private static final int VALUE_BYTES_MAX = 4_096;
    private static final int ITEMS_MAX = 256;

    /** Replaces a value that is too large to keep; compared by identity. */
    private static final byte[] IN_STORE = new byte[0];

    private final Store store;
    private final List<Store.Range> ranges;

    /** Only the applying thread changes it. Changes and cursors are guarded by this. */
    private final NavigableMap<byte[], byte[]> records = new TreeMap<>(Arrays::compareUnsigned);

    private final SequencedMap<Bytes, Optional<byte[]>> items = new LinkedHashMap<>();

    /** Loads the group's records. Every later write to them must be reported to {@link #written}. */
    public OpenTransactions(Store store, int group) {
        this.store = store;
        ranges = List.of(
                range(TransactionLayout.locksFrom(group), TransactionLayout.locksEnd(group)),
                range(TransactionLayout.preparedFrom(group), TransactionLayout.preparedEnd(group)),
                range(TransactionLayout.commitmentsFrom(group), TransactionLayout.commitmentsEnd(group)));
        for (Store.Range range : ranges) {
            try (Cursor cursor = store.scan(Family.TRANSACTIONS, range.from(), range.to(), true)) {
                while (cursor.next()) {
                    keep(cursor.key(), cursor.value());
                }
            }
        }
    }

    private static Store.Range range(byte[] from, byte[] to) {
        return new Store.Range(Family.TRANSACTIONS, from, to);
    }

    private boolean holds(Family family, byte[] key) {
        if (family == Family.TRANSACTIONS) {
            for (Store.Range range : ranges) {
                if (Arrays.compareUnsigned(key, range.from()) >= 0 && Arrays.compareUnsigned(key, range.to()) < 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private void keep(byte[] key, byte[] value) {
        records.put(key, value.length > VALUE_BYTES_MAX ? IN_STORE : value);
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        if (holds(family, key)) {
            return resolve(key, records.get(key));
        }
        return family == Family.ITEMS && !records.isEmpty() ? item(key) : store.get(family, key);
    }

    private byte[] resolve(byte[] key, byte[] kept) {
        if (kept == IN_STORE) {
            return store.get(Family.TRANSACTIONS, key);
        }
        return kept == null ? null : kept.clone();
    }

    private byte[] item(byte[] key) {
        Optional<byte[]> known = items.get(new Bytes(key));
        if (known != null) {
            return known.map(byte[]::clone).orElse(null);
        }
        byte[] item = store.get(Family.ITEMS, key);
        if (item == null || item.length <= VALUE_BYTES_MAX) {
            items.put(new Bytes(key), Optional.ofNullable(item).map(byte[]::clone));
        }
        if (items.size() > ITEMS_MAX) {
            items.pollFirstEntry();
        }
        return item;
    }

    /** Follows a batch that the store has applied. */
    public synchronized void written(WriteBatch batch) {
        for (WriteBatch.Change change : batch.changes()) {
            switch (change) {
                case WriteBatch.Put(var family, var key, var value) -> written(family, key, value);
                case WriteBatch.Delete(var family, var key) -> written(family, key, null);
                case WriteBatch.DeleteRange(var family, var from, var to) -> {
                    items.clear();
                    if (family == Family.TRANSACTIONS) {
                        records.subMap(from, to).clear();
                    }
                }
            }
        }
        if (records.isEmpty()) {
            items.clear();
        }
    }

    private void written(Family family, byte[] key, byte[] valueOrNull) {
        if (family == Family.ITEMS && !items.isEmpty()) {
            items.remove(new Bytes(key));
        } else if (holds(family, key) && valueOrNull == null) {
            records.remove(key);
        } else if (holds(family, key)) {
            keep(key, valueOrNull);
        }
    }

    /** Scans the records of one kind in ascending order. */
    @Override
    public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
        if (!ascending || !holds(family, from)) {
            throw new IllegalArgumentException("only the records of open transactions can be scanned");
        }
        return new Records(records.subMap(from, true, to, false));
    }

    /** Also returns records that are added after the scan has begun, if they are ahead of its position. */
    private final class Records implements Cursor {
        private final NavigableMap<byte[], byte[]> range;
        private byte[] key;
        private byte[] value;

        Records(NavigableMap<byte[], byte[]> range) {
            this.range = range;
        }

        @Override
        public boolean next() {
            for (Map.Entry<byte[], byte[]> entry = following(); entry != null; entry = following()) {
                key = entry.getKey();
                value = resolve(key, entry.getValue());
                if (value != null) {
                    return true;
                }
            }
            return false;
        }

        private Map.Entry<byte[], byte[]> following() {
            synchronized (OpenTransactions.this) {
                return key == null ? range.firstEntry() : range.higherEntry(key);
            }
        }

        @Override
        public byte[] key() {
            return key.clone();
        }

        @Override
        public byte[] value() {
            return value;
        }

        @Override
        public void close() {}
    }
}
