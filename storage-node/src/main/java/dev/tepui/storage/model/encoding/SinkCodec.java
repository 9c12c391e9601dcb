package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.SinkTarget.Http;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSink.Batching;
import dev.tepui.storage.model.table.StreamSink.Endpoint;
import dev.tepui.storage.model.table.StreamSink.RetryPolicy;
import dev.tepui.storage.model.table.StreamSink.Selection;
import dev.tepui.storage.model.table.StreamSink.Start;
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
 *             · retry attempts signed · record age signed [· extension]
 * extension   target · Secret · dead-letter Secret · number varint · filter pattern* · reports item failures 1
 *             · bisects 1 · window varint · parallelization factor varint · start 1
 * target      00 · format 1
 *             01 · function name
 *             02 · number varint · server* · topic · format 1 · compression 1 · dead-letter topic
 * table sink  sink · since varint · (start × 16 + status) 1 [· first name]
 * </pre>
 *
 * Event names are a bit for each kind of change, by its number. The dead-letter URL and topic and the Secrets are
 * optional, and the URL is empty unless the target is HTTP. On disk and in the log: never change.
 */
final class SinkCodec {
    /** A bit in the byte of the event names, from pool version 10 on; older releases reject it. */
    private static final int LOCAL_WRITES_ONLY = 0x80;

    /** Another such bit, from pool version 12 on: the extension follows. */
    private static final int EXTENDED = 0x40;

    /** A bit in the status byte of a table's sink, from pool version 16 on: its first name follows. */
    private static final int RENAMED = 0x80;

    private static final int START_FACTOR = 16;
    private static final int HTTP = 0;
    private static final int FUNCTION = 1;
    private static final int KAFKA = 2;

    private static final CodeTable<Start> STARTS = CodeTable.of(Start.class, constant -> switch (constant) {
        case LATEST -> 0;
        case TRIM_HORIZON -> 1;
        case SNAPSHOT -> 2;
    });

    private static final CodeTable<Http.Format> HTTP_FORMATS =
            CodeTable.of(Http.Format.class, constant -> switch (constant) {
                case CLOUD_EVENTS -> 0;
                case LAMBDA -> 1;
            });

    private static final CodeTable<Kafka.Format> KAFKA_FORMATS =
            CodeTable.of(Kafka.Format.class, constant -> switch (constant) {
                case DYNAMODB -> 0;
                case DEBEZIUM -> 1;
            });

    private static final CodeTable<Kafka.Compression> COMPRESSIONS =
            CodeTable.of(Kafka.Compression.class, constant -> switch (constant) {
                case NONE -> 0;
                case GZIP -> 1;
                case LZ4 -> 2;
            });

    private SinkCodec() {}

    static void put(BinaryWriter out, StreamSink sink) {
        Endpoint endpoint = sink.endpoint();
        out.putString(sink.name())
                .putString(endpoint.target() instanceof Http http ? http.url() : "")
                .putVarint(endpoint.timeoutSeconds())
                .putOptionalString(endpoint.deadLetterUrl())
                .putVarint(sink.batchSize());
        int eventNames =
                sink.selection().eventNames().stream().mapToInt(SinkCodec::bit).sum();
        boolean extended = sink.usesIntegrations();
        out.putByte(eventNames
                        | (sink.selection().localWritesOnly() ? LOCAL_WRITES_ONLY : 0)
                        | (extended ? EXTENDED : 0))
                .putCode(EnumCodes.VIEW_TYPE, sink.selection().viewType());
        out.putSigned(sink.retryPolicy().retryAttempts())
                .putSigned(sink.retryPolicy().recordAgeSeconds());
        if (extended) {
            putExtension(out, sink);
        }
    }

    static StreamSink get(BinaryReader in) {
        String name = in.getString();
        String url = in.getString();
        Endpoint endpoint = new Endpoint(url, getInt(in.getVarint()), in.getOptionalString());
        int batchSize = getInt(in.getVarint());
        int bits = in.getByte();
        Selection selection = new Selection(
                eventNames(bits & ~(LOCAL_WRITES_ONLY | EXTENDED)),
                in.getCode(EnumCodes.VIEW_TYPE),
                (bits & LOCAL_WRITES_ONLY) != 0);
        StreamSink sink = new StreamSink(
                name, endpoint, batchSize, selection, new RetryPolicy(getInt(in.getSigned()), getInt(in.getSigned())));
        return (bits & EXTENDED) == 0 ? sink : getExtension(in, sink, url);
    }

