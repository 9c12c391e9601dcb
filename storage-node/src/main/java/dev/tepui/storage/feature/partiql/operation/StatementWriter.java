package dev.tepui.storage.feature.partiql.operation;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.CapacityUnits;
import dev.tepui.storage.api.operation.ReturnValues;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.api.operation.TableLookup;
import dev.tepui.storage.api.operation.item.ItemWriter;
import dev.tepui.storage.api.operation.item.PutItem;
import dev.tepui.storage.api.operation.item.UpdateItem;
import dev.tepui.storage.api.operation.item.UpdateRules;
import dev.tepui.storage.api.operation.item.WriteOptions;
import dev.tepui.storage.api.operation.item.WriteResponse;
import dev.tepui.storage.feature.partiql.compiler.FullPrimaryKey;
import dev.tepui.storage.feature.partiql.compiler.Statement;
import dev.tepui.storage.feature.partiql.compiler.Statement.Returning;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.KeyCondition.Keys;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Executes single-item PartiQL writes as the equivalent conditional PutItem, UpdateItem or DeleteItem. */
record StatementWriter(TableLookup tables, ItemWriter writer) {
    /**
     * The request's options.
     *
     * @param itemOnFailure whether the error for a failed condition includes the item
     */
    record ParsedStatementWrite(boolean itemOnFailure, Capacity capacity) {}

    /** The result of a write. */
    record Outcome(TableAccess table, ReturnValues returnValues, Reply.Written written) {
        CapacityUnits units() {
            return table.writeUnits(written.footprint());
        }
    }

    /** A write that is ready to execute. */
    record Prepared(ReturnValues returnValues, Command.OfItem command) {}

    CompletionStage<Outcome> write(Call call, Statement statement, ParsedStatementWrite asked) {
        return tables.withTables(call, List.of(StatementText.tableOf(statement)), found -> {
            TableAccess table = found.get(0);
            Prepared prepared = prepare(table, statement, asked);
            return writer.write(call, table, prepared.command(), prepared.returnValues())
                    .thenApply(reply -> new Outcome(
                            table,
                            prepared.returnValues(),
                            ItemWriter.counted(call, table, reply, done -> written(statement, done))));
        });
    }

    private static Reply.Written written(Statement statement, Reply reply) {
        if (statement instanceof Statement.Insert && reply instanceof Reply.ConditionFailed) {
            throw ApiError.duplicateItem();
        }
        return WriteResponse.written(reply);
    }

    /** The key of the item that a statement writes. */
    static ItemKey key(TableAccess table, Statement statement) {
        if (statement instanceof Statement.Exists) {
            throw onlyInTransactions();
        }
        Map<String, AttributeValue> attributes = attributes(table, statement);
        return statement instanceof Statement.Insert ? table.keyOfItem(attributes) : table.keyOf(attributes);
    }

    /** The item that a statement stores, or the key of the item that it addresses. */
    static Map<String, AttributeValue> attributes(TableAccess table, Statement statement) {
        return switch (statement) {
            case Statement.Insert insert -> {
                FullPrimaryKey.check(insert.item(), keys(table));
                yield insert.item();
            }
            case Statement.Change change -> wholeKey(table, change.where()).key();
            case Statement.Delete delete -> wholeKey(table, delete.where()).key();
            case Statement.Exists exists ->
                wholeKey(table, exists.select().where()).key();
            case Statement.Select ignored -> throw new IllegalArgumentException("not a write statement: " + statement);
        };
    }

    /** Resolves a write statement against its table. */
    static Prepared prepare(TableAccess table, Statement statement, ParsedStatementWrite asked) {
        return switch (statement) {
            case Statement.Insert insert -> insert(table, insert, asked);
            case Statement.Change change -> change(table, change, asked);
            case Statement.Delete delete -> delete(table, delete, asked);
            case Statement.Select ignored -> throw new IllegalArgumentException("not a write statement: " + statement);
            case Statement.Exists ignored -> throw onlyInTransactions();
        };
    }

