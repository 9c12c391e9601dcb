package dev.tepui.storage.model.index;

import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.VectorKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * What a secondary index holds of an item. Immutable.
 *
 * @param key its place: the keys of index and table
 * @param projected the attributes that the index holds, always with the keys of table and index. The vector of an index
 *     of vectors is a binary value there, see {@link VectorKey#floatsOf}
 */
public record IndexEntry(KeyCodec.Key key, ItemVersion projected) {
    /**
     * What a write of an entry of a local index costs besides its size; one of a global index costs no more than that.
     * The developer guide specifies this overhead for storage. For writes, it is not verified against the service.
     */
    public static final int LOCAL_OVERHEAD_BYTES = 100;

    /** What a write of an entry with a vector costs at least. Source: seen on the service. */
    private static final int VECTOR_MIN_BYTES = 1024;

    /**
     * The item's entry in an index, or null when the index does not have it.
     *
     * @param codec of the index's keys
     */
    public static IndexEntry of(IndexSchema schema, KeyCodec codec, ItemVersion item) {
        ItemVersion projected = project(schema, item);
        return projected.exists() ? new IndexEntry(codec.encode(item.attributes()), projected) : null;
    }

    /** What an index holds of an item; {@link ItemVersion#NONE} when it does not have it. */
    public static ItemVersion project(IndexSchema schema, ItemVersion item) {
        if (!item.exists() || !schema.hasKeys(item.attributes())) {
            return ItemVersion.NONE;
        }
        VectorKey vector = schema.vector();
        if (schema.projection().type() == ProjectionType.ALL && vector == null) {
            return item;
        }
        Bytes floats = vector == null ? null : vector.floatsOf(item.attributes().get(vector.attribute()));
        if (vector != null && floats == null) {
            return ItemVersion.NONE;
        }
        Map<String, AttributeValue> attributes = new LinkedHashMap<>();
        item.attributes().forEach((name, value) -> {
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
     * The write units of a change of one index: one write to put, to remove or to replace an entry, two when its place
     * changes, none when the index does not see a difference. Either entry may be null.
     *
     * @param overheadBytes of each entry: {@link #LOCAL_OVERHEAD_BYTES}, or none
     */
    public static long writeUnits(IndexEntry before, IndexEntry after, int overheadBytes) {
        return writeCost(before, after, bytes -> Math.ceilDiv(bytes + overheadBytes, (long) ItemSize.WRITE_UNIT_BYTES));
    }

    /** What the same costs an index of vectors: the size of each entry written, at least {@link #VECTOR_MIN_BYTES}. */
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
