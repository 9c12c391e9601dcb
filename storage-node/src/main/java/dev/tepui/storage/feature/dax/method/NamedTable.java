package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.value.AttributeLists;
import dev.tepui.storage.feature.dax.value.ItemBytes;
import dev.tepui.storage.feature.dax.value.KeyBytes;
import dev.tepui.storage.feature.dax.value.KeySchema;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.ParsedMemory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A table in a DAX request. Encodes and decodes its items in the protocol's two parts: the key and the other
 * attributes.
 *
 * @param name the table's name or ARN as the client sent it, which responses echo
 */
public record NamedTable(String name, KeySchema keys, AttributeLists lists, ParsedMemory memory) {
    /** The table that a request names. Throws an {@code ApiError} if it does not exist. */
    static NamedTable of(Object nameInRequest, NameResolver names) {
        String name = Arguments.name(nameInRequest);
        return new NamedTable(name, names.keysOf(name), names.lists(), names.memory());
    }

    /** Begins a single-item request, whose first arguments are the table and the key. */
    static NamedTable beginWithKey(List<Object> arguments, NameResolver names, JsonText request) {
        NamedTable table = of(arguments.get(0), names);
        request.beginObject().member("TableName", table.name()).name("Key");
        Values.toJson(table.readKey(arguments.get(1)), request);
        return table;
    }

    /** A key's attributes by name. */
    Map<String, Object> readKey(Object key) {
        return KeyBytes.read(keys, Arguments.key(key));
    }

    /** All attributes of an item by name. */
    Map<String, Object> readItem(Object key, Object attributes) {
        Map<String, Object> item = new LinkedHashMap<>(readKey(key));
        item.putAll(ItemBytes.read(Arguments.bytes(attributes), lists, memory));
        return item;
    }

    /** Writes the key of an item. */
    void writeKey(Map<String, AttributeValue> item, CborWriter out) {
        out.bytes(KeyBytes.write(keys, item));
    }

    /** Writes the non-key attributes of an item. May throw an {@code UnknownListException}. */
    public void writeAttributes(Map<String, AttributeValue> item, CborWriter out) {
        ItemBytes.write(keys, item, lists, out);
    }
}
