package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.method.ResponseTree.Item;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import java.util.Map;

/**
 * Encodes the result page of a Query or Scan for DAX.
 *
 * @param ofIndex whether an index was read
 */
record Page(ItemView view, boolean ofIndex) implements Method.Result {
    private static final int ITEMS = 7;
    private static final int COUNT = 8;
    private static final int LAST_EVALUATED_KEY = 9;
    private static final int SCANNED_COUNT = 10;

    @Override
    public void write(Map<String, Object> response, CborWriter out) {
        out.beginMap();
        if (response.get("Items") instanceof List<?> items) {
            out.key(ITEMS).beginArray();
            items.forEach(item -> writeItem(((Item) item).attributes(), out));
            out.endArray();
        }
        out.key(COUNT).number((Long) response.get("Count"));
        out.key(SCANNED_COUNT).number((Long) response.get("ScannedCount"));
        if (response.get("LastEvaluatedKey") instanceof Item last) {
            out.key(LAST_EVALUATED_KEY);
            if (ofIndex) {
                out.bytes(values -> writeNamed(last.attributes(), values));
            } else {
                view.table().writeKey(last.attributes(), out);
            }
        }
        ConsumedCapacity.write(response, out);
        out.endMap();
    }

    private void writeItem(Map<String, AttributeValue> item, CborWriter out) {
        if (view.isWhole()) {
            out.beginArray(2);
            view.table().writeKey(item, out);
            view.write(item, out);
            out.endArray();
        } else {
            view.write(item, out);
        }
    }

    /** Writes an index key with its attribute names. */
    private static void writeNamed(Map<String, AttributeValue> key, CborWriter out) {
        out.beginMap();
        key.forEach((name, value) -> Values.toCbor(value, out.key(name)));
        out.endMap();
    }
}
