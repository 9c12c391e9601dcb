package dev.tepui.storage.feature.partiql.compiler;

import dev.tepui.storage.feature.partiql.compiler.grammar.PartiQLParser.StatementContext;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import java.util.List;
import org.antlr.v4.runtime.Token;

/** A syntactically valid PartiQL statement that has not been compiled or checked against a table. Immutable. */
public final class ParsedStatement {
    private final List<Token> tokens;
    private final StatementContext tree;

    ParsedStatement(List<Token> tokens, StatementContext tree) {
        this.tokens = tokens;
        this.tree = tree;
    }

    /** See {@link Statement#isRead}. */
    public boolean isRead() {
        return tree.select() != null;
    }

    /**
     * The secondary index that a statement addresses.
     *
     * @param table the table's name or ARN as written; not validated
     */
    public record NamedIndex(String table, String index) {}

    /** Returns the index that the statement addresses, also if it does not compile. Null if it addresses none. */
    public NamedIndex namedIndex() {
        return StatementCompiler.namedIndex(tree);
    }

    /** Counts the question marks. */
    public long parameterCount() {
        return tokens.stream().filter(Parameters::isMark).count();
    }

    /**
     * Compiles the statement.
     *
     * @param parameters the values of the question marks, in order
     * @throws ExpressionException with DynamoDB's message
     */
    public Statement with(List<AttributeValue> parameters) {
        return new StatementCompiler(new Parameters(tokens, parameters)).statement(tree);
    }
}
