package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.BulkUsage;
import dev.tepui.storage.model.item.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The binary format of a bulk put, as part of a job; see {@link BackupCodec}.
 *
 * <pre>
 * bulk put    table name · table id · token · tier · request · caller, length before it
 *             · whether it is listed 1 [· input] · reason to stop · checkpoints (part varint · checkpoint) …
 * input       name of the listing · bytes varint
 * checkpoint  attempt varint · objects varint · records varint · reserved varint · four counts varint
 *             · table bytes varint · local, global and vector indexes (name · bytes varint) … · failure
 * </pre>
 *
 * Never change; a new layout needs a new kind of work.
 */
public final class BulkPutCodec {
    private BulkPutCodec() {}

    static void put(BinaryWriter out, BulkPut put) {
        out.putString(put.tableName())
                .putString(put.tableId())
                .putString(put.token())
                .putString(put.tier())
                .putString(put.request())
                .putBytes(put.caller().array());
        BulkProgress progress = put.progress();
        out.putBoolean(progress.input() != null);
        if (progress.input() != null) {
            put(out, progress.input());
        }
        BackupCodec.putFailure(out, progress.stop());
        out.putVarint(progress.checkpoints().size());
        progress.checkpoints().forEach((part, checkpoint) -> put(out.putVarint(part), checkpoint));
    }

    static BulkPut get(BinaryReader in) {
        return new BulkPut(
                in.getString(),
                in.getString(),
                in.getString(),
                in.getString(),
                in.getString(),
                new Bytes(in.getBytes()),
                new BulkProgress(
                        in.getBoolean() ? getInput(in) : null,
                        BackupCodec.getFailure(in),
                        getMap(in, BackupCodec::getCount, BulkPutCodec::getCheckpoint)));
    }

    /** Appends the input of a bulk put. */
    public static void put(BinaryWriter out, BulkProgress.Input input) {
        out.putString(input.listing()).putVarint(input.bytes());
    }

    /** Reads the input of a bulk put. */
    public static BulkProgress.Input getInput(BinaryReader in) {
        return new BulkProgress.Input(in.getString(), in.getVarint());
    }

    /** Appends a checkpoint. */
    public static void put(BinaryWriter out, BulkProgress.Checkpoint checkpoint) {
        out.putVarint(checkpoint.attempt())
                .putVarint(checkpoint.objects())
                .putVarint(checkpoint.records())
                .putVarint(checkpoint.reserved());
        BulkUsage usage = checkpoint.usage();
        BackupCodec.put(out, checkpoint.counts()).putVarint(usage.tableBytes());
        for (Map<String, Long> indexes : List.of(usage.localBytes(), usage.globalBytes(), usage.vectorBytes())) {
            out.putVarint(indexes.size());
            indexes.forEach((name, bytes) -> out.putString(name).putVarint(bytes));
        }
        BackupCodec.putFailure(out, checkpoint.failure());
    }

    /** Reads a checkpoint. */
    public static BulkProgress.Checkpoint getCheckpoint(BinaryReader in) {
        return new BulkProgress.Checkpoint(
                BackupCodec.getCount(in),
                BackupCodec.getCount(in),
                in.getVarint(),
                in.getVarint(),
                BackupCodec.getCounts(in),
                new BulkUsage(in.getVarint(), getIndexBytes(in), getIndexBytes(in), getIndexBytes(in)),
                BackupCodec.getFailure(in));
    }

    private static Map<String, Long> getIndexBytes(BinaryReader in) {
        return getMap(in, BinaryReader::getString, BinaryReader::getVarint);
    }

    static <K, V> SortedMap<K, V> getMap(
            BinaryReader in, Function<BinaryReader, K> key, Function<BinaryReader, V> value) {
        SortedMap<K, V> map = new TreeMap<>();
        in.getList(each -> Map.entry(key.apply(each), value.apply(each)))
                .forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return Collections.unmodifiableSortedMap(map);
    }
}
