package dev.tepui.storage.background.migration;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Compares items by value: attributes and sets without order, and numbers whatever their spelling. Pure. */
final class ItemEquality {
    private ItemEquality() {}

    /** Null stands for an absent item. */
    static boolean equal(Item one, Item other) {
        return one == null || other == null ? one == other : equal(one.attributes(), other.attributes());
    }

    private static boolean equal(Map<String, AttributeValue> one, Map<String, AttributeValue> other) {
        return one.size() == other.size()
                && one.entrySet().stream().allMatch(entry -> equal(entry.getValue(), other.get(entry.getKey())));
    }

    private static boolean equal(AttributeValue one, AttributeValue other) {
        return switch (one) {
            case AttributeValue.N(var number) ->
                other instanceof AttributeValue.N(var that) && number.compareTo(that) == 0;
            case AttributeValue.SS(var set) -> other instanceof AttributeValue.SS(var that) && equalSets(set, that);
            case AttributeValue.NS(var set) -> other instanceof AttributeValue.NS(var that) && equalSets(set, that);
            case AttributeValue.BS(var set) -> other instanceof AttributeValue.BS(var that) && equalSets(set, that);
            case AttributeValue.M(var map) -> other instanceof AttributeValue.M(var that) && equal(map, that);
            case AttributeValue.L(var list) ->
                other instanceof AttributeValue.L(var that)
                        && list.size() == that.size()
                        && IntStream.range(0, list.size()).allMatch(i -> equal(list.get(i), that.get(i)));
            default -> one.equals(other);
        };
    }

    private static <T extends Comparable<T>> boolean equalSets(List<T> one, List<T> other) {
        return new TreeSet<>(one).equals(new TreeSet<>(other));
    }
}
