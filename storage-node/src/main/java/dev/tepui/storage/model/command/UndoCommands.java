package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import java.util.List;

/** Declares the {@link Command}s that inspect and undo a table's changes. From pool version 16. */
public sealed interface UndoCommands permits Command {
    /** A command of an undo for a data group. */
    sealed interface OfUndo extends DataCommand {
        /** The table's number. */
        int table();

        /** The {@link ChangeJob#number} of the undo. */
        long undo();
    }

    /**
     * Makes the group mark every item that is written, until the undo ends. Returns {@code Reply.WatchedFrom}, or is
     * rejected if the undo has ended. Idempotent.
     */
    record WatchWrites(int table, long undo) implements OfUndo {}

    /**
     * Applies the writes whose items have not been written since {@link WatchWrites}. Returns {@code Reply.WrittenAll}.
     * An outcome is {@code Done} if this or an earlier command has applied the write, {@code ConditionFailed} if the
     * item is skipped, {@code TransactionConflict} if the write must be retried, or {@code Rejected}.
     */
    record RepairItems(int table, long undo, List<Command.OfItem> writes) implements OfUndo {}

    /** Deletes the marks, and rejects further commands of this undo and of earlier ones. Idempotent. */
    record EndUndo(int table, long undo) implements OfUndo {}

    /** A catalogue command for a {@link ChangeJob}. Returns {@code Reply.JobIs}, or is rejected. */
    sealed interface OfChangeJob extends BackupCommands.OfBackups {}

    /** Starts the job, and gives it its number. */
    record BeginChangeJob(Job job) implements OfChangeJob {}

    /** Records the progress of a part. */
    record ReportChangeJob(String job, int part, ChangeJob.Progress progress) implements OfChangeJob {}
}
