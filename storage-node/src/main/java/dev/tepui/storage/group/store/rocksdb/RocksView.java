package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.encryption.KeyName;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import java.util.Arrays;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** Reads the database, either its latest state or as of a RocksDB snapshot. */
final class RocksView implements ReadView {
    /** The database, its column families and the value encryption. */
    record Source(
            RocksDB database,
            Map<Family, ColumnFamilyHandle> families,
            StoredValues values,
            StoreIntegrity integrity,
            EmptyRanges emptyRanges) {

        /** Returns the plaintext of a stored value, or null for null. */
        byte[] open(Family family, byte[] key, byte[] value) {
            try {
                return values.open(family, key, value);
            } catch (StoreException e) {
                KeyName name = StoredValues.keyName(family, key);
                throw values.ring()
                        .expectedFile(name)
                        .<StoreException>map(file -> integrity.ofUndecryptable(family, name, file, e))
                        .orElse(e);
            }
        }
    }

    private static final int LOADED_BYTES_MAX = 4_096;

    private final Source source;
    private final OpenObjects open;
    private final ReadOptions pointReads;
    private final Snapshot snapshot;

    /** A null {@code snapshot} reads the latest state. Otherwise {@code pointReads} must use the same snapshot. */
    RocksView(Source source, OpenObjects open, ReadOptions pointReads, Snapshot snapshot) {
        this.source = source;
        this.open = open;
        this.pointReads = pointReads;
        this.snapshot = snapshot;
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        return read(family, key, null);
    }

    /** See {@link Store#load}. */
    byte[] load(Family family, byte[] key) {
        return read(family, key, new byte[LOADED_BYTES_MAX]);
    }

    private byte[] read(Family family, byte[] key, byte[] bufferOrNull) {
        open.gate().enter();
        try {
            ColumnFamilyHandle handle = source.families().get(family);
            if (bufferOrNull == null) {
                return source.open(family, key, source.database().get(handle, pointReads, key));
            }
            int length = source.database().get(handle, pointReads, key, bufferOrNull);
            if (length == RocksDB.NOT_FOUND) {
                return null;
            }
            return length > bufferOrNull.length
                    ? Store.NOT_IN_MEMORY
                    : source.open(family, key, Arrays.copyOf(bufferOrNull, length));
        } catch (RocksDBException e) {
            throw source.integrity().ofRead("reading " + family.diskName(), e);
        } finally {
            open.gate().leave();
        }
    }

    @Override
    public Cursor scan(Family family, byte[] from, byte[] to, boolean ascending) {
        return scan(family, new RocksCursor.Span(from, to, ascending), new ReadOptions());
    }

    /** The bytes of a range's records in the memtables. RocksDB's own estimate charges each the average size. */
    long memtableBytes(Family family, byte[] from, byte[] to) {
        long bytes = 0;
        ReadOptions options = new ReadOptions().setReadTier(ReadTier.MEMTABLE_TIER);
        try (Cursor cursor = scan(family, new RocksCursor.Span(from, to, true), options)) {
            while (cursor.next()) {
                bytes += cursor.key().length + cursor.value().length;
            }
        }
        return bytes;
    }

    /** A scan with read-ahead that bypasses the block cache, for reading whole ranges. */
    Cursor scanOnce(Family family, byte[] from, byte[] to) {
        return scanOnce(family, from, to, RocksTuning.READ_AHEAD_BYTES);
    }

    Cursor scanOnce(Family family, byte[] from, byte[] to, long readAheadBytes) {
        ReadOptions options = new ReadOptions().setFillCache(false).setReadaheadSize(readAheadBytes);
        return scan(family, new RocksCursor.Span(from, to, true), options);
    }

    private Cursor scan(Family family, RocksCursor.Span span, ReadOptions options) {
        open.gate().enter();
        try {
            if (snapshot != null) {
                options.setSnapshot(snapshot);
            }
            return new RocksCursor(open, source, family, options, span);
        } finally {
            open.gate().leave();
        }
    }
}
