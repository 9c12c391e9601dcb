package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ArithmeticContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.AssignmentContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.CallContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ClauseContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ComparisonContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConditionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.IsContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PrimaryContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.RemoveContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SetContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SignedContext;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.ExpressionRules;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.antlr.v4.runtime.Token;

/** Compiles the SET and REMOVE clauses of a PartiQL statement to an update. */
record UpdateCompiler(CompilationContext reading) {
    private static final String ADD = "SET_ADD";
    private static final String DELETE = "SET_DELETE";

    Update update(List<ClauseContext> clauses) {
        List<Update.Action> actions = new ArrayList<>();
        for (ClauseContext clause : clauses) {
            switch (clause) {
                case SetContext set -> set.assignment().forEach(assignment -> actions.add(action(assignment)));
                case RemoveContext remove -> actions.add(new Update.Remove(reading.path(remove.path())));
                default -> throw new IllegalStateException("unexpected clause: " + clause.getText());
            }
        }
        ExpressionRules.check(actions);
        return new Update(actions);
    }

    private Update.Action action(AssignmentContext assignment) {
        Operand.Path path = reading.path(assignment.path());
        ConditionContext value = assignment.condition();
        SignedContext signed = CompilationContext.signed(value);
        CallContext call = signed == null || !signed.signs.isEmpty()
                ? null
                : signed.primary().call();
        if (call != null) {
            String function = CompilationContext.name(call).toUpperCase(Locale.ROOT);
            if (function.equals(ADD)) {
                return new Update.Add(path, elements(ADD, path, call));
            }
            if (function.equals(DELETE)) {
                return new Update.Delete(path, elements(DELETE, path, call));
            }
        }
        return new Update.Set(path, operand(value));
    }

    /** The set of elements to add or delete. */
    private AttributeValue elements(String function, Operand.Path path, CallContext call) {
        if (call.condition().size() != 2) {
            throw new ExpressionException(
                    function + " must have exactly two arguments" + CompilationContext.at(call.getStart()));
        }
        SignedContext first = CompilationContext.signed(call.condition(0));
        if (first == null
                || first.primary().path() == null
                || !reading.path(first.primary().path()).equals(path)) {
            throw new ExpressionException("The first argument to " + function + " must equal the assignment value"
                    + CompilationContext.at(call.getStart()));
        }
        Operand second = operand(call.condition(1));
        if (second instanceof Operand.Value(String ignored, AttributeValue value)
                && (value instanceof AttributeValue.SS
                        || value instanceof AttributeValue.NS
                        || value instanceof AttributeValue.BS)) {
            return value;
        }
        throw new ExpressionException("The second argument to " + function + " must be a value with type SET"
                + CompilationContext.at(call.condition(0).getStart()));
    }

    private Operand operand(ConditionContext context) {
        ComparisonContext comparison = CompilationContext.comparison(context);
        if (comparison == null || comparison.relation() != null) {
            Token operator = CompilationContext.operator(context, context.getStart());
            throw comparison != null && comparison.relation() instanceof IsContext
                    ? new ExpressionException("IS operator is not supported in update expressions")
                    : unsupportedOperator(operator);
        }
        return operand(comparison.arithmetic());
    }

    private static ExpressionException unsupportedOperator(Token operator) {
        return new ExpressionException("Unsupported operator in Update Expression. Operator: "
                + operator.getText().toLowerCase(Locale.ROOT));
    }

    private Operand operand(ArithmeticContext context) {
        Operand result = operand(context.signed(0));
        for (int i = 0; i < context.operators.size(); i++) {
            Token operator = context.operators.get(i);
            Operand right = operand(context.signed(i + 1));
            result = switch (operator.getText()) {
                case "+" -> new Operand.Sum(result, right);
                case "-" -> new Operand.Difference(result, right);
                default -> throw unsupportedOperator(operator);
            };
        }
        return result;
    }

    private Operand operand(SignedContext signed) {
        PrimaryContext primary = signed.primary();
        if (primary.literal() != null) {
            return new Operand.Value("", new Literals(reading).value(signed));
        }
        if (!signed.signs.isEmpty()) {
            throw new ExpressionException(
                    "Incorrect number of operands for operator or function; operator or function: "
                            + signed.signs.get(0).getText() + ", number of operands: 1");
        }
        if (primary.PARAMETER() != null) {
            return new Operand.Value("", reading.parameters().at(primary.getStart()));
        }
        if (primary.path() != null) {
            return reading.path(primary.path());
        }
        if (primary.call() != null) {
            return call(primary.call());
        }
        if (primary.exists() != null || primary.parentheses().condition().size() > 1) {
            throw SyntaxErrors.rejection("Unexpected term");
        }
        return operand(primary.parentheses().condition(0));
    }

    private Operand call(CallContext call) {
        Function function = CompilationContext.function(call);
        if (!function.isOfUpdates()) {
            throw new ExpressionException(
                    "The function is not allowed in an update expression; function: " + function.text());
        }
        List<Operand> arguments = new ArrayList<>();
        for (ConditionContext argument : call.condition()) {
            arguments.add(operand(argument));
        }
        return new Operand.Call(function, arguments);
    }
}
