package dev.tepui.e2e.chaos;

import java.util.Map;

/**
 * The items of a table. Each has its payload in {@code v}, a counter in {@code n}, and the ID of its last write in
 * {@code w}.
 *
 * @param keyBytes the length of the sort key and the index key, and half that of the partition key
 * @param oneCollection whether all items have the same partition key
 * @param tinyAttributes the number of further top-level attributes
 */
record ItemDesign(
        int count, int keyBytes, boolean oneCollection, ValueShape shape, int payloadBytes, int tinyAttributes) {
    private static final int TINY_ATTRIBUTE_BYTES = 6;

    static ItemDesign choose(Choices choices, TableDesign table) {
        int bytes = choices.upTo(table.payloadMaxBytes()) / choices.oneOf(1, 1, 1, 2, 10);
        int tinyAttributes = choices.oneIn(8) ? bytes / TINY_ATTRIBUTE_BYTES : 0;
        return new ItemDesign(
                choices.oneOf(1, 1, 10, 25, 100),
                choices.oneOf(8, 8, 1024),
                choices.oneIn(3),
                ValueShape.choose(choices),
                bytes - tinyAttributes * TINY_ATTRIBUTE_BYTES,
                tinyAttributes);
    }

    /** The approximate size of an item, without its vector. */
    int bytes() {
        return 4 * keyBytes + payloadBytes + tinyAttributes * TINY_ATTRIBUTE_BYTES;
    }

    Map<String, Object> key(int item) {
        return Map.of("pk", padded(oneCollection ? 0 : item, 2 * keyBytes), "sk", padded(item, keyBytes));
    }

    /** Each write moves its item in the indexes. */
    Object indexKey(long write) {
        return padded(write, keyBytes);
    }

    /** Whether an item is written with an expiry time in the past. */
    static boolean isExpired(int item) {
        return item % 4 == 3;
    }

    private static Object padded(long number, int length) {
        return Map.of("S", ("%0" + length + "d").formatted(number));
    }
}
