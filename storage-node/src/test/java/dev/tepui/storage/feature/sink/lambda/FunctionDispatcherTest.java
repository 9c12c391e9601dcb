package dev.tepui.storage.feature.sink.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Accepted;
import dev.tepui.storage.feature.sink.destination.SendOutcome.FunctionError;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Waiting;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Claimed;
import dev.tepui.storage.feature.sink.lambda.FunctionMessage.Result;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the dispatchers of three members on a simulated network that delays, reorders and loses messages. */
class FunctionDispatcherTest {
    private static final List<String> MEMBERS = List.of("a:8010", "b:8010", "c:8010");
    private static final String FUNCTION = "orders-billing-runtime";
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final int DELAY_MAX_MILLIS = 5;

    private final VirtualTime time = new VirtualTime();
    private final Random random = new Random(Seed.of(getClass()));
    private final Map<String, MessageDispatcher> handlers = new HashMap<>();
    private final List<FunctionDispatcher> members =
            MEMBERS.stream().map(this::startMember).toList();
    private final List<Claimed> started = new ArrayList<>();
    private double lossRate;
    private int messagesSent;

    @Test
    void shouldPassABatchToAnInstanceOnAnotherMemberAndAcceptItsResultFromAThird() {
        connect(1, FUNCTION);
        time.pass(100);

        CompletableFuture<SendOutcome> outcome = invoke(0, "batch");
        time.pass(3 * DELAY_MAX_MILLIS);
        assertThat(events()).containsExactly("batch");
        report(2, started.getFirst(), Result.Kind.RETURNED);
        time.pass(DELAY_MAX_MILLIS);

        assertThat(outcome).isCompletedWithValue(new Accepted());
    }

    @Test
    void shouldSendNoMessageForABatchThatALocalInstanceTakes() {
        connect(0, FUNCTION);
        connect(1, FUNCTION);
        time.pass(100);
        int before = messagesSent;

        CompletableFuture<SendOutcome> outcome = invoke(0, "batch");
        report(0, started.getFirst(), Result.Kind.RETURNED);

        assertThat(outcome).isCompletedWithValue(new Accepted());
        assertThat(messagesSent).isEqualTo(before);
    }

    @Test
    void shouldSendOnlyPresenceWhileIdleHoweverManyInstancesAreConnected() {
        time.pass(60_000);
        assertThat(messagesSent).isZero();

        IntStream.range(0, 100).forEach(i -> connect(0, "function-" + i % 10));
        messagesSent = 0;
        time.pass(60_000);

        assertThat(messagesSent).isEqualTo(2 * 60_000 / FunctionInstances.PRESENCE_MILLIS);
    }

    @Test
    void shouldReportWaitingIfOnlyAnotherFunctionIsConnected() {
        connect(1, "another-runtime");

        CompletableFuture<SendOutcome> outcome = invoke(0, "batch");
        time.pass(2_000);

        assertThat(started).isEmpty();
        assertThat(outcome.getNow(null))
                .isInstanceOfSatisfying(
                        Waiting.class, waiting -> assertThat(waiting.reason()).contains("no instance", FUNCTION));
    }

