package dev.tepui.storage.simulation.cluster;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.PoolVersion;

/** The pool version from which a member may propose a command. A member of an earlier one would stop at its entry. */
final class RequiredVersion {
    private RequiredVersion() {}

    static int of(Command command) {
        if (command instanceof Command.RaiseVersion) {
            return PoolVersion.FIRST;
        }
        return isNew(command) ? PoolVersion.NEWEST : PoolVersion.PREVIOUS;
    }

    private static boolean isNew(Command command) {
        return switch (command) {
            case Command.IfTableIs pinned -> isNew(pinned.command());
            case Command.OfAllGroups report -> isNew(report.command());
            case Command.BeginBackup begin -> begin.archive().hasUndoLog();
            case Command.NoteGaps found -> !found.inspected().equals(Position.START);
            case Command.OfDeletionState _,
                    Command.FixBackupTime _,
                    Command.FailBackup _,
                    Command.SkipBacklog _,
                    Command.SetTableAccess _,
                    Command.DropItems _ -> true;
            default -> false;
        };
    }
}
