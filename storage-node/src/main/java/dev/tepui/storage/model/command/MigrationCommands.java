package dev.tepui.storage.model.command;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.migration.MigrationCheckpoint;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.table.LocalIndexes;
import java.util.List;

/** Declares the {@link Command}s of live migration, from pool version 12. See docs/decisions/migration.md. */
public sealed interface MigrationCommands permits Command {

    /** A command of a live migration. */
    sealed interface OfMigration extends Command {}

    /** One for a data group. */
    sealed interface OfMigratedItems extends OfMigration, DataCommand {}

    /** One for the catalogue. */
    sealed interface OfMigrationState extends OfMigration, CatalogueCommand {}

    /**
     * Data group: applies {@code capture} and installs a gate, in one entry and under the capture's version. A bare
     * {@code CaptureTable} removes the gate.
     *
     * @param onlyIfAbsent whether a gate that the group already has is kept
     */
    record GateTable(Command.CaptureTable capture, MigrationGate gate, boolean onlyIfAbsent)
            implements OfMigratedItems {}

    /**
     * Data group: writes the items whose versions are greater than the stored ones. Returns {@code Reply.Replicated},
     * or is rejected with RESOURCE_IN_USE unless the table's gate admits the epoch. Idempotent.
     *
     * @param items must be well formed and match their keys; they are not validated again
     * @param indexes the table's local secondary indexes, or null if it has none
     */
    record MigrateItems(int table, long epoch, List<MigratedItem> items, LocalIndexes indexes)
            implements OfMigratedItems {}

    /**
     * One write of a migration.
     *
     * @param item the item in the value encoding; null to delete it
     * @param sequence see {@code MigrationVersion}
     */
    record MigratedItem(int hash, Bytes key, Bytes item, long sequence) {

        /** An upper bound on its size in a log entry. */
        public int sizeBytes() {
            return key.array().length + (item == null ? 0 : item.array().length) + 24;
        }
    }

    /**
     * Catalogue: takes a step of a migration. Returns {@code Reply.TableIs}, or is rejected with RESOURCE_IN_USE if the
     * step does not fit the migration's state.
     *
     * @param epoch the epoch that the sender has seen; ignored by {@link MigrationAction#CLAIM}
     * @param version the version of the table's consumers on which a step that inspected the groups relies
     */
    record AdvanceMigration(int table, MigrationAction action, long epoch, long version, long nowMillis)
            implements OfMigrationState {}

    /** Catalogue: replaces the checkpoint. It is rejected with RESOURCE_IN_USE if the epoch is not the current one. */
    record CheckpointMigration(int table, long epoch, MigrationCheckpoint checkpoint) implements OfMigrationState {}

    /** The steps of a migration that no declaration takes. */
    enum MigrationAction {
        /** Starts a new epoch. */
        CLAIM(1),
        /** Opens the table, if its declared primary is the target. */
        CUT_OVER(2),
        /** The source has every change of the closed table, and is followed again. */
        FINISH_ROLLBACK(3),
        /** The table that existed before is closed and empty. */
        BEGIN(4),
        /** The table that existed before has items, and is opened again. */
        ABANDON(5),
        /** After a forced recovery, all groups agree with the catalogue. */
        RESUME(6),
        /** After a forced recovery, a group disagrees with the catalogue. */
        HALT(7),
        /** All groups have dropped the items' versions. */
        FORGET(8),
        /** Like {@link #CUT_OVER}, but the groups then mark written items and accept late changes of the others. */
        CUT_OVER_WITH_MARKS(9),
        /** No more late changes are expected for a migration that has been removed. From pool version 14. */
        END(10);

        static final CodeTable<MigrationAction> CODES = CodeTable.of(MigrationAction.class, action -> action.code);

        private final int code;

        MigrationAction(int code) {
            this.code = code;
        }

        /** Whether it reports a result from all groups, so that it must not miss one that a split has created. */
        public boolean reportsOnAllGroups() {
            return switch (this) {
                case BEGIN, ABANDON, RESUME, HALT, FORGET -> true;
                case CLAIM, CUT_OVER, CUT_OVER_WITH_MARKS, FINISH_ROLLBACK, END -> false;
            };
        }
    }
}
