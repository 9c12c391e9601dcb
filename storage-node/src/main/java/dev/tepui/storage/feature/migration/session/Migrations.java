package dev.tepui.storage.feature.migration.session;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.MigrationCommands.MigrationAction;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationProgress;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The entry point to the replicated state of live migrations, on any member. Non-blocking. Stages fail like those of
 * {@link Groups}, or with {@link MigrationFencedException}.
 */
public record Migrations(Groups groups, Tables tables) {

    /** Starts a new epoch. Completes when no group accepts the writes of an earlier one. */
    public CompletionStage<MigrationSession> claim(Table table) {
        return advance(new Command.AdvanceMigration(table.number(), MigrationAction.CLAIM, 0, 0, 0))
                .thenCompose(claimed ->
                        checkpoint(claimed).thenApply(checkpoint -> new MigrationSession(this, claimed, checkpoint)));
    }

    /** Returns what the runner has last reported, from a nearby replica. */
    public static CompletionStage<MigrationProgress> progress(Groups groups, Table table) {
        return checkpoint(groups, table, false).thenApply(MigrationCheckpoint::progress);
    }

    /** Reads an item of the table consistently. Completes with null if there is none. */
    public CompletionStage<Item> item(Table table, Item key) {
        return new MigratedItems(groups, table).get(List.of(key)).thenApply(List::getFirst);
    }

    /** Reads the runner's last checkpoint consistently. */
    public CompletionStage<MigrationCheckpoint> checkpoint(Table table) {
        return checkpoint(groups, table, true);
    }

    private static CompletionStage<MigrationCheckpoint> checkpoint(Groups groups, Table table, boolean toResume) {
        return groups.read(Replica.CATALOGUE, new Read.GetMigrationCheckpoint(table.number(), toResume), toResume)
                .thenApply(reply -> ((ReadReply.MigrationCheckpointIs) reply).checkpoint());
    }

    /** Takes a step, and informs the groups of it without waiting for the catalogue's leader to do so. */
    CompletionStage<Table> advance(Command.AdvanceMigration command) {
        return write(command).thenCompose(reply -> {
            Table table = ((Reply.TableIs) reply).table();
            return table.migration().settled() ? CompletableFuture.completedFuture(table) : propagate(table);
        });
    }

    private CompletionStage<Table> propagate(Table table) {
        return ConsumerPropagationStep.of(groups, tables::current).take(table).thenApply(isKnown -> {
            if (!isKnown) {
                throw new Groups.UnavailableException("a group is being split");
            }
            return table.withConsumersSettled(table.consumers().version());
        });
    }

    /** Applies a command in the catalogue. */
    CompletionStage<Reply> write(Command command) {
        return groups.write(Replica.CATALOGUE, command).thenApply(reply -> {
            if (reply instanceof Reply.Rejected rejected) {
                throw new MigrationFencedException(rejected.message());
            }
            return reply;
        });
    }
}
