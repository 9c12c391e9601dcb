package dev.tepui.storage.model.expression;

import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.InvalidNumberException;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.item.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Applies an update to an item. Pure. A short update can copy a large value hundreds of times, so each value is
 * measured once, and nothing is copied that no item could hold.
 */
public final class UpdateEvaluator {
    private static final String WRONG_TYPE = "An operand in the update expression has an incorrect data type";
    private static final String WRONG_TYPE_LEGACY = "Type mismatch for attribute to update";
    private static final String MISSING =
            "The provided expression refers to an attribute that does not exist in the item";
    private static final String NO_SUCH_PLACE =
            "The document path provided in the update expression is invalid for update";

    private final List<Update.Action> actions;
    /** The item before the update, from which all values are computed. */
    private final Map<String, AttributeValue> item;

    private final Map<AttributeValue, MeasuredValue> measured = new IdentityHashMap<>(4);

    /**
     * A lower bound of the size of the values that have been set. Actions never overlap, so the result has them all.
     */
    private long setBytes;

    private UpdateEvaluator(List<Update.Action> actions, Map<String, AttributeValue> item) {
        this.actions = actions;
        this.item = item;
    }

    /**
     * The item after the update, in a new map; the given one is not changed.
     *
     * @throws ExpressionException with DynamoDB's text when the update does not fit the item, or when the result is far
     *     too large. The caller checks the exact size
     */
    public static Map<String, AttributeValue> apply(Update update, Map<String, AttributeValue> item) {
        try {
            UpdateEvaluator evaluator = new UpdateEvaluator(update.actions(), item);
            Map<String, AttributeValue> after =
                    evaluator.entries(item, 0, update.actions().size(), 0);
            // The errors of all actions take precedence.
            if (evaluator.setBytes > ItemSize.ITEM_MAX_BYTES) {
                throw new ExpressionException(ItemSize.UPDATE_TOO_LARGE);
            }
            return after;
        } catch (InvalidNumberException problem) {
            throw new ExpressionException(problem.getMessage());
        }
    }

    /** Applies the actions {@code from} to {@code to} to a map. Their steps before {@code depth} lead to this map. */
    private Map<String, AttributeValue> entries(Map<String, AttributeValue> before, int from, int to, int depth) {
        Map<String, AttributeValue> after = new LinkedHashMap<>(before);
        int next;
        for (int i = from; i < to; i = next) {
            next = end(i, to, depth);
            String name = ((Operand.Name) path(i).steps().get(depth)).name();
            AttributeValue value = changed(before.get(name), i, next, depth + 1);
            if (value == null) {
                after.remove(name);
            } else {
                after.put(name, value);
            }
        }
        return after;
    }

    /**
     * Like {@code entries}, for a list. Indexes refer to the list before the update. Elements set beyond the end are
     * appended in index order.
     */
    private List<AttributeValue> elements(List<AttributeValue> before, int from, int to, int depth) {
        List<AttributeValue> after = new ArrayList<>(before);
        int next;
        for (int i = from; i < to; i = next) {
            next = end(i, to, depth);
            int index = ((Operand.Index) path(i).steps().get(depth)).index();
            boolean behind = index >= before.size();
            AttributeValue value = changed(behind ? null : before.get(index), i, next, depth + 1);
            if (behind) {
                after.add(value);
            } else {
                after.set(index, value);
            }
        }
        after.removeIf(Objects::isNull);
        return after;
    }

    /** Applies the actions that target a value or its contents. Null means no value, both as input and as result. */
    private AttributeValue changed(AttributeValue before, int from, int to, int depth) {
        if (path(from).steps().size() == depth) {
            return result(actions.get(from), before);
        }
        boolean indexed = path(from).steps().get(depth) instanceof Operand.Index;
        if (indexed && before instanceof AttributeValue.L(var list)) {
            return new AttributeValue.L(elements(list, from, to, depth));
        }
        if (!indexed && before instanceof AttributeValue.M(var map)) {
            return new AttributeValue.M(entries(map, from, to, depth));
        }
        throw new ExpressionException(NO_SUCH_PLACE);
    }

