package dev.tepui.storage.feature.importexport.bulk;

import dev.tepui.storage.feature.importexport.format.BulkRecord;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ConditionParser;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.expression.Substitutions;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.LocalIndexes;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.key.IndexKeys;
import dev.tepui.storage.wire.key.KeyRules;
import dev.tepui.storage.wire.shape.Validation;
import java.util.List;

/** Validates the records of a bulk put as PutItem validates a request, and compiles them to commands. Immutable. */
final class PutCompiler {
    private static final ItemWrite.Returns ITEM_ON_FAILURE = new ItemWrite.Returns(false, false, true);

    /** The heap of the objects around a record, and of each character of its condition once it is parsed. */
    private static final int RECORD_OVERHEAD_BYTES = 200;

    private static final int CONDITION_BYTES_PER_CHARACTER = 8;

    private final Table table;
    private final KeyCodec keys;
    private final IndexKeys indexKeys;
    private final LocalIndexes localIndexes;
    private final boolean reportsOldItems;

    /** {@code reportsOldItems} specifies whether a failed condition returns the existing item. */
    PutCompiler(Table table, long collectionMaxBytes, boolean reportsOldItems) {
        this.table = table;
        this.keys = KeyCodec.of(table);
        this.indexKeys = IndexKeys.of(table);
        this.localIndexes = LocalIndexes.of(table, collectionMaxBytes);
        this.reportsOldItems = reportsOldItems;
    }

    /** The version of the table that it compiles for. */
    Table table() {
        return table;
    }

    /** Encodes the item of a record; null if it has none. */
    static Bytes itemOf(BulkRecord record) {
        return record.item() == null ? null : new Bytes(ItemCodec.encode(new Item(record.item()), ItemRules.SERVICE));
    }

    /**
     * Compiles a record.
     *
     * @throws ApiError with PutItem's message if the record is invalid
     */
    Command.PutItem compile(BulkRecord record) {
        if (record.problem() != null) {
            throw ApiError.validation(record.problem());
        }
        Condition condition = record.condition() == null ? null : parseCondition(record);
        KeyRules.checkItem(table.definition(), record.item());
        indexKeys.check(record.item());
        if (condition != null) {
            checkPaths(condition);
        }
        Bytes item = itemOf(record);
        if (ItemCodec.sizeBytes(item.array()) > ItemSize.ITEM_MAX_BYTES) {
            throw ApiError.validation(ItemSize.TOO_LARGE);
        }
        ItemWrite.Returns returns = condition != null && reportsOldItems ? ITEM_ON_FAILURE : ItemWrite.Returns.NOTHING;
        ItemKey key = ItemKey.of(table.number(), keys.encode(record.item()));
        return new Command.PutItem(
                new ItemWrite(key, condition, returns, localIndexes, List.of(), ItemRules.SERVICE), item);
    }

    /** Estimates the memory that the command of a record takes. */
    static int heapBytes(BulkRecord record, Command.PutItem put) {
        int key = put.write().key().key().array().length;
        return RECORD_OVERHEAD_BYTES + key + put.item().array().length + conditionBytes(record);
    }

    /** A name or value is encoded once for each use in the condition. */
    private static int conditionBytes(BulkRecord record) {
        if (record.condition() == null) {
            return 0;
        }
        long bytes = (long) CONDITION_BYTES_PER_CHARACTER * record.condition().length();
        if (record.values() != null) {
            long uses = record.condition().chars().filter(next -> next == ':').count();
            bytes += uses
                    * record.values().values().stream()
                            .mapToLong(ItemSize::of)
                            .max()
                            .orElse(0);
        }
        if (record.names() != null) {
            long uses = record.condition().chars().filter(next -> next == '#').count();
            bytes += uses
                    * record.names().values().stream()
                            .mapToLong(String::length)
                            .max()
                            .orElse(0);
        }
        return (int) Math.min(bytes, Integer.MAX_VALUE / 2);
    }

    private static Condition parseCondition(BulkRecord record) {
        try {
            Substitutions substitutions = new Substitutions(record.names(), record.values());
            Condition condition = ConditionParser.parse("ConditionExpression", record.condition(), substitutions);
            substitutions.checkAllUsed();
            return condition;
        } catch (ExpressionException invalid) {
            throw ApiError.validation(Validation.ONE_ERROR + invalid.getMessage());
        }
    }

    private void checkPaths(Condition condition) {
        try {
            Paths.checkKeysAreScalars(Paths.of(condition), this::keyRole);
        } catch (ExpressionException invalid) {
            throw ApiError.validation(invalid.getMessage());
        }
    }

    private String keyRole(String attribute) {
        boolean isKey = table.definition().keySchema().stream()
                .anyMatch(element -> element.attribute().equals(attribute));
        return isKey ? "Key" : indexKeys.contain(attribute) ? "IndexKey" : null;
    }
}
