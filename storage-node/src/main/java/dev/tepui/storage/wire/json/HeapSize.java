package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.item.AttributeValue;

/**
 * Estimates the heap of parsed values in bytes, without the content of strings and binaries. Source: the object layout
 * of HotSpot with compressed references.
 */
public final class HeapSize {
    /** A record with one or two fields, or a boxed number. */
    public static final int RECORD = 24;

    /** A string, a binary or a BigDecimal. */
    public static final int SCALAR = 40;

    /** An ArrayList with its first array. */
    public static final int LIST = 80;

    /** A reference in an array that grows. */
    public static final int ELEMENT = 6;

    /** A LinkedHashMap with its first table. */
    public static final int MAP = 136;

    /** An entry of such a map, with its name. */
    public static final int ENTRY = 48 + SCALAR;

    /** A member of a set. */
    static final int MEMBER = ELEMENT + SCALAR;

    private HeapSize() {}

    /** A value without its elements, entries or members. The reader shares booleans, nulls and empty containers. */
    static long shallow(AttributeValue value) {
        return switch (value) {
            case AttributeValue.S text -> RECORD + SCALAR;
            case AttributeValue.N number -> RECORD + SCALAR;
            case AttributeValue.B binary -> RECORD + SCALAR;
            case AttributeValue.M(var values) -> values.isEmpty() ? 0 : RECORD + MAP;
            case AttributeValue.L(var values) -> values.isEmpty() ? 0 : RECORD + LIST;
            case AttributeValue.Bool bool -> 0;
            case AttributeValue.Null nothing -> 0;
            default -> RECORD + LIST;
        };
    }

    /** A value with everything in it, when no objects are shared. */
    static long deep(AttributeValue value) {
        return Math.max(RECORD, shallow(value))
                + switch (value) {
                    case AttributeValue.M(var values) ->
                        values.values().stream()
                                .mapToLong(one -> ENTRY + deep(one))
                                .sum();
                    case AttributeValue.L(var values) ->
                        values.stream().mapToLong(one -> ELEMENT + deep(one)).sum();
                    case AttributeValue.SS(var members) -> (long) members.size() * MEMBER;
                    case AttributeValue.NS(var members) -> (long) members.size() * MEMBER;
                    case AttributeValue.BS(var members) -> (long) members.size() * MEMBER;
                    default -> 0;
                };
    }
}
