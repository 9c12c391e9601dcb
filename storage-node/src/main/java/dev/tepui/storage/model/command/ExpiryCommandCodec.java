package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.IndexCodec;
import dev.tepui.storage.model.item.Bytes;

/** Encodes and decodes the commands for the expiry of items. {@link CommandCodec} describes the format. */
final class ExpiryCommandCodec {
    private ExpiryCommandCodec() {}

    static void put(BinaryWriter out, Command.OfExpiry command) {
        switch (command) {
            case Command.SetTimeToLive(var table, var version, var attribute) ->
                CommandKind.SET_TIME_TO_LIVE
                        .put(out)
                        .putInt(table)
                        .putVarint(version)
                        .putOptionalString(attribute);
            case Command.IndexExpiries index -> putExpiries(out, index);
            case Command.DeleteExpired(var table, var nowSeconds, var positions, var indexes, var maxBytes) -> {
                boolean isLimited = maxBytes != Command.DeleteExpired.UNLIMITED;
                CommandKind kind = isLimited ? CommandKind.DELETE_EXPIRED_UP_TO : CommandKind.DELETE_EXPIRED;
                CommandCodec.putAll(kind.put(out).putInt(table).putVarint(nowSeconds), positions);
                IndexCodec.putIndexes(out, indexes);
                if (isLimited) {
                    out.putVarint(maxBytes);
                }
            }
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case SET_TIME_TO_LIVE -> new Command.SetTimeToLive(in.getInt(), in.getVarint(), in.getOptionalString());
            case INDEX_EXPIRIES -> getExpiries(in, null);
            case INDEX_EXPIRIES_AFTER -> getExpiries(in, new Bytes(in.getBytes()));
            case DELETE_EXPIRED, DELETE_EXPIRED_UP_TO ->
                new Command.DeleteExpired(
                        in.getInt(),
                        in.getVarint(),
                        CommandCodec.getAll(in),
                        IndexCodec.getIndexes(in),
                        kind == CommandKind.DELETE_EXPIRED
                                ? Command.DeleteExpired.UNLIMITED
                                : CommandCodec.getCount(in));
            default -> throw kind.unexpected("command");
        };
    }

    private static void putExpiries(BinaryWriter out, Command.IndexExpiries index) {
        if (index.after() == null) {
            CommandKind.INDEX_EXPIRIES.put(out);
        } else {
            CommandKind.INDEX_EXPIRIES_AFTER.put(out).putBytes(index.after().array());
        }
        CommandCodec.putAll(out.putInt(index.table()).putVarint(index.version()), index.positions());
        out.putOptional(index.through());
    }

    private static Command getExpiries(BinaryReader in, Bytes after) {
        return new Command.IndexExpiries(in.getInt(), in.getVarint(), CommandCodec.getAll(in), in.getOptional(), after);
    }
}
