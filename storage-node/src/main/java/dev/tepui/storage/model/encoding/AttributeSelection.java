package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decodes some top-level attributes of stored items, and skips the others without creating objects. Immutable. */
public final class AttributeSelection {

    /** In UTF-8 and sorted. */
    private final byte[][] names;

    private final String[] texts;

    private AttributeSelection(byte[][] names) {
        this.names = names;
        texts = Stream.of(names)
                .map(name -> new String(name, StandardCharsets.UTF_8))
                .toArray(String[]::new);
    }

    /** Selects the attributes with these names, which may repeat. */
    public static AttributeSelection of(Stream<String> names) {
        return new AttributeSelection(names.distinct()
                .map(name -> name.getBytes(StandardCharsets.UTF_8))
                .sorted(Arrays::compare)
                .toArray(byte[][]::new));
    }

    /** Selects the attributes in which the paths begin. */
    public static AttributeSelection ofPaths(List<Operand.Path> paths) {
        return of(paths.stream().map(Operand.Path::attribute));
    }

    /** Returns the selected attributes that an item in the value encoding has, in their stored order. */
    public Map<String, AttributeValue> decode(byte[] item) {
        BinaryReader in = ItemCodec.openAttributes(item);
        Map<String, AttributeValue> found = LinkedHashMap.newLinkedHashMap(names.length);
        for (int left = in.getLength(); left > 0 && found.size() < names.length; left--) {
            int length = in.getLength();
            int selected = indexOf(item, in.skip(length), length);
            if (selected < 0) {
                ItemCodec.skipValue(in);
            } else {
                found.put(texts[selected], ItemCodec.getValue(in));
            }
        }
        return found;
    }

    private int indexOf(byte[] item, int start, int length) {
        int low = 0;
        int high = names.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Arrays.compare(names[middle], 0, names[middle].length, item, start, start + length);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return -1;
    }
}
