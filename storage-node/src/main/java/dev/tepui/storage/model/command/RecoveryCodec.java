package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.PlacementCodec;
import java.util.List;

/** Encodes the commands and the read reply of a forced recovery, as part of {@link CommandCodec}. */
final class RecoveryCodec {
    private RecoveryCodec() {}

    static void put(BinaryWriter out, Command.OfRecovery command) {
        switch (command) {
            case Command.ReopenTable(var table, var numbers, var captures) ->
                CommandKind.REOPEN_TABLE.put(out).putInt(table).putInt(numbers).putStrings(captures);
            case Command.FinishRecovery(var epoch, var droppedTables) ->
                putNumbers(CommandKind.FINISH_RECOVERY.put(out).putVarint(epoch), droppedTables);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case REOPEN_TABLE -> new Command.ReopenTable(in.getInt(), in.getInt(), in.getList(BinaryReader::getString));
            case FINISH_RECOVERY -> new Command.FinishRecovery(in.getVarint(), in.getList(BinaryReader::getInt));
            default -> throw kind.unexpected("command");
        };
    }

    static BinaryWriter putInventory(BinaryWriter out, ReadReply.InventoryIs inventory) {
        putNumbers(out, inventory.stored());
        putNumbers(out, inventory.dropped());
        return PlacementCodec.putSplits(out, inventory.splits());
    }

    static ReadReply getInventory(BinaryReader in) {
        return new ReadReply.InventoryIs(
                in.getList(BinaryReader::getInt), in.getList(BinaryReader::getInt), PlacementCodec.getSplits(in));
    }

    private static void putNumbers(BinaryWriter out, List<Integer> numbers) {
        out.putList(numbers, out::putInt);
    }
}