    private int end(int from, int to, int depth) {
        int end = from + 1;
        while (end < to && path(end).takesSameStep(path(from), depth)) {
            end++;
        }
        return end;
    }

    private Operand.Path path(int action) {
        return actions.get(action).path();
    }

    private AttributeValue result(Update.Action action, AttributeValue before) {
        return switch (action) {
            case Update.Set(var path, var operand) -> {
                MeasuredValue set = value(operand);
                if (set.levels() > 0 && path.steps().size() + set.levels() > ItemSize.NESTING_MAX) {
                    throw new ExpressionException(ItemSize.NESTING_EXCEEDED);
                }
                setBytes += set.minBytes();
                yield set.value();
            }
            case Update.Remove ignored -> null;
            case Update.Add(var ignored, var value) -> sum(before, value, WRONG_TYPE);
            case Update.Delete(var ignored, var value) -> difference(before, value, WRONG_TYPE);
            case Update.LegacyAdd(var ignored, var value) ->
                before instanceof AttributeValue.L(var list) && value instanceof AttributeValue.L(var more)
                        ? new AttributeValue.L(concatenated(list, more))
                        : sum(before, value, WRONG_TYPE_LEGACY);
            case Update.LegacyDelete(var ignored, var value) -> difference(before, value, WRONG_TYPE_LEGACY);
        };
    }

    private MeasuredValue value(Operand operand) {
        return switch (operand) {
            case Operand.Path path -> {
                AttributeValue value = path.in(item);
                if (value == null) {
                    throw new ExpressionException(MISSING);
                }
                yield measure(value);
            }
            case Operand.Value(String ignored, AttributeValue value) -> measure(value);
            case Operand.Sum(var left, var right) -> measure(kept(number(left).add(number(right))));
            case Operand.Difference(var left, var right) ->
                measure(kept(number(left).subtract(number(right))));
            case Operand.Call(Function function, List<Operand> arguments) ->
                switch (function) {
                    case IF_NOT_EXISTS -> ifNotExists(arguments.get(0), arguments.get(1));
                    case LIST_APPEND -> appended(arguments.get(0), arguments.get(1));
                    default -> throw new IllegalArgumentException("not an update function: " + function);
                };
        };
    }

    private MeasuredValue measure(AttributeValue value) {
        return measured.computeIfAbsent(value, MeasuredValue::of);
    }

    /** A list that cannot fit has its measures but no elements. Either it is unused, or the update is rejected. */
    private MeasuredValue appended(Operand left, Operand right) {
        MeasuredValue first = value(left);
        List<AttributeValue> head = list(first);
        MeasuredValue second = value(right);
        List<AttributeValue> tail = list(second);
        long bytes = first.minBytes() + second.minBytes();
        List<AttributeValue> both = setBytes + bytes > ItemSize.ITEM_MAX_BYTES ? List.of() : concatenated(head, tail);
        return new MeasuredValue(new AttributeValue.L(both), bytes, Math.max(first.levels(), second.levels()));
    }

    /** As in DynamoDB, the fallback value must exist even if it is not used. */
    private MeasuredValue ifNotExists(Operand path, Operand otherwise) {
        MeasuredValue other = value(otherwise);
        AttributeValue value = path instanceof Operand.Path place ? place.in(item) : null;
        return value == null ? other : measure(value);
    }

    private BigDecimal number(Operand operand) {
        if (value(operand).value() instanceof AttributeValue.N(BigDecimal number)) {
            return number;
        }
        throw new ExpressionException(WRONG_TYPE);
    }

    private static List<AttributeValue> list(MeasuredValue operand) {
        if (operand.value() instanceof AttributeValue.L(var elements)) {
            return elements;
        }
        throw new ExpressionException(WRONG_TYPE);
    }

    private static AttributeValue kept(BigDecimal number) {
        return new AttributeValue.N(Numbers.normalize(number));
    }

