package dev.tepui.storage.feature.dax.expression;

import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.expression.NodeKind.Binding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints a DAX expression tree as a DynamoDB expression that parses to the same tree. Uses only necessary parentheses,
 * because the API rejects redundant ones. A well-formed but meaningless tree is printed too, for the API to reject. Not
 * thread-safe.
 */
final class ExpressionPrinter {
    private final StringBuilder text = new StringBuilder();
    private final Placeholders placeholders;
    private final List<?> values;
    /** The placeholders of the values used so far, by value number. */
    private final Map<Long, String> used = new HashMap<>();

    /** @param values the values that accompany the expression */
    ExpressionPrinter(Placeholders placeholders, List<?> values) {
        this.placeholders = placeholders;
        this.values = values;
    }

    /** Prints a condition. */
    String condition(Object tree) {
        write(tree, Binding.OR);
        return text.toString();
    }

    /** Prints an update. Consecutive actions of one kind form one clause. */
    String update(List<?> actions) {
        NodeKind clause = null;
        for (Object array : actions) {
            ExpressionNode action = ExpressionNode.of(array);
            String between = switch (action.kind()) {
                case SET -> "=";
                case ADD, DELETE -> " ";
                case REMOVE -> null;
                default -> throw new CborException("invalid update action: " + action.kind());
            };
            if (action.kind() == clause) {
                text.append(',');
            } else {
                clause = action.kind();
                text.append(text.isEmpty() ? "" : " ").append(clause.text());
            }
            write(action.operand(0), Binding.OPERAND);
            if (between != null) {
                text.append(between);
                write(action.operand(1), Binding.OR);
            }
        }
        return text.toString();
    }

    /** Prints a projection. */
    String projection(List<?> paths) {
        list(paths);
        return text.toString();
    }

    /** Writes a node, in parentheses if its precedence is lower than its position requires. */
    private void write(Object tree, Binding needed) {
        ExpressionNode node = ExpressionNode.of(tree);
        boolean isGrouped = node.kind().binding().compareTo(needed) < 0;
        text.append(isGrouped ? "(" : "");
        switch (node.kind()) {
            case VALUE -> text.append(placeholder(node.operand(0)));
            case PATH -> path(node.operands());
            case AND -> infix(node, Binding.AND, Binding.NOT);
            case OR -> infix(node, Binding.OR, Binding.AND);
            case NOT -> {
                text.append(node.kind().text());
                write(node.operand(0), Binding.NOT);
            }
            case BETWEEN -> {
                infix(node, Binding.OPERAND, Binding.OPERAND);
                text.append(NodeKind.AND.text());
                write(node.operand(2), Binding.OPERAND);
            }
            case IN -> {
                write(node.operand(0), Binding.OPERAND);
                text.append(node.kind().text());
                arguments(node.operand(1));
            }
            case SET, ADD, DELETE, REMOVE ->
                throw new CborException("an update action is used as an operand or condition");
            default -> {
                if (node.kind().binding() == Binding.OPERATOR) {
                    infix(node, Binding.OPERAND, Binding.OPERAND);
                } else {
                    text.append(node.kind().text());
                    arguments(node.operands());
                }
            }
        }
        text.append(isGrouped ? ")" : "");
    }

    private void infix(ExpressionNode node, Binding left, Binding right) {
        write(node.operand(0), left);
        text.append(node.kind().text());
        write(node.operand(1), right);
    }

    private void arguments(Object operands) {
        if (!(operands instanceof List<?> each)) {
            throw new CborException("invalid operand list: " + operands);
        }
        text.append('(');
        list(each);
        text.append(')');
    }

    private void list(List<?> operands) {
        String separator = "";
        for (Object operand : operands) {
            text.append(separator);
            write(operand, Binding.OR);
            separator = ",";
        }
    }

    private void path(List<?> steps) {
        String separator = "";
        for (Object step : steps) {
            switch (step) {
                case String name -> text.append(separator).append(placeholders.ofName(name));
                case Long place -> text.append('[').append(place).append(']');
                case null, default -> throw new CborException("invalid path element: " + step);
            }
            separator = ".";
        }
    }

    private String placeholder(Object value) {
        if (!(value instanceof Long number) || number < 0 || number >= values.size()) {
            throw new CborException("the expression has no value " + value);
        }
        return used.computeIfAbsent(number, ignored -> placeholders.ofValue(values.get(number.intValue())));
    }
}
