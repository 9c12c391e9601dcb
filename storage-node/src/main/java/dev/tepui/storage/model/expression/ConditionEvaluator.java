package dev.tepui.storage.model.expression;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import java.math.BigDecimal;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Evaluates a condition against an item. Pure. */
public final class ConditionEvaluator {
    /** Hashing a collection costs about as much as this many searches by comparing. */
    private static final int SEARCHES_BY_COMPARING = 3;

    private final Map<String, AttributeValue> item;

    /** A condition can compare the same two large collections about 2,000 times. Null until it compares any. */
    private Map<AttributeValue, Map<AttributeValue, Boolean>> compared;

    private int searches;

    /** Null until the condition has needed many searches. */
    private ElementSearch search;

    private ConditionEvaluator(Map<String, AttributeValue> item) {
        this.item = item;
    }

    /**
     * Returns whether the condition holds. A nonexistent item is an empty map. A missing value differs from every
     * value, and every ordering comparison with it is false.
     */
    public static boolean holds(Condition condition, Map<String, AttributeValue> item) {
        return new ConditionEvaluator(item).holds(condition);
    }

    private boolean holds(Condition condition) {
        return switch (condition) {
            case Condition.And(var left, var right) -> holds(left) && holds(right);
            case Condition.Or(var left, var right) -> holds(left) || holds(right);
            case Condition.Not(var inner) -> !holds(inner);
            case Condition.Compare(var left, var comparator, var right) ->
                compare(value(left), comparator, value(right));
            case Condition.Between(var operand, var low, var high) -> {
                AttributeValue value = value(operand);
                yield compare(value(low), Condition.Comparator.LESS_OR_EQUAL, value)
                        && compare(value, Condition.Comparator.LESS_OR_EQUAL, value(high));
            }
            case Condition.In(var operand, var candidates) -> in(value(operand), candidates);
            case Condition.Test(var function, var arguments) -> test(function, arguments);
        };
    }

    /** The operands may be null. */
    private boolean compare(AttributeValue left, Condition.Comparator comparator, AttributeValue right) {
        boolean present = left != null && right != null;
        return switch (comparator) {
            case EQUAL -> present && equal(left, right);
            case NOT_EQUAL -> !present || !equal(left, right);
            case LESS -> present && Comparison.comparable(left, right) && Comparison.compare(left, right) < 0;
            case LESS_OR_EQUAL -> present && Comparison.comparable(left, right) && Comparison.compare(left, right) <= 0;
            case GREATER -> present && Comparison.comparable(left, right) && Comparison.compare(left, right) > 0;
            case GREATER_OR_EQUAL ->
                present && Comparison.comparable(left, right) && Comparison.compare(left, right) >= 0;
        };
    }

    private boolean equal(AttributeValue left, AttributeValue right) {
        if (Comparison.comparable(left, right)) {
            return Comparison.equal(left, right);
        }
        if (compared == null) {
            compared = new IdentityHashMap<>(2);
        }
        return compared.computeIfAbsent(left, first -> new IdentityHashMap<>(2))
                .computeIfAbsent(right, second -> Comparison.equal(left, right));
    }

    private boolean in(AttributeValue value, List<Operand> candidates) {
        for (Operand candidate : candidates) {
            if (compare(value, Condition.Comparator.EQUAL, value(candidate))) {
                return true;
            }
        }
        return false;
    }

    private boolean test(Function function, List<Operand> arguments) {
        AttributeValue first = value(arguments.get(0));
        return switch (function) {
            case ATTRIBUTE_EXISTS -> first != null;
            case ATTRIBUTE_NOT_EXISTS -> first == null;
            case ATTRIBUTE_TYPE ->
                first != null
                        && value(arguments.get(1)) instanceof AttributeValue.S(String type)
                        && type.equals(first.typeName());
            case BEGINS_WITH -> beginsWith(first, value(arguments.get(1)));
            case CONTAINS -> contains(first, value(arguments.get(1)));
            case SIZE, IF_NOT_EXISTS, LIST_APPEND -> throw new IllegalArgumentException("not a condition: " + function);
        };
    }

    /** Returns an operand's value for this item, or null. */
    private AttributeValue value(Operand operand) {
        return switch (operand) {
            case Operand.Path path -> path.in(item);
            case Operand.Value(String ignored, AttributeValue value) -> value;
            case Operand.Call(Function function, List<Operand> arguments)
            when function == Function.SIZE -> size(value(arguments.get(0)));
            case Operand other ->
                throw new IllegalArgumentException(
                        "not an operand of a condition: " + other.getClass().getSimpleName());
        };
    }

    private static boolean beginsWith(AttributeValue value, AttributeValue prefix) {
        return switch (value) {
            case AttributeValue.S(String text) ->
                prefix instanceof AttributeValue.S(String start) && text.startsWith(start);
            case AttributeValue.B(Bytes bytes) ->
                prefix instanceof AttributeValue.B(Bytes start) && bytes.startsWith(start);
            case null, default -> false;
        };
    }

    private boolean contains(AttributeValue value, AttributeValue part) {
        return switch (value) {
            case AttributeValue.S(String text) ->
                part instanceof AttributeValue.S(String inner) && Substrings.contains(text, inner);
            case AttributeValue.B(Bytes bytes) ->
                part instanceof AttributeValue.B(Bytes inner)
                        && inner.array().length > 0
                        && Substrings.contains(bytes, inner);
            case null -> false;
            default -> part != null && containsElement(value, part);
        };
    }

    private boolean containsElement(AttributeValue collection, AttributeValue wanted) {
        searches++;
        if (searches <= SEARCHES_BY_COMPARING) {
            return ElementSearch.containsByComparing(collection, wanted);
        }
        if (search == null) {
            search = new ElementSearch();
        }
        return search.contains(collection, wanted);
    }

    /**
     * A string's length in UTF-16 code units, a binary's in bytes, or the number of elements; null for values without a
     * size.
     */
    private static AttributeValue size(AttributeValue value) {
        return switch (value) {
            case AttributeValue.S(String text) -> number(text.length());
            case AttributeValue.B(Bytes bytes) -> number(bytes.array().length);
            case AttributeValue.SS(var elements) -> number(elements.size());
            case AttributeValue.NS(var elements) -> number(elements.size());
            case AttributeValue.BS(var elements) -> number(elements.size());
            case AttributeValue.M(var entries) -> number(entries.size());
            case AttributeValue.L(var elements) -> number(elements.size());
            case null, default -> null;
        };
    }

    private static AttributeValue number(int size) {
        return new AttributeValue.N(BigDecimal.valueOf(size).stripTrailingZeros());
    }
}
