package dev.tepui.storage.model.command;

import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.pool.GroupLayout;

/**
 * A replicated operation. Time, ids and authorisation are resolved before it is proposed: applying it needs nothing but
 * itself and the group's state.
 *
 * <p>The commands are declared by subject in the interfaces that this one extends. It inherits them as member types, so
 * callers write {@code Command.PutItem}. A new command needs a record there, which is a {@link DataCommand} or a
 * {@link CatalogueCommand}, and a {@link CommandKind}. The compiler then requires a case in the codec and the dispatch.
 */
public sealed interface Command
        extends ItemCommands,
                TransactionCommands,
                ChangeLogCommands,
                ExpiryCommands,
                CatalogueCommands,
                PoolCommands,
                SplitCommands,
                RecoveryCommands,
                ArchiveCommands,
                BackupCommands,
                RestoreCommands,
                DeletionCommands,
                RegionCommands,
                MigrationCommands,
                UndoCommands,
                ComparisonCommands
        permits DataCommand,
                CatalogueCommand,
                ComparisonCommands.OfComparison,
                SplitCommands.OfSplitting,
                RecoveryCommands.OfRecovery,
                RestoreCommands.OfRestore,
                DeletionCommands.OfDeletion,
                MigrationCommands.OfMigration {

    /**
     * Prepares a report about all groups of a layout for the catalogue. Until the first split, the catalogue recognizes
     * some reports without a wrapper; see {@code SplitTransition}.
     */
    static CatalogueCommand ofAll(GroupLayout layout, CatalogueCommand command) {
        boolean isRecognized = !(command instanceof OfDeletion || command instanceof OfRestore);
        return layout.splits().isEmpty() && isRecognized ? command : new OfAllGroups(layout.count(), command);
    }

    /** Adds the gate of a table's migration, if it has one, to the command that informs groups of its consumers. */
    static Command gated(CaptureTable capture, Migration migrationOrNull) {
        MigrationGate gate = migrationOrNull == null ? null : migrationOrNull.gate();
        return gate == null ? capture : new GateTable(capture, gate, migrationOrNull.recovering());
    }

    /** Whether a member that does not lead the group may send this command to the leader. */
    default boolean isForwardable() {
        return true;
    }
}
