package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ArithmeticContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.BetweenContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.CallContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.CompareContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ComparisonContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConditionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConjunctionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.InContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.IsContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.LikeContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.LiteralContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.NegationContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PrimaryContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SignedContext;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.ExpressionRules;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Compiles the WHERE clause of a PartiQL statement to a condition. */
record ConditionCompiler(CompilationContext reading) {
    private static final Map<String, String> TYPES = Map.of(
            "NULL", "NULL",
            "BOOL", "BOOL",
            "BOOLEAN", "BOOL",
            "BLOB", "B",
            "STRING", "S",
            "NUMERIC", "N",
            "STRUCT", "M",
            "TUPLE", "M",
            "LIST", "L");

    private static final String IN_OPERANDS = "IN operator must have a left hand argument of type Variable Reference"
            + " and right hand argument of type Seq with at least one member";

    /** A compiled expression: either a condition or an operand. */
    private sealed interface Node {}

    private record ConditionNode(Condition condition) implements Node {}

    private record OperandNode(Operand operand) implements Node {}

    /** The condition of a WHERE clause. */
    Condition where(ConditionContext context) {
        if (!(or(context) instanceof ConditionNode(Condition condition))) {
            throw new ExpressionException("WHERE clause must contain an expression that resolves to a boolean");
        }
        ExpressionRules.check(condition);
        return condition;
    }

    private Node or(ConditionContext context) {
        List<ConjunctionContext> parts = context.conjunction();
        Node node = and(parts.get(0));
        for (ConjunctionContext part : parts.subList(1, parts.size())) {
            node = new ConditionNode(new Condition.Or(joined(node), joined(and(part))));
        }
        return node;
    }

    private Node and(ConjunctionContext context) {
        List<NegationContext> parts = context.negation();
        Node node = not(parts.get(0));
        for (NegationContext part : parts.subList(1, parts.size())) {
            node = new ConditionNode(new Condition.And(joined(node), joined(not(part))));
        }
        return node;
    }

    private static Condition joined(Node node) {
        if (node instanceof ConditionNode(Condition condition)) {
            return condition;
        }
        throw new ExpressionException("The arguments to AND/OR must be Expressions");
    }

    private Node not(NegationContext context) {
        Node node = comparison(context.comparison());
        for (int i = context.NOT().size(); i > 0; i--) {
            if (!(node instanceof ConditionNode(Condition condition))) {
                throw new ExpressionException("The argument to NOT must be a Type or Expression");
            }
            node = new ConditionNode(new Condition.Not(condition));
        }
        return node;
    }

    private Node comparison(ComparisonContext context) {
        ArithmeticContext left = context.arithmetic();
        return switch (context.relation()) {
            case null -> node(left);
            case CompareContext compare ->
                new ConditionNode(
                        compare(node(left), comparator(compare.comparator.getText()), node(compare.arithmetic())));
            case BetweenContext between ->
                negated(
                        between.NOT() != null,
                        new Condition.Between(
                                operand(left), operand(between.arithmetic(0)), operand(between.arithmetic(1))));
            case InContext in -> negated(in.NOT() != null, in(left, in.arithmetic()));
            case IsContext is -> negated(is.NOT() != null, is(left, is));
            case LikeContext ignored -> throw unsupportedOperator("like");
            default -> throw new IllegalStateException("unexpected relation: " + context.getText());
        };
    }

    /** A function that is a condition may also be compared with true or false. */
    private Condition compare(Node left, Condition.Comparator comparator, Node right) {
        if (left instanceof OperandNode && right instanceof ConditionNode) {
            return compare(right, comparator.mirrored(), left);
        }
        if (left instanceof ConditionNode(Condition.Test test)
                && right instanceof OperandNode(Operand.Value(var ignored, AttributeValue value))) {
            boolean isEquality = comparator == Condition.Comparator.EQUAL;
            if (value instanceof AttributeValue.Bool(boolean wanted)
                    && (isEquality || comparator == Condition.Comparator.NOT_EQUAL)) {
                return wanted == isEquality ? test : new Condition.Not(test);
            }
            throw new ExpressionException("Incorrect operand type for operator or function; operator or function: "
                    + comparator.symbol() + ", operand type: " + value.typeName());
        }
        return new Condition.Compare(operand(left), comparator, operand(right));
    }

    private static Node negated(boolean not, Condition condition) {
        return new ConditionNode(not ? new Condition.Not(condition) : condition);
    }

    private static Condition.Comparator comparator(String symbol) {
        for (Condition.Comparator comparator : Condition.Comparator.values()) {
            if (comparator.symbol().equals(symbol)) {
                return comparator;
            }
        }
        return Condition.Comparator.NOT_EQUAL;
    }

