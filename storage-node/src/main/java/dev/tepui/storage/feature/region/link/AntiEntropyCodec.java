package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.VersionTimestampCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemVersionSummary;
import dev.tepui.storage.model.region.SliceDigests;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The binary format of the anti-entropy queries and responses that regions exchange.
 *
 * <pre>
 * question  01 · 80 Sum, 81 Find · table · its identifier there · fields
 *   80      time varint · where it begins, optional
 *   81      (key · timestamp · whether there is an item 1 · digest 8) …
 * response  01 · 1 Sums, 2 Missing · fields
 *   1       8 for each of the 4,096 slices · where the next part begins, optional
 *   2       (place in the list varint) …
 *   81      as 2, then for each conflict (place in the list varint · digest 8) …
 * </pre>
 *
 * Strings, keys and lists are length-prefixed. Regions with different releases read this format: never change; a new
 * layout needs a new kind or version.
 */
final class AntiEntropyCodec {
    private static final int VERSION = 1;
    private static final int SUM = 1;
    private static final int FIND = 2;
    private static final int SUM_WITH_CONTENT = 80;
    private static final int FIND_WITH_CONTENT = 81;

    private AntiEntropyCodec() {}

    static byte[] encode(AntiEntropyQuery question) {
        BinaryWriter out = new BinaryWriter(256)
                .putByte(VERSION)
                .putByte(question instanceof AntiEntropyQuery.Sum ? SUM_WITH_CONTENT : FIND_WITH_CONTENT)
                .putString(question.table())
                .putString(question.tableId());
        switch (question) {
            case AntiEntropyQuery.Sum sum -> out.putVarint(sum.beforeMillis()).putOptional(sum.after());
            case AntiEntropyQuery.Find find -> {
                out.putVarint(find.items().size());
                for (ItemVersionSummary item : find.items()) {
                    VersionTimestampCodec.put(out.putBytes(item.key().array()), item.stamp())
                            .putBoolean(item.exists())
                            .putLong(item.digest());
                }
            }
        }
        return out.toByteArray();
    }

    /** Decodes a request. Throws EncodingException with a human-readable message if this release does not know it. */
    static AntiEntropyQuery decode(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        int kind = kind(in, List.of(SUM_WITH_CONTENT, FIND_WITH_CONTENT));
        String table = in.getString();
        String tableId = in.getString();
        AntiEntropyQuery question = kind == SUM_WITH_CONTENT
                ? new AntiEntropyQuery.Sum(table, tableId, in.getVarint(), in.getOptional())
                : new AntiEntropyQuery.Find(
                        table, tableId, in.getList(ItemBatchCodec.ITEMS_MAX, AntiEntropyCodec::getItem));
        in.expectEnd();
        return question;
    }

    private static ItemVersionSummary getItem(BinaryReader in) {
        return new ItemVersionSummary(
                new Bytes(in.getBytes()), VersionTimestampCodec.getTimestamp(in), in.getBoolean(), in.getLong());
    }

    static byte[] encode(AntiEntropyQuery.Response response) {
        BinaryWriter out = new BinaryWriter(64).putByte(VERSION);
        switch (response) {
            case AntiEntropyQuery.Sums(var slices, var next) -> {
                out.putByte(SUM);
                LongStream.of(slices.sums()).forEach(out::putLong);
                out.putOptional(next);
            }
            case AntiEntropyQuery.Missing(var items, var conflicts) -> {
                out.putByte(conflicts.isEmpty() ? FIND : FIND_WITH_CONTENT)
                        .putList(items, number -> out.putVarint(number));
                if (!conflicts.isEmpty()) {
                    out.putList(
                            conflicts,
                            conflict -> out.putVarint(conflict.item()).putLong(conflict.digest()));
                }
            }
        }
        return out.toByteArray();
    }

    /** Decodes a response. Throws like {@link #decode}. */
    static AntiEntropyQuery.Response decodeResponse(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        int kind = kind(in, List.of(SUM, FIND, FIND_WITH_CONTENT));
        AntiEntropyQuery.Response response = kind == SUM
                ? new AntiEntropyQuery.Sums(
                        new SliceDigests(LongStream.generate(in::getLong)
                                .limit(SliceDigests.COUNT)
                                .toArray()),
                        in.getOptional())
                : new AntiEntropyQuery.Missing(
                        in.getList(ItemBatchCodec.ITEMS_MAX, item -> Math.toIntExact(item.getVarint())),
                        kind == FIND_WITH_CONTENT
                                ? in.getList(ItemBatchCodec.ITEMS_MAX, AntiEntropyCodec::getConflict)
                                : List.of());
        in.expectEnd();
        return response;
    }

    private static AntiEntropyQuery.Conflict getConflict(BinaryReader in) {
        return new AntiEntropyQuery.Conflict(Math.toIntExact(in.getVarint()), in.getLong());
    }

    private static int kind(BinaryReader in, List<Integer> known) {
        int version = in.getByte();
        int kind = in.getByte();
        if (version != VERSION || !known.contains(kind)) {
            throw new EncodingException(
                    "this release does not support anti-entropy messages of version " + version + " and kind " + kind);
        }
        return kind;
    }
}
