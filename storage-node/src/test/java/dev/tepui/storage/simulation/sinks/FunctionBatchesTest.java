package dev.tepui.storage.simulation.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.sink.lambda.LambdaRecords;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSink.RetryPolicy;
import dev.tepui.storage.model.table.StreamSink.Start;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.simulation.delivery.LoggedGroup;
import dev.tepui.storage.simulation.sinks.FlakyFunctions.Invocation;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which batches a function receives, and when. Each item is named by a letter; X is poison. */
@Timeout(60)
class FunctionBatchesTest {
    private static final String SINK = "handler";

    private final SinkWorld world = new SinkWorld(new SplittableRandom(1));
    private final FunctionSink sink = new FunctionSink(SINK);

    @Test
    void shouldResumeAtTheReportedFailureAndDeadLetterOnlyThatRecord() {
        start(sink.retrying(new RetryPolicy(2, StreamSink.UNLIMITED, true, false)));

        putAndWait("abXcd", 10_000);

        assertThat(batches()).containsExactly("abXcd", "Xcd", "Xcd", "cd");
        assertThat(deadLetters()).isEqualTo("X");
    }

    @Test
    void shouldDeadLetterTheWholeBatchAfterItsRetries() {
        start(sink.retrying(new RetryPolicy(1, StreamSink.UNLIMITED)));

        putAndWait("abXc", 10_000);

        assertThat(batches()).containsExactly("abXc", "abXc");
        assertThat(deadLetters()).isEqualTo("abXc");
    }

    @Test
    void shouldBisectDeadLettersThatAreTooLarge() {
        start(sink.retrying(new RetryPolicy(0, StreamSink.UNLIMITED)));
        world.receiver.eventsMax = 2;

        putAndWait("abXcd", 10_000);

        assertThat(batches()).containsExactly("abXcd");
        assertThat(deadLetters()).isEqualTo("abXcd");
    }

    @Test
    void shouldNotSendASnapshotOfKeysToOtherRegions() {
        world.declare();
        put("p", 'a');

        start(sink.viewing(ViewType.KEYS_ONLY).starting(Start.SNAPSHOT));

        assertThat(world.functions.invocations(SINK))
                .flatExtracting(Invocation::changes)
                .hasSize(1)
                .noneMatch(Change::concernsOtherRegions);
    }

    @Test
    void shouldSendItemsThatAFormerLeaderRecordsDuringARead() {
        world.declare();
        putAndWait("ab", 0);
        int table = world.table().number();
        KeyCodec.Key first = KeyCodec.of(world.table())
                .encode(Map.of("pk", new AttributeValue.S("p"), "sk", new AttributeValue.S("a")));
        world.groups.afterRead = (number, reply) -> {
            if (number != world.groups.groupOf(first.hash())
                    || !(reply instanceof ReadReply.ChangesAre page)
                    || world.table().consumers().sinks().wanted().isEmpty()) {
                return reply;
            }
            Capture capture = world.capture(number, SINK);
            if (capture == null || !capture.progress().recordedAt().equals(Position.START)) {
                return reply;
            }
            LoggedGroup group = world.groups.group(number);
            Command late = new Command.RecordItems(
                    table, capture.name(), capture.progress().recorded(), List.of(first.position()), first.position());
            group.apply(group.request(late, world.time.nowMillis()));
            ReadReply.CapturesAre now = (ReadReply.CapturesAre) group.respond(new Read.GetCaptures(table));
            return new ReadReply.ChangesAre(page.changes(), page.upTo(), now.captures(), 0);
        };

        start(sink.starting(Start.SNAPSHOT));

        assertThat(batches()).containsExactly("a", "b");
    }

    @Test
    void shouldBisectWithoutUsingRetries() {
        start(sink.retrying(new RetryPolicy(1, StreamSink.UNLIMITED, false, true)));

        putAndWait("abXc", 10_000);

        assertThat(batches()).containsExactly("abXc", "ab", "Xc", "X", "X", "c");
        assertThat(deadLetters()).isEqualTo("X");
    }

