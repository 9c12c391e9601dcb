package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.IndexCodec;
import dev.tepui.storage.model.item.Bytes;

/** Encodes and decodes vector searches and their replies, without the kind byte. See {@link ReadCodec}. */
final class SearchCodec {
    private SearchCodec() {}

    static void put(BinaryWriter out, Read.SearchVectors search) {
        IndexCodec.putSchema(out, search.schema());
        out.putBytes(search.from().array()).putOptional(search.to());
        out.putBytes(search.vector().array()).putVarint(search.topK());
        ExpressionCodec.put(out, search.condition());
    }

    static Read.SearchVectors getSearch(BinaryReader in) {
        return new Read.SearchVectors(
                IndexCodec.getSchema(in),
                new Bytes(in.getBytes()),
                in.getOptional(),
                new Bytes(in.getBytes()),
                CommandCodec.getCount(in),
                ExpressionCodec.getCondition(in));
    }

    static void put(BinaryWriter out, ReadReply.VectorsAre found) {
        out.putList(
                found.nearest(),
                one -> out.putInt(Float.floatToRawIntBits(one.score()))
                        .putBytes(one.place().array())
                        .putBytes(one.entry().array()));
    }

    static ReadReply.VectorsAre getFound(BinaryReader in) {
        return new ReadReply.VectorsAre(in.getList(source -> new ReadReply.Found(
                Float.intBitsToFloat(source.getInt()), new Bytes(source.getBytes()), new Bytes(source.getBytes()))));
    }

    static int payloadBytes(ReadReply.VectorsAre found) {
        return found.nearest().stream()
                        .mapToInt(
                                one -> one.place().array().length + one.entry().array().length + 16)
                        .sum()
                + 64;
    }
}
