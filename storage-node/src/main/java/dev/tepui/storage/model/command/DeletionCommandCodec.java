package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.KeptCodec;

/** Encodes and decodes the commands of a deletion. In the log: never change. */
final class DeletionCommandCodec {
    private DeletionCommandCodec() {}

    static void put(BinaryWriter out, Command.OfDeletion command) {
        switch (command) {
            case Command.DeferTableDeletion(var name, var resource, var term) ->
                KeptCodec.put(
                        CommandKind.DEFER_TABLE_DELETION
                                .put(out)
                                .putString(name)
                                .putOptionalString(resource),
                        term);
            case Command.DeferBackupDeletion(var id, var term) ->
                KeptCodec.put(CommandKind.DEFER_BACKUP_DELETION.put(out).putString(id), term);
            case Command.UndoDeletion(var id, var resource) ->
                CommandKind.UNDO_DELETION.put(out).putString(id).putString(resource);
            case Command.Purge(var id, var cause, var nowMillis) ->
                CommandKind.PURGE
                        .put(out)
                        .putString(id)
                        .putCode(Command.PurgeCause.CODES, cause)
                        .putVarint(nowMillis);
            case Command.AdvanceDeletion(var table, var action, var nowMillis) ->
                CommandKind.ADVANCE_DELETION
                        .put(out)
                        .putInt(table)
                        .putCode(Command.DeletionAction.CODES, action)
                        .putVarint(nowMillis);
            case Command.IfConsumersAre(var table, var version, var wrapped) ->
                CommandCodec.put(
                        CommandKind.IF_CONSUMERS_ARE.put(out).putInt(table).putVarint(version), wrapped);
            case Command.SetTableAccess(var table, var numbers, var version, var isOpen) ->
                CommandKind.SET_TABLE_ACCESS
                        .put(out)
                        .putInt(table)
                        .putVarint(numbers)
                        .putVarint(version)
                        .putBoolean(isOpen);
            case Command.DropItems(var table, var numbers) ->
                CommandKind.DROP_ITEMS.put(out).putInt(table).putVarint(numbers);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case DEFER_TABLE_DELETION ->
                new Command.DeferTableDeletion(in.getString(), in.getOptionalString(), KeptCodec.getTerm(in));
            case DEFER_BACKUP_DELETION -> new Command.DeferBackupDeletion(in.getString(), KeptCodec.getTerm(in));
            case UNDO_DELETION -> new Command.UndoDeletion(in.getString(), in.getString());
            case PURGE ->
                new Command.Purge(
                        in.getString(), in.getCode(Command.PurgeCause.CODES, "cause of a purge"), in.getVarint());
            case ADVANCE_DELETION ->
                new Command.AdvanceDeletion(
                        in.getInt(), in.getCode(Command.DeletionAction.CODES, "deletion action"), in.getVarint());
            case IF_CONSUMERS_ARE ->
                new Command.IfConsumersAre(in.getInt(), in.getVarint(), CommandCodec.getWrapped(in));
            case SET_TABLE_ACCESS ->
                new Command.SetTableAccess(in.getInt(), CommandCodec.getCount(in), in.getVarint(), in.getBoolean());
            case DROP_ITEMS -> new Command.DropItems(in.getInt(), CommandCodec.getCount(in));
            default -> throw kind.unexpected("command");
        };
    }
}
