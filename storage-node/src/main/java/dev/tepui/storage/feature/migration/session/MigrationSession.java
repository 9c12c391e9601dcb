package dev.tepui.storage.feature.migration.session;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.MigrationCommands.MigrationAction;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.AllGroups;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One runner's access to a migration and its table, for one epoch. Thread-safe and non-blocking. Stages fail as
 * {@link Migrations} describes. Every call may be retried after a failure.
 */
public final class MigrationSession {

    /**
     * Items of the table in storage order; possibly none.
     *
     * @param next where to continue; null at the end of the table
     */
    public record Page(List<Item> items, Bytes next) {}

    private final Migrations migrations;
    private final Table table;
    private final MigrationCheckpoint checkpoint;
    private final MigratedItems items;

    MigrationSession(Migrations migrations, Table table, MigrationCheckpoint checkpoint) {
        this.migrations = migrations;
        this.table = table;
        this.checkpoint = checkpoint;
        this.items = new MigratedItems(migrations.groups(), table);
    }

    /** The table as it was claimed. */
    public Table table() {
        return table;
    }

    public long epoch() {
        return table.migration().epoch();
    }

    /** The checkpoint as it was when the migration was claimed. */
    public MigrationCheckpoint checkpoint() {
        return checkpoint;
    }

    /** Replaces the checkpoint. Fails with IllegalArgumentException if its position is too large. */
    public CompletionStage<Void> save(MigrationCheckpoint next) {
        if (next.position() != null && next.position().array().length > MigrationCheckpoint.POSITION_MAX_BYTES) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(
                    "a checkpoint has more than " + MigrationCheckpoint.POSITION_MAX_BYTES + " bytes"));
        }
        return migrations
                .write(new Command.CheckpointMigration(table.number(), epoch(), next))
                .thenAccept(done -> {});
    }

    /**
     * Applies writes, in any order, and completes with the number of those that won. Fails with
     * IllegalArgumentException, and writes nothing, if an item is too large or its key does not fit the table.
     */
    public CompletionStage<Integer> write(List<MigrationWrite> writes) {
        return CompletableFuture.completedFuture(writes).thenCompose(items::write);
    }

    /** Reads items consistently, in the order of the keys. An element is null if there is no such item. */
    public CompletionStage<List<Item>> get(List<Item> keys) {
        return CompletableFuture.completedFuture(keys).thenCompose(items::get);
    }

    /** Reads up to {@code maxItems} items and about 1 MiB consistently, after the {@code next} of an earlier page. */
    public CompletionStage<Page> scan(Bytes afterOrNull, int maxItems) {
        return items.scan(afterOrNull, maxItems);
    }

    /** Like {@link #scan}, for the keys of the items that have been written or deleted since a cutover with marks. */
    public CompletionStage<Page> writtenKeys(Bytes afterOrNull) {
        return items.writtenKeys(afterOrNull);
    }

    /** Opens the table. Completes when every group accepts client writes. The session can still save checkpoints. */
    public CompletionStage<Void> cutOver(long nowMillis) {
        return advance(MigrationAction.CUT_OVER_WITH_MARKS, 0, nowMillis);
    }

    /** Ends a migration that has been removed after its cutover, and this session with it. */
    public CompletionStage<Void> end() {
        return advance(MigrationAction.END, 0, 0);
    }

    /** Whether a rollback has closed the table in every group, and the source has received all its changes. */
    public CompletionStage<Boolean> isReverseDrained() {
        return latest().thenCompose(this::isDrained);
    }

    /** Follows the source again after a rollback, and ends this session. Fails as unavailable until it is drained. */
    public CompletionStage<Void> finishRollback() {
        return latest().thenCompose(latest -> isDrained(latest).thenCompose(drained -> {
            if (!drained) {
                throw new Groups.UnavailableException("the source has not received all changes yet");
            }
            return advance(MigrationAction.FINISH_ROLLBACK, latest.consumers().version(), 0);
        }));
    }

    private CompletionStage<Boolean> isDrained(Table latest) {
        Migration migration = latest.migration();
        if (migration.stage() != Migration.Stage.ROLLING_BACK || !migration.settled()) {
            return CompletableFuture.completedFuture(false);
        }
        // A group that is split from now on inherits a closed table, so it has no changes of its own.
        return new AllGroups(migrations.groups())
                .migrationStates(latest, migration.reverseCapture())
                .thenApply(states -> states.stream().allMatch(state -> state.isDelivered() && !state.hasLocks()));
    }

    private CompletionStage<Table> latest() {
        return migrations.tables().latest().thenApply(catalogue -> {
            Table latest = catalogue.withId(table.id());
            if (latest == null
                    || latest.migration() == null
                    || latest.migration().epoch() != epoch()) {
                throw new MigrationFencedException("The migration has ended or has another runner: " + table.name());
            }
            return latest;
        });
    }

    private CompletionStage<Void> advance(MigrationAction action, long version, long nowMillis) {
        return migrations
                .advance(new Command.AdvanceMigration(table.number(), action, epoch(), version, nowMillis))
                .thenAccept(advanced -> {});
    }
}