    @Test
    void shouldStartTheTimeoutOnlyWhenABusyInstanceTakesTheBatch() {
        serve(1, TIMEOUT_MILLIS - 1_000);

        List<CompletableFuture<SendOutcome>> outcomes = List.of(invoke(0, "x"), invoke(2, "y"), invoke(0, "z"));
        time.pass(3 * TIMEOUT_MILLIS);

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isCompletedWithValue(new Accepted()));
    }

    @Test
    void shouldNotTakeALateResultForTheResultOfTheRetry() {
        connect(1, FUNCTION);
        connect(1, FUNCTION);
        CompletableFuture<SendOutcome> first = invoke(0, "batch");
        time.pass(TIMEOUT_MILLIS);
        assertThat(first).isNotDone();
        time.pass(1_100);
        assertThat(first).isCompletedWithValue(new FunctionError("the function timed out after 60 s"));

        CompletableFuture<SendOutcome> retry = invoke(0, "batch");
        time.pass(100);
        report(1, started.getFirst(), Result.Kind.RETURNED);
        time.pass(100);

        assertThat(started).hasSize(2);
        assertThat(retry).isNotDone();
    }

    @Test
    void shouldNeverStartTheBatchOfADeposedLeader() {
        AtomicBoolean isLeader = new AtomicBoolean(true);
        CompletableFuture<SendOutcome> obsolete = invoke(0, "obsolete", isLeader::get);
        invoke(0, "current");

        isLeader.set(false);
        connect(1, FUNCTION);
        time.pass(100);

        assertThat(events()).containsExactly("current");
        assertThat(obsolete.getNow(null)).isInstanceOf(Waiting.class);
    }

    @Test
    void shouldRequeueABatchWhoseInstanceDisconnectedDuringTheClaim() {
        FunctionInstances.Instance gone = connect(1, FUNCTION);
        time.pass(100);
        int before = messagesSent;
        CompletableFuture<SendOutcome> outcome = invoke(0, "batch");
        time.runUntil(() -> messagesSent == before + 2, 10);

        members.get(1).instances().removeIdle(FUNCTION, gone);
        time.pass(100);
        serve(2, 1);
        time.pass(100);

        assertThat(outcome).isCompletedWithValue(new Accepted());
        assertThat(started).hasSize(1);
    }

    @Test
    void shouldShareOneInstanceFairlyBetweenLocalAndRemoteGroups() {
        int[] delivered = new int[6];
        IntStream.range(0, delivered.length).forEach(group -> deliver(group, delivered, Integer.MAX_VALUE));
        serve(0, 20);

        time.pass(20_000);

        assertThat(IntStream.of(delivered).min().orElseThrow())
                .isGreaterThan(100)
                .isGreaterThanOrEqualTo(IntStream.of(delivered).max().orElseThrow() - 2);
    }

    @Test
    void shouldAcceptEachBatchOnlyAfterItWasHandledAndKeepTheOrderWhenMessagesAreLost() {
        lossRate = 0.1;
        int[] delivered = new int[9];
        IntStream.range(0, delivered.length).forEach(group -> deliver(group, delivered, 100));
        IntStream.of(0, 1, 1).forEach(member -> serve(member, 10));

        time.runUntil(() -> IntStream.of(delivered).allMatch(count -> count == 100), 2_000_000);

        Set<String> ids = new HashSet<>();
        assertThat(started).allMatch(each -> ids.add(each.requestId())).hasSizeGreaterThan(900);
        for (int group = 0; group < delivered.length; group++) {
            String prefix = group + ":";
            List<Integer> handled = events().stream()
                    .filter(event -> event.startsWith(prefix))
                    .map(event -> Integer.valueOf(event.substring(prefix.length())))
                    .toList();
            assertThat(handled).isSorted();
            assertThat(Set.copyOf(handled)).hasSize(100);
        }
    }

    /** Sends a group's batches as a sink does: one at a time, and each until it is accepted. */
    private void deliver(int group, int[] delivered, int total) {
        invoke(group % MEMBERS.size(), group + ":" + delivered[group]).thenAccept(outcome -> {
            if (!(outcome instanceof Accepted) || ++delivered[group] < total) {
                time.schedule(() -> deliver(group, delivered, total), 1);
            }
        });
    }

    /** Runs an instance that sends its results to any member. */
    private void serve(int member, long handlerMillis) {
        members.get(member).instances().addIdle(FUNCTION, invocation -> {
            started.add(invocation);
            time.schedule(
                    () -> {
                        report(random.nextInt(MEMBERS.size()), invocation, Result.Kind.RETURNED);
                        serve(member, handlerMillis);
                    },
                    handlerMillis);
        });
    }

    private FunctionInstances.Instance connect(int member, String function) {
        FunctionInstances.Instance instance = started::add;
        members.get(member).instances().addIdle(function, instance);
        return instance;
    }

    private void report(int member, Claimed invocation, Result.Kind kind) {
        members.get(member).instances().report(new Result(invocation.requestId(), kind));
    }

    private CompletableFuture<SendOutcome> invoke(int member, String event) {
        return invoke(member, event, () -> true);
    }

    private CompletableFuture<SendOutcome> invoke(int member, String event, BooleanSupplier isWanted) {
        byte[] bytes = event.getBytes(StandardCharsets.UTF_8);
        return members.get(member)
                .queues()
                .invoke(new Invocation(FUNCTION, "arn", bytes, TIMEOUT_MILLIS, isWanted, body -> new Accepted()))
                .toCompletableFuture();
    }

    private List<String> events() {
        return started.stream()
                .map(each -> new String(each.event(), StandardCharsets.UTF_8))
                .toList();
    }

    private FunctionDispatcher startMember(String address) {
        FunctionDispatcher member = new FunctionDispatcher(address, () -> MEMBERS, new Network(), time);
        member.registerHandlers(handlers.computeIfAbsent(address, unused -> new MessageDispatcher()));
        member.start();
        return member;
    }

    private final class Network implements Messenger {
        @Override
        public void handle(Handler handler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<byte[]> send(String address, byte[] request, Duration timeout) {
            messagesSent++;
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            transmit(() -> handlers.get(address)
                    .handle(request)
                    .thenAccept(bytes -> transmit(() -> response.complete(bytes))));
            time.schedule(() -> response.completeExceptionally(new IllegalStateException("lost")), timeout.toMillis());
            return response;
        }

        private void transmit(Runnable arrival) {
            if (random.nextDouble() >= lossRate) {
                time.schedule(arrival, random.nextInt(1, DELAY_MAX_MILLIS + 1));
            }
        }
    }
}
