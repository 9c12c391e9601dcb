package dev.tepui.storage.group.consensus.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerialExecutorsTest {
    private static final int TASKS = 2_000;

    private final SerialExecutors lanes = new SerialExecutors();

    /** The list is unsynchronized, so tasks must not overlap, and each must see the effects of the previous one. */
    @Test
    void shouldRunTheTasksOfALaneSequentially() throws Exception {
        Executor lane = lanes.next();
        List<Integer> done = new ArrayList<>();
        CountDownLatch left = new CountDownLatch(3 * TASKS);
        List<Thread> senders = IntStream.range(0, 3)
                .mapToObj(sender -> Thread.ofPlatform().start(() -> {
                    for (int i = 0; i < TASKS; i++) {
                        int number = sender * TASKS + i;
                        lane.execute(() -> {
                            done.add(number);
                            left.countDown();
                        });
                    }
                }))
                .toList();
        for (Thread sender : senders) {
            sender.join();
        }
        assertThat(left.await(30, TimeUnit.SECONDS)).isTrue();
        for (int sender = 0; sender < 3; sender++) {
            int first = sender * TASKS;
            assertThat(done.stream().filter(number -> number >= first && number < first + TASKS))
                    .isSorted()
                    .hasSize(TASKS);
        }
    }

    /** JRaft's own executor misses some of these tasks, each of which then waits a second. */
    @Test
    void shouldNotMissATaskWhenALaneHasJustBecomeEmpty() throws Exception {
        Executor lane = lanes.next();
        for (int i = 0; i < 10 * TASKS; i++) {
            CompletableFuture.runAsync(() -> {}, lane).get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void shouldKeepLanesIndependentAndContinueAfterAFailure() throws Exception {
        // With the default handler, Awaitility would fail any other test that is waiting at the time.
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        Executor blocked = lanes.next();
        CountDownLatch free = new CountDownLatch(1);
        CompletableFuture<Void> first = CompletableFuture.runAsync(
                () -> {
                    try {
                        free.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                blocked);
        CompletableFuture.runAsync(() -> {}, lanes.next()).get(30, TimeUnit.SECONDS);
        assertThat(first).isNotDone();
        blocked.execute(() -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
                thread.setUncaughtExceptionHandler(null);
                reported.complete(failure);
            });
            throw new IllegalStateException("provoked by a test");
        });
        free.countDown();
        CompletableFuture.runAsync(() -> {}, blocked).get(30, TimeUnit.SECONDS);
        assertThat(reported.get(30, TimeUnit.SECONDS)).hasMessage("provoked by a test");
    }
}
