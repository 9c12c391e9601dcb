package dev.tepui.storage.api.dax.value;

import dev.tepui.storage.api.dax.cbor.CborException;
import dev.tepui.storage.api.dax.cbor.CborReader;
import dev.tepui.storage.api.dax.cbor.CborWriter;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The attributes of an item that are not its key, as one byte string: the number of the list of their names, and their
 * values in its order.
 */
public final class ItemBytes {
    private ItemBytes() {}

    /**
     * The attributes by name, their values as {@link CborReader} has them.
     *
     * @throws CborException when {@code attributes} is something else
     * @throws UnknownListException see there
     */
    public static Map<String, Object> read(byte[] attributes, AttributeLists lists, ParsedMemory memory) {
        long before = memory.usedBytes();
        List<Object> values = CborReader.readAll(attributes, memory);
        // The caller translates each item to JSON before it reads the next.
        memory.release(memory.usedBytes() - before);
        if (values.isEmpty() || !(values.getFirst() instanceof Long number)) {
            throw new CborException("attributes begin with the number of their list");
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
     * Writes the attributes of an item without those of its key.
     *
     * @throws UnknownListException see there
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
