package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.ResponseTree.Item;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import java.util.Map;

/**
 * Encodes the result of a single-item write for DAX: a map, or null if the response is empty.
 *
 * @param onlyUpdated whether Attributes contains only the attributes and nested paths that an update changed
 */
record WriteResult(NamedTable table, boolean onlyUpdated) implements Method.Result {
    private static final int ATTRIBUTES = 2;

    @Override
    public void write(Map<String, Object> response, CborWriter out) {
        if (response.isEmpty()) {
            out.nil();
            return;
        }
        out.beginMap();
        ConsumedCapacity.write(response, out);
        if (response.get("Attributes") instanceof Item item) {
            out.key(ATTRIBUTES);
            if (onlyUpdated) {
                out.bytes(values -> writeUpdated(item.attributes(), values));
            } else {
                table.writeAttributes(item.attributes(), out);
            }
        }
        CollectionMetrics.write(response, out);
        out.endMap();
    }

    /** Writes the number of an attribute list, and a map from positions in that list to values. */
    private void writeUpdated(Map<String, AttributeValue> attributes, CborWriter out) {
        List<String> names = attributes.keySet().stream().sorted().toList();
        out.number(table.lists().number(names)).beginMap();
        for (int i = 0; i < names.size(); i++) {
            Values.toCbor(attributes.get(names.get(i)), out.key(i));
        }
        out.endMap();
    }
}
