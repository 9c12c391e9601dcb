package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.Kept;
import dev.tepui.storage.model.code.CodeTable;

/** Declares the {@link Command}s that drain, keep and bring back what is deleted. All need pool version 16. */
public sealed interface DeletionCommands permits Command {
    /** A step of a deletion. See docs/decisions/deletion.md. */
    sealed interface OfDeletion extends Command {}

    /** A step of a deletion in the catalogue. */
    sealed interface OfDeletionState extends OfDeletion, CatalogueCommand {}

    /** Catalogue: as {@link Command.BeginDeleteTable}, but a table that has served is kept. */
    record DeferTableDeletion(String name, String resource, Kept.Term term) implements OfDeletionState {}

    /** Catalogue: as {@link Command.RemoveBackup}, but a completed backup is kept. */
    record DeferBackupDeletion(String id, Kept.Term term) implements OfDeletionState {}

    /** Catalogue: brings a kept table or backup back, for a new owner. Responds with {@code Reply.Done}. */
    record UndoDeletion(String id, String resource) implements OfDeletionState {}

    /** Catalogue: makes the deletion of a kept table or backup final. Responds with {@code Reply.Done}. */
    record Purge(String id, PurgeCause cause, long nowMillis) implements OfDeletionState {}

    /** Why something is no longer kept. */
    enum PurgeCause {
        /** Its term has ended. Its streams remain for their retention period. */
        EXPIRED(1),
        /** A user has requested it. */
        REQUESTED(2),
        /** A volume needs the space. */
        EVICTED(3),
        /** It is a table without items. Its streams remain for their retention period. */
        EMPTY(4);

        static final CodeTable<PurgeCause> CODES = CodeTable.of(PurgeCause.class, cause -> cause.code);

        private final int code;

        PurgeCause(int code) {
            this.code = code;
        }
    }

    /** Catalogue: records a step. Rejected with RESOURCE_IN_USE if the table is not in the state that it needs. */
    record AdvanceDeletion(int table, DeletionAction action, long nowMillis) implements OfDeletionState {}

    /** What {@link AdvanceDeletion} does. */
    enum DeletionAction {
        /** Records that all groups have sealed a deleted table. */
        DRAIN(1),
        /** Hides a drained table that is to be kept, which frees its name. */
        KEEP(2),
        /** Records that all groups have dropped the items, and hides the streams that remain. */
        END(3),
        /** Records that all groups have opened a table whose deletion was undone. */
        OPEN(4),
        /** Begins to remove the streams of a deleted table. */
        DISCARD(5);

        static final CodeTable<DeletionAction> CODES = CodeTable.of(DeletionAction.class, action -> action.code);

        private final int code;

        DeletionAction(int code) {
            this.code = code;
        }
    }

    /**
     * Catalogue: applies a command if a table's consumers have this version; otherwise it is rejected with
     * RESOURCE_IN_USE. Undoing a deletion changes the version, so a late step of that deletion has no effect.
     */
    record IfConsumersAre(int table, long version, CatalogueCommand command) implements OfDeletionState {}

    /**
     * Data group: seals or opens a table, unless the group knows a later version of its consumers.
     *
     * @param numbers as in {@link Command.DropTable}
     */
    record SetTableAccess(int table, int numbers, long version, boolean isOpen) implements OfDeletion, DataCommand {}

    /** Data group: as {@link Command.DropTable}, but the change log stays readable. */
    record DropItems(int table, int numbers) implements OfDeletion, DataCommand {}
}
