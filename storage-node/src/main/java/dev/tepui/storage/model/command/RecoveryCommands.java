package dev.tepui.storage.model.command;

import java.util.List;

/** Declares the {@link Command}s that repair a pool after a forced recovery. From pool version 10. */
public sealed interface RecoveryCommands permits Command {
    /** A step of the repair. See docs/decisions/membership.md. */
    sealed interface OfRecovery extends Command {}

    /**
     * Undoes what a group has ended for changes that the catalogue has lost. It unseals the table, and removes those of
     * the named captures that are closed, so that the next {@code CaptureTable} opens them again.
     *
     * @param numbers as in {@code DropTable}
     */
    record ReopenTable(int table, int numbers, List<String> captures) implements OfRecovery, DataCommand {}

    /**
     * Catalogue: completes the forced recovery of an epoch, once: {@code Reply.Done}.
     *
     * @param droppedTables the numbers of tables that some group has dropped
     */
    record FinishRecovery(long epoch, List<Integer> droppedTables) implements OfRecovery, CatalogueCommand {}
}
