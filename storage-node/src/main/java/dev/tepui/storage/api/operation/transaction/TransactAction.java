package dev.tepui.storage.api.operation.transaction;

import dev.tepui.storage.api.operation.TableAccess;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.error.ApiError.CancellationReason;
import java.util.Map;

/** One action of a write transaction. */
public interface TransactAction {
    /** The table's name or ARN, as ConsumedCapacity must report it. */
    String table();

    /**
     * Runs the checks that reject the whole request instead of producing a cancellation reason.
     *
     * @throws ApiError the error to respond with
     */
    default void check(TableAccess access) {}

    /**
     * The item that the action stores, or the key of the item that it addresses. Throws like {@link #command} if there
     * is none.
     */
    Map<String, AttributeValue> attributes(TableAccess access);

    /**
     * The command for the item's group.
     *
     * @throws ApiError if the action does not match the table
     * @throws ExpressionException if the action does not match the table
     */
    Command.OfItem command(TableAccess access);

    /** The cancellation reason if the command's condition fails. {@code item} may be null. */
    default CancellationReason conditionFailed(Bytes item) {
        return new CancellationReason("ConditionalCheckFailed", "The conditional request failed", item);
    }
}