    private static AttributeValue sum(AttributeValue before, AttributeValue value, String wrongType) {
        return switch (before) {
            case null -> value;
            case AttributeValue.N(BigDecimal number)
            when value instanceof AttributeValue.N(BigDecimal more) -> kept(number.add(more));
            case AttributeValue.SS(var texts)
            when value instanceof AttributeValue.SS(var more) -> new AttributeValue.SS(union(texts, more));
            case AttributeValue.NS(var numbers)
            when value instanceof AttributeValue.NS(var more) -> new AttributeValue.NS(union(numbers, more));
            case AttributeValue.BS(var all)
            when value instanceof AttributeValue.BS(var more) -> new AttributeValue.BS(union(all, more));
            default -> throw new ExpressionException(wrongType);
        };
    }

    /** Null when nothing is left. */
    private static AttributeValue difference(AttributeValue before, AttributeValue value, String wrongType) {
        return switch (before) {
            case null -> null;
            case AttributeValue.SS(List<String> texts)
            when value instanceof AttributeValue.SS(var less) -> {
                List<String> left = without(texts, less);
                yield left.isEmpty() ? null : new AttributeValue.SS(left);
            }
            case AttributeValue.NS(List<BigDecimal> numbers)
            when value instanceof AttributeValue.NS(var less) -> {
                List<BigDecimal> left = without(numbers, less);
                yield left.isEmpty() ? null : new AttributeValue.NS(left);
            }
            case AttributeValue.BS(List<Bytes> all)
            when value instanceof AttributeValue.BS(var less) -> {
                List<Bytes> left = without(all, less);
                yield left.isEmpty() ? null : new AttributeValue.BS(left);
            }
            default -> throw new ExpressionException(wrongType);
        };
    }

    private static <T> List<T> concatenated(List<T> first, List<T> second) {
        List<T> both = new ArrayList<>(first.size() + second.size());
        both.addAll(first);
        both.addAll(second);
        return both;
    }

    private static <T> List<T> union(List<T> set, List<T> more) {
        Set<T> union = new LinkedHashSet<>(set);
        union.addAll(more);
        return List.copyOf(union);
    }

    private static <T> List<T> without(List<T> set, List<T> less) {
        Set<T> removed = new HashSet<>(less);
        List<T> left = new ArrayList<>(set);
        left.removeIf(removed::contains);
        return left;
    }

    /**
     * The value of an update's operand, with the measures that decide whether an item can hold it.
     *
     * @param minBytes a lower bound of the value's size under all item rules
     * @param levels how deeply maps and lists are nested in the value; 0 for a scalar or a set
     */
    private record MeasuredValue(AttributeValue value, long minBytes, int levels) {

        static MeasuredValue of(AttributeValue value) {
            return switch (value) {
                case AttributeValue.S(var text) -> new MeasuredValue(value, text.length(), 0);
                case AttributeValue.N ignored -> new MeasuredValue(value, 1, 0);
                case AttributeValue.NS(var numbers) -> new MeasuredValue(value, numbers.size(), 0);
                case AttributeValue.L(var elements) -> ofContainer(value, elements, 0);
                case AttributeValue.M(var entries) -> {
                    long nameBytes = 0;
                    for (String name : entries.keySet()) {
                        nameBytes += name.length();
                    }
                    yield ofContainer(value, entries.values(), nameBytes);
                }
                default -> new MeasuredValue(value, ItemSize.of(value), 0);
            };
        }

        private static MeasuredValue ofContainer(
                AttributeValue value, Collection<AttributeValue> elements, long nameBytes) {
            long bytes = nameBytes;
            int levels = 0;
            for (AttributeValue element : elements) {
                MeasuredValue measured = of(element);
                bytes += ItemSize.ELEMENT_BYTES + measured.minBytes();
                levels = Math.max(levels, measured.levels());
            }
            return new MeasuredValue(value, bytes, levels + 1);
        }
    }
}
