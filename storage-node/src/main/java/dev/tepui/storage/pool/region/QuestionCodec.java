package dev.tepui.storage.pool.region;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.StampCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.KnownItem;
import dev.tepui.storage.model.region.Question;
import dev.tepui.storage.model.region.Slices;
import java.util.stream.LongStream;

/**
 * What regions ask each other when they compare a table.
 *
 * <pre>
 * question  01 · 1 Sum, 2 Find · table · its identifier there · fields
 *   1       time varint · where it begins, optional
 *   2       (key · stamp · whether there is an item 1) …
 * answer    01 · 1 Sums, 2 Missing · fields
 *   1       8 for each of the 4,096 slices · where the next part begins, optional
 *   2       (place in the list varint) …
 * </pre>
 *
 * Texts, keys and lists have their length before them. Regions of different releases read it: never change; a new
 * layout takes a new kind or version.
 */
final class QuestionCodec {
    private static final int VERSION = 1;
    private static final int SUM = 1;
    private static final int FIND = 2;

    private QuestionCodec() {}

    static byte[] encode(Question question) {
        BinaryWriter out = new BinaryWriter(256)
                .putByte(VERSION)
                .putByte(question instanceof Question.Sum ? SUM : FIND)
                .putString(question.table())
                .putString(question.tableId());
        switch (question) {
            case Question.Sum sum -> out.putVarint(sum.beforeMillis()).putOptional(sum.after());
            case Question.Find find -> {
                out.putVarint(find.items().size());
                for (KnownItem item : find.items()) {
                    StampCodec.put(out.putBytes(item.key().array()), item.stamp())
                            .putBoolean(item.exists());
                }
            }
        }
        return out.toByteArray();
    }

    /** The question; throws EncodingException, with a message for people, when it is none that this program knows. */
    static Question decode(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        int kind = kind(in);
        String table = in.getString();
        String tableId = in.getString();
        Question question = kind == SUM
                ? new Question.Sum(table, tableId, in.getVarint(), in.getOptional())
                : new Question.Find(
                        table,
                        tableId,
                        in.getList(
                                ItemBatchCodec.ITEMS_MAX,
                                item -> new KnownItem(
                                        new Bytes(item.getBytes()), StampCodec.getStamp(item), item.getBoolean())));
        in.expectEnd();
        return question;
    }

    static byte[] encode(Question.Answer answer) {
        BinaryWriter out = new BinaryWriter(64).putByte(VERSION);
        switch (answer) {
            case Question.Sums(var slices, var next) -> {
                out.putByte(SUM);
                LongStream.of(slices.sums()).forEach(out::putLong);
                out.putOptional(next);
            }
            case Question.Missing(var items) -> {
                out.putByte(FIND).putVarint(items.size());
                items.forEach(out::putVarint);
            }
        }
        return out.toByteArray();
    }

    /** The answer; throws as above. */
    static Question.Answer decodeAnswer(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        Question.Answer answer = kind(in) == SUM
                ? new Question.Sums(
                        new Slices(LongStream.generate(in::getLong)
                                .limit(Slices.COUNT)
                                .toArray()),
                        in.getOptional())
                : new Question.Missing(in.getList(ItemBatchCodec.ITEMS_MAX, item -> Math.toIntExact(item.getVarint())));
        in.expectEnd();
        return answer;
    }

    private static int kind(BinaryReader in) {
        int version = in.getByte();
        int kind = in.getByte();
        if (version != VERSION || kind != SUM && kind != FIND) {
            throw new EncodingException(
                    "a comparison of version " + version + " and kind " + kind + ", which this release does not know");
        }
        return kind;
    }
}
