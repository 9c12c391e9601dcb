package dev.tepui.storage.feature.dax.expression;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.value.Values;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Encodes expressions as DAX clients do: as trees with inline names and values. */
public final class ClientExpressions {
    private static final int PLACE_IN_LIST = 3324;

    private final CborWriter out = new CborWriter();
    private final List<AttributeValue> values = new ArrayList<>();

    private ClientExpressions(int parts) {
        out.beginArray(parts).number(1);
    }

    /** Encodes a condition. */
    public static byte[] of(Condition condition) {
        ClientExpressions expression = new ClientExpressions(3);
        expression.write(condition);
        return expression.withValues();
    }

    /** Encodes an update. */
    public static byte[] of(Update update) {
        ClientExpressions expression = new ClientExpressions(3);
        expression.out.beginArray(update.actions().size());
        // Each keyword occurs once, as in the expressions that clients parse.
        update.actions().stream()
                .sorted((a, b) -> a.getClass().getName().compareTo(b.getClass().getName()))
                .forEach(expression::write);
        expression.out.endArray();
        return expression.withValues();
    }

    /** Encodes a projection. */
    public static byte[] of(List<Operand.Path> paths) {
        ClientExpressions expression = new ClientExpressions(2);
        expression.out.beginArray(paths.size());
        paths.forEach(expression::write);
        return expression.out.endArray().endArray().toBytes();
    }

    private byte[] withValues() {
        out.beginArray(values.size());
        values.forEach(this::writeValue);
        return out.endArray().endArray().toBytes();
    }

    private void write(Condition condition) {
        switch (condition) {
            case Condition.And(var left, var right) -> node(6, () -> write(left), () -> write(right));
            case Condition.Or(var left, var right) -> node(7, () -> write(left), () -> write(right));
            case Condition.Not(var inner) -> node(8, () -> write(inner));
            case Condition.Compare(var left, var comparator, var right) ->
                node(number(comparator), () -> write(left), () -> write(right));
            case Condition.Between(var value, var low, var high) ->
                node(9, () -> write(value), () -> write(low), () -> write(high));
            case Condition.In(var value, var candidates) ->
                node(10, () -> write(value), () -> {
                    out.beginArray(candidates.size());
                    candidates.forEach(this::write);
                    out.endArray();
                });
            case Condition.Test(var function, var arguments) -> write(new Operand.Call(function, arguments));
        }
    }

    private static int number(Condition.Comparator comparator) {
        return switch (comparator) {
            case EQUAL -> 0;
            case NOT_EQUAL -> 1;
            case LESS -> 2;
            case GREATER_OR_EQUAL -> 3;
            case GREATER -> 4;
            case LESS_OR_EQUAL -> 5;
        };
    }

    private void write(Update.Action action) {
        switch (action) {
            case Update.Set(var path, var value) -> node(19, () -> write(path), () -> write(value));
            case Update.Add(var path, var value) -> node(20, () -> write(path), () -> constant(value));
            case Update.Delete(var path, var value) -> node(21, () -> write(path), () -> constant(value));
            case Update.Remove(var path) -> node(22, () -> write(path));
            default -> throw new IllegalArgumentException("not an expression: " + action);
        }
    }

    private void write(Operand operand) {
        switch (operand) {
            case Operand.Value(var ignored, var value) -> constant(value);
            case Operand.Path(var steps) -> {
                out.beginArray(steps.size() + 1).number(18);
                steps.forEach(this::write);
                out.endArray();
            }
            case Operand.Call(var function, var arguments) -> {
                out.beginArray(arguments.size() + 1)
                        .number(
                                switch (function) {
                                    case ATTRIBUTE_EXISTS -> 11;
                                    case ATTRIBUTE_NOT_EXISTS -> 12;
                                    case ATTRIBUTE_TYPE -> 13;
                                    case BEGINS_WITH -> 14;
                                    case CONTAINS -> 15;
                                    case SIZE -> 16;
                                    case IF_NOT_EXISTS -> 23;
                                    case LIST_APPEND -> 24;
                                });
                arguments.forEach(this::write);
                out.endArray();
            }
            case Operand.Sum(var left, var right) -> node(25, () -> write(left), () -> write(right));
            case Operand.Difference(var left, var right) -> node(26, () -> write(left), () -> write(right));
        }
    }

    private void write(Operand.Step step) {
        switch (step) {
            case Operand.Name(var name) -> out.text(name);
            case Operand.Index(var place) -> out.tag(PLACE_IN_LIST).number(place);
        }
    }

    private void constant(AttributeValue value) {
        out.beginArray(2).number(17).number(values.size()).endArray();
        values.add(value);
    }

    private void node(int number, Runnable... operands) {
        out.beginArray(operands.length + 1).number(number);
        for (Runnable operand : operands) {
            operand.run();
        }
        out.endArray();
    }

    /** Sets keep the client's order. */
    private void writeValue(AttributeValue value) {
        switch (value) {
            case AttributeValue.SS(var texts) -> set(3321, texts, out::text);
            case AttributeValue.NS(var numbers) -> set(3322, numbers, out::number);
            case AttributeValue.BS(var binaries) -> set(3323, binaries, bytes -> out.bytes(bytes.array()));
            case AttributeValue.L(var elements) -> {
                out.beginArray(elements.size());
                elements.forEach(this::writeValue);
                out.endArray();
            }
            case AttributeValue.M(var entries) -> {
                out.beginMap(entries.size());
                entries.forEach((name, element) -> {
                    out.key(name);
                    writeValue(element);
                });
                out.endMap();
            }
            default -> Values.toCbor(value, out);
        }
    }

    private <T> void set(int tag, List<T> elements, Consumer<T> write) {
        out.tag(tag).beginArray(elements.size());
        elements.forEach(write);
        out.endArray();
    }
}
