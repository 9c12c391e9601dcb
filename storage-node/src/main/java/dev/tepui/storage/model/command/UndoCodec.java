package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BackupCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeJobCodec;

/** Encodes and decodes the {@link UndoCommands}, in the format that {@link CommandCodec} describes. */
final class UndoCodec {
    private UndoCodec() {}

    static void put(BinaryWriter out, Command.OfUndo command) {
        CommandKind kind = switch (command) {
            case Command.WatchWrites watch -> CommandKind.WATCH_WRITES;
            case Command.RepairItems repair -> CommandKind.REPAIR_ITEMS;
            case Command.EndUndo end -> CommandKind.END_UNDO;
        };
        kind.put(out).putInt(command.table()).putVarint(command.undo());
        if (command instanceof Command.RepairItems repair) {
            ItemCommandCodec.putAll(out, repair.writes());
        }
    }

    static void put(BinaryWriter out, Command.OfChangeJob command) {
        switch (command) {
            case Command.BeginChangeJob(var job) -> BackupCodec.put(CommandKind.BEGIN_CHANGE_JOB.put(out), job);
            case Command.ReportChangeJob(var job, var part, var progress) ->
                ChangeJobCodec.put(
                        CommandKind.REPORT_CHANGE_JOB.put(out).putString(job).putVarint(part), progress);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case WATCH_WRITES -> new Command.WatchWrites(in.getInt(), in.getVarint());
            case REPAIR_ITEMS -> new Command.RepairItems(in.getInt(), in.getVarint(), ItemCommandCodec.getAll(in));
            case END_UNDO -> new Command.EndUndo(in.getInt(), in.getVarint());
            case BEGIN_CHANGE_JOB -> new Command.BeginChangeJob(BackupCodec.getJob(in));
            case REPORT_CHANGE_JOB ->
                new Command.ReportChangeJob(in.getString(), CommandCodec.getCount(in), ChangeJobCodec.getProgress(in));
            default -> throw kind.unexpected("command");
        };
    }
}
