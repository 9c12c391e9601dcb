package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.api.operation.Capacity;
import dev.tepui.storage.api.operation.ExpressionParameters;
import dev.tepui.storage.api.operation.ReturnValues;
import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.item.ItemRules;
import dev.tepui.storage.wire.shape.Structure;

/**
 * The options of a single-item write.
 *
 * @param condition must hold for the item before the write; null if there is none
 * @param itemOnFailure whether the error for a failed condition includes the item
 * @param collectionMetrics whether the size of the item collection is requested
 */
public record WriteOptions(
        Condition condition,
        ReturnValues returnValues,
        boolean itemOnFailure,
        Capacity capacity,
        boolean collectionMetrics) {
    /** Parses a request's options. {@code expected} is the condition from its legacy parameters, or null. */
    static WriteOptions of(
            Structure request, Condition expected, ExpressionParameters.Read expressions, ReturnValues returnValues) {
        return new WriteOptions(
                expected == null ? expressions.condition() : expected,
                returnValues,
                "ALL_OLD".equals(request.string("ReturnValuesOnConditionCheckFailure")),
                Capacity.of(request),
                "SIZE".equals(request.string("ReturnItemCollectionMetrics")));
    }

    /** Builds the write once the table is known. */
    public ItemWrite write(TableAccess table, ItemKey key) {
        if (condition != null) {
            Paths.checkKeysAreScalars(Paths.of(condition), table::keyRole);
        }
        return new ItemWrite(
                key,
                condition,
                returnValues.wanted(itemOnFailure),
                table.localIndexes(),
                table.countedIndexes(capacity),
                ItemRules.BOUNDED);
    }
}
