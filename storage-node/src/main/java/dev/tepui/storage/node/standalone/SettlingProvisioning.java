package dev.tepui.storage.node.standalone;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the response to a table change until the change is complete. An SDK waiter then succeeds at its first poll,
 * instead of sleeping for 20 seconds. The response itself is unchanged, and still reports a status such as CREATING.
 */
record SettlingProvisioning(Provisioning standard, Supplier<TableSettler> settler) implements Provisioning {
    private static final Logger LOG = LoggerFactory.getLogger(SettlingProvisioning.class);

    /** Well below the SDKs' timeouts. A longer change, such as a large backfill, continues in the background. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    @Override
    public boolean enforcesPolicies() {
        return false;
    }

    @Override
    public CompletionStage<Table> create(TableDefinition definition, byte[] createTableJson, Attempt attemptOrNull) {
        return standard.create(definition, createTableJson, attemptOrNull).thenCompose(this::settle);
    }

    @Override
    public CompletionStage<Table> restore(TableDefinition definition, RestoreSource source, Attempt attemptOrNull) {
        return standard.restore(definition, source, attemptOrNull);
    }

    @Override
    public CompletionStage<Table> update(Table table, TableChange change, Attempt attemptOrNull) {
        return standard.update(table, change, attemptOrNull).thenCompose(this::settle);
    }

    @Override
    public CompletionStage<Table> delete(Table table, Attempt attemptOrNull) {
        return standard.delete(table, attemptOrNull).thenCompose(this::settle);
    }

    /** The change has been accepted, so a failed step must not fail the request. */
    private CompletionStage<Table> settle(Table table) {
        return settler.get().settle(table, LIMIT).handle((settled, failure) -> {
            if (failure != null) {
                LOG.warn(
                        "a table change continues in the background table={} reason={}",
                        table.name(),
                        FailureText.of(failure));
            }
            return table;
        });
    }
}
