package dev.tepui.storage.api.partiql;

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

/** The parts of a condition that must all hold, and what they say about attributes that may be keys. Pure. */
final class KeyConjuncts {
    private KeyConjuncts() {}

    /** The parts, in the order of the text; none of null. */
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

    /** The condition that has these parts; null when there are none. */
    static Condition join(List<Condition> parts) {
        return parts.stream().reduce(Condition.And::new).orElse(null);
    }

    /** The value that a part says the attribute is equal to. */
    static Optional<AttributeValue> equality(Condition part, String attribute) {
        return part instanceof Condition.Compare(Operand left, Condition.Comparator comparator, Operand right)
                        && comparator == Condition.Comparator.EQUAL
                ? isAttribute(left, attribute)
                        ? value(right)
                        : isAttribute(right, attribute) ? value(left) : Optional.empty()
                : Optional.empty();
    }

    /** What a part is that must hold when one of these does: the branches of an OR, otherwise the part itself. */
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
     * The values of which the attribute must be one, as far as a part says it: by =, IN, or several of them with OR.
     * Those of one branch of an OR are distinct.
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

    /** The distinct values that operands are; none when one of them is something else. */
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

    /** Takes the parts out of {@code parts} that say in what range the key attribute is. */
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

    /** The range in which a part says that the attribute is. */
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
     * Refuses a value that the key attribute cannot have.
     *
     * @throws ExpressionException with DynamoDB's text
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
