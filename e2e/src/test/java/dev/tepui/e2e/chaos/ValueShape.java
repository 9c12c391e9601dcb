package dev.tepui.e2e.chaos;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The ways to fill an attribute. They differ by orders of magnitude in their cost as JSON, in the heap and on disk. */
enum ValueShape {
    TEXT(1, count -> Map.of("S", "x".repeat(count))),
    ESCAPED_TEXT(1, count -> Map.of("S", "\1".repeat(count))),
    INCOMPRESSIBLE_BINARY(1, count -> Map.of("B", randomBytes(count))),
    LIST_OF_TEXTS(1001, count -> list(count, Map.of("S", "x".repeat(1000)))),
    LIST_OF_EMPTY_TEXTS(1, count -> list(count, Map.of("S", ""))),
    LIST_OF_NULLS(2, count -> list(count, Map.of("NULL", true))),
    LIST_OF_HUGE_NUMBERS(3, count -> list(count, Map.of("N", "1E125"))),
    LIST_OF_DEEP_LISTS(118, count -> list(count, nest(value -> list(1, value)))),
    LIST_OF_DEEP_MAPS(147, count -> list(count, nest(value -> Map.of("M", Map.of("a", value))))),
    WIDE_MAP(7, count -> Map.of("M", attributes(count))),
    STRING_SET(4, count -> Map.of("SS", numerals(count, Character.MAX_RADIX))),
    NUMBER_SET(4, count -> Map.of("NS", numerals(count, 10)));

    /** With the item, the outer list and the innermost value, this makes DynamoDB's 32 levels. */
    private static final int DEPTH = 29;

    private final int elementBytes;
    private final IntFunction<Map<String, Object>> ofElements;

    ValueShape(int elementBytes, IntFunction<Map<String, Object>> ofElements) {
        this.elementBytes = elementBytes;
        this.ofElements = ofElements;
    }

    /** Chooses a shape of few large elements as often as one of many tiny elements. */
    static ValueShape choose(Choices choices) {
        return choices.oneIn(4) ? choices.oneOf(TEXT, INCOMPRESSIBLE_BINARY, LIST_OF_TEXTS) : choices.oneOf(values());
    }

    /** Returns a value in DynamoDB JSON of about this size, with at least one element. */
    Map<String, Object> value(int bytes) {
        return ofElements.apply(Math.max(1, bytes / elementBytes));
    }

    boolean isList() {
        return value(1).containsKey("L");
    }

    boolean isSet() {
        return this == STRING_SET || this == NUMBER_SET;
    }

    static Map<String, Object> list(int count, Object element) {
        return Map.of("L", Collections.nCopies(count, element));
    }

    /** Returns attributes of at most six bytes each. */
    static Map<String, Object> attributes(int count) {
        return numerals(count, Character.MAX_RADIX).stream()
                .collect(Collectors.toMap(name -> "_" + name, name -> Map.of("BOOL", true)));
    }

    private static List<String> numerals(int count, int radix) {
        return IntStream.range(0, count)
                .mapToObj(i -> Integer.toString(i, radix))
                .toList();
    }

    private static Object nest(UnaryOperator<Object> container) {
        Object value = Map.of("NULL", true);
        for (int level = 0; level < DEPTH; level++) {
            value = container.apply(value);
        }
        return value;
    }

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom(count).nextBytes(bytes);
        return bytes;
    }
}
