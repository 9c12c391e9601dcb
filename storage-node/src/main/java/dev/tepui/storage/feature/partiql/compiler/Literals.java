package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.BagContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConditionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.LiteralContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PairContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PrimaryContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SignedContext;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.InvalidNumberException;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.item.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.antlr.v4.runtime.Token;

/**
 * Compiles the literals of a PartiQL statement to attribute values. Lists, sets and maps may contain only literals, at
 * any depth.
 */
record Literals(CompilationContext reading) {
    private static final String ROOT = "root";
    private static final String NOT_IN_SETS =
            "Unsupported data type in Bag. DynamoDB only supports either numbers or strings in bags";

    /** The item in an INSERT. Its attributes may be parameters. */
    Map<String, AttributeValue> item(ConditionContext context) {
        SignedContext signed = CompilationContext.signed(context);
        LiteralContext literal = signed == null || !signed.signs.isEmpty()
                ? null
                : signed.primary().literal();
        if (literal == null || literal.struct() == null) {
            throw new ExpressionException("Unsupported format in item expression. Please use struct format {...} to"
                    + " express item values for insert statement."
                    + CompilationContext.at(CompilationContext.operator(context, context.getStart())));
        }
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        for (PairContext pair : literal.struct().pair()) {
            put(item, pair, attribute(pair.condition(1)), ROOT);
        }
        return item;
    }

    private AttributeValue attribute(ConditionContext context) {
        SignedContext signed = CompilationContext.signed(context);
        if (signed == null) {
            throw unsupported(CompilationContext.operator(context, context.getStart()), ROOT);
        }
        PrimaryContext primary = signed.primary();
        if (primary.PARAMETER() != null && signed.signs.isEmpty()) {
            return reading.parameters().at(primary.getStart());
        }
        if (primary.literal() == null || primary.literal().MISSING() != null) {
            throw unsupported(primary.getStart(), ROOT);
        }
        return value(signed, ROOT, 1);
    }

    private static ExpressionException unsupported(Token token, String place) {
        return unsupported(token.getText(), token, place);
    }

    private static ExpressionException unsupported(String what, Token token, String place) {
        return new ExpressionException(
                "Unsupported data type: " + what + " under key " + place + CompilationContext.at(token));
    }

    /** Adds an entry to a map that is being compiled. */
    private static void put(Map<String, AttributeValue> map, PairContext pair, AttributeValue value, String place) {
        String name = name(pair.condition(0), place);
        if (map.putIfAbsent(name, value) != null) {
            throw new ExpressionException("Duplicate keys in tuple. Key: " + name + " under " + place
                    + CompilationContext.at(pair.condition(0).getStart()));
        }
    }

    private static String name(ConditionContext context, String place) {
        SignedContext signed = CompilationContext.signed(context);
        if (signed != null
                && signed.signs.isEmpty()
                && signed.primary().literal() != null
                && signed.primary().literal().STRING() != null) {
            String name = CompilationContext.unquoted(signed.getText());
            if (name.isEmpty()) {
                throw new ExpressionException("Path component cannot be an empty string");
            }
            return name;
        }
        throw new ExpressionException("Tuple keys must be of type String. Actual type: "
                + (signed == null ? "Expression" : kind(signed.primary())) + " under " + place
                + CompilationContext.at(context.getStart()));
    }

    /** DynamoDB's name for the kind of an operand. */
    static String kind(PrimaryContext primary) {
        if (primary.path() != null) {
            return primary.path().step().isEmpty() ? "VariableReference" : "Path";
        }
        if (primary.PARAMETER() != null) {
            return "Parameter";
        }
        return primary.literal() == null ? "Expression" : "Literal";
    }

    /** Compiles a literal with its signs. Rejects literals that are not attribute values. */
    AttributeValue value(SignedContext signed) {
        return value(signed, ROOT, 0);
    }