    @Test
    void shouldUseNoRetriesWhileNoInstanceIsConnected() {
        start(sink.retrying(new RetryPolicy(0, StreamSink.UNLIMITED)));
        world.functions.isConnected = false;
        putAndWait("ab", 60_000);

        world.functions.isConnected = true;
        world.time.pass(1_000);

        assertThat(batches()).containsExactly("ab");
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void shouldNotRepeatOtherPartitionKeysWhileOneIsStuck() {
        start(sink.batching(10, 0, 10));
        put("stuck", 'X');
        IntStream.range(0, 40).forEach(i -> put("p" + i, 'a'));

        world.time.pass(60_000);

        assertThat(world.functions.processed(SINK)).doesNotHaveDuplicates().hasSizeGreaterThan(35);
        SinkWorld.Happened stuck = world.happened.getFirst();
        assertThat(world.capture(stuck.group(), SINK).progress().passed())
                .isLessThan(stuck.change().position());
    }

    @Test
    void shouldSendABatchWhenItIsFullOrItsWindowEnds() {
        start(sink.batching(4, 5, 1));

        putAndWait("ab", 2_000);
        putAndWait("c", 2_500);
        assertThat(batches()).isEmpty();
        world.time.pass(1_000);
        assertThat(batches()).containsExactly("abc");

        putAndWait("de", 1_000);
        putAndWait("fgh", 1_000);
        assertThat(batches()).containsExactly("abc", "defg");
        world.time.pass(5_000);
        assertThat(batches()).containsExactly("abc", "defg", "h");
    }

    /** A control character takes six bytes in JSON. */
    @Test
    void shouldKeepEventsWithinLambdasPayloadLimit() {
        start(sink.batching(100, 1, 1));
        IntStream.range(0, 8)
                .forEach(i -> world.write("p", "s" + i, Map.of("v", new AttributeValue.S("\u0001".repeat(300_000)))));

        world.time.pass(5_000);

        LambdaRecords records = new LambdaRecords(world.table(), ViewType.NEW_AND_OLD_IMAGES, "eu-test-1");
        List<Invocation> invocations = world.functions.invocations(SINK);
        assertThat(invocations).extracting(one -> one.changes().size()).containsExactly(3, 3, 2);
        assertThat(records.event(0, invocations.getFirst().changes()).length).isLessThan(6 << 20);
    }

    @Test
    void shouldCompleteASnapshotAlthoughChangesAreAlwaysPending() {
        world.declare();
        IntStream.range(0, 300).forEach(i -> world.write("p", "s" + i, Map.of()));
        start(sink.starting(Start.SNAPSHOT), 0);

        for (int i = 0; i < 1_000; i++) {
            world.write("p", "hot", Map.of("v", new AttributeValue.S("v" + i)));
            world.time.pass(2);
        }

        assertThat(world.capture(world.happened.getFirst().group(), SINK)
                        .progress()
                        .hasAllItems())
                .isTrue();
    }

    @Test
    void shouldNeverDropTheItemsOfASnapshotForTheirAge() {
        world.declare();
        put("p", 'a');
        world.functions.isConnected = false;
        start(sink.retrying(new RetryPolicy(StreamSink.UNLIMITED, 60)).starting(Start.SNAPSHOT));
        putAndWait("b", 90_000);

        world.functions.isConnected = true;
        world.time.pass(2_000);

        assertThat(batches().getFirst()).startsWith("a");
    }

    /** A restore in place waits for that position before the sink continues with the restored table. */
    @Test
    void shouldSaveItsPositionWhenTheTableIsSealedDuringASnapshot() {
        world.declare();
        IntStream.range(0, 300).forEach(i -> world.write("p", "s" + i, Map.of()));
        world.functions.isConnected = false;
        start(sink.starting(Start.SNAPSHOT));
        put("p", 'a');
        SinkWorld.Happened last = world.happened.getLast();
        LoggedGroup group = world.groups.group(last.group());
        group.apply(group.request(new Command.SealTable(world.table().number(), 1), world.time.nowMillis()));

        world.functions.isConnected = true;
        world.time.pass(5_000);

        assertThat(world.capture(last.group(), SINK).progress().passed())
                .isGreaterThan(last.change().position());
    }

    @Test
    void shouldIgnoreASnapshotThatIsRequestedForAnExistingSink() {
        world.declare();
        put("p", 'a');
        start(sink);

        start(sink.starting(Start.SNAPSHOT));
        putAndWait("b", 1_000);

        assertThat(batches()).containsExactly("b");
        assertThat(world.table().consumers().sinks().wanted().getFirst().start())
                .isEqualTo(Start.LATEST);
    }

    private void start(FunctionSink declared) {
        start(declared, 1_000);
    }

    private void start(FunctionSink declared, long idleMillis) {
        world.declare(declared.build());
        world.heal();
        world.settle();
        world.time.pass(idleMillis);
    }

    private void putAndWait(String names, long millis) {
        names.chars().forEach(name -> put("p", (char) name));
        world.time.pass(millis);
    }

    private void put(String partition, char name) {
        world.write(
                partition,
                String.valueOf(name),
                name == 'X' ? Map.of("poison", new AttributeValue.Bool(true)) : Map.of());
    }

    private List<String> batches() {
        return world.functions.invocations(SINK).stream()
                .map(one ->
                        one.changes().stream().map(FunctionBatchesTest::name).collect(Collectors.joining()))
                .toList();
    }

    private static String name(Change change) {
        AttributeValue key =
                ItemCodec.decode(change.newItem().array()).attributes().get("sk");
        return key instanceof AttributeValue.S(String name) ? name : "?";
    }

    private String deadLetters() {
        return world.receiver.at("http://letters/" + SINK).stream()
                .map(letter -> new JsonObject(letter.item()).getJsonObject("sk").getString("S"))
                .collect(Collectors.joining());
    }
}
