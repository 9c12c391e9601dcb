package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A {@link JsonOutput} that builds an operation's response in memory: objects as {@code Map<String, Object>}, arrays as
 * {@code List<Object>}, integers as {@code Long}, items as {@link Item}. Not thread-safe.
 */
public final class ResponseTree implements JsonOutput {
    /**
     * An item or a part of one; whole attributes if a projection was requested. Stored items stay encoded and are
     * decoded one at a time, because a decoded page would take sixty times the memory.
     */
    @FunctionalInterface
    interface Item {
        /** The attributes by name. Decoded on every call. */
        Map<String, AttributeValue> attributes();
    }

    private final Deque<Object> open = new ArrayDeque<>();
    private String name;
    private Map<String, Object> response;

    private long itemBytes;

    /** The size of the stored items in the response. */
    public long itemBytes() {
        return itemBytes;
    }

    /** The whole response, once its object has ended. */
    public Map<String, Object> root() {
        return response;
    }

    @Override
    public ResponseTree beginObject() {
        Map<String, Object> object = new LinkedHashMap<>();
        if (open.isEmpty()) {
            response = object;
        } else {
            add(object);
        }
        open.push(object);
        return this;
    }

    @Override
    public ResponseTree endObject() {
        open.pop();
        return this;
    }

    @Override
    public ResponseTree beginArray() {
        List<Object> array = new ArrayList<>();
        add(array);
        open.push(array);
        return this;
    }

    @Override
    public ResponseTree endArray() {
        open.pop();
        return this;
    }

    @Override
    public ResponseTree name(String next) {
        name = next;
        return this;
    }

    @Override
    public ResponseTree string(String value) {
        return add(value);
    }

    @Override
    public ResponseTree json(String value) {
        throw new UnsupportedOperationException("item operations do not return raw JSON");
    }

    @Override
    public ResponseTree number(long value) {
        return add(value);
    }

    @Override
    public ResponseTree number(double value) {
        return add(value);
    }

    @Override
    public ResponseTree epochSeconds(long millis) {
        return add(millis / 1000.0);
    }

    @Override
    public ResponseTree bool(boolean value) {
        return add(value);
    }

    @Override
    public ResponseTree nil() {
        return add(null);
    }

    @Override
    public ResponseTree item(Bytes encoded) {
        itemBytes += encoded.array().length;
        return add((Item) () -> ItemCodec.decode(encoded.array()).attributes());
    }

    @Override
    public ResponseTree item(Map<String, AttributeValue> attributes) {
        return add((Item) () -> attributes);
    }

    /** Keeps whole attributes, because clients build items from the original paths of their projection. */
    @Override
    public ResponseTree item(Bytes encoded, AttributeSelection attributes, Projection wanted) {
        itemBytes += encoded.array().length;
        return add((Item) () -> attributes.decode(encoded.array()));
    }

    @SuppressWarnings("unchecked") // Only these lists and maps are ever opened.
    private ResponseTree add(Object value) {
        if (open.peek() instanceof List<?> array) {
            ((List<Object>) array).add(value);
        } else {
            ((Map<String, Object>) open.element()).put(name, value);
        }
        return this;
    }
}
