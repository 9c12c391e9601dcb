package dev.tepui.storage.model.item;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Computes item sizes as DynamoDB does for limits, pagination and capacity. Source: "DynamoDB item sizes and formats"
 * in the developer guide; for numbers, lists and maps, the observed behaviour of the service.
 */
public final class ItemSize {
    /** The maximum size of an item, including names and values: 400 KB. Source: DynamoDB's limits. */
    public static final int ITEM_MAX_BYTES = 400 * 1024;

    /** DynamoDB's message for an item beyond {@link #ITEM_MAX_BYTES}. */
    public static final String TOO_LARGE = "Item size has exceeded the maximum allowed size";

    /** The form of that message for the result of an update. */
    public static final String UPDATE_TOO_LARGE = "Item size to update has exceeded the maximum allowed size";

    /**
     * The maximum size of an item collection, including its local secondary index entries: 10 GB. Source: DynamoDB's
     * limits.
     */
    public static final long COLLECTION_MAX_BYTES = 10L << 30;

    /** The bytes that one write unit covers. Source: "Read/write capacity mode" in DynamoDB's developer guide. */
    public static final int WRITE_UNIT_BYTES = 1024;

    /** Largest partition key value. Source: DynamoDB's limits. */
    public static final int PARTITION_KEY_MAX_BYTES = 2048;

    /** Largest sort key value. Source: DynamoDB's limits. */
    public static final int SORT_KEY_MAX_BYTES = 1024;

    /** The maximum nesting depth of maps and lists, including the item itself. Source: DynamoDB's limits. */
    public static final int NESTING_MAX = 32;

    /** DynamoDB's message for the result of an update or a literal that is nested too deeply. */
    public static final String NESTING_EXCEEDED = "Nesting Levels have exceeded supported limits";

    /** The long form of that message, for values in a request and for cancellation reasons. */
    public static final String ITEM_TOO_DEEP =
            NESTING_EXCEEDED + ": Attributes in the item have nested levels beyond supported limit";

    /** The overhead of a list or map. */
    public static final int CONTAINER_BYTES = 3;

    /** The overhead of each element of a list or map. */
    public static final int ELEMENT_BYTES = 1;

    /** The maximum UTF-8 size of one {@code char}. */
    private static final int CHARACTER_MAX_BYTES = 3;

    /** An upper bound for a number, a Boolean, a null, and the overhead of a list or map element. */
    private static final int SMALL_MAX_BYTES = 25;

    /** Above this length, the JDK's vectorised encoder is faster than a loop, although it allocates an array. */
    private static final int SHORT_TEXT = 32;

    private ItemSize() {}

    /** An item's size in bytes: the sum over its attributes of name and value. */
    public static long of(Item item, ItemRules rules) {
        long size = 0;
        for (Map.Entry<String, AttributeValue> attribute : item.attributes().entrySet()) {
            size += utf8Length(attribute.getKey()) + of(attribute.getValue(), rules);
        }
        return size;
    }

    /** A value's size in bytes, without its name, as DynamoDB counts it. */
    public static long of(AttributeValue value) {
        return of(value, ItemRules.SERVICE);
    }

    /** A value's size in bytes, without its name. */
    public static long of(AttributeValue value, ItemRules rules) {
        return switch (value) {
            case AttributeValue.S(String text) -> utf8Length(text);
            case AttributeValue.N(BigDecimal number) -> Numbers.sizeBytes(number, rules);
            case AttributeValue.B(Bytes bytes) -> bytes.array().length;
            case AttributeValue.SS(var texts) ->
                texts.stream().mapToLong(ItemSize::utf8Length).sum();
            case AttributeValue.NS(var numbers) ->
                numbers.stream()
                        .mapToLong(number -> Numbers.sizeBytes(number, rules))
                        .sum();
            case AttributeValue.BS(var all) ->
                all.stream().mapToLong(bytes -> bytes.array().length).sum();
            case AttributeValue.M(var values) -> {
                long size = CONTAINER_BYTES;
                for (Map.Entry<String, AttributeValue> entry : values.entrySet()) {
                    size += ELEMENT_BYTES + utf8Length(entry.getKey()) + of(entry.getValue(), rules);
                }
                yield size;
            }
            case AttributeValue.L(var values) -> {
                long size = CONTAINER_BYTES;
                for (AttributeValue element : values) {
                    size += ELEMENT_BYTES + of(element, rules);
                }
                yield size;
            }
            case AttributeValue.Bool(boolean ignored) -> 1;
            case AttributeValue.Null() -> 1;
        };
    }

    /** An upper bound of {@link #of(AttributeValue)} that does not scan every character. */
    public static long atMost(AttributeValue value) {
        long bytes = SMALL_MAX_BYTES;
        switch (value) {
            case AttributeValue.S(String text) -> bytes += (long) text.length() * CHARACTER_MAX_BYTES;
            case AttributeValue.B(Bytes binary) -> bytes += binary.array().length;
            case AttributeValue.NS(var numbers) -> bytes += (long) numbers.size() * SMALL_MAX_BYTES;
            case AttributeValue.SS(var texts) -> {
                for (String text : texts) {
                    bytes += (long) text.length() * CHARACTER_MAX_BYTES;
                }
            }
            case AttributeValue.BS(var all) -> {
                for (Bytes binary : all) {
                    bytes += binary.array().length;
                }
            }
            case AttributeValue.M(var values) -> {
                for (Map.Entry<String, AttributeValue> entry : values.entrySet()) {
                    bytes += (long) entry.getKey().length() * CHARACTER_MAX_BYTES + atMost(entry.getValue());
                }
            }
            case AttributeValue.L(var values) -> {
                for (AttributeValue element : values) {
                    bytes += atMost(element);
                }
            }
            case AttributeValue.N ignored -> {}
            case AttributeValue.Bool ignored -> {}
            case AttributeValue.Null ignored -> {}
        }
        return bytes;
    }

    /** The UTF-8 length of a string. An unpaired surrogate counts as its one-byte replacement. */
    public static int utf8Length(String text) {
        if (text.length() > SHORT_TEXT) {
            return text.getBytes(StandardCharsets.UTF_8).length;
        }
        int length = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                length += 1;
            } else if (c < 0x800) {
                length += 2;
            } else if (!Character.isSurrogate(c)) {
                length += 3;
            } else if (Character.isHighSurrogate(c)
                    && i + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(i + 1))) {
                length += 4;
                i++;
            } else {
                length += 1;
            }
        }
        return length;
    }
}
