package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.ParsedStatement.NamedIndex;
import dev.tepui.storage.feature.partiql.compiler.Statement.Returning;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.AliasContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ColumnContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ConditionContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.DeleteContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.InsertContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.IsContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.OrderingContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.PathContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ReturnedContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.ReturningContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SelectContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.SignedContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.StatementContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.TargetContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.UpdateContext;
import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.WhereContext;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.ExpressionRules;
import dev.tepui.storage.model.expression.Operand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Compiles a PartiQL syntax tree to a {@link Statement}. */
final class StatementCompiler {
    private static final String ALIASES = "Aliasing is not supported";

    private final CompilationContext reading;

    StatementCompiler(Parameters parameters) {
        this.reading = new CompilationContext(parameters);
    }

    Statement statement(StatementContext context) {
        if (context.select() != null) {
            return select(context.select());
        }
        if (context.insert() != null) {
            return insert(context.insert());
        }
        if (context.update() != null) {
            return update(context.update());
        }
        if (context.delete() != null) {
            return delete(context.delete());
        }
        if (context.definition() != null) {
            boolean creates = context.definition().CREATE() != null;
            throw unsupported(creates ? "CreateTable" : "DropTable");
        }
        return exists(context.condition());
    }

    /** See {@link ParsedStatement#namedIndex}. */
    static NamedIndex namedIndex(StatementContext context) {
        TargetContext target = target(context);
        if (target == null
                || target.symbol().size() != 2
                || target.symbol().stream().anyMatch(symbol -> symbol.getText().equals("\"\""))) {
            return null;
        }
        return new NamedIndex(CompilationContext.name(target.symbol(0)), CompilationContext.name(target.symbol(1)));
    }

    private static TargetContext target(StatementContext context) {
        if (context.insert() != null) {
            return context.insert().target();
        }
        if (context.update() != null) {
            return context.update().target();
        }
        if (context.delete() != null) {
            return context.delete().target();
        }
        SignedContext alone = context.condition() == null ? null : CompilationContext.signed(context.condition());
        boolean isExists = alone != null && alone.primary().exists() != null;
        SelectContext select = isExists ? alone.primary().exists().select() : context.select();
        return select == null ? null : select.source(0).target();
    }

    /** A standalone expression must be EXISTS. */
    private Statement exists(ConditionContext context) {
        SignedContext signed = CompilationContext.signed(context);
        if (signed == null
                && CompilationContext.comparison(context) != null
                && CompilationContext.comparison(context).relation() instanceof IsContext) {
            throw unsupported("IsType");
        }
        if (signed == null || signed.primary().call() != null || !signed.signs.isEmpty()) {
            throw new ExpressionException(Statement.EXISTS_ALONE);
        }
        if (signed.primary().exists() == null) {
            throw unsupported(Literals.kind(signed.primary()));
        }
        return new Statement.Exists(
                select(CompilationContext.subquery(signed.primary().exists())));
    }

    private static ExpressionException unsupported(String operation) {
        return new ExpressionException("Unsupported operation: " + operation);
    }

    private Statement.Select select(SelectContext context) {
        checkClauses(context);
        TargetContext target = context.source(0).target();
        if (target.symbol().size() > 2) {
            throw new ExpressionException("A path may contain at most 2 components in the FROM clause");
        }
        String index = target.symbol().size() == 2 ? CompilationContext.name(target.symbol(1)) : null;
        return new Statement.Select(
                CompilationContext.name(target.symbol(0)),
                index,
                columns(context),
                where(context.where()),
                order(context));
    }

    private static void checkClauses(SelectContext context) {
        if (context.DISTINCT() != null) {
            throw new ExpressionException("Unsupported token in expression: DISTINCT");
        }
        if (context.VALUE() != null) {
            throw new ExpressionException("Select projection doesn't support value or pivot keywords");
        }
        if (context.source().size() > 1) {
            throw new ExpressionException("Only select from a single table or index is supported.");
        }
        if (context.source(0).alias() != null || context.column().stream().anyMatch(column -> column.alias() != null)) {
            throw new ExpressionException(ALIASES);
        }
        if (context.groupBy() != null) {
            throw new ExpressionException("Unsupported clause: GROUP BY");
        }
        if (context.limit() != null) {
            throw new ExpressionException("Unsupported clause: LIMIT"
                    + CompilationContext.at(context.limit().condition().getStart()));
        }
    }

