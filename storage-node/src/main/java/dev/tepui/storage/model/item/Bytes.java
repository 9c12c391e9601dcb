package dev.tepui.storage.model.item;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * A byte string that compares by content, unsigned. The array must not be changed after it is passed in or returned.
 */
public record Bytes(byte[] array) implements Comparable<Bytes> {
    /** Whether this begins with {@code prefix}. */
    public boolean startsWith(Bytes prefix) {
        int end = prefix.array.length;
        return end <= array.length && Arrays.equals(array, 0, end, prefix.array, 0, end);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array, other.array);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes(byte[] otherArray) && Arrays.equals(array, otherArray);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(array);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(array);
    }
}
