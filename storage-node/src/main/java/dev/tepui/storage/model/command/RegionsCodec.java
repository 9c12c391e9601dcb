package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.IndexCodec;
import dev.tepui.storage.model.encoding.VersionTimestampCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.RegionalItem;
import java.util.List;

/**
 * Encodes and decodes a data group's commands and replies for global tables, as part of the formats that
 * {@link CommandCodec} and {@link ReadCodec} describe.
 */
final class RegionsCodec {

    private RegionsCodec() {}

    static void put(BinaryWriter out, Command.OfRegions command) {
        switch (command) {
            case Command.ReplicateItems(var table, var items, var indexes) -> {
                boolean hasOrigins = items.stream().anyMatch(item -> item.origin() != null);
                CommandKind kind = hasOrigins ? CommandKind.REPLICATE_ITEMS_WITH_ORIGIN : CommandKind.REPLICATE_ITEMS;
                kind.put(out).putInt(table).putVarint(items.size());
                for (Command.ArrivedItem item : items) {
                    VersionTimestampCodec.put(out.putShort(item.hash()), item.version());
                    if (hasOrigins) {
                        out.putOptionalString(item.origin());
                    }
                }
                IndexCodec.putIndexes(out, indexes);
            }
            case Command.RepeatItems(var table, var places) ->
                CommandCodec.putAll(CommandKind.REPEAT_ITEMS.put(out).putInt(table), places);
            case Command.ForgetStamps(var table, var places, var beforeMillis) -> {
                CommandCodec.putAll(CommandKind.FORGET_STAMPS.put(out).putInt(table), places);
                out.putVarint(beforeMillis);
            }
            case Command.Resend(var table, var capture, var passed) ->
                ChangeCodec.putPosition(
                        CommandKind.RESEND.put(out).putInt(table).putString(capture), passed);
        }
    }

    static Command get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case REPLICATE_ITEMS, REPLICATE_ITEMS_WITH_ORIGIN ->
                new Command.ReplicateItems(
                        in.getInt(),
                        in.getList(each -> new Command.ArrivedItem(
                                each.getShort(),
                                VersionTimestampCodec.getVersion(each),
                                kind == CommandKind.REPLICATE_ITEMS ? null : each.getOptionalString())),
                        IndexCodec.getIndexes(in));
            case REPEAT_ITEMS -> new Command.RepeatItems(in.getInt(), CommandCodec.getAll(in));
            case FORGET_STAMPS -> new Command.ForgetStamps(in.getInt(), CommandCodec.getAll(in), in.getVarint());
            case RESEND -> new Command.Resend(in.getInt(), in.getString(), ChangeCodec.getPosition(in));
            default -> throw kind.unexpected("command");
        };
    }

    static void put(BinaryWriter out, Reply.Replicated replicated) {
        out.putList(replicated.waiting(), number -> out.putVarint(number));
        out.putVarint(replicated.taken()).putVarint(replicated.late());
    }

    static Reply.Replicated getReplicated(BinaryReader in) {
        return new Reply.Replicated(
                in.getList(CommandCodec::getCount), CommandCodec.getCount(in), CommandCodec.getCount(in));
    }

    static void put(BinaryWriter out, ReadReply.VersionsAre are) {
        out.putVarint(are.versions().size());
        for (RegionalItem version : are.versions()) {
            out.putBoolean(version != null);
            if (version != null) {
                VersionTimestampCodec.put(out, version);
            }
        }
        TransactionCodec.putFlags(out, are.locked());
    }

    static ReadReply.VersionsAre getVersions(BinaryReader in) {
        return new ReadReply.VersionsAre(
                in.getList(each -> each.getBoolean() ? VersionTimestampCodec.getVersion(each) : null),
                in.getList(BinaryReader::getBoolean));
    }

    /** Appends the kind too: a reply without digests keeps the layout that all releases read. */
    static void putPlaces(BinaryWriter out, ReadReply.PlacesAre are) {
        boolean hasDigests = are.places().stream().anyMatch(place -> place.digest() != ContentDigest.NONE);
        (hasDigests ? ReadReplyKind.PLACES_WITH_DIGESTS : ReadReplyKind.PLACES_ARE)
                .put(out)
                .putVarint(are.places().size());
        for (ReadReply.StampedPlace place : are.places()) {
            VersionTimestampCodec.put(out.putBytes(place.place().array()), place.stamp())
                    .putVarint(place.deletedMillis());
            if (hasDigests) {
                out.putLong(place.digest());
            }
        }
        out.putOptional(are.lastPlace());
    }

    static ReadReply.PlacesAre getPlaces(BinaryReader in, boolean hasDigests) {
        return new ReadReply.PlacesAre(
                in.getList(each -> new ReadReply.StampedPlace(
                        new Bytes(each.getBytes()),
                        VersionTimestampCodec.getTimestamp(each),
                        each.getVarint(),
                        hasDigests ? each.getLong() : ContentDigest.NONE)),
                in.getOptional());
    }

    static int payloadBytes(Command.ReplicateItems replicate) {
        return payloadBytes(
                replicate.items().stream().map(Command.ArrivedItem::version).toList());
    }

    static int payloadBytes(List<RegionalItem> versions) {
        int bytes = 64;
        for (RegionalItem version : versions) {
            if (version != null) {
                Bytes item = version.item();
                bytes += version.key().array().length + (item == null ? 0 : item.array().length) + 48;
            }
        }
        return bytes;
    }
}
