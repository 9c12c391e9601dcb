package dev.tepui.storage.model.index;

import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.VectorKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * An item's entry in a secondary index. Immutable.
 *
 * @param key the entry's key, made of the index key and the table key
 * @param projected the projected attributes, which always include the table and index keys. In a vector index, the
 *     vector is a binary value, see {@link VectorKey#floatsOf}
 */
public record IndexEntry(KeyCodec.Key key, ItemVersion projected) {
    /**
     * The write cost of a local index entry in addition to its size. A global index entry has no such overhead. The
     * developer guide specifies this overhead for storage. For writes, it is not verified against the service.
     */
    public static final int LOCAL_OVERHEAD_BYTES = 100;

    /** The minimum write cost of a vector index entry. Source: observed on the service. */
    private static final int VECTOR_MIN_BYTES = 1024;

    /**
     * Returns the item's entry in an index, or null if the index does not contain the item.
     *
     * @param codec the codec of the index's keys
     */
    public static IndexEntry of(IndexSchema schema, KeyCodec codec, ItemVersion item) {
        ItemVersion projected = project(schema, item);
        return projected.exists() ? new IndexEntry(codec.encode(item.attributes()), projected) : null;
    }

    /**
     * Returns a function like {@link #of} for the stored items of a global index's table. It decodes only the
     * attributes that the index needs. The others can take fifty times their size as objects.
     */
    public static Function<Bytes, IndexEntry> ofStored(IndexSchema schema) {
        KeyCodec codec = KeyCodec.ofGlobalIndex(schema);
        boolean needsAll = schema.projection().type() == ProjectionType.ALL && !storesItemsUnchanged(schema);
        AttributeSelection selection = AttributeSelection.of(schema.namedAttributes());
        return stored -> {
            ItemVersion item = ItemVersion.of(stored.array());
            Map<String, AttributeValue> needed = needsAll ? item.attributes() : selection.decode(stored.array());
            ItemVersion projected = project(schema, item, needed);
            return projected.exists() ? new IndexEntry(codec.encode(needed), projected) : null;
        };
    }

    private static boolean storesItemsUnchanged(IndexSchema schema) {
        return schema.projection().type() == ProjectionType.ALL && schema.vector() == null;
    }

    /** Projects an item for an index. Returns {@link ItemVersion#NONE} if the index does not contain the item. */
    public static ItemVersion project(IndexSchema schema, ItemVersion item) {
        return project(schema, item, item.attributes());
    }

    private static ItemVersion project(IndexSchema schema, ItemVersion item, Map<String, AttributeValue> decoded) {
        if (!item.exists() || !schema.hasKeys(decoded)) {
            return ItemVersion.NONE;
        }
        VectorKey vector = schema.vector();
        if (storesItemsUnchanged(schema)) {
            return item;
        }
        Bytes floats = vector == null ? null : vector.floatsOf(decoded.get(vector.attribute()));
        if (vector != null && floats == null) {
            return ItemVersion.NONE;
        }
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        decoded.forEach((name, value) -> {
            if (schema.projects(name)) {
                attributes.put(name, value);
            }
        });
        if (vector != null) {
            attributes.put(vector.attribute(), new AttributeValue.B(floats));
        }
        return ItemVersion.of(attributes);
    }

    /**
     * Returns the write units of a change of one index: one write to put, remove or replace an entry, two if its key
     * changes, and none if it is unchanged. Either entry may be null.
     *
     * @param overheadBytes the overhead per entry: {@link #LOCAL_OVERHEAD_BYTES} or 0
     */
    public static long writeUnits(IndexEntry before, IndexEntry after, int overheadBytes) {
        return writeCost(before, after, bytes -> Math.ceilDiv(bytes + overheadBytes, (long) ItemSize.WRITE_UNIT_BYTES));
    }

    /**
     * Returns the cost of a vector index change: the size of each written entry, at least {@link #VECTOR_MIN_BYTES}.
     */
    public static long vectorWriteBytes(IndexEntry before, IndexEntry after) {
        return writeCost(before, after, bytes -> Math.max(bytes, VECTOR_MIN_BYTES));
    }

    private static long writeCost(IndexEntry before, IndexEntry after, LongUnaryOperator ofBytes) {
        long removed = before == null ? 0 : ofBytes.applyAsLong(before.projected.sizeBytes());
        long put = after == null ? 0 : ofBytes.applyAsLong(after.projected.sizeBytes());
        if (before == null || after == null || !before.key.equals(after.key)) {
            return removed + put;
        }
        return before.projected.isSameAs(after.projected) ? 0 : Math.max(removed, put);
    }

    /** 0 when there is no entry. */
    public static long sizeBytes(IndexEntry entryOrNull) {
        return entryOrNull == null ? 0 : entryOrNull.projected.sizeBytes();
    }
}