    private static void putExtension(BinaryWriter out, StreamSink sink) {
        putTarget(out, sink.endpoint().target());
        out.putOptionalString(sink.endpoint().credentialsSecretName())
                .putOptionalString(sink.endpoint().deadLetterCredentialsSecretName());
        out.putStrings(sink.selection().filterPatterns());
        out.putBoolean(sink.retryPolicy().reportsItemFailures())
                .putBoolean(sink.retryPolicy().bisectsOnFunctionError())
                .putVarint(sink.batching().windowSeconds())
                .putVarint(sink.batching().parallelizationFactor())
                .putCode(STARTS, sink.start());
    }

    private static StreamSink getExtension(BinaryReader in, StreamSink base, String url) {
        Selection selection = base.selection();
        return new StreamSink(
                base.name(),
                new Endpoint(
                        getTarget(in, url),
                        base.endpoint().timeoutSeconds(),
                        base.endpoint().deadLetterUrl(),
                        in.getOptionalString(),
                        in.getOptionalString()),
                base.batchSize(),
                new Selection(
                        selection.eventNames(), selection.viewType(), selection.localWritesOnly(), getStrings(in)),
                new RetryPolicy(
                        base.retryPolicy().retryAttempts(),
                        base.retryPolicy().recordAgeSeconds(),
                        in.getBoolean(),
                        in.getBoolean()),
                new Batching(getInt(in.getVarint()), getInt(in.getVarint())),
                in.getCode(STARTS));
    }

    private static void putTarget(BinaryWriter out, SinkTarget target) {
        switch (target) {
            case Http http -> out.putByte(HTTP).putCode(HTTP_FORMATS, http.format());
            case SinkTarget.Function(String name) -> out.putByte(FUNCTION).putString(name);
            case Kafka kafka -> {
                out.putByte(KAFKA).putStrings(kafka.bootstrapServers());
                out.putString(kafka.topic())
                        .putCode(KAFKA_FORMATS, kafka.format())
                        .putCode(COMPRESSIONS, kafka.compression())
                        .putOptionalString(kafka.deadLetterTopic());
            }
        }
    }

    private static SinkTarget getTarget(BinaryReader in, String url) {
        int kind = in.getByte();
        return switch (kind) {
            case HTTP -> new Http(url, in.getCode(HTTP_FORMATS));
            case FUNCTION -> new SinkTarget.Function(in.getString());
            case KAFKA ->
                new Kafka(
                        getStrings(in),
                        in.getString(),
                        in.getCode(KAFKA_FORMATS),
                        in.getCode(COMPRESSIONS),
                        in.getOptionalString());
            default -> throw new EncodingException("unknown sink target " + kind);
        };
    }

    private static List<String> getStrings(BinaryReader in) {
        return List.copyOf(in.getList(BinaryReader::getString));
    }

    static void put(BinaryWriter out, StreamSinks sinks) {
        out.putVarint(sinks.all().size());
        for (TableSink sink : sinks.all()) {
            put(out, sink.sink());
            boolean renamed = !sink.firstName().equals(sink.name());
            int state = STARTS.code(sink.start()) * START_FACTOR + EnumCodes.SINK_STATUS.code(sink.status());
            out.putVarint(sink.since()).putByte(state | (renamed ? RENAMED : 0));
            if (renamed) {
                out.putString(sink.firstName());
            }
        }
    }

    static StreamSinks getAll(BinaryReader in) {
        return new StreamSinks(List.copyOf(in.getList(SinkCodec::getTableSink)));
    }

    private static TableSink getTableSink(BinaryReader in) {
        StreamSink sink = get(in);
        long since = in.getVarint();
        int state = in.getByte();
        TableSink.Status status = EnumCodes.SINK_STATUS.find(state % START_FACTOR);
        Start start = STARTS.find((state & ~RENAMED) / START_FACTOR);
        if (status == null || start == null) {
            throw new EncodingException("unknown sink status " + state);
        }
        return new TableSink(sink, since, status, start, (state & RENAMED) == 0 ? sink.name() : in.getString());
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
