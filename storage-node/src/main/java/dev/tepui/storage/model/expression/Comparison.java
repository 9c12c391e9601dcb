package dev.tepui.storage.model.expression;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.SetOrder;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Compares attribute values: numbers by value, strings by their UTF-8 bytes, and sets regardless of order. Pure. */
public final class Comparison {
    /** Above this size, a linear search for each element of a set would be too slow. */
    private static final int SMALL_SET = 8;

    private Comparison() {}

    /** Whether two values are of one type and equal. */
    public static boolean equal(AttributeValue left, AttributeValue right) {
        // An updated item shares its untouched values with the old one.
        if (left == right) {
            return true;
        }
        return switch (left) {
            case AttributeValue.SS(var a) -> right instanceof AttributeValue.SS(var b) && sameElements(a, b);
            case AttributeValue.N(var a) -> right instanceof AttributeValue.N(var b) && a.compareTo(b) == 0;
            case AttributeValue.NS(var a) ->
                right instanceof AttributeValue.NS(var b) && a.size() == b.size() && new TreeSet<>(a).containsAll(b);
            case AttributeValue.BS(var a) -> right instanceof AttributeValue.BS(var b) && sameElements(a, b);
            case AttributeValue.M(var a) -> right instanceof AttributeValue.M(var b) && sameEntries(a, b);
            case AttributeValue.L(var a) -> right instanceof AttributeValue.L(var b) && sameList(a, b);
            case AttributeValue scalar -> scalar.equals(right);
        };
    }

    /** Whether two items have equal attributes. Null stands for an absent item. */
    public static boolean equalItems(Item left, Item right) {
        return left == null || right == null ? left == right : sameEntries(left.attributes(), right.attributes());
    }

    /** Whether two values are of one type that has an order: S, N or B. */
    static boolean comparable(AttributeValue left, AttributeValue right) {
        return switch (left) {
            case AttributeValue.S ignored -> right instanceof AttributeValue.S;
            case AttributeValue.N ignored -> right instanceof AttributeValue.N;
            case AttributeValue.B ignored -> right instanceof AttributeValue.B;
            default -> false;
        };
    }

    /** Negative, zero or positive: the order of two comparable values. */
    public static int compare(AttributeValue left, AttributeValue right) {
        return switch (left) {
            case AttributeValue.S(String a) when right instanceof AttributeValue.S(String b) -> SetOrder.compare(a, b);
            case AttributeValue.N(BigDecimal a) when right instanceof AttributeValue.N(BigDecimal b) -> a.compareTo(b);
            case AttributeValue.B(Bytes a) when right instanceof AttributeValue.B(Bytes b) -> a.compareTo(b);
            default -> throw new IllegalArgumentException("values cannot be ordered: " + left + ", " + right);
        };
    }

    /** Neither holds duplicates. */
    private static <T> boolean sameElements(List<T> left, List<T> right) {
        return left.size() == right.size()
                && (left.size() <= SMALL_SET ? right.containsAll(left) : new HashSet<>(left).containsAll(right));
    }

    private static boolean sameEntries(Map<String, AttributeValue> left, Map<String, AttributeValue> right) {
        if (left.size() != right.size()) {
            return false;
        }
        for (Map.Entry<String, AttributeValue> entry : left.entrySet()) {
            AttributeValue other = right.get(entry.getKey());
            if (other == null || !equal(entry.getValue(), other)) {
                return false;
            }
        }
        return true;
    }

    private static boolean sameList(List<AttributeValue> left, List<AttributeValue> right) {
        if (left.size() != right.size()) {
            return false;
        }
        for (int i = 0; i < left.size(); i++) {
            if (!equal(left.get(i), right.get(i))) {
                return false;
            }
        }
        return true;
    }
}