    /** {@code inside} is the number of enclosing lists and maps. */
    private AttributeValue value(SignedContext signed, String place, int inside) {
        LiteralContext literal = signed.primary().literal();
        if (!signed.signs.isEmpty() && literal.NUMBER() == null) {
            throw new ExpressionException(
                    "Incorrect number of operands for operator or function; operator or function: "
                            + signed.signs.get(0).getText() + ", number of operands: 1");
        }
        if (literal.STRING() != null) {
            return new AttributeValue.S(CompilationContext.unquoted(literal.getText()));
        }
        if (literal.NUMBER() != null) {
            return new AttributeValue.N(number(signed, place));
        }
        if (literal.TRUE() != null || literal.FALSE() != null) {
            return new AttributeValue.Bool(literal.TRUE() != null);
        }
        if (literal.NULL() != null) {
            return AttributeValue.Null.INSTANCE;
        }
        if (literal.MISSING() != null) {
            throw new ExpressionException("MISSING must be compared using IS operator");
        }
        if (literal.ION() != null) {
            throw new ExpressionException("Ion Literals are not supported" + CompilationContext.at(literal.getStart()));
        }
        return literal.bag() != null ? set(literal.bag(), place) : container(literal, place, inside);
    }

    private AttributeValue container(LiteralContext literal, String place, int inside) {
        if (inside >= ItemSize.NESTING_MAX) {
            throw new ExpressionException(ItemSize.NESTING_EXCEEDED);
        }
        if (literal.list() != null) {
            List<AttributeValue> elements = new ArrayList<>();
            for (ConditionContext element : literal.list().condition()) {
                elements.add(inner(element, place + "[" + elements.size() + "]", inside));
            }
            return new AttributeValue.L(elements);
        }
        Map<String, AttributeValue> entries = new LinkedHashMap<>();
        for (PairContext pair : literal.struct().pair()) {
            String name = name(pair.condition(0), place);
            put(entries, pair, inner(pair.condition(1), place + "." + name, inside), place);
        }
        return new AttributeValue.M(entries);
    }

    private AttributeValue inner(ConditionContext context, String place, int inside) {
        SignedContext signed = CompilationContext.signed(context);
        if (signed == null) {
            throw unsupported(CompilationContext.operator(context, context.getStart()), place);
        }
        PrimaryContext primary = signed.primary();
        if (primary.literal() == null || primary.literal().MISSING() != null) {
            String kind = primary.literal() == null ? kind(primary) : "Missing";
            throw unsupported(kind, primary.getStart(), place);
        }
        return value(signed, place, inside + 1);
    }

    private static BigDecimal number(SignedContext signed, String place) {
        boolean negative =
                signed.signs.stream().filter(sign -> sign.getText().equals("-")).count() % 2 == 1;
        String digits = signed.primary().getText();
        try {
            return Numbers.parse((negative ? "-" : "") + digits);
        } catch (InvalidNumberException problem) {
            throw new ExpressionException(problem.getMessage() + " under " + place);
        }
    }

    private static AttributeValue set(BagContext bag, String place) {
        if (bag.condition().isEmpty()) {
            throw new ExpressionException("Empty bags are not supported");
        }
        List<String> texts = new ArrayList<>();
        List<BigDecimal> numbers = new ArrayList<>();
        for (ConditionContext element : bag.condition()) {
            SignedContext signed = CompilationContext.signed(element);
            LiteralContext literal = signed == null ? null : signed.primary().literal();
            if (literal != null && literal.NUMBER() != null) {
                numbers.add(number(signed, place));
            } else if (literal != null && literal.STRING() != null && signed.signs.isEmpty()) {
                texts.add(CompilationContext.unquoted(literal.getText()));
            } else {
                throw new ExpressionException(NOT_IN_SETS + CompilationContext.at(element.getStart()));
            }
        }
        if (!texts.isEmpty() && !numbers.isEmpty()) {
            throw new ExpressionException(NOT_IN_SETS);
        }
        if (new HashSet<>(texts).size() < texts.size() || new HashSet<>(numbers).size() < numbers.size()) {
            List<String> sent = texts.isEmpty()
                    ? bag.condition().stream().map(ConditionContext::getText).toList()
                    : texts;
            throw new ExpressionException(
                    "One or more parameter values were invalid: Input collection " + sent + " contains duplicates.");
        }
        return texts.isEmpty() ? new AttributeValue.NS(numbers) : new AttributeValue.SS(texts);
    }
}
