package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes consumed capacity in DAX responses. All methods read it from the operation's response, as parsed by
 * {@link ResponseTree}.
 */
public final class ConsumedCapacity {
    private static final int IN_RESULT = 1;
    private static final int TABLE_NAME = 4;
    private static final int TABLE = 5;
    private static final int GLOBAL_INDEXES = 6;
    private static final int LOCAL_INDEXES = 7;

    /** Members of the API's response. In a transaction's response, each is keyed by its position in this list. */
    private static final List<String> UNITS = List.of("CapacityUnits", "ReadCapacityUnits", "WriteCapacityUnits");

    private ConsumedCapacity() {}

    /** A copy of a response that reports no units; the response itself if the client did not request them. */
    public static Map<String, Object> withoutUnits(Map<String, Object> response) {
        if (!response.containsKey("ConsumedCapacity")) {
            return response;
        }
        Map<String, Object> free = new LinkedHashMap<>(response);
        free.compute("ConsumedCapacity", (name, capacity) -> zeroed(capacity));
        return free;
    }

    private static Object zeroed(Object value) {
        return switch (value) {
            case Double units -> 0.0;
            case List<?> tables -> tables.stream().map(ConsumedCapacity::zeroed).toList();
            case Map<?, ?> members -> {
                Map<Object, Object> copy = new LinkedHashMap<>(members);
                copy.replaceAll((name, member) -> zeroed(member));
                yield copy;
            }
            default -> value;
        };
    }

    /** Writes the entry of a result map; nothing if the client did not request it. */
    static void write(Map<String, Object> response, CborWriter result) {
        if (response.get("ConsumedCapacity") instanceof Map<?, ?> capacity) {
            result.key(IN_RESULT).bytes(values -> writeValues(capacity, values));
        }
    }

    /** Writes the array for a batch, with one element per table; empty if the client did not request it. */
    static void writeOfBatch(Map<String, Object> response, CborWriter out) {
        List<?> tables = tables(response);
        out.beginArray(tables.size());
        tables.forEach(capacity -> out.bytes(values -> writeValues((Map<?, ?>) capacity, values)));
        out.endArray();
    }

    /** Writes the array for a transaction, with one element per table; empty if the client did not request it. */
    static void writeOfTransaction(Map<String, Object> response, CborWriter out) {
        List<?> tables = tables(response);
        out.beginArray(tables.size());
        tables.forEach(capacity -> writeMap((Map<?, ?>) capacity, out));
        out.endArray();
    }

    private static List<?> tables(Map<String, Object> response) {
        return (List<?>) response.getOrDefault("ConsumedCapacity", List.of());
    }

    private static void writeValues(Map<?, ?> capacity, CborWriter out) {
        out.text((String) capacity.get("TableName"));
        writeUnits(capacity, out);
        writeUnits(capacity.get("Table"), out);
        for (String indexes : List.of("GlobalSecondaryIndexes", "LocalSecondaryIndexes")) {
            if (capacity.get(indexes) instanceof Map<?, ?> byName) {
                out.beginMap(byName.size());
                byName.forEach((name, units) -> writeUnits(units, out.key((String) name)));
                out.endMap();
            } else {
                out.nil();
            }
        }
    }

    private static void writeUnits(Object capacityOrNull, CborWriter out) {
        if (capacityOrNull instanceof Map<?, ?> capacity) {
            out.floating((Double) capacity.get("CapacityUnits"));
        } else {
            out.nil();
        }
    }

    /** The Java client requires an indefinite length for the outer map, and definite lengths for the inner ones. */
    private static void writeMap(Map<?, ?> capacity, CborWriter out) {
        out.beginMap();
        writeAllUnits(capacity, out);
        out.key(TABLE_NAME).text((String) capacity.get("TableName"));
        if (capacity.get("Table") instanceof Map<?, ?> table) {
            out.key(TABLE).beginMap(table.size());
            writeAllUnits(table, out);
            out.endMap();
        }
        writeIndexes(GLOBAL_INDEXES, capacity.get("GlobalSecondaryIndexes"), out);
        writeIndexes(LOCAL_INDEXES, capacity.get("LocalSecondaryIndexes"), out);
        out.endMap();
    }

    private static void writeIndexes(int key, Object indexesOrNull, CborWriter out) {
        if (indexesOrNull instanceof Map<?, ?> byName) {
            out.key(key).beginMap(byName.size());
            byName.forEach((name, capacity) -> {
                Map<?, ?> units = (Map<?, ?>) capacity;
                out.key((String) name).beginMap(units.size());
                writeAllUnits(units, out);
                out.endMap();
            });
            out.endMap();
        }
    }

    private static void writeAllUnits(Map<?, ?> capacity, CborWriter out) {
        for (int i = 0; i < UNITS.size(); i++) {
            if (capacity.get(UNITS.get(i)) instanceof Double units) {
                out.key(i + 1).floating(units);
            }
        }
    }
}
