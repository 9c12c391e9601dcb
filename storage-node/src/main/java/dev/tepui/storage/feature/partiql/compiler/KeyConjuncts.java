package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.KeyCondition.KeyAttribute;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.SortCondition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Splits a condition into its conjuncts, and extracts their constraints on key attributes. Pure. */
final class KeyConjuncts {
    private KeyConjuncts() {}

    /** The conjuncts in text order; empty for a null condition. */
    static List<Condition> of(Condition conditionOrNull) {
        List<Condition> parts = new ArrayList<>();
        if (conditionOrNull != null) {
            collect(conditionOrNull, parts);
        }
        return parts;
    }

    private static void collect(Condition condition, List<Condition> parts) {
        if (condition instanceof Condition.And(Condition left, Condition right)) {
            collect(left, parts);
            collect(right, parts);
        } else {
            parts.add(condition);
        }
    }

    /** The conjunction of the parts; null if there are none. */
    static Condition join(List<Condition> parts) {
        return parts.stream().reduce(Condition.And::new).orElse(null);
    }

    /** The value that a conjunct requires the attribute to equal. */
    static Optional<AttributeValue> equality(Condition part, String attribute) {
        return part instanceof Condition.Compare(Operand left, Condition.Comparator comparator, Operand right)
                        && comparator == Condition.Comparator.EQUAL
                ? isAttribute(left, attribute)
                        ? value(right)
                        : isAttribute(right, attribute) ? value(left) : Optional.empty()
                : Optional.empty();
    }

    /** The disjuncts of a conjunct: the branches of an OR, otherwise the conjunct itself. */
    static List<Condition> options(Condition part) {
        List<Condition> options = new ArrayList<>();
        collectOptions(part, options);
        return options;
    }

    private static void collectOptions(Condition part, List<Condition> options) {
        if (part instanceof Condition.Or(Condition left, Condition right)) {
            collectOptions(left, options);
            collectOptions(right, options);
        } else {
            options.add(part);
        }
    }

    /**
     * The values that a conjunct restricts the attribute to, with =, IN, or an OR of them. The values within one branch
     * of an OR are distinct.
     */
    static Optional<List<AttributeValue>> points(Condition part, String attribute) {
        List<AttributeValue> values = new ArrayList<>();
        for (Condition option : options(part)) {
            List<AttributeValue> found = option instanceof Condition.In(Operand value, List<Operand> candidates)
                            && isAttribute(value, attribute)
                    ? values(candidates)
                    : equality(option, attribute).map(List::of).orElse(List.of());
            if (found.isEmpty()) {
                return Optional.empty();
            }
            values.addAll(found);
        }
        return Optional.of(values);
    }

    /** The distinct values of the operands; empty if any operand is not a value. */
    private static List<AttributeValue> values(List<Operand> operands) {
        Set<AttributeValue> values = new LinkedHashSet<>();
        for (Operand operand : operands) {
            Optional<AttributeValue> value = value(operand);
            if (value.isEmpty()) {
                return List.of();
            }
            values.add(value.get());
        }
        return List.copyOf(values);
    }

    /**
     * Removes the conjuncts that restrict the key attribute to a range from {@code parts}, and returns their ranges.
     */
    static List<SortCondition> takeRanges(List<Condition> parts, KeyAttribute key) {
        List<SortCondition> ranges = new ArrayList<>();
        for (Condition part : List.copyOf(parts)) {
            range(part, key.name()).ifPresent(condition -> {
                ranges.add(condition);
                parts.remove(part);
            });
        }
        return ranges;
    }

    /** The range that a conjunct restricts the attribute to. */
    private static Optional<SortCondition> range(Condition part, String attribute) {
        return Optional.ofNullable(
                switch (part) {
                    case Condition.Compare(Operand left, Condition.Comparator comparator, Operand right) ->
                        isAttribute(left, attribute)
                                ? range(comparator, right)
                                : isAttribute(right, attribute) ? range(comparator.mirrored(), left) : null;
                    case Condition.Between(
                            Operand value,
                            Operand.Value(String ignoredLow, AttributeValue low),
                            Operand.Value(String ignoredHigh, AttributeValue high))
                    when isAttribute(value, attribute) -> new SortCondition.Between(low, high);
                    case Condition.Test(Function function, List<Operand> arguments)
                    when function == Function.BEGINS_WITH
                            && isAttribute(arguments.get(0), attribute)
                            && arguments.get(1) instanceof Operand.Value(String ignored, AttributeValue prefix) ->
                        new SortCondition.BeginsWith(prefix);
                    default -> null;
                });
    }

    private static SortCondition range(Condition.Comparator comparator, Operand operand) {
        if (!(operand instanceof Operand.Value(String ignored, AttributeValue value))) {
            return null;
        }
        return switch (comparator) {
            case LESS -> new SortCondition.Less(value);
            case LESS_OR_EQUAL -> new SortCondition.LessOrEqual(value);
            case GREATER -> new SortCondition.Greater(value);
            case GREATER_OR_EQUAL -> new SortCondition.GreaterOrEqual(value);
            case EQUAL, NOT_EQUAL -> null;
        };
    }

    private static boolean isAttribute(Operand operand, String attribute) {
        return operand instanceof Operand.Path path
                && path.steps().size() == 1
                && path.attribute().equals(attribute);
    }

    private static Optional<AttributeValue> value(Operand operand) {
        return operand instanceof Operand.Value(String ignored, AttributeValue value)
                ? Optional.of(value)
                : Optional.empty();
    }

    /**
     * Rejects a value that is invalid for the key attribute.
     *
     * @throws ExpressionException with DynamoDB's message
     */
    static void check(AttributeValue value, KeyAttribute key) {
        String problem = problem(value, key);
        if (problem != null) {
            throw new ExpressionException(problem);
        }
    }

    /** Returns DynamoDB's error message for a value that the key attribute cannot have, otherwise null. */
    static String problem(AttributeValue value, KeyAttribute key) {
        if (!value.typeName().equals(key.type())) {
            return "Key attribute's data type should match its data type in table's schema: Key " + key.name();
        }
        boolean emptyText = value instanceof AttributeValue.S(var text) && text.isEmpty();
        return emptyText || value instanceof AttributeValue.B(var bytes) && bytes.array().length == 0
                ? key.emptyValueText(emptyText ? "string" : "binary")
                : null;
    }
}
