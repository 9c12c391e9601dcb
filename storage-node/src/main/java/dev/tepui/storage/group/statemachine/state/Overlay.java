package dev.tepui.storage.group.statemachine.state;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Buffers writes on top of a base view, so that later entries of a batch, and later changes of an entry, see the
 * earlier ones. Produces a single write batch in which each key occurs once. Not thread-safe.
 */
public final class Overlay implements PointView {
    private static final byte[] DELETED = new byte[0];

    private final PointView base;
    /**
     * The newest value of each written key, or {@link #DELETED} (compared by identity). These values are newer than the
     * deleted ranges.
     */
    private final Map<Family, Map<Bytes, byte[]>> values = new EnumMap<>(Family.class);

    private final List<WriteBatch.DeleteRange> deletedRanges = new ArrayList<>();

    private long addedBytes;

    public Overlay(PointView base) {
        this.base = base;
    }

    /** Adds a later write; null deletes. */
    public void put(Family family, byte[] key, byte[] valueOrNull) {
        byte[] value = valueOrNull == null ? DELETED : valueOrNull;
        retain(value.length);
        addedBytes += key.length + value.length;
        written(family).put(new Bytes(key), value);
    }

    /** The size of all keys and values that have been added, including those that were overwritten since. */
    public long addedBytes() {
        return addedBytes;
    }

    @Override
    public void retain(int bytes) {
        base.retain(bytes);
    }

    @Override
    public byte[] get(Family family, byte[] key) {
        Map<Bytes, byte[]> written = values.get(family);
        byte[] value = written == null ? null : written.get(new Bytes(key));
        if (value != null) {
            return value == DELETED ? null : value;
        }
        for (WriteBatch.DeleteRange range : deletedRanges) {
            if (range.family() == family && inside(new Bytes(key), range)) {
                return null;
            }
        }
        return base.get(family, key);
    }

    /** Adds later writes. */
    public void add(WriteBatch writes) {
        for (WriteBatch.Change change : writes.changes()) {
            switch (change) {
                case WriteBatch.Put(var family, var key, var value) -> put(family, key, value);
                case WriteBatch.Delete(var family, var key) -> put(family, key, null);
                case WriteBatch.DeleteRange range -> {
                    written(range.family()).keySet().removeIf(key -> inside(key, range));
                    deletedRanges.add(range);
                }
            }
        }
    }

    /** Returns the tables for which change records have been written. */
    public Set<Integer> tablesWithChanges() {
        Map<Bytes, byte[]> written = values.get(Family.CHANGES);
        if (written == null) {
            return Set.of();
        }
        Set<Integer> tables = new HashSet<>();
        for (Bytes key : written.keySet()) {
            int table = StoreLayout.tableOfChange(key.array());
            if (table >= 0) {
                tables.add(table);
            }
        }
        return tables;
    }

    /** The keys of a family that have been written one by one, not as part of a range. */
    public Set<Bytes> keys(Family family) {
        return values.getOrDefault(family, Map.of()).keySet();
    }

    /** Whether anything of a family has been written. */
    public boolean touches(Family family) {
        return values.containsKey(family);
    }

    /**
     * Returns all writes as one batch. Range deletes are first, because every buffered value is newer than every range.
     */
    public WriteBatch toBatch() {
        WriteBatch batch = new WriteBatch();
        deletedRanges.forEach(range -> batch.deleteRange(range.family(), range.from(), range.to()));
        values.forEach((family, written) -> written.forEach((key, value) -> {
            if (value == DELETED) {
                batch.delete(family, key.array());
            } else {
                batch.put(family, key.array(), value);
            }
        }));
        return batch;
    }

    private Map<Bytes, byte[]> written(Family family) {
        return values.computeIfAbsent(family, ignored -> new LinkedHashMap<>());
    }

    private static boolean inside(Bytes key, WriteBatch.DeleteRange range) {
        return key.compareTo(new Bytes(range.from())) >= 0 && key.compareTo(new Bytes(range.to())) < 0;
    }
}
