package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan.Kind;
import dev.tepui.storage.api.operation.RequestStatement;
import dev.tepui.storage.feature.partiql.compiler.ParsedStatement;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableName;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/**
 * A PartiQL statement of a request. It is compiled once, and authorization and execution use the same result.
 * Immutable.
 */
public final class CompiledStatement implements RequestStatement {
    private final Structure request;
    private final StatementText text;

    /** Null after a syntax error. The syntax tree is not kept, because it takes megabytes for a long statement. */
    private final Boolean isRead;

    private final ParsedStatement.NamedIndex index;
    private final Statement statement;
    private final RuntimeException failure;

    private CompiledStatement(Structure request) {
        this.request = request;
        this.text = StatementText.of(request);
        ParsedStatement syntax = null;
        Statement compiled = null;
        RuntimeException rejection = null;
        try {
            syntax = text.parse();
            compiled = text.read(syntax);
        } catch (ApiError | ExpressionException invalid) {
            rejection = invalid;
        }
        this.isRead = syntax == null ? null : syntax.isRead();
        this.index = syntax != null
                        && text.problem() == null
                        && syntax.parameterCount() == text.parameters().size()
                ? syntax.namedIndex()
                : null;
        this.statement = compiled;
        this.failure = rejection;
    }

    /** Compiles the parts of a request that each have a statement. */
    static List<RequestStatement> allOf(List<Structure> parts) {
        return parts.stream().<RequestStatement>map(CompiledStatement::new).toList();
    }

    /** The statements of a request, which access control may have compiled already. */
    static List<CompiledStatement> of(Call call) {
        return call.statements().stream().map(CompiledStatement.class::cast).toList();
    }

    /** Whether it has compiled. An invalid statement causes no table lookup, except that of {@link #namedIndex}. */
    @Override
    public boolean isValid() {
        return failure == null;
    }

    /** The statement; throws DynamoDB's error if it is invalid. */
    public Statement statement() {
        if (failure != null) {
            throw failure;
        }
        return statement;
    }

    /**
     * Returns the index that the statement addresses if its syntax and parameters are valid, otherwise null. The error
     * for an invalid statement depends on the key schema of this index.
     */
    public ParsedStatement.NamedIndex namedIndex() {
        return index != null && TableName.isValid(TableName.resolve(index.table())) ? index : null;
    }

    /**
     * An invalid statement requires nothing, because it is rejected for every caller. The exception is one that names
     * an index: its error reveals the key schema of the index, so it requires the permission to read that.
     */
    @Override
    public Access access() {
        if (!isValid()) {
            return namedIndex() == null ? null : new Access(Kind.READ, index.table(), index.index());
        }
        String table = statement.table();
        return switch (statement) {
            case Statement.Select select -> new Access(Kind.READ, table, select.index());
            case Statement.Exists(var select) -> new Access(Kind.CHECK, table, select.index());
            case Statement.Insert _ -> new Access(Kind.PUT, table, null);
            case Statement.Change _ -> new Access(Kind.UPDATE, table, null);
            case Statement.Delete _ -> new Access(Kind.DELETE, table, null);
        };
    }

    /** Whether it is a SELECT; throws DynamoDB's error if the text has a syntax error. */
    public boolean isRead() {
        if (isRead == null) {
            throw failure;
        }
        return isRead;
    }

    /** The part of the request that contains the statement and its options. */
    public Structure request() {
        return request;
    }

    public StatementText text() {
        return text;
    }
}
