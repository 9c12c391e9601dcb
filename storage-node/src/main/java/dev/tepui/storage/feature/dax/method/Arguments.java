package dev.tepui.storage.feature.dax.method;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.Utf8;
import java.util.List;
import java.util.Map;

/**
 * Casts decoded DAX arguments to the types that the protocol expects, and throws {@link CborException} on a mismatch.
 */
final class Arguments {
    /** Several times the size of the longest index key plus its table key. */
    private static final int KEY_MAX_BYTES = 32 * 1024;

    private Arguments() {}

    /** A name. Most are sent as byte strings, but those in maps and lists as text strings. */
    static String name(Object value) {
        return value instanceof byte[] utf8 ? Utf8.text(utf8) : as(String.class, value);
    }

    static byte[] bytes(Object value) {
        return as(byte[].class, value);
    }

    /** The bytes of a key. They are parsed without accounting, so their length is limited. */
    static byte[] key(Object value) {
        byte[] key = bytes(value);
        if (key.length > KEY_MAX_BYTES) {
            throw new CborException("a key has more than " + KEY_MAX_BYTES + " bytes");
        }
        return key;
    }

    static long number(Object value) {
        return as(Long.class, value);
    }

    @SuppressWarnings("unchecked") // CborReader produces this type.
    static List<Object> list(Object value) {
        return as(List.class, value);
    }

    /** A list of exactly {@code size} elements. */
    static List<Object> list(Object value, int size) {
        List<Object> list = list(value);
        if (list.size() != size) {
            throw new CborException("a list has " + list.size() + " elements instead of " + size);
        }
        return list;
    }

    @SuppressWarnings("unchecked") // CborReader produces this type.
    static Map<String, Object> map(Object value) {
        return as(Map.class, value);
    }

    private static <T> T as(Class<T> type, Object value) {
        if (!type.isInstance(value)) {
            throw new CborException("expected a value of type " + type.getSimpleName());
        }
        return type.cast(value);
    }
}
