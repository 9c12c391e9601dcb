package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.AttributeListCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.MigrationCodec;
import dev.tepui.storage.model.encoding.ScalingCodec;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import java.util.Arrays;

/** Encodes and decodes the commands for the catalogue's tables. {@link CommandCodec} describes the format. */
final class CatalogueCommandCodec {
    /** Prefix of a declaration that specifies its migration, which follows. No definition begins with this byte. */
    private static final int WITH_MIGRATION = 130;

    private CatalogueCommandCodec() {}

    static void put(BinaryWriter out, Command.OfCatalogue command) {
        switch (command) {
            case Command.ReplaceTarget replace -> putReplacement(CommandKind.REPLACE_TARGET.put(out), replace);
            case Command.DeclareScaledTable declare -> putScaled(CommandKind.DECLARE_SCALED_TABLE.put(out), declare);
            case Command.DeclareTable declare -> putDeclaration(CommandKind.DECLARE_TABLE.put(out), declare);
            case Command.BeginDeleteTable(var name, var resource) ->
                CommandKind.BEGIN_DELETE_TABLE.put(out).putString(name).putOptionalString(resource);
            case Command.RemoveTable(var table) ->
                CommandKind.REMOVE_TABLE.put(out).putInt(table);
            case Command.IfTableIs pinned -> putPinned(CommandKind.IF_TABLE_IS.put(out), pinned);
            case Command.DescribeTable(var name) ->
                CommandKind.LOOK_AT_TABLE.put(out).putString(name);
            case Command.ChangeTable change -> putChange(CommandKind.CHANGE_TABLE.put(out), change);
            case Command.FinishIndex(var table, var index) ->
                CommandKind.FINISH_INDEX.put(out).putInt(table).putInt(index);
            case Command.SettleConsumers(var table, var version) ->
                CommandKind.SETTLE_CONSUMERS.put(out).putInt(table).putVarint(version);
            case Command.LoadIndexes(var table, var version) ->
                CommandKind.LOAD_INDEXES.put(out).putInt(table).putVarint(version);
            case Command.FinishIndexLoad(var table, var index) ->
                CommandKind.FINISH_INDEX_LOAD.put(out).putInt(table).putInt(index);
            case Command.ForgetStreams(var table, var labels) ->
                CommandKind.FORGET_STREAMS.put(out).putInt(table).putStrings(labels);
            case Command.SettleTimeToLive(var table, var version) ->
                CommandKind.SETTLE_TIME_TO_LIVE.put(out).putInt(table).putVarint(version);
            case Command.KeepAttributeList(var list, var maxBytes) ->
                AttributeListCodec.put(CommandKind.KEEP_ATTRIBUTE_LIST.put(out), list)
                        .putVarint(maxBytes);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case REPLACE_TARGET ->
                new Command.ReplaceTarget(ScalableDimension.parse(in.getString()), getTarget(in), getTarget(in));
            case DECLARE_SCALED_TABLE ->
                new Command.DeclareScaledTable(getDeclaration(in), in.getList(ScalingCodec::get));
            case DECLARE_TABLE -> getDeclaration(in);
            case BEGIN_DELETE_TABLE -> new Command.BeginDeleteTable(in.getString(), in.getOptionalString());
            case REMOVE_TABLE -> new Command.RemoveTable(in.getInt());
            case IF_TABLE_IS -> new Command.IfTableIs(in.getString(), in.getString(), CommandCodec.getWrapped(in));
            case LOOK_AT_TABLE -> new Command.DescribeTable(in.getString());
            case CHANGE_TABLE -> new Command.ChangeTable(in.getString(), TableCodec.getChange(in), in.getLong());
            case SETTLE_CONSUMERS -> new Command.SettleConsumers(in.getInt(), in.getVarint());
            case LOAD_INDEXES -> new Command.LoadIndexes(in.getInt(), in.getVarint());
            case FINISH_INDEX_LOAD -> new Command.FinishIndexLoad(in.getInt(), in.getInt());
            case FORGET_STREAMS -> new Command.ForgetStreams(in.getInt(), in.getList(BinaryReader::getString));
            case FINISH_INDEX -> new Command.FinishIndex(in.getInt(), in.getInt());
            case SETTLE_TIME_TO_LIVE -> new Command.SettleTimeToLive(in.getInt(), in.getVarint());
            case KEEP_ATTRIBUTE_LIST -> new Command.KeepAttributeList(AttributeListCodec.get(in), in.getVarint());
            default -> throw kind.unexpected("command");
        };
    }

    private static void putPinned(BinaryWriter out, Command.IfTableIs pinned) {
        CommandCodec.put(out.putString(pinned.name()).putString(pinned.id()), pinned.command());
    }

    private static void putChange(BinaryWriter out, Command.ChangeTable change) {
        TableCodec.putChange(out.putString(change.name()), change.change());
        out.putLong(change.nowMillis());
    }

    private static void putReplacement(BinaryWriter out, Command.ReplaceTarget replace) {
        out.putString(replace.of().text());
        for (ScalableTarget target : Arrays.asList(replace.before(), replace.after())) {
            out.putBoolean(target != null);
            if (target != null) {
                ScalingCodec.put(out, target);
            }
        }
    }

    private static void putScaled(BinaryWriter out, Command.DeclareScaledTable declare) {
        putDeclaration(out, declare.table());
        out.putList(declare.targets(), target -> ScalingCodec.put(out, target));
    }

    private static ScalableTarget getTarget(BinaryReader in) {
        return in.getBoolean() ? ScalingCodec.get(in) : null;
    }

    static void putDeclaration(BinaryWriter out, Command.DeclareTable declare) {
        if (declare.migration() != null) {
            MigrationCodec.put(out.putByte(WITH_MIGRATION), declare.migration());
        }
        TableCodec.putDefinition(out, declare.definition());
        TableCodec.putSinks(out, declare.sinks());
        out.putOptionalString(declare.resource()).putString(declare.id()).putLong(declare.nowMillis());
    }

    static Command.DeclareTable getDeclaration(BinaryReader in) {
        MigrationChange migration = null;
        if (in.peekByte() == WITH_MIGRATION) {
            in.getByte();
            migration = MigrationCodec.getChange(in);
        }
        return new Command.DeclareTable(
                TableCodec.getDefinition(in),
                TableCodec.getSinks(in),
                in.getOptionalString(),
                in.getString(),
                in.getLong(),
                migration);
    }
}
