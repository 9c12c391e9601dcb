package dev.tepui.storage.model.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSink.Start;
import dev.tepui.storage.model.table.StreamSinks;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Pins the format of pool version 12. {@code CommandCodecTest} pins the sinks of earlier versions. */
class SinkCodecTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/sink/stored-sinks.hex");

    @Test
    void shouldKeepTheBytesOfEveryKindOfSink() throws IOException {
        SinkTarget push = new SinkTarget.Http("http://a", SinkTarget.Http.Format.LAMBDA);
        SinkTarget topic = new Kafka(List.of("a:1", "b:2"), "t", Kafka.Format.DEBEZIUM, Kafka.Compression.LZ4, "d");
        StreamSinks sinks = new StreamSinks(List.of(
                new TableSink(sink(push, Start.TRIM_HORIZON), 1, TableSink.Status.STARTING),
                new TableSink(sink(new SinkTarget.Function("f"), Start.SNAPSHOT), 2, TableSink.Status.ACTIVE),
                new TableSink(sink(topic, Start.LATEST), 3, TableSink.Status.STOPPING, Start.SNAPSHOT)));
        BinaryWriter out = new BinaryWriter(64);

        SinkCodec.put(out, sinks);

        String hex = HexFormat.of().formatHex(out.toByteArray()) + "\n";
        GoldenFile.assertMatches(GOLDEN, hex);
        BinaryReader in = new BinaryReader(out.toByteArray());
        assertThat(SinkCodec.getAll(in)).isEqualTo(sinks);
        in.expectEnd();
    }

    @Test
    void shouldAppendTheFirstNameOfARenamedSink() {
        StreamSink sink = sink(new SinkTarget.Function("f"), Start.SNAPSHOT);
        StreamSinks sinks =
                new StreamSinks(List.of(new TableSink(sink, 2, TableSink.Status.ACTIVE, Start.SNAPSHOT, "r")));
        BinaryWriter out = new BinaryWriter(64);

        SinkCodec.put(out, sinks);

        assertThat(HexFormat.of().formatHex(out.toByteArray())).endsWith("02a10172");
        assertThat(SinkCodec.getAll(new BinaryReader(out.toByteArray()))).isEqualTo(sinks);
    }

    private static StreamSink sink(SinkTarget target, Start start) {
        return new StreamSink(
                "s",
                new StreamSink.Endpoint(target, 900, "http://b", "one", "two"),
                10_000,
                new StreamSink.Selection(Set.of(Change.Kind.INSERT), ViewType.NEW_IMAGE, true, List.of("{\"a\":[1]}")),
                new StreamSink.RetryPolicy(3, StreamSink.UNLIMITED, true, false),
                new StreamSink.Batching(300, 10),
                start);
    }
}
