package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.ResponseTree.Item;
import dev.tepui.storage.feature.dax.value.Values;
import java.util.List;
import java.util.Map;

/**
 * Encodes item collection metrics in DAX responses. All methods read them from the operation's response, as parsed by
 * {@link ResponseTree}.
 */
final class CollectionMetrics {
    private static final int IN_RESULT = 3;

    private CollectionMetrics() {}

    /** Writes the entry of a result map; nothing if there is no collection or the client did not request metrics. */
    static void write(Map<String, Object> response, CborWriter result) {
        if (response.get("ItemCollectionMetrics") instanceof Map<?, ?> collection) {
            result.key(IN_RESULT).bytes(values -> writeValues(collection, values));
        }
    }

    /** Writes the map for a multi-table request, from table names to arrays. */
    static void writeByTable(Map<String, Object> response, CborWriter out) {
        Map<?, ?> tables = (Map<?, ?>) response.getOrDefault("ItemCollectionMetrics", Map.of());
        out.beginMap(tables.size());
        tables.forEach((table, ofTable) -> {
            List<?> collections = (List<?>) ofTable;
            out.key((String) table).beginArray(collections.size());
            collections.forEach(collection -> out.bytes(values -> writeValues((Map<?, ?>) collection, values)));
            out.endArray();
        });
        out.endMap();
    }

    /** Writes the partition key and the lower and upper size estimates in gigabytes. */
    private static void writeValues(Map<?, ?> collection, CborWriter out) {
        Item key = (Item) collection.get("ItemCollectionKey");
        key.attributes().values().forEach(partition -> Values.toCbor(partition, out));
        List<?> gigabytes = (List<?>) collection.get("SizeEstimateRangeGB");
        gigabytes.forEach(bound -> out.floating((Double) bound));
    }
}