    /** DynamoDB's error for EXISTS outside a transaction. */
    static ApiError onlyInTransactions() {
        return ApiError.validation(Statement.EXISTS_ALONE);
    }

    private static Prepared insert(TableAccess table, Statement.Insert insert, ParsedStatementWrite asked) {
        ItemKey key = key(table, insert);
        Bytes encoded = PutItem.encode(insert.item());
        WriteOptions options = options(isMissing(table), ReturnValues.NONE, asked);
        return new Prepared(options.returnValues(), new Command.PutItem(options.write(table, key), encoded));
    }

    private static Prepared change(TableAccess table, Statement.Change change, ParsedStatementWrite asked) {
        FullPrimaryKey whole = wholeKey(table, change.where());
        ItemKey key = table.keyOf(whole.key());
        Condition condition = isThere(table, whole.rest());
        new UpdateRules(table, false).check(change.update());
        WriteOptions options = options(condition, returnValues(change), asked);
        Bytes keyItem = new Bytes(ItemCodec.encode(new Item(whole.key())));
        return new Prepared(
                options.returnValues(), UpdateItem.command(table, options.write(table, key), keyItem, change.update()));
    }

    /** The item must exist, in addition to any other condition. */
    static Command.CheckItem exists(TableAccess table, Statement.Exists exists, ParsedStatementWrite asked) {
        FullPrimaryKey whole = wholeKey(table, exists.select().where());
        Condition condition = isThere(table, whole.rest());
        WriteOptions options = options(condition, ReturnValues.NONE, asked);
        return new Command.CheckItem(options.write(table, table.keyOf(whole.key())));
    }

    private static ReturnValues returnValues(Statement.Change change) {
        return switch (change.returning()) {
            case NOTHING -> ReturnValues.NONE;
            case ALL_OLD -> new ReturnValues(ReturnValues.Image.OLD, null);
            case ALL_NEW -> new ReturnValues(ReturnValues.Image.NEW, null);
            case MODIFIED_OLD -> new ReturnValues(ReturnValues.Image.OLD, ReturnValues.changed(change.update()));
            case MODIFIED_NEW -> new ReturnValues(ReturnValues.Image.NEW, ReturnValues.changed(change.update()));
        };
    }

    /** Deleting a missing item succeeds, regardless of the condition. */
    private static Prepared delete(TableAccess table, Statement.Delete delete, ParsedStatementWrite asked) {
        FullPrimaryKey whole = wholeKey(table, delete.where());
        ItemKey key = table.keyOf(whole.key());
        Condition condition = whole.rest() == null ? null : new Condition.Or(isMissing(table), whole.rest());
        ReturnValues returnValues = delete.returning() == Returning.ALL_OLD
                ? new ReturnValues(ReturnValues.Image.OLD, null)
                : ReturnValues.NONE;
        WriteOptions options = options(condition, returnValues, asked);
        return new Prepared(returnValues, new Command.DeleteItem(options.write(table, key)));
    }

    private static FullPrimaryKey wholeKey(TableAccess table, Condition where) {
        return FullPrimaryKey.of(where, keys(table))
                .orElseThrow(() -> ApiError.validation(
                        "Where clause does not contain a mandatory equality on all key attributes"));
    }

    private static Keys keys(TableAccess table) {
        return table.index(null).keys();
    }

    /** The condition that the item exists and satisfies {@code rest}, which may be null. */
    private static Condition isThere(TableAccess table, Condition rest) {
        Condition isThere = test(Function.ATTRIBUTE_EXISTS, table);
        return rest == null ? isThere : new Condition.And(isThere, rest);
    }

    private static Condition isMissing(TableAccess table) {
        return test(Function.ATTRIBUTE_NOT_EXISTS, table);
    }

    private static Condition test(Function function, TableAccess table) {
        return new Condition.Test(
                function,
                List.of(new Operand.Path(
                        List.of(new Operand.Name(table.definition().hashAttribute())))));
    }

    private static WriteOptions options(Condition condition, ReturnValues returnValues, ParsedStatementWrite asked) {
        return new WriteOptions(condition, returnValues, asked.itemOnFailure(), asked.capacity(), false);
    }
}
