package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSink.Endpoint;
import dev.tepui.storage.model.table.StreamSink.RetryPolicy;
import dev.tepui.storage.model.table.StreamSink.Selection;
import dev.tepui.storage.model.table.StreamSinks;
import dev.tepui.storage.model.table.TableSink;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The binary format of stream sinks in the catalogue and the log.
 *
 * <pre>
 * sink        name · url · timeout varint · dead-letter url · batch size varint · event names 1 · view type 1
 *             · retry attempts signed · record age signed
 * table sink  sink · since varint · status 1
 * </pre>
 *
 * Event names are a bit for each kind of change, by its number; the dead-letter URL is optional. On disk and in the
 * log: never change.
 */
final class SinkCodec {
    /** A bit in the byte of the event names, from pool version 10 on; older releases reject it. */
    private static final int LOCAL_WRITES_ONLY = 0x80;

    private SinkCodec() {}

    static void put(BinaryWriter out, StreamSink sink) {
        Endpoint endpoint = sink.endpoint();
        out.putString(sink.name())
                .putString(endpoint.target().describe())
                .putVarint(endpoint.timeoutSeconds())
                .putOptionalString(endpoint.deadLetterUrl())
                .putVarint(sink.batchSize());
        int eventNames =
                sink.selection().eventNames().stream().mapToInt(SinkCodec::bit).sum();
        out.putByte(sink.selection().localWritesOnly() ? eventNames | LOCAL_WRITES_ONLY : eventNames)
                .putCode(EnumCodes.VIEW_TYPE, sink.selection().viewType());
        out.putSigned(sink.retryPolicy().retryAttempts())
                .putSigned(sink.retryPolicy().recordAgeSeconds());
    }

    static StreamSink get(BinaryReader in) {
        String name = in.getString();
        Endpoint endpoint = new Endpoint(in.getString(), getInt(in.getVarint()), in.getOptionalString());
        int batchSize = getInt(in.getVarint());
        int bits = in.getByte();
        Selection selection = new Selection(
                eventNames(bits & ~LOCAL_WRITES_ONLY),
                in.getCode(EnumCodes.VIEW_TYPE),
                (bits & LOCAL_WRITES_ONLY) != 0);
        return new StreamSink(
                name, endpoint, batchSize, selection, new RetryPolicy(getInt(in.getSigned()), getInt(in.getSigned())));
    }

    static void put(BinaryWriter out, StreamSinks sinks) {
        out.putVarint(sinks.all().size());
        for (TableSink sink : sinks.all()) {
            put(out, sink.sink());
            out.putVarint(sink.since()).putCode(EnumCodes.SINK_STATUS, sink.status());
        }
    }

    static StreamSinks getAll(BinaryReader in) {
        return new StreamSinks(List.copyOf(in.getList(
                source -> new TableSink(get(source), source.getVarint(), source.getCode(EnumCodes.SINK_STATUS)))));
    }

    private static Set<Change.Kind> eventNames(int bits) {
        Set<Change.Kind> kinds = Arrays.stream(Change.Kind.values())
                .filter(kind -> (bits & bit(kind)) != 0)
                .collect(Collectors.toUnmodifiableSet());
        if (kinds.size() != Integer.bitCount(bits)) {
            throw new EncodingException("unknown event names " + bits);
        }
        return kinds;
    }

    private static int bit(Change.Kind kind) {
        return 1 << EnumCodes.CHANGE_KIND.code(kind);
    }

    private static int getInt(long number) {
        if (number != (int) number) {
            throw new EncodingException("number too large: " + number);
        }
        return (int) number;
    }
}
