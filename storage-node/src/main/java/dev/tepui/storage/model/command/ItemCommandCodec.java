package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.IndexCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.ItemRules;
import java.util.List;

/**
 * Encodes and decodes single-item commands, including their kind byte, as part of the format that {@link CommandCodec}
 * describes.
 */
final class ItemCommandCodec {

    private ItemCommandCodec() {}

    static void put(BinaryWriter out, Command.OfItem command) {
        if (command.write().rules() == ItemRules.SERVICE) {
            CommandKind.SERVICE_RULES.put(out);
        } else if (command.write().rules() == ItemRules.BOUNDED) {
            CommandKind.BOUNDED_RULES.put(out);
        }
        switch (command) {
            case Command.PutItem(var write, var item) -> {
                putWrite(CommandKind.PUT_ITEM.put(out), write);
                out.putBytes(item.array());
            }
            case Command.DeleteItem(var write) -> putWrite(CommandKind.DELETE_ITEM.put(out), write);
            case Command.UpdateItem(var write, var keyItem, var update) -> {
                putWrite(CommandKind.UPDATE_ITEM.put(out), write);
                out.putBytes(keyItem.array());
                ExpressionCodec.put(out, update);
            }
            case Command.CheckItem(var write) -> putWrite(CommandKind.CHECK_ITEM.put(out), write);
        }
    }

    static void putAll(BinaryWriter out, List<Command.OfItem> commands) {
        out.putList(commands, command -> put(out, command));
    }

    static List<Command.OfItem> getAll(BinaryReader in) {
        return in.getList(source -> get(CommandKind.get(source), source));
    }

    /** Decodes a command whose kind has already been read. */
    static Command.OfItem get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case SERVICE_RULES -> get(CommandKind.get(in), in, ItemRules.SERVICE);
            case BOUNDED_RULES -> get(CommandKind.get(in), in, ItemRules.BOUNDED);
            default -> get(kind, in, ItemRules.FIRST);
        };
    }

    private static Command.OfItem get(CommandKind kind, BinaryReader in, ItemRules rules) {
        return switch (kind) {
            case PUT_ITEM -> new Command.PutItem(getWrite(in, rules), new Bytes(in.getBytes()));
            case DELETE_ITEM -> new Command.DeleteItem(getWrite(in, rules));
            case UPDATE_ITEM ->
                new Command.UpdateItem(getWrite(in, rules), new Bytes(in.getBytes()), ExpressionCodec.getUpdate(in));
            case CHECK_ITEM -> new Command.CheckItem(getWrite(in, rules));
            default -> throw kind.unexpected("item command");
        };
    }

    /** Estimates the encoded size. */
    static int payloadBytes(Command.OfItem command) {
        int key = command.write().key().key().array().length;
        return command instanceof Command.PutItem put ? put.item().array().length + key : 128;
    }

    private static void putWrite(BinaryWriter out, ItemWrite write) {
        putKey(out, write.key());
        ExpressionCodec.put(out, write.condition());
        ItemWrite.Returns returns = write.returns();
        out.putBoolean(returns.oldItem()).putBoolean(returns.newItem()).putBoolean(returns.itemOnFailure());
        IndexCodec.putIndexes(out, write.indexes());
        IndexCodec.putSchemas(out, write.globalIndexes());
    }

    private static ItemWrite getWrite(BinaryReader in, ItemRules rules) {
        return new ItemWrite(
                getKey(in),
                ExpressionCodec.getCondition(in),
                new ItemWrite.Returns(in.getBoolean(), in.getBoolean(), in.getBoolean()),
                IndexCodec.getIndexes(in),
                IndexCodec.getSchemas(in),
                rules);
    }

    static void putKey(BinaryWriter out, ItemKey key) {
        out.putInt(key.table()).putShort(key.hash()).putBytes(key.key().array());
    }

    static BinaryWriter putKeys(BinaryWriter out, List<ItemKey> keys) {
        out.putList(keys, key -> putKey(out, key));
        return out;
    }

    static ItemKey getKey(BinaryReader in) {
        return new ItemKey(in.getInt(), in.getShort(), new Bytes(in.getBytes()));
    }
}
