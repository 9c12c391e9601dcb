package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.StreamSink;
import java.util.List;

/** Declares the {@link Command}s of a restore in place. All need pool version 10. */
public sealed interface RestoreCommands permits Command {

    /** A step of a restore in place. See docs/decisions/backup-and-restore.md. */
    sealed interface OfRestore extends Command {}

    /**
     * Catalogue: stages a successor of a table. Responds with {@code Reply.TableIs} of the table itself, or rejects the
     * command if that is not the current generation. The caller discards an earlier staged generation first.
     *
     * @param id the successor's identifier
     * @param job loads its items; null if another region sends them
     */
    record StageRestore(int table, String id, Generation.Restore restore, Job job, long nowMillis)
            implements OfRestore, CatalogueCommand {}

    /**
     * Catalogue: advances a hidden generation. Responds with {@code Reply.Done}, or rejects the command with
     * RESOURCE_IN_USE if the generation is not in the state that the action needs.
     */
    record AdvanceRestore(int table, RestoreAction action, long nowMillis) implements OfRestore, CatalogueCommand {}

    /** What {@link AdvanceRestore} does. */
    enum RestoreAction {
        /** Applies the current generation's settings to the staged one. */
        ALIGN(1),
        /** Gives the name to the staged generation. This is the commit point of the restore. */
        SWITCH(2),
        /** Records that all groups have sealed this generation, and opens its successor to clients. */
        OPEN(3),
        /** Stops archiving a replaced generation. */
        END_ARCHIVE(4),
        /** Begins to delete a staged or replaced generation. */
        DISCARD(5);

        static final CodeTable<RestoreAction> CODES = CodeTable.of(RestoreAction.class, action -> action.code);

        private final int code;

        RestoreAction(int code) {
            this.code = code;
        }
    }

    /**
     * Catalogue: sets the sinks to which a replaced generation still delivers, or from pool version 16 a table that is
     * being deleted. Responds as {@link AdvanceRestore}.
     */
    record SetReplacedSinks(int table, List<StreamSink> sinks) implements OfRestore, CatalogueCommand {}

    /**
     * Data group: from now on responds to reads and writes of a table's items as if it were dropped, but keeps the
     * items and the change log. Transactions that are already prepared can finish.
     *
     * @param numbers as in {@link Command.DropTable}
     */
    record SealTable(int table, int numbers) implements OfRestore, DataCommand {}
}
