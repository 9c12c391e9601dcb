package dev.tepui.storage.model.command;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.VersionTimestampCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.VersioningSettings;

/** Encodes and decodes the commands for the change log and its consumers. {@link CommandCodec} describes the format. */
final class ChangeLogCommandCodec {
    private static final CodeTable<Capture.Use> USES = CodeTable.of(Capture.Use.class, constant -> switch (constant) {
        case READ -> 0;
        case DELIVER -> 1;
        case DELIVER_ALL -> 2;
        case DELIVER_RETAINED -> 3;
    });

    private ChangeLogCommandCodec() {}

    static void put(BinaryWriter out, Command.OfChangeLog command) {
        switch (command) {
            case Command.DropTable(var table, var numbers) ->
                CommandKind.DROP_TABLE.put(out).putInt(table).putVarint(numbers);
            case Command.CaptureTable capture -> putCapture(out, capture);
            case Command.TrimChanges(var table, var upTo) ->
                ChangeCodec.putPosition(CommandKind.TRIM_CHANGES.put(out).putInt(table), upTo);
            case Command.PassChanges(var table, var capture, var upTo) ->
                ChangeCodec.putPosition(
                        CommandKind.PASS_CHANGES.put(out).putInt(table).putString(capture), upTo);
            case Command.NoteFailure(var table, var capture, var reason) ->
                CommandKind.NOTE_FAILURE
                        .put(out)
                        .putInt(table)
                        .putString(capture)
                        .putString(reason);
            case Command.RecordItems(var table, var capture, var after, var places, var through, var maxBytes) -> {
                boolean isLimited = maxBytes != Command.RecordItems.UNLIMITED;
                (isLimited ? CommandKind.RECORD_ITEMS_UP_TO : CommandKind.RECORD_ITEMS)
                        .put(out)
                        .putInt(table)
                        .putString(capture)
                        .putBytes(after.array());
                CommandCodec.putAll(out, places);
                out.putOptional(through);
                if (isLimited) {
                    out.putVarint(maxBytes);
                }
            }
            case Command.ChangeIndex(var index, var source, var upTo, var changes) -> {
                ChangeCodec.putPosition(
                        CommandKind.CHANGE_INDEX.put(out).putInt(index).putInt(source), upTo);
                out.putList(changes, change -> putEntryChange(out, change));
            }
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case DROP_TABLE -> new Command.DropTable(in.getInt(), CommandCodec.getCount(in));
            case CAPTURE_TABLE -> getCapture(in, null);
            case CAPTURE_GLOBAL_TABLE -> getCapture(in, VersionTimestampCodec.getVersioning(in));
            case TRIM_CHANGES -> new Command.TrimChanges(in.getInt(), ChangeCodec.getPosition(in));
            case PASS_CHANGES -> new Command.PassChanges(in.getInt(), in.getString(), ChangeCodec.getPosition(in));
            case NOTE_FAILURE -> new Command.NoteFailure(in.getInt(), in.getString(), in.getString());
            case RECORD_ITEMS, RECORD_ITEMS_UP_TO ->
                new Command.RecordItems(
                        in.getInt(),
                        in.getString(),
                        new Bytes(in.getBytes()),
                        CommandCodec.getAll(in),
                        in.getOptional(),
                        kind == CommandKind.RECORD_ITEMS ? Command.RecordItems.UNLIMITED : CommandCodec.getCount(in));
            case CHANGE_INDEX ->
                new Command.ChangeIndex(
                        in.getInt(),
                        in.getInt(),
                        ChangeCodec.getPosition(in),
                        in.getList(ChangeLogCommandCodec::getEntryChange));
            default -> throw kind.unexpected("command");
        };
    }

    private static void putCapture(BinaryWriter out, Command.CaptureTable capture) {
        if (capture.stamping() == null) {
            CommandKind.CAPTURE_TABLE.put(out);
        } else {
            VersionTimestampCodec.put(CommandKind.CAPTURE_GLOBAL_TABLE.put(out), capture.stamping());
        }
        out.putInt(capture.table()).putVarint(capture.version()).putList(capture.wishes(), wish -> putWish(out, wish));
    }

    private static Command getCapture(BinaryReader in, VersioningSettings stampingOrNull) {
        return new Command.CaptureTable(
                in.getInt(), in.getVarint(), in.getList(ChangeLogCommandCodec::getWish), stampingOrNull);
    }

    private static void putWish(BinaryWriter out, Capture.Spec wish) {
        ChangeCodec.putImages(out.putString(wish.name()), wish.images());
        out.putCode(USES, wish.use());
    }

    private static Capture.Spec getWish(BinaryReader in) {
        return new Capture.Spec(in.getString(), ChangeCodec.getImages(in), in.getCode(USES));
    }

    private static void putEntryChange(BinaryWriter out, Command.EntryChange change) {
        ChangeCodec.putPosition(out, change.position());
        out.putShort(change.hash()).putBytes(change.key().array()).putOptional(change.entry());
    }

    private static Command.EntryChange getEntryChange(BinaryReader in) {
        return new Command.EntryChange(
                ChangeCodec.getPosition(in), in.getShort(), new Bytes(in.getBytes()), in.getOptional());
    }
}
