package dev.tepui.storage.model.expression;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;

/**
 * Searches lists and sets for elements, for one condition and one item. A condition can search a list of 400,000
 * elements 150 times, which takes seconds by comparing them, so each collection is hashed once. Not thread-safe.
 */
final class ElementSearch {
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final Map<AttributeValue, Index> indexes = new IdentityHashMap<>();
    private final Map<AttributeValue, Long> wantedHashes = new IdentityHashMap<>();

    private static final class Index {
        private final List<? extends AttributeValue> elements;
        private final long[] hashes;
        private final Map<AttributeValue, Boolean> results = new IdentityHashMap<>(2);

        Index(AttributeValue collection) {
            elements = elements(collection);
            hashes = elements.stream().mapToLong(ElementSearch::hash).toArray();
        }

        boolean contains(AttributeValue wanted, long hash) {
            for (int i = 0; i < hashes.length; i++) {
                if (hashes[i] == hash && Comparison.equal(elements.get(i), wanted)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Whether a value is a list or set with this element. */
    boolean contains(AttributeValue collection, AttributeValue wanted) {
        Index index = indexes.computeIfAbsent(collection, Index::new);
        long hash = wantedHashes.computeIfAbsent(wanted, ElementSearch::hash);
        return index.results.computeIfAbsent(wanted, first -> index.contains(wanted, hash));
    }

    /** Like {@link #contains}, but faster for a single search. */
    static boolean containsByComparing(AttributeValue collection, AttributeValue wanted) {
        return switch (collection) {
            case AttributeValue.SS(var texts) ->
                wanted instanceof AttributeValue.S(String text) && texts.contains(text);
            case AttributeValue.NS(var numbers) ->
                wanted instanceof AttributeValue.N(BigDecimal number) && numbers.contains(number);
            case AttributeValue.BS(var all) -> wanted instanceof AttributeValue.B(Bytes bytes) && all.contains(bytes);
            case AttributeValue.L(var elements) -> isInList(wanted, elements);
            default -> false;
        };
    }

    private static boolean isInList(AttributeValue wanted, List<AttributeValue> elements) {
        for (AttributeValue element : elements) {
            if (Comparison.equal(element, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static List<? extends AttributeValue> elements(AttributeValue value) {
        return switch (value) {
            case AttributeValue.SS(var texts) ->
                texts.stream().map(AttributeValue.S::new).toList();
            case AttributeValue.NS(var numbers) ->
                numbers.stream().map(AttributeValue.N::new).toList();
            case AttributeValue.BS(var all) ->
                all.stream().map(AttributeValue.B::new).toList();
            case AttributeValue.L(var elements) -> elements;
            default -> List.of();
        };
    }

    /** Consistent with {@link Comparison#equal}. {@code hashCode} is not, and it collides for values of two bytes. */
    private static long hash(AttributeValue value) {
        long content = switch (value) {
            case AttributeValue.S(String text) -> hash(text);
            case AttributeValue.N(BigDecimal number) -> hash(number);
            case AttributeValue.B(Bytes bytes) -> hash(bytes.array());
            case AttributeValue.SS(var texts) -> unordered(texts, ElementSearch::hash);
            case AttributeValue.NS(var numbers) -> unordered(numbers, ElementSearch::hash);
            case AttributeValue.BS(var all) -> unordered(all, bytes -> hash(bytes.array()));
            case AttributeValue.M(var entries) ->
                unordered(entries.entrySet(), entry -> mix(hash(entry.getKey()), hash(entry.getValue())));
            case AttributeValue.L(var elements) -> ordered(elements.size(), i -> hash(elements.get(i)));
            case AttributeValue.Bool(boolean isTrue) -> isTrue ? 1 : 0;
            case AttributeValue.Null ignored -> 0;
        };
        return mix(content, value.getClass().getName().hashCode());
    }

    private static long hash(String text) {
        return ordered(text.length(), text::charAt);
    }

    private static long hash(BigDecimal number) {
        BigDecimal normalized = number.stripTrailingZeros();
        return mix(hash(normalized.unscaledValue().toByteArray()), normalized.scale());
    }

    private static long hash(byte[] bytes) {
        return ordered(bytes.length, i -> bytes[i]);
    }

    private static long ordered(int count, IntToLongFunction part) {
        long hash = count;
        for (int i = 0; i < count; i++) {
            hash = mix(hash, part.applyAsLong(i));
        }
        return hash;
    }

    private static <T> long unordered(Collection<T> parts, ToLongFunction<T> hash) {
        long sum = 0;
        for (T part : parts) {
            sum += hash.applyAsLong(part);
        }
        return sum;
    }

    private static long mix(long hash, long next) {
        long product = (hash * MULTIPLIER + next + 1) * MULTIPLIER;
        return (product ^ product >>> Integer.SIZE) * MULTIPLIER;
    }
}
