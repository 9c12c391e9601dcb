package dev.tepui.storage.feature.dax.value;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes and decodes the non-key attributes of an item as one DAX byte string: the number of their attribute list,
 * followed by their values in the list's order.
 */
public final class ItemBytes {
    private ItemBytes() {}

    /**
     * Returns the attributes by name, with values as decoded by {@link CborReader}.
     *
     * @throws CborException if {@code attributes} is malformed
     * @throws UnknownListException if the attribute list must be looked up first
     */
    public static Map<String, Object> read(byte[] attributes, AttributeLists lists, ParsedMemory memory) {
        long before = memory.usedBytes();
        List<Object> values = CborReader.readAll(attributes, memory);
        // The caller translates each item to JSON before it reads the next.
        memory.release(memory.usedBytes() - before);
        if (values.isEmpty() || !(values.getFirst() instanceof Long number)) {
            throw new CborException("attributes must begin with the number of their attribute list");
        }
        List<String> names = lists.names(number);
        if (names.size() != values.size() - 1) {
            throw new CborException("a list of " + names.size() + " attributes has " + (values.size() - 1) + " values");
        }
        Map<String, Object> byName = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            byName.put(names.get(i), values.get(i + 1));
        }
        return byName;
    }

    /**
     * Writes the non-key attributes of an item.
     *
     * @throws UnknownListException if the attribute list must be looked up first
     */
    public static void write(KeySchema schema, Map<String, AttributeValue> item, AttributeLists lists, CborWriter out) {
        List<String> names = new ArrayList<>(item.keySet());
        names.removeIf(schema::has);
        names.sort(null);
        out.bytes(values -> {
            values.number(lists.number(names));
            for (String name : names) {
                Values.toCbor(item.get(name), values);
            }
        });
    }
}
