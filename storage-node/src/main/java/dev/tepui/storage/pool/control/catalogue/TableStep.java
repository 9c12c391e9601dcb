package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.table.Table;
import java.util.concurrent.CompletionStage;

/**
 * An idempotent follow-up step that completes a table change recorded in the catalogue. Run by {@link TableStepRunner}.
 */
public interface TableStep {
    /** Returns whether the table in its current state needs this step. Has no side effects. */
    boolean isNeeded(Table table);

    /** Whether the step also applies to a table that has lost its name by a deletion. Others wait for an undo. */
    default boolean takesDeletedTables() {
        return false;
    }

    /**
     * Runs the step and records its completion in the catalogue. Completes with false if nothing is wrong but other
     * work must finish first. The caller retries in that case and after a failure.
     */
    CompletionStage<Boolean> take(Table table);
}
