package dev.tepui.storage.pool.control.provisioning;

import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.catalogue.TableHoldGate;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.task.Timing;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Creates, changes and deletes tables directly in the pool's catalogue, for a pool without an operator. */
public final class CatalogueProvisioning implements Provisioning {
    private static final long VISIBILITY_TIMEOUT_MILLIS = 2_000;

    private final Tables tables;
    private final TableHoldGate gate;
    private final Timing timer;

    /** Provisions in {@code tables}, and holds no table back. */
    public CatalogueProvisioning(Tables tables, Timing timer) {
        this(tables, TableHoldGate.OPEN, timer);
    }

    /** Provisions in {@code tables} what the gate admits. */
    public CatalogueProvisioning(Tables tables, TableHoldGate gate, Timing timer) {
        this.timer = timer;
        this.tables = tables;
        this.gate = gate;
    }

    @Override
    public CompletionStage<Table> create(TableDefinition definition, byte[] createTableJson, Attempt attemptOrNull) {
        // Declared without an owner, so the catalogue rejects an existing name whatever its definition.
        return restore(definition, null, attemptOrNull);
    }

    @Override
    public CompletionStage<Table> restore(TableDefinition definition, RestoreSource source, Attempt attemptOrNull) {
        return gate.admit(
                        definition,
                        source,
                        admitted -> tables.changedBy(attemptOrNull).declare(definition, null, null, admitted))
                .thenCompose(this::awaitVisible);
    }

    @Override
    public CompletionStage<Table> update(Table table, TableChange change, Attempt attemptOrNull) {
        return tables.changedBy(attemptOrNull)
                .pinnedTo(table)
                .change(table.name(), change)
                .thenCompose(this::awaitVisible);
    }

    @Override
    public CompletionStage<Table> delete(Table table, Attempt attemptOrNull) {
        return tables.changedBy(attemptOrNull)
                .pinnedTo(table)
                .delete(table.name(), null)
                .thenCompose(this::awaitVisible);
    }

    /** Completes with the table in the reply once this node's catalogue has caught up, or after a short timeout. */
    private CompletionStage<Table> awaitVisible(Reply reply) {
        return switch (reply) {
            case Reply.TableIs(Table table) ->
                // The change has been made, so a lagging catalogue must not fail the request.
                tables.latest()
                        .handle((catalogue, ignored) -> table)
                        .applyToEither(
                                timer.after(VISIBILITY_TIMEOUT_MILLIS).thenApply(late -> table), visible -> visible);
            case Reply.Rejected rejected ->
                CompletableFuture.failedFuture(new RejectedException(rejected.kind(), rejected.message()));
            default ->
                CompletableFuture.failedFuture(
                        new IllegalStateException("unexpected reply from the catalogue: " + reply));
        };
    }
}