    private List<Statement.Column> columns(SelectContext context) {
        if (context.STAR() != null) {
            return null;
        }
        List<Statement.Column> columns = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (ColumnContext column : context.column()) {
            Operand.Path path = reading.path(path(column));
            String name = name(path);
            if (!names.add(name)) {
                throw new ExpressionException("Duplicate identifiers in select clause: " + name);
            }
            columns.add(new Statement.Column(name, path));
        }
        ExpressionRules.checkDistinct(
                columns.stream().map(Statement.Column::path).toList());
        return columns;
    }

    private static PathContext path(ColumnContext column) {
        SignedContext signed = CompilationContext.signed(column.condition());
        if (signed == null || !signed.signs.isEmpty() || signed.primary().path() == null) {
            throw CompilationContext.unexpectedComponent(CompilationContext.operator(
                    column.condition(), column.condition().getStart()));
        }
        return signed.primary().path();
    }

    /** The last name of a path, followed by any list indexes. */
    private static String name(Operand.Path path) {
        StringBuilder name = new StringBuilder();
        for (Operand.Step step : path.steps()) {
            switch (step) {
                case Operand.Name(String text) -> {
                    name.setLength(0);
                    name.append(text);
                }
                case Operand.Index(int index) -> name.append('[').append(index).append(']');
            }
        }
        return name.toString();
    }

    private List<Statement.Ordering> order(SelectContext context) {
        if (context.orderBy() == null) {
            return List.of();
        }
        List<Statement.Ordering> order = new ArrayList<>();
        for (OrderingContext ordering : context.orderBy().ordering()) {
            SignedContext signed = CompilationContext.signed(ordering.condition());
            PathContext path = signed == null ? null : signed.primary().path();
            if (path == null || !path.step().isEmpty()) {
                throw new ExpressionException("Argument to ORDER BY must be of type VariableReference. Type: "
                        + (path == null ? ordering.condition().getText() : "PATH"));
            }
            order.add(new Statement.Ordering(CompilationContext.name(path.symbol()), ordering.DESC() != null));
        }
        return order;
    }

    private Condition where(WhereContext context) {
        return context == null ? null : new ConditionCompiler(reading).where(context.condition());
    }

    private Statement insert(InsertContext context) {
        if (context.target().symbol().size() > 1) {
            throw new ExpressionException(
                    "FROM clause may only contain a single table name in data manipulation statements");
        }
        if (context.returning() != null) {
            throw new ExpressionException("RETURNING is not supported in INSERT");
        }
        return new Statement.Insert(
                CompilationContext.name(context.target().symbol(0)), new Literals(reading).item(context.condition()));
    }

    private Statement update(UpdateContext context) {
        String table = table(context.target(), context.alias());
        return new Statement.Change(
                table,
                new UpdateCompiler(reading).update(context.clause()),
                where(context.where()),
                returning(context.returning()));
    }

    private Statement delete(DeleteContext context) {
        String table = table(context.target(), context.alias());
        Returning returning = returning(context.returning());
        if (returning != Returning.NOTHING && returning != Returning.ALL_OLD) {
            throw new ExpressionException("Invalid returning clause: RETURNING "
                    + returning.name().replace('_', ' ')
                    + " *. Only RETURNING ALL OLD * is allowed in DELETE statements.");
        }
        return new Statement.Delete(table, where(context.where()), returning);
    }

    private String table(TargetContext target, AliasContext alias) {
        if (alias != null) {
            throw new ExpressionException(ALIASES);
        }
        if (target.symbol().size() > 1) {
            throw new ExpressionException("This operation is not supported on an index");
        }
        return CompilationContext.name(target.symbol(0));
    }

    private static Returning returning(ReturningContext context) {
        if (context == null) {
            return Returning.NOTHING;
        }
        if (context.returned().size() > 1) {
            throw new ExpressionException("Invalid syntax with multiple returning elements in RETURNING clause");
        }
        ReturnedContext returned = context.returned(0);
        if (returned.STAR() == null) {
            throw new ExpressionException("Expected '*' after ( MODIFIED | ALL ) ( NEW | OLD ) in RETURNING clause");
        }
        return Returning.valueOf((returned.part.getText() + "_" + returned.image.getText()).toUpperCase(Locale.ROOT));
    }
}
