package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.comparison.ComparisonState;
import dev.tepui.storage.model.comparison.Difference;
import dev.tepui.storage.model.comparison.RangeDigest;
import dev.tepui.storage.model.comparison.StateKey;
import dev.tepui.storage.model.item.Bytes;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes the values of the comparison of replicas. Stored and sent from pool version 14: never change.
 *
 * <pre>
 * state   01 · verified varint · compared varint · result 1 · count varint · (key · voters) … · pass, optional
 * pass    started varint · voters · key · progress as a double 8 · dissenters
 * digest  key · hash · count varint · (key · hash) …
 * key     name of the family · bytes, their length before them
 * </pre>
 */
public final class ComparisonCodec {
    private static final int VERSION = 1;
    private static final CodeTable<ComparisonState.Result> RESULTS =
            CodeTable.of(ComparisonState.Result.class, result -> switch (result) {
                case EQUAL -> 0;
                case DIVERGED -> 1;
                case NO_MAJORITY -> 2;
            });

    private ComparisonCodec() {}

    public static BinaryWriter putState(BinaryWriter out, ComparisonState state) {
        ComparisonState.Pass pass = state.pass();
        out.putByte(VERSION)
                .putVarint(state.verifiedMillis())
                .putVarint(state.comparedMillis())
                .putCode(RESULTS, state.result())
                .putList(state.differences(), found -> putKey(out, found.key()).putStrings(found.voters()))
                .putBoolean(pass != null);
        if (pass != null) {
            out.putVarint(pass.startedMillis()).putStrings(pass.voters());
            putKey(out, pass.next())
                    .putLong(Double.doubleToLongBits(pass.progress()))
                    .putStrings(pass.dissenters());
        }
        return out;
    }

    public static ComparisonState getState(BinaryReader in) {
        int version = in.getByte();
        if (version != VERSION) {
            throw new EncodingException("comparison state of unknown version " + version);
        }
        return new ComparisonState(
                in.getVarint(),
                in.getVarint(),
                in.getCode(RESULTS, "comparison result"),
                in.getList(source -> new Difference(getKey(source), source.getList(BinaryReader::getString))),
                in.getBoolean() ? getPass(in) : null);
    }

    private static ComparisonState.Pass getPass(BinaryReader in) {
        return new ComparisonState.Pass(
                in.getVarint(),
                in.getList(BinaryReader::getString),
                getKey(in),
                Double.longBitsToDouble(in.getLong()),
                in.getList(BinaryReader::getString));
    }

    public static byte[] encode(RangeDigest digest) {
        BinaryWriter out = putKey(new BinaryWriter(128), digest.end())
                .putBytes(digest.hash().array());
        out.putList(
                digest.records().entrySet(),
                record ->
                        putKey(out, record.getKey()).putBytes(record.getValue().array()));
        return out.toByteArray();
    }

    public static RangeDigest decodeDigest(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        StateKey end = getKey(in);
        Bytes hash = new Bytes(in.getBytes());
        SortedMap<StateKey, Bytes> records = new TreeMap<>();
        for (long left = in.getVarint(); left > 0; left--) {
            records.put(getKey(in), new Bytes(in.getBytes()));
        }
        in.expectEnd();
        return new RangeDigest(end, hash, records);
    }

    public static BinaryWriter putKey(BinaryWriter out, StateKey key) {
        return out.putString(key.family()).putBytes(key.key().array());
    }

    public static StateKey getKey(BinaryReader in) {
        return new StateKey(in.getString(), new Bytes(in.getBytes()));
    }
}
