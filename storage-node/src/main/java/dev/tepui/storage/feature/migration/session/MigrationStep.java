package dev.tepui.storage.feature.migration.session;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.MigrationCommands.MigrationAction;
import dev.tepui.storage.model.command.ReadReply.MigrationStateIs;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.AllGroups;
import dev.tepui.storage.pool.control.catalogue.TableStep;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Takes the steps of a live migration that need no runner, once all groups have its gate. It checks that a table which
 * existed before is empty, compares the gates with the catalogue after a forced recovery, and finally drops the items'
 * versions.
 */
public record MigrationStep(Groups groups) implements TableStep {

    @Override
    public boolean isNeeded(Table table) {
        Migration migration = table.migration();
        return migration != null
                && migration.settled()
                && table.status() == Table.Status.ACTIVE
                && (migration.recovering()
                        || migration.stage() == Migration.Stage.CHECKING
                        || migration.stage() == Migration.Stage.ENDING);
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        Migration migration = table.migration();
        AllGroups all = new AllGroups(groups);
        CompletionStage<MigrationAction> decided = migration.stage() == Migration.Stage.ENDING
                ? all.apply(new Command.DropTable(migration.versionsNumber(), 1))
                        .thenApply(dropped -> MigrationAction.FORGET)
                : all.migrationStates(table, null).thenApply(states -> decide(migration, states));
        return decided.thenCompose(action -> action == null
                ? CompletableFuture.completedFuture(false)
                : all.report(new Command.AdvanceMigration(
                        table.number(),
                        action,
                        migration.epoch(),
                        table.consumers().version(),
                        0)));
    }

    /** Returns null while a prepared transaction may still add an item. */
    private static MigrationAction decide(Migration migration, List<MigrationStateIs> states) {
        if (migration.recovering()) {
            boolean agrees = states.stream().allMatch(state -> migration.agreesWith(state.gate()));
            return agrees ? MigrationAction.RESUME : MigrationAction.HALT;
        }
        if (states.stream().anyMatch(MigrationStateIs::hasItems)) {
            return MigrationAction.ABANDON;
        }
        return states.stream().anyMatch(MigrationStateIs::hasLocks) ? null : MigrationAction.BEGIN;
    }
}
