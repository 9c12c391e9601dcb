package dev.tepui.storage.group.consensus.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.DisruptorBuilder;
import com.alipay.sofa.jraft.util.LogExceptionHandler;
import com.lmax.disruptor.EventFactory;
import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.dsl.Disruptor;
import dev.tepui.storage.group.consensus.raft.Pool;
import dev.tepui.testing.IntegrationTest;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@IntegrationTest
class SharedDisruptorTest {
    private static final int PRODUCERS = 4;
    private static final int EVENTS = 5_000;

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final Disruptor<int[]> queue = DisruptorBuilder.<int[]>newInstance()
            .setEventFactory(() -> new int[2])
            .setRingBufferSize(16)
            .build();

    private RingBuffer<int[]> start(EventHandler<int[]> handler) {
        ((SharedDisruptor<int[]>) queue).handleEventsWith(handler);
        queue.setDefaultExceptionHandler(new LogExceptionHandler<>("test", (event, failure) -> failures.add(failure)));
        return queue.start();
    }

    private static void publish(RingBuffer<int[]> ring, int producer, int number) {
        ring.publishEvent((event, sequence) -> {
            event[0] = producer;
            event[1] = number;
        });
    }

    /** JRaft's handlers act only at the end of a batch, so an event without one would never be processed. */
    @Test
    void shouldHandleEveryEventOnceInOrderAndEndEachBatch() throws InterruptedException {
        int[] handled = new int[PRODUCERS];
        AtomicInteger flushed = new AtomicInteger();
        RingBuffer<int[]> ring = start((event, sequence, endsBatch) -> {
            assertThat(event[1]).isEqualTo(handled[event[0]]++);
            if (endsBatch) {
                flushed.set(IntStream.of(handled).sum());
            }
        });

        List<Thread> producers = IntStream.range(0, PRODUCERS)
                .mapToObj(producer -> Thread.ofPlatform()
                        .start(() -> IntStream.range(0, EVENTS).forEach(number -> publish(ring, producer, number))))
                .toList();
        for (Thread producer : producers) {
            producer.join();
        }
        queue.shutdown();

        assertThat(failures).isEmpty();
        assertThat(flushed).hasValue(PRODUCERS * EVENTS);
    }

    @Test
    void shouldReportAFailureAndContinue() {
        List<Integer> handled = new CopyOnWriteArrayList<>();
        RingBuffer<int[]> ring = start((event, sequence, endsBatch) -> {
            if (event[1] == 0) {
                throw new IllegalStateException("provoked by a test");
            }
            handled.add(event[1]);
        });

        publish(ring, 0, 0);
        publish(ring, 0, 1);
        queue.shutdown();

        assertThat(failures).extracting(Throwable::getMessage).containsExactly("provoked by a test");
        assertThat(handled).containsExactly(1);
    }

    @Test
    void shouldEndABatchAtItsLimitAndScheduleTheRest() {
        List<String> calls = new ArrayList<>();
        RingBuffer<int[]> ring =
                start((event, sequence, endsBatch) -> calls.add(event[1] + (endsBatch ? " ends" : "")));
        SharedDisruptor<int[]> shared = (SharedDisruptor<int[]>) queue;
        shared.scheduleWith(() -> calls.add("schedule"));
        IntStream.range(0, 3).forEach(number -> publish(ring, 0, number));

        shared.drain(2);
        assertThat(shared.peek(5, event -> calls.add("peek " + event[1]))).isOne();
        shared.drain(1);

        assertThat(calls).containsExactly("schedule", "0", "1 ends", "schedule", "peek 2", "2 ends");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NodeImpl$LogEntryAndClosureFactory", "FSMCallerImpl$ApplyTaskFactory"})
    void shouldProposeAndApplyInTheLoop(String factory) throws Exception {
        Constructor<?> events =
                Class.forName("com.alipay.sofa.jraft.core." + factory).getDeclaredConstructor();
        events.setAccessible(true);

        // Other tests of this process can keep the loop busy.
        await().atMost(Pool.PATIENCE).until(() -> runsInTheLoop((EventFactory<?>) events.newInstance()));
    }

    private static <T> boolean runsInTheLoop(EventFactory<T> events) {
        CompletableFuture<Boolean> isInLoop = new CompletableFuture<>();
        SharedDisruptor<T> shared = (SharedDisruptor<T>) SharedDisruptor.create(events, 2);
        shared.handleEventsWith((event, sequence, endsBatch) -> isInLoop.complete(RaftThreads.STEPS.isCurrent()));
        shared.start().publishEvent((event, sequence) -> {});
        return isInLoop.join();
    }
}
