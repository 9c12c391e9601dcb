package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.transaction.TransactAction;
import dev.tepui.storage.feature.partiql.compiler.FullPrimaryKey;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.feature.partiql.compiler.Statement.Returning;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import java.util.Map;
import java.util.Optional;

/**
 * A PartiQL statement as an action of a write transaction: a write, or a condition check with EXISTS.
 *
 * @param number its position in the transaction
 */
record StatementAction(int number, Statement statement, StatementWriter.ParsedStatementWrite asked)
        implements TransactAction {
    @Override
    public String table() {
        return StatementText.tableOf(statement);
    }

    @Override
    public void check(TableAccess access) {
        try {
            switch (statement) {
                case Statement.Change change -> checkReturning(change.returning());
                case Statement.Delete delete -> checkReturning(delete.returning());
                case Statement.Exists(var select) -> checkExists(access, select);
                case Statement.Insert ignored -> {
                    // Every INSERT is allowed in a transaction.
                }
                case Statement.Select ignored ->
                    throw new IllegalArgumentException("not a write statement: " + statement);
            }
        } catch (ApiError | ExpressionException rejected) {
            throw ExecuteTransaction.rejected(number, rejected);
        }
    }

    private static void checkReturning(Returning returning) {
        if (returning != Returning.NOTHING) {
            throw ApiError.validation("RETURNING clause is not supported in ExecuteTransaction.");
        }
    }

    private static void checkExists(TableAccess access, Statement.Select select) {
        if (select.index() != null) {
            throw ApiError.validation("Operations on indices are not supported in transactions");
        }
        Optional<FullPrimaryKey> whole =
                FullPrimaryKey.find(select.where(), access.index(null).keys());
        if (whole.isEmpty() || whole.get().rest() == null) {
            throw ApiError.validation("EXISTS() must contain a single item read with additional condition");
        }
    }

    @Override
    public Map<String, AttributeValue> attributes(TableAccess access) {
        return StatementWriter.attributes(access, statement);
    }

    @Override
    public Command.OfItem command(TableAccess access) {
        return statement instanceof Statement.Exists exists
                ? StatementWriter.exists(access, exists, asked)
                : StatementWriter.prepare(access, statement, asked).command();
    }

    @Override
    public CancellationReason conditionFailed(Bytes item) {
        return statement instanceof Statement.Insert
                ? new CancellationReason(
                        "DuplicateItem", ApiError.duplicateItem().getMessage(), null)
                : TransactAction.super.conditionFailed(item);
    }
}
