package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * The attributes of a valid item, held in the value encoding and decoded on each access. An item of tiny elements takes
 * up to fifty times its size as objects, so a batch of them fits into the heap only in this form. Immutable.
 */
final class PackedAttributes extends AbstractMap<String, AttributeValue> {
    private final byte[] encoded;
    private final int size;

    PackedAttributes(Map<String, AttributeValue> attributes) {
        this.encoded = ItemCodec.encode(new Item(attributes));
        this.size = attributes.size();
    }

    @Override
    public AttributeValue get(Object name) {
        return name instanceof String text ? ItemCodec.attribute(encoded, text) : null;
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Set<Entry<String, AttributeValue>> entrySet() {
        return Collections.unmodifiableMap(ItemCodec.decode(encoded).attributes())
                .entrySet();
    }
}
