package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.pool.GroupLayout;

/** Encodes and decodes the commands for group splits, as part of the format that {@link CommandCodec} describes. */
final class SplitCodec {

    private SplitCodec() {}

    static void put(BinaryWriter out, Command.OfSplitting command) {
        switch (command) {
            case Command.BeginSplit(var group, var firstHash) ->
                CommandKind.BEGIN_SPLIT.put(out).putInt(group).putShort(firstHash);
            case Command.PrepareSplit(var child, var firstHash) ->
                CommandKind.PREPARE_SPLIT.put(out).putInt(child).putShort(firstHash);
            case Command.SplitGroup(var child, var firstHash, var voters) ->
                CommandKind.SPLIT_GROUP
                        .put(out)
                        .putInt(child)
                        .putShort(firstHash)
                        .putStrings(voters);
            case Command.FinishSplit(var split) ->
                CommandKind.FINISH_SPLIT
                        .put(out)
                        .putInt(split.parent())
                        .putInt(split.child())
                        .putShort(split.firstHash())
                        .putVarint(split.index())
                        .putVarint(split.atMillis());
            case Command.OfAllGroups(var groups, var reported) ->
                CommandCodec.put(CommandKind.OF_ALL_GROUPS.put(out).putVarint(groups), reported);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case BEGIN_SPLIT -> new Command.BeginSplit(in.getInt(), in.getShort());
            case PREPARE_SPLIT -> new Command.PrepareSplit(in.getInt(), in.getShort());
            case SPLIT_GROUP -> new Command.SplitGroup(in.getInt(), in.getShort(), in.getList(BinaryReader::getString));
            case FINISH_SPLIT ->
                new Command.FinishSplit(
                        new GroupLayout.Split(in.getInt(), in.getInt(), in.getShort(), in.getVarint(), in.getVarint()));
            case OF_ALL_GROUPS -> new Command.OfAllGroups(CommandCodec.getCount(in), CommandCodec.getWrapped(in));
            default -> throw kind.unexpected("command");
        };
    }
}
