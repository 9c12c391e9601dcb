package dev.tepui.storage.pool.control.provisioning;

import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.OperationalException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Creates, changes and deletes tables on behalf of the SDK. Non-blocking. Stages complete only when the catalogue has
 * the result. They fail with {@link RejectedException} if the request is rejected, and with another exception if there
 * is no response.
 *
 * <p>The last parameter is the client's attempt, so that a retry gets the response to the first attempt; it is null if
 * retries cannot be recognised. An attempt with a fence has no effect once its retry has begun. No update or deletion
 * reaches a table that was recreated under the same name.
 */
public interface Provisioning {
    /** Whether the resource policies of tables have an effect, and must therefore name principals of the pool. */
    default boolean enforcesPolicies() {
        return true;
    }

    /** Creates a table. {@code createTableJson} is the original request. */
    CompletionStage<Table> create(TableDefinition definition, byte[] createTableJson, Attempt attemptOrNull);

    /**
     * Creates a table whose initial items come from a backup, a table's recovery point or a requested import. Clients
     * see it as CREATING until the items are loaded.
     */
    CompletionStage<Table> restore(TableDefinition definition, RestoreSource source, Attempt attemptOrNull);

    /** Changes a table and completes with its new state. Concurrent changes to the same table lose no update. */
    CompletionStage<Table> update(Table table, TableChange change, Attempt attemptOrNull);

    /** Like {@link #update}, for background work that polls for the result. May complete before the table changes. */
    default CompletionStage<?> requestUpdate(Table table, TableChange change) {
        return update(table, change, null);
    }

    /**
     * Preserves the current provisioned units of a table or index when autoscaling ends, instead of reverting to the
     * initial values. Completes normally even if that is not possible.
     */
    default CompletionStage<Void> keepUnits(Table table, String indexOrNull, Fence fenceOrNull) {
        return CompletableFuture.completedFuture(null);
    }

    /** Deletes a table that the caller has checked to be deletable. Completes with its last state. */
    CompletionStage<Table> delete(Table table, Attempt attemptOrNull);

    /** The Table resource has the request, but the pool does not yet. The message is for the client. */
    final class NotAppliedException extends Groups.OutcomeUnknownException {
        NotAppliedException(String table) {
            super("The operator has accepted the request, but has not applied it to the table " + table + " yet, and"
                    + " may still do so. Retry the request, or see the conditions of the Table resource");
        }
    }

    /** The request was rejected; {@code kind} is the reason in DynamoDB's terms. */
    final class RejectedException extends OperationalException {
        private final Reply.Rejected.Kind kind;

        /** Creates the exception with the text for the client. */
        public RejectedException(Reply.Rejected.Kind kind, String message) {
            super(message);
            this.kind = kind;
        }

        public Reply.Rejected.Kind kind() {
            return kind;
        }
    }
}
