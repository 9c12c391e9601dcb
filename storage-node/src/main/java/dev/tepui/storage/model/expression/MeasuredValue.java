package dev.tepui.storage.model.expression;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemSize;
import java.util.Collection;

/**
 * The value of an update's operand, with the measures that decide whether an item can hold it.
 *
 * @param minBytes a lower bound of the value's size under all item rules
 * @param levels how deeply maps and lists are nested in the value; 0 for a scalar or a set
 */
record MeasuredValue(AttributeValue value, long minBytes, int levels) {

    static MeasuredValue of(AttributeValue value) {
        return switch (value) {
            case AttributeValue.S(var text) -> new MeasuredValue(value, text.length(), 0);
            case AttributeValue.N ignored -> new MeasuredValue(value, 1, 0);
            case AttributeValue.NS(var numbers) -> new MeasuredValue(value, numbers.size(), 0);
            case AttributeValue.L(var elements) -> ofContainer(value, elements, 0);
            case AttributeValue.M(var entries) -> {
                long nameBytes = 0;
                for (String name : entries.keySet()) {
                    nameBytes += name.length();
                }
                yield ofContainer(value, entries.values(), nameBytes);
            }
            default -> new MeasuredValue(value, ItemSize.of(value), 0);
        };
    }

    private static MeasuredValue ofContainer(
            AttributeValue value, Collection<AttributeValue> elements, long nameBytes) {
        long bytes = nameBytes;
        int levels = 0;
        for (AttributeValue element : elements) {
            MeasuredValue measured = of(element);
            bytes += ItemSize.ELEMENT_BYTES + measured.minBytes();
            levels = Math.max(levels, measured.levels());
        }
        return new MeasuredValue(value, bytes, levels + 1);
    }
}
