package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.MigrationCommands.MigrationAction;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.Migration.Stage;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.model.table.Table;

/** Applies the catalogue's commands for live migration. {@link MigrationDeclarations} handles the user's part. */
public record MigrationTransition(CatalogueRecords records) {

    public Reply apply(Command.OfMigrationState command, ApplyContext step) {
        return switch (command) {
            case Command.AdvanceMigration advance -> advance(advance, step);
            case Command.CheckpointMigration save -> checkpoint(save, step);
        };
    }

    private Reply advance(Command.AdvanceMigration advance, ApplyContext step) {
        Table table = records.table(step.before(), advance.table());
        CatalogueRecords.Counters counters = records.counters(step.before());
        Table changed = isMigrating(table) && !isBeingRepaired(counters) ? advanced(table, advance) : null;
        if (changed == null) {
            return notNow(advance.table());
        }
        if (discardsCheckpoint(advance.action(), changed.migration())) {
            records.delete(step.writes(), Entries.MIGRATIONS, Integer.toString(table.number()));
        }
        records.save(step.writes(), changed);
        records.save(step.writes(), counters.next());
        return new Reply.TableIs(changed);
    }

    private static boolean isMigrating(Table tableOrNull) {
        return tableOrNull != null && tableOrNull.status() == Table.Status.ACTIVE && tableOrNull.migration() != null;
    }

    /** Between the start of a forced recovery and its repair, the migration does not know that writes may be lost. */
    private static boolean isBeingRepaired(CatalogueRecords.Counters counters) {
        return counters.version() < RecoveryEpoch.repairedVersion(RecoveryEpoch.of(counters.version()));
    }

    /** Returns the table after the step, or null if the step does not fit. */
    private static Table advanced(Table table, Command.AdvanceMigration advance) {
        Migration migration = table.migration();
        Stage stage = migration.stage();
        boolean isRunner = migration.isRunnable() && advance.epoch() == migration.epoch();
        // What the sender found in the groups is still true only if no gate has changed since.
        boolean isCurrent =
                migration.settled() && advance.version() == table.consumers().version();
        boolean isChecked = isCurrent && stage == Stage.CHECKING && !migration.recovering();
        return switch (advance.action()) {
            case CLAIM -> migration.isRunnable() ? table.withMigration(migration.claimed()) : null;
            case CUT_OVER -> isRunner ? cutOver(table, advance.nowMillis(), 0) : null;
            case CUT_OVER_WITH_MARKS -> isRunner ? cutOver(table, advance.nowMillis(), migration.epoch()) : null;
            case FINISH_ROLLBACK ->
                isRunner && isCurrent && stage == Stage.ROLLING_BACK
                        ? table.withMigration(migration.in(Stage.INBOUND))
                        : null;
            case END -> isRunner && migration.awaitsLateChanges() ? table.withMigration(migration.removed()) : null;
            case BEGIN -> isChecked ? table.withMigration(migration.in(Stage.INBOUND)) : null;
            case ABANDON -> isChecked ? table.withMigration(migration.in(Stage.ENDING)) : null;
            case RESUME, HALT ->
                isCurrent && migration.recovering()
                        ? table.withMigration(migration.inspected(advance.action() == MigrationAction.RESUME))
                        : null;
            case FORGET -> isCurrent && stage == Stage.ENDING ? table.withMigration(null) : null;
        };
    }

    private static Table cutOver(Table table, long nowMillis, long epoch) {
        Migration migration = table.migration();
        if (migration.spec().primary() != MigrationSpec.Primary.TARGET) {
            return null;
        }
        Migration.Cutover cutover = new Migration.Cutover(table.consumers().version() + 1, nowMillis, epoch);
        return migration.stage() == Stage.OPEN ? table : table.withMigration(migration.cutOver(cutover));
    }

    /** After a forced recovery, a checkpoint may count on migrated items that a group has lost. */
    private static boolean discardsCheckpoint(MigrationAction action, Migration afterOrNull) {
        return action == MigrationAction.FORGET
                || action == MigrationAction.HALT
                || action == MigrationAction.RESUME && afterOrNull.stage() == Stage.INBOUND;
    }

    private Reply checkpoint(Command.CheckpointMigration save, ApplyContext step) {
        Table table = records.table(step.before(), save.table());
        if (!isMigrating(table)
                || !table.migration().isRunnable()
                || table.migration().epoch() != save.epoch()) {
            return notNow(save.table());
        }
        records.save(step.writes(), table.number(), save.checkpoint());
        return new Reply.Done();
    }

    public ReadReply checkpoint(Read.GetMigrationCheckpoint read, PointView view) {
        MigrationCheckpoint stored = records.checkpoint(view, read.table());
        return new ReadReply.MigrationCheckpointIs(
                read.withPosition() ? stored : new MigrationCheckpoint(stored.progress(), null));
    }

    private static Reply notNow(int table) {
        return new Reply.Rejected(
                Kind.RESOURCE_IN_USE, "The migration has another runner or is at another step: table number " + table);
    }
}
