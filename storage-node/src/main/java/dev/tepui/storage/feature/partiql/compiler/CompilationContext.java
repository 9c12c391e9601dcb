package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ArithmeticContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.CallContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ComparisonContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConditionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConjunctionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ElementContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.EntryContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ExistsContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.NegationContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PathContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PrimaryContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SelectContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SignedContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.StepContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SymbolContext;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.ExpressionRules;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.antlr.v4.runtime.Token;

/**
 * The context for compiling one PartiQL statement: its parameters, and helpers for names, paths and operands that all
 * clauses share.
 */
record CompilationContext(Parameters parameters) {
    /** A token's position as DynamoDB reports it: line, column and length. */
    static String at(Token token) {
        return " at " + token.getLine() + ":" + (token.getCharPositionInLine() + 1) + ":"
                + (token.getStopIndex() - token.getStartIndex() + 1);
    }

    static ExpressionException unexpectedComponent(Token token) {
        return new ExpressionException("Unexpected path component" + at(token));
    }

    /** The name of a table, an index or an attribute. */
    static String name(SymbolContext symbol) {
        if (symbol.QUOTED() != null) {
            String name = unquoted(symbol.getText());
            if (name.isEmpty()) {
                throw new ExpressionException("Path component cannot be an empty string");
            }
            return name;
        }
        return symbol.getText();
    }

    /** A function's name in lower case, as DynamoDB reports it. */
    static String name(CallContext call) {
        return call.FUNCTION().getText().replace("\"", "").toLowerCase(Locale.ROOT);
    }

    /** The function that a call refers to. Rejects unknown functions. */
    static Function function(CallContext call) {
        Function function = Function.of(name(call));
        if (function == null) {
            throw new ExpressionException("Unrecognized function: " + name(call) + at(call.getStart()));
        }
        if (call.STAR() != null) {
            throw SyntaxErrors.rejection("Unexpected term");
        }
        return function;
    }

    /** Returns the SELECT of an EXISTS. With any other argument, EXISTS is a function that DynamoDB does not have. */
    static SelectContext subquery(ExistsContext exists) {
        if (exists.select() == null) {
            throw new ExpressionException("Unrecognized function: exists" + at(exists.getStart()));
        }
        return exists.select();
    }

    /** Removes the enclosing quotes and unescapes doubled quotes. */
    static String unquoted(String quoted) {
        String quote = quoted.substring(0, 1);
        return quoted.substring(1, quoted.length() - 1).replace(quote + quote, quote);
    }

    /** A document path. */
    Operand.Path path(PathContext context) {
        List<Operand.Step> steps = new ArrayList<>();
        steps.add(new Operand.Name(name(context.symbol())));
        for (StepContext step : context.step()) {
            steps.add(
                    switch (step) {
                        case EntryContext entry -> new Operand.Name(name(entry.symbol()));
                        case ElementContext element -> element(element.condition());
                        default -> throw new IllegalStateException("unexpected path step: " + step.getText());
                    });
        }
        Operand.Path path = new Operand.Path(List.copyOf(steps));
        ExpressionRules.check(path);
        return path;
    }

    /** Compiles a step in brackets: a list index, or a name as a string. */
    private static Operand.Step element(ConditionContext context) {
        Token first = context.getStart();
        SignedContext signed = signed(context);
        if (signed == null || signed.primary().literal() == null) {
            throw unexpectedComponent(operator(context, first));
        }
        PrimaryContext primary = signed.primary();
        if (primary.literal().STRING() != null && signed.signs.isEmpty()) {
            String name = unquoted(primary.getText());
            if (name.isEmpty()) {
                throw new ExpressionException("Path component cannot be an empty string");
            }
            return new Operand.Name(name);
        }
        String number = primary.getText();
        if (primary.literal().NUMBER() == null || !number.chars().allMatch(Character::isDigit)) {
            throw unexpectedComponent(first);
        }
        try {
            int index = Integer.parseInt(signed.getText());
            if (index >= 0) {
                return new Operand.Index(index);
            }
            throw outOfRange(signed);
        } catch (NumberFormatException tooLarge) {
            throw outOfRange(signed);
        }
    }

    private static ExpressionException outOfRange(SignedContext index) {
        return new ExpressionException("List index is not within the allowable range; index: [" + index.getText() + "]"
                + at(index.primary().getStart()));
    }

    /** The operand if the expression is just one operand, otherwise null. Enclosing parentheses are ignored. */
    static SignedContext signed(ConditionContext condition) {
        ComparisonContext comparison = comparison(condition);
        if (comparison == null || comparison.relation() != null) {
            return null;
        }
        return signed(comparison.arithmetic());
    }

    /** The operand if the expression has no arithmetic operator, otherwise null. */
    static SignedContext signed(ArithmeticContext arithmetic) {
        if (!arithmetic.operators.isEmpty()) {
            return null;
        }
        SignedContext signed = arithmetic.signed(0);
        PrimaryContext primary = signed.primary();
        boolean grouped = signed.signs.isEmpty()
                && primary.parentheses() != null
                && primary.parentheses().condition().size() == 1;
        return grouped ? signed(primary.parentheses().condition(0)) : signed;
    }

    /** The comparison if the condition has no AND, OR or NOT, otherwise null. */
    static ComparisonContext comparison(ConditionContext condition) {
        List<ConjunctionContext> conjunctions = condition.conjunction();
        if (conjunctions.size() > 1) {
            return null;
        }
        List<NegationContext> negations = conjunctions.get(0).negation();
        if (negations.size() > 1 || !negations.get(0).NOT().isEmpty()) {
            return null;
        }
        return negations.get(0).comparison();
    }

    /** The outermost operator of an expression, or {@code otherwise} if it has none. */
    static Token operator(ConditionContext condition, Token otherwise) {
        if (condition.conjunction().size() > 1) {
            return condition.OR(0).getSymbol();
        }
        ConjunctionContext conjunction = condition.conjunction(0);
        if (conjunction.negation().size() > 1) {
            return conjunction.AND(0).getSymbol();
        }
        NegationContext negation = conjunction.negation(0);
        if (!negation.NOT().isEmpty()) {
            return negation.NOT(0).getSymbol();
        }
        ComparisonContext comparison = negation.comparison();
        if (comparison.relation() != null) {
            return comparison.relation().getStart();
        }
        List<Token> operators = comparison.arithmetic().operators;
        return operators.isEmpty() ? otherwise : operators.get(0);
    }
}
