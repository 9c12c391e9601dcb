package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.IndexCodec;
import dev.tepui.storage.model.encoding.MigrationCodec;
import dev.tepui.storage.model.item.Bytes;

/** Encodes the commands and reads of live migration, as part of what {@link CommandCodec} describes. */
final class MigrationCommandCodec {

    private MigrationCommandCodec() {}

    static void put(BinaryWriter out, Command.OfMigration command) {
        switch (command) {
            case Command.GateTable(var capture, var gate, var onlyIfAbsent) -> {
                CommandCodec.put(CommandKind.GATE_TABLE.put(out), capture);
                MigrationCodec.put(out, gate).putBoolean(onlyIfAbsent);
            }
            case Command.MigrateItems(var table, var epoch, var items, var indexes) -> {
                CommandKind.MIGRATE_ITEMS
                        .put(out)
                        .putInt(table)
                        .putVarint(epoch)
                        .putList(
                                items,
                                item -> out.putShort(item.hash())
                                        .putBytes(item.key().array())
                                        .putOptional(item.item())
                                        .putVarint(item.sequence()));
                IndexCodec.putIndexes(out, indexes);
            }
            case Command.AdvanceMigration advance ->
                CommandKind.ADVANCE_MIGRATION
                        .put(out)
                        .putInt(advance.table())
                        .putCode(Command.MigrationAction.CODES, advance.action())
                        .putVarint(advance.epoch())
                        .putVarint(advance.version())
                        .putVarint(advance.nowMillis());
            case Command.CheckpointMigration(var table, var epoch, var checkpoint) ->
                MigrationCodec.put(
                        CommandKind.CHECKPOINT_MIGRATION.put(out).putInt(table).putVarint(epoch), checkpoint);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case GATE_TABLE -> new Command.GateTable(getCapture(in), MigrationCodec.getGate(in), in.getBoolean());
            case MIGRATE_ITEMS ->
                new Command.MigrateItems(
                        in.getInt(),
                        in.getVarint(),
                        in.getList(MigrationCommandCodec::getItem),
                        IndexCodec.getIndexes(in));
            case ADVANCE_MIGRATION ->
                new Command.AdvanceMigration(
                        in.getInt(),
                        in.getCode(Command.MigrationAction.CODES, "migration action"),
                        in.getVarint(),
                        in.getVarint(),
                        in.getVarint());
            case CHECKPOINT_MIGRATION ->
                new Command.CheckpointMigration(in.getInt(), in.getVarint(), MigrationCodec.getCheckpoint(in));
            default -> throw kind.unexpected("command");
        };
    }

    private static Command.CaptureTable getCapture(BinaryReader in) {
        CommandKind kind = CommandKind.get(in);
        if (ChangeLogCommandCodec.get(kind, in) instanceof Command.CaptureTable capture) {
            return capture;
        }
        throw kind.unexpected("gated command");
    }

    private static Command.MigratedItem getItem(BinaryReader in) {
        return new Command.MigratedItem(in.getShort(), new Bytes(in.getBytes()), in.getOptional(), in.getVarint());
    }

    static void put(BinaryWriter out, Read.OfMigration read) {
        switch (read) {
            case Read.GetMigrationCheckpoint(var table, var withPosition) ->
                ReadKind.GET_MIGRATION_CHECKPOINT.put(out).putInt(table).putBoolean(withPosition);
            case Read.GetMarkedItems(var table, var from, var to) ->
                ReadKind.GET_MARKED_ITEMS
                        .put(out)
                        .putInt(table)
                        .putBytes(from.array())
                        .putOptional(to);
            case Read.GetMigrationState(var table, var capture) ->
                ReadKind.GET_MIGRATION_STATE.put(out).putInt(table).putOptionalString(capture);
        }
    }

    static void put(BinaryWriter out, ReadReply.MigrationStateIs state) {
        ReadReplyKind.MIGRATION_STATE_IS.put(out).putBoolean(state.gate() != null);
        if (state.gate() != null) {
            MigrationCodec.put(out, state.gate());
        }
        out.putBoolean(state.hasItems()).putBoolean(state.hasLocks()).putBoolean(state.isDelivered());
    }

    static ReadReply getState(BinaryReader in) {
        return new ReadReply.MigrationStateIs(
                in.getBoolean() ? MigrationCodec.getGate(in) : null, in.getBoolean(), in.getBoolean(), in.getBoolean());
    }

    /** An estimate of the encoded size. */
    static int payloadBytes(Command.MigrateItems migrate) {
        return migrate.items().stream()
                        .mapToInt(Command.MigratedItem::sizeBytes)
                        .sum()
                + 128;
    }
}
