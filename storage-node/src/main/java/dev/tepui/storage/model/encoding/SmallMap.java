package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.item.AttributeValue;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Supplier;

/**
 * An unmodifiable map of a few attributes, in their stored order. An item can have 80,000 of them, which as
 * {@code LinkedHashMap}s keep the garbage collector busy for most of an update. {@code Map.of} has no order.
 */
final class SmallMap extends AbstractMap<String, AttributeValue> {
    static final int ENTRIES_MAX = 8;

    private final Object[] namesAndValues;

    private SmallMap(Object[] namesAndValues) {
        this.namesAndValues = namesAndValues;
    }

    /** Reads each name and then its value. As in a {@code LinkedHashMap}, a repeated name gets the later value. */
    static SmallMap read(int count, Supplier<String> names, Supplier<AttributeValue> values) {
        Object[] read = new Object[2 * count];
        int end = 0;
        for (int i = 0; i < count; i++) {
            String name = names.get();
            int index = indexOf(read, end, name);
            read[index] = name;
            read[index + 1] = values.get();
            end = Math.max(end, index + 2);
        }
        return new SmallMap(end == read.length ? read : Arrays.copyOf(read, end));
    }

    /** Returns {@code end} if the name is absent. */
    private static int indexOf(Object[] namesAndValues, int end, Object name) {
        int index = 0;
        while (index < end && !namesAndValues[index].equals(name)) {
            index += 2;
        }
        return index;
    }

    @Override
    public AttributeValue get(Object name) {
        int index = indexOf(namesAndValues, namesAndValues.length, name);
        return index == namesAndValues.length ? null : (AttributeValue) namesAndValues[index + 1];
    }

    @Override
    public int size() {
        return namesAndValues.length / 2;
    }

    @Override
    public Set<Entry<String, AttributeValue>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return SmallMap.this.size();
            }

            @Override
            public Iterator<Entry<String, AttributeValue>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, AttributeValue>> {
        private int index;

        @Override
        public boolean hasNext() {
            return index < namesAndValues.length;
        }

        @Override
        public Entry<String, AttributeValue> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            index += 2;
            return Map.entry((String) namesAndValues[index - 2], (AttributeValue) namesAndValues[index - 1]);
        }
    }
}
