package dev.tepui.storage.feature.sink.kafka;

import static dev.tepui.storage.feature.sink.kafka.Orders.change;
import static dev.tepui.storage.feature.sink.kafka.Orders.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.RealTime;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when a destination opens, fences and closes its writers. An end-to-end test covers the real producer. */
class KafkaDestinationTest {
    private static final SendOutcome ACCEPTED = new SendOutcome.Accepted();
    private static final SendOutcome TOO_LARGE = new SendOutcome.Rejected(SendOutcome.NO_STATUS, "too large");
    private static final Change INSERT = change(1, Change.Cause.CLIENT, null, item("1", "new"));
    private static final Change DELETE = change(2, Change.Cause.CLIENT, item("1", "new"), null);
    private static final StreamSink SINK = new StreamSink(
            "events",
            new StreamSink.Endpoint(Orders.target(Kafka.Format.DYNAMODB), 10, null, "login", null),
            100,
            new StreamSink.Selection(Set.of(Change.Kind.values()), ViewType.NEW_AND_OLD_IMAGES, false),
            new StreamSink.RetryPolicy(StreamSink.UNLIMITED, StreamSink.UNLIMITED));

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<TopicWriter.Settings> opened = new CopyOnWriteArrayList<>();
    private final Queue<Supplier<SendOutcome>> nextWrites = new ConcurrentLinkedQueue<>();
    private final Map<String, Map<String, String>> secrets = new ConcurrentHashMap<>(Map.of("login", Map.of()));
    private final FakeLeadership leader = new FakeLeadership();
    private final KafkaDestination destination = new KafkaDestination(
            new KafkaDestinations(
                    new BackgroundRunner(new RealTime(), new BackgroundBudget(new RealTime(), 1)),
                    secrets::get,
                    "r",
                    FakePoolTime.of(() -> 0)),
            Orders.TABLE,
            SINK,
            settings -> {
                opened.add(settings);
                return new FakeWriter();
            });

    @AfterEach
    void close() {
        destination.close();
    }

    @Test
    void shouldConfirmLeadershipAfterFencingAndBeforeTheFirstWrite() {
        assertThat(List.of(send(leader, INSERT), send(leader, DELETE))).containsOnly(ACCEPTED);

        assertThat(calls).containsExactly("initialize", "confirm", "write value", "write value tombstone");
        assertThat(opened.getFirst().transactionalId())
                .isEqualTo("tepui.orders.events.b5a3c9d2-4e0c-4a9b-9f54-1a2b3c4d5e6f.7");
    }

    @Test
    void shouldWriteNothingIfALaterLeaderMayExist() {
        leader.confirmation = CompletableFuture.completedFuture(false);
        assertThat(send(leader, INSERT)).isInstanceOf(SendOutcome.Waiting.class);
        leader.confirmation = CompletableFuture.failedFuture(new IllegalStateException("no quorum"));
        assertThat(send(leader, INSERT)).isInstanceOf(SendOutcome.Waiting.class);
        leader.held = false;
        assertThat(send(leader, INSERT)).isInstanceOf(SendOutcome.Waiting.class);

        assertThat(calls).containsExactly("initialize", "confirm", "close", "initialize", "confirm", "close");
    }

    @Test
    void shouldFenceAgainAfterAFailureABugARotationAndANewTerm() {
        nextWrites.add(() -> new SendOutcome.Unavailable("timeout"));
        nextWrites.add(() -> {
            throw new IllegalStateException("simulated bug");
        });
        assertThat(send(leader, INSERT)).isInstanceOf(SendOutcome.Unavailable.class);
        assertThat(send(leader, INSERT)).isInstanceOf(SendOutcome.Waiting.class);
        assertThat(send(leader, INSERT)).isEqualTo(ACCEPTED);
        secrets.put("login", Map.of("ca.crt", "rotated"));
        assertThat(send(leader, INSERT)).isEqualTo(ACCEPTED);
        assertThat(send(new FakeLeadership(), INSERT)).isEqualTo(ACCEPTED);

        String session = "initialize,confirm,write value";
        assertThat(String.join(",", calls)).isEqualTo((session + ",close,").repeat(4) + session);
        assertThat(opened.getLast().security()).containsValue("rotated");
        assertThat(opened.getLast().toString()).doesNotContain("rotated");
    }

    @Test
    void shouldWaitForAValidSecret() {
        secrets.clear();
        assertThat(send(leader, INSERT)).isInstanceOf(SendOutcome.Waiting.class);
        secrets.put("login", Map.of("tls.crt", "c"));
        assertThat(send(leader, INSERT))
                .isEqualTo(new SendOutcome.Waiting("the Secret login is invalid: the key tls.key is missing"));

        assertThat(calls).isEmpty();
    }

    @Test
    void shouldWriteTheTombstoneOfADeleteThatIsTooLarge() {
        nextWrites.addAll(List.of(() -> TOO_LARGE, () -> TOO_LARGE));

        assertThat(List.of(send(leader, DELETE, INSERT), send(leader, DELETE))).containsOnly(TOO_LARGE);

        assertThat(calls).endsWith("write value tombstone value", "write value tombstone", "write tombstone");
    }

    @Test
    void shouldCloseTheWriterWhenLeadershipEnds() {
        send(leader, INSERT);

        leader.held = false;

        await().until(() -> calls.contains("close"));
        assertThat(send(new FakeLeadership(), INSERT)).isEqualTo(ACCEPTED);
    }

    private SendOutcome send(Leadership from, Change... changes) {
        return destination.send(from, List.of(changes)).toCompletableFuture().join();
    }

    private final class FakeLeadership implements Leadership {
        volatile boolean held = true;
        volatile CompletionStage<Boolean> confirmation = CompletableFuture.completedFuture(true);

        @Override
        public int group() {
            return 7;
        }

        @Override
        public boolean isHeld() {
            return held;
        }

        @Override
        public CompletionStage<Boolean> confirm() {
            calls.add("confirm");
            return confirmation;
        }
    }

    private final class FakeWriter implements TopicWriter {
        @Override
        public SendOutcome initialize(String topic) {
            calls.add("initialize");
            return ACCEPTED;
        }

        @Override
        public SendOutcome write(String topic, List<TopicRecord> records) {
            calls.add(records.stream()
                    .map(record -> record.value() == null ? " tombstone" : " value")
                    .reduce("write", String::concat));
            return nextWrites.isEmpty() ? ACCEPTED : nextWrites.remove().get();
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }
}