    private Condition in(ArithmeticContext left, ArithmeticContext right) {
        Operand value = operand(left);
        List<ConditionContext> members = members(right);
        if (members.isEmpty()) {
            throw new ExpressionException(IN_OPERANDS);
        }
        List<Operand> candidates = new ArrayList<>();
        for (ConditionContext member : members) {
            candidates.add(operand(member));
        }
        return new Condition.In(value, candidates);
    }

    /** The members of a list, a bag or a parenthesized list; empty for anything else. */
    private static List<ConditionContext> members(ArithmeticContext context) {
        SignedContext signed = context.signed(0);
        if (!context.operators.isEmpty() || !signed.signs.isEmpty()) {
            return List.of();
        }
        PrimaryContext primary = signed.primary();
        if (primary.parentheses() != null) {
            return primary.parentheses().condition();
        }
        LiteralContext literal = primary.literal();
        if (literal != null && literal.list() != null) {
            return literal.list().condition();
        }
        return literal != null && literal.bag() != null ? literal.bag().condition() : List.of();
    }

    private Condition is(ArithmeticContext left, IsContext is) {
        if (!(node(left) instanceof OperandNode(Operand operand)) || operand instanceof Operand.Call) {
            throw new ExpressionException(
                    "The left hand side argument to IS must be a Variable Reference, Literal, or Path");
        }
        if (is.MISSING() != null) {
            return new Condition.Test(Function.ATTRIBUTE_NOT_EXISTS, List.of(operand));
        }
        String type = is.NULL() != null
                ? "NULL"
                : is.TYPE().stream()
                        .map(word -> word.getText().toUpperCase(Locale.ROOT))
                        .collect(Collectors.joining("_"));
        String name = TYPES.get(type);
        if (name == null) {
            throw unsupportedType(type, is);
        }
        return new Condition.Test(
                Function.ATTRIBUTE_TYPE, List.of(operand, new Operand.Value("", new AttributeValue.S(name))));
    }

    private static ExpressionException unsupportedType(String type, IsContext is) {
        return new ExpressionException("Unsupported data type for IS operator: " + type + ". Supported data types are"
                + " [MISSING, NULL, BOOLEAN, BLOB, STRING, NUMERIC, STRUCT, TUPLE, LIST]"
                + CompilationContext.at(is.getStart()));
    }

    private static ExpressionException unsupportedOperator(String operator) {
        return new ExpressionException("Unsupported operator in Condition Expression. Operator: " + operator);
    }

    private Operand operand(ArithmeticContext context) {
        return operand(node(context));
    }

    private Operand operand(ConditionContext context) {
        return operand(or(context));
    }

    private Operand operand(Node node) {
        if (node instanceof OperandNode(Operand operand)) {
            return operand;
        }
        // This error is not verified against the service.
        throw SyntaxErrors.rejection("Unexpected operator");
    }

    private Node node(ArithmeticContext context) {
        if (!context.operators.isEmpty()) {
            throw unsupportedOperator(context.operators.get(0).getText());
        }
        SignedContext signed = context.signed(0);
        PrimaryContext primary = signed.primary();
        if (primary.literal() != null) {
            return new OperandNode(new Operand.Value("", new Literals(reading).value(signed)));
        }
        if (!signed.signs.isEmpty()) {
            throw unsupportedOperator(signed.signs.get(0).getText());
        }
        if (primary.PARAMETER() != null) {
            return new OperandNode(new Operand.Value("", reading.parameters().at(primary.getStart())));
        }
        if (primary.path() != null) {
            return new OperandNode(reading.path(primary.path()));
        }
        if (primary.call() != null) {
            return call(primary.call());
        }
        if (primary.exists() != null) {
            throw new ExpressionException("Unsupported token in expression: SELECT"
                    + CompilationContext.at(
                            CompilationContext.subquery(primary.exists()).getStart()));
        }
        List<ConditionContext> inner = primary.parentheses().condition();
        if (inner.size() > 1) {
            throw SyntaxErrors.rejection("Unexpected term");
        }
        return or(inner.get(0));
    }

    private Node call(CallContext call) {
        Function function = CompilationContext.function(call);
        if (function.isOfUpdates()) {
            throw new ExpressionException(
                    "The function is not allowed in a condition expression; function: " + function.text());
        }
        List<Operand> arguments = new ArrayList<>();
        for (ConditionContext argument : call.condition()) {
            arguments.add(operand(argument));
        }
        return function.isCondition()
                ? new ConditionNode(new Condition.Test(function, arguments))
                : new OperandNode(new Operand.Call(function, arguments));
    }
}
