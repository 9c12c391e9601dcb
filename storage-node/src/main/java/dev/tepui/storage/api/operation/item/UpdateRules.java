package dev.tepui.storage.api.operation.item;

import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.expression.Paths;
import dev.tepui.storage.model.expression.Update;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.wire.error.ApiError;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Validates an update against the key attributes of a table and its indexes, as far as possible without the item. The
 * resulting item is validated when the update is applied.
 *
 * @param older whether the update comes from the legacy AttributeUpdates, whose values are checked like those of a
 *     whole item
 */
public record UpdateRules(TableAccess table, boolean older) {
    public void check(Update update) {
        for (Update.Action action : update.actions()) {
            if ("Key".equals(table.keyRole(action.path().attribute()))) {
                throw ApiError.invalidParameter(
                        "Cannot update attribute " + action.path().attribute() + ". This attribute is part of the key");
            }
        }
        for (Update.Action action : update.actions()) {
            AttributeValue value = value(action);
            if (value != null && isPlain(action)) {
                table.indexKeys().checkVectors(action.path().attribute(), value);
            }
            if (action.path().steps().size() == 1 && value != null) {
                table.indexKeys().check(action.path().attribute(), value, !older);
            }
        }
        Paths.checkKeysAreScalars(Paths.of(update), table::keyRole);
    }

    /**
     * Rejects oversized SET actions. Counts the attribute names and every use of a value, whether or not it is stored.
     */
    public static void checkSetSize(Update update) {
        if (given(update, ItemSize::atMost) > ItemSize.ITEM_MAX_BYTES
                && given(update, ItemSize::of) > ItemSize.ITEM_MAX_BYTES) {
            throw ApiError.validation(ItemSize.UPDATE_TOO_LARGE);
        }
    }

    private static long given(Update update, ToLongFunction<AttributeValue> size) {
        long bytes = 0;
        for (Update.Action action : update.actions()) {
            if (action instanceof Update.Set(Operand.Path path, Operand value)) {
                bytes += ItemSize.utf8Length(path.attribute()) + given(value, size);
            }
        }
        return bytes;
    }

    private static long given(Operand operand, ToLongFunction<AttributeValue> size) {
        return switch (operand) {
            case Operand.Path ignored -> 0;
            case Operand.Value(var ignored, AttributeValue value) -> size.applyAsLong(value);
            case Operand.Call(var ignored, List<Operand> arguments) -> {
                long bytes = 0;
                for (Operand argument : arguments) {
                    bytes += given(argument, size);
                }
                yield bytes;
            }
            case Operand.Sum(Operand left, Operand right) -> given(left, size) + given(right, size);
            case Operand.Difference(Operand left, Operand right) -> given(left, size) + given(right, size);
        };
    }

    /**
     * The indexes for which only the item's group can validate the update: global secondary indexes with a changed key
     * attribute, and vector indexes whose new values depend on the item.
     */
    static List<IndexSchema> changedIndexes(TableAccess table, Update update) {
        return table.placedIndexes().stream()
                .filter(schema -> update.actions().stream().anyMatch(action -> changes(schema, action)))
                .toList();
    }

    private static boolean changes(IndexSchema schema, Update.Action action) {
        String attribute = action.path().attribute();
        return schema.isKey(attribute)
                || schema.vector() != null && schema.vector().needs(attribute) && !isPlain(action);
    }

    /** Whether the action replaces or removes a whole attribute independently of the item. */
    private static boolean isPlain(Update.Action action) {
        return action.path().steps().size() == 1
                && (action instanceof Update.Remove || action instanceof Update.Set && value(action) != null);
    }

    /** The literal value of an action, or null if the value depends on the item. */
    private static AttributeValue value(Update.Action action) {
        return switch (action) {
            case Update.Set(var ignored, Operand.Value(var placeholder, var value)) -> value;
            case Update.Add(var ignored, var value) -> value;
            case Update.Delete(var ignored, var value) -> value;
            case Update.LegacyAdd(var ignored, var value) -> value;
            case Update.LegacyDelete(var ignored, var value) -> value;
            default -> null;
        };
    }
}
