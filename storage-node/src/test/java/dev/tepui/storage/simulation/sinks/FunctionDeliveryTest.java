package dev.tepui.storage.simulation.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.delivery.BackfillProgress;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSink.RetryPolicy;
import dev.tepui.storage.model.table.StreamSink.Start;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.sinks.FlakyReceiver.Arrival;
import dev.tepui.storage.simulation.sinks.SinkWorld.Happened;
import dev.tepui.storage.wire.json.StreamRecordJson;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares what functions process with the list of all changes and with the table, while handlers fail, leaders change,
 * members restart and groups split.
 */
@Timeout(120)
class FunctionDeliveryTest {
    private static final int RUNS = Integer.getInteger("simulation.runs", 2);
    private static final RetryPolicy REPORTING =
            new RetryPolicy(StreamSink.UNLIMITED, StreamSink.UNLIMITED, true, false);

    private RandomGenerator random;
    private SinkWorld world;

    private static Stream<Long> seeds() {
        long seed = Seed.of(FunctionDeliveryTest.class);
        return IntStream.range(0, RUNS).mapToObj(run -> seed + run);
    }

    private void begin(long seed, long retentionMillis) {
        random = new SplittableRandom(seed);
        world = new SinkWorld(random, retentionMillis);
        world.poison = 0;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldProcessEveryChangeInOrderAndNeverSaveAPositionPastOne(long seed) {
        begin(seed, 1_000);
        world.declare(
                new FunctionSink("lanes").batching(3, 0, 10).retrying(REPORTING).build(),
                new FunctionSink("window").batching(20, 1, 2).build(),
                new FunctionSink("inserts")
                        .filtering("{\"eventName\":[\"INSERT\"]}")
                        .build());
        world.partitions = 40;
        world.settle();

        storm(500, () -> {
            checkSavedPositions("lanes");
            checkSavedPositions("window");
        });
        drain();

        checkProcessed("lanes", any -> true);
        checkProcessed("window", any -> true);
        checkProcessed("inserts", change -> change.kind() == Change.Kind.INSERT);
        assertThat(world.functions.overlaps).isZero();
        assertThat(world.functions.concurrencyMax).isBetween(2, 10);

        world.declare();
        world.time.pass(1_000);
        assertThat(world.functions.openDestinations).isZero();
    }

    /** Random failures may exhaust the retries of other records too, but those are never lost. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeadLetterWhatItCannotProcess(long seed) {
        begin(seed, 1_000);
        world.poison = 0.04;
        world.declare(
                new FunctionSink("reporting")
                        .batching(10, 0, 3)
                        .retrying(new RetryPolicy(1, StreamSink.UNLIMITED, true, false))
                        .build(),
                new FunctionSink("bisecting")
                        .retrying(new RetryPolicy(0, StreamSink.UNLIMITED, false, true))
                        .build());
        world.settle();

        storm(300, () -> {});
        drain();

        StreamRecordJson records = new StreamRecordJson(world.table(), ViewType.KEYS_ONLY, "any");
        for (String sink : List.of("reporting", "bisecting")) {
            Set<Happened> processed = Set.copyOf(world.functions.processed(sink));
            Set<String> letters = world.receiver.at("http://letters/" + sink).stream()
                    .map(Arrival::id)
                    .collect(Collectors.toSet());
            assertThat(processed).isNotEmpty();
            assertThat(world.happened)
                    .allMatch(
                            one -> processed.contains(one) || letters.contains(records.id(one.group(), one.change())));
        }
    }

    /** Each snapshot writes backfill records into the log that the other sinks read too. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldSendEachExistingItemOnceAndThenFollowTheTable(long seed) {
        begin(seed, 1_000);
        StreamSink latest = new FunctionSink("latest").build();
        StreamSink first = new FunctionSink("first")
                .batching(25, 0, 1)
                .starting(Start.SNAPSHOT)
                .build();
        StreamSink second = new FunctionSink("second")
                .batching(10, 2, 4)
                .retrying(REPORTING)
                .starting(Start.SNAPSHOT)
                .build();
        world.declare();
        world.partitions = 800;
        IntStream.range(0, 2_500).forEach(i -> world.write());
        world.declare(latest, first);

        storm(100, () -> {});
        world.declare(latest, first, second);
        assertThat(snapshot("second").isPending()).isTrue();
        storm(300, () -> {});
        drain();

        assertThat(world.functions.processed("latest")).noneMatch(FunctionDeliveryTest::isExistingItem);
        for (String sink : List.of("first", "second")) {
            assertThat(replay(sink)).isEqualTo(world.items);
            assertThat(world.functions.processed(sink).stream()
                            .filter(FunctionDeliveryTest::isExistingItem)
                            .distinct()
                            .map(one -> one.change().key()))
                    .doesNotHaveDuplicates();
            assertThat(snapshot(sink).percent()).isEqualTo(100);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldStartAtTheTrimHorizonOfTheStream(long seed) {
        long retentionMillis = 4_000;
        begin(seed, retentionMillis);
        world.stream = new StreamSpecification(ViewType.NEW_AND_OLD_IMAGES);
        world.declare();
        world.settle();
        storm(500, () -> {});

        world.declare(new FunctionSink("replay")
                .batching(5, 0, 2)
                .starting(Start.TRIM_HORIZON)
                .build());
        world.settle();
        long horizon = world.time.nowMillis() - retentionMillis;
        storm(100, () -> {});
        drain();

        Set<Happened> processed = Set.copyOf(world.functions.processed("replay"));
        assertThat(world.happened).allMatch(one -> one.change().atMillis() < horizon || processed.contains(one));
        assertThat(processed.size()).isLessThan(world.happened.size());
        replay("replay");
    }

    private void storm(int steps, Runnable invariant) {
        world.makeStormy();
        for (int step = 0; step < steps; step++) {
            int kind = random.nextInt(60);
            if (kind < 4) {
                world.disturb();
            } else if (kind == 4) {
                world.split();
            } else {
                world.write();
            }
            world.time.pass(random.nextInt(30));
            if (step % 10 == 0) {
                invariant.run();
            }
        }
    }

    /** Longer than the longest backoff, and then until a while has passed without an invocation. */
    private void drain() {
        world.heal();
        world.time.pass(31_000);
        for (long before = -1; before != invocations(); world.time.pass(10_000)) {
            before = invocations();
        }
    }

    private long invocations() {
        return world.table().consumers().sinks().wanted().stream()
                .mapToLong(sink -> world.functions.invocations(sink.name()).size())
                .sum();
    }

    private void checkSavedPositions(String sink) {
        Set<Happened> processed = Set.copyOf(world.functions.processed(sink));
        Map<Integer, Capture> captures = new HashMap<>();
        assertThat(world.happened)
                .filteredOn(one -> !processed.contains(one))
                .allMatch(one -> one.change()
                        .position()
                        .isAfter(captures.computeIfAbsent(one.group(), group -> world.capture(group, sink))
                                .progress()
                                .passed()));
    }

    private void checkProcessed(String sink, Predicate<Change> selected) {
        assertThat(Set.copyOf(world.functions.processed(sink)))
                .as(sink)
                .isEqualTo(world.happened.stream()
                        .filter(one -> selected.test(one.change()))
                        .collect(Collectors.toSet()));
        replay(sink);
    }

    /** Applies the first delivery of each record to an empty table, and checks their order for each partition key. */
    private Map<Bytes, Bytes> replay(String sink) {
        Set<Happened> known = new HashSet<>();
        Map<Integer, Position> last = new HashMap<>();
        Map<Bytes, Bytes> items = new HashMap<>();
        for (Happened one : world.functions.processed(sink)) {
            Change change = one.change();
            if (known.add(one)) {
                assertThat(change.position()).as(sink).isGreaterThan(last.getOrDefault(change.hash(), Position.START));
                last.put(change.hash(), change.position());
                items.compute(change.key(), (key, old) -> change.newItem());
            }
        }
        return items;
    }

    private BackfillProgress snapshot(String sink) {
        CompletableFuture<BackfillProgress> progress = BackfillProgress.of(
                        world.groups, world.table().number(), world.captureOf(sink))
                .toCompletableFuture();
        world.time.runUntil(progress::isDone, 100_000);
        return progress.join();
    }

    private static boolean isExistingItem(Happened one) {
        return one.change().cause() == Change.Cause.BACKFILL;
    }
}
