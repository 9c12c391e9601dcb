package dev.tepui.storage.api.operation;

import dev.tepui.storage.api.partiql.ParsedStatement;
import dev.tepui.storage.api.partiql.Statement;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.TableName;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/**
 * A PartiQL statement of a request. It is compiled once, and authorization and execution use the same result.
 * Immutable.
 */
public final class CompiledStatement {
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

    /** Compiles the statements of a request in their order; other operations have none. */
    static List<CompiledStatement> allOf(Structure request) {
        for (String list : List.of("Statements", "TransactStatements")) {
            if (request.shape().member(list) != null) {
                return request.structures(list).stream()
                        .map(CompiledStatement::new)
                        .toList();
            }
        }
        return request.shape().member("Statement") == null ? List.of() : List.of(new CompiledStatement(request));
    }

    /** Whether it has compiled. An invalid statement causes no table lookup, except that of {@link #namedIndex}. */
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

    /** The name or ARN of the table that the statement causes a lookup of; null if there is none. */
    public String table() {
        if (isValid()) {
            return statement.table();
        }
        return namedIndex() == null ? null : index.table();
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
