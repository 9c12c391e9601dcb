package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RaftThreadsTest {
    private final List<String> order = new CopyOnWriteArrayList<>();

    private Runnable recording(String name, CompletableFuture<Thread> ranOn) {
        return () -> {
            order.add(name);
            ranOn.complete(Thread.currentThread());
        };
    }

    @Test
    void shouldRunTheFollowUpsOfAStepOnItsThreadWithTheBriefOnesFirst() throws Exception {
        CompletableFuture<Thread> step = new CompletableFuture<>();
        CompletableFuture<Thread> sync = new CompletableFuture<>();
        CompletableFuture<Thread> send = new CompletableFuture<>();

        RaftThreads.execute(() -> RaftThreads.runStep(() -> {
            RaftThreads.execute(recording("sync", sync));
            RaftThreads.tryFollowUp(recording("send", send));
            recording("step", step).run();
        }));

        assertThat(sync.get()).isSameAs(step.get()).isSameAs(send.get());
        assertThat(order).containsExactly("step", "send", "sync");
    }

    @Test
    void shouldNotMakeOneBlockingTaskWaitForAnother() throws Exception {
        CompletableFuture<Void> second = new CompletableFuture<>();
        CompletableFuture<Void> first = new CompletableFuture<>();

        RaftThreads.execute(() -> RaftThreads.runStep(() -> {
            RaftThreads.execute(() -> first.complete(second.join()));
            RaftThreads.execute(() -> second.complete(null));
        }));

        assertThat(first.get()).isNull();
    }

    @Test
    void shouldLetAStepWaitForFollowUpsThatItHasReleased() throws Exception {
        CompletableFuture<Thread> followUp = new CompletableFuture<>();
        CompletableFuture<Boolean> ranElsewhere = new CompletableFuture<>();

        RaftThreads.execute(() -> RaftThreads.runStep(() -> {
            RaftThreads.execute(recording("follow-up", followUp));
            RaftThreads.releaseFollowUps();
            ranElsewhere.complete(!followUp.join().equals(Thread.currentThread()));
        }));

        assertThat(ranElsewhere.get()).isTrue();
    }

    @Test
    void shouldDeferNothingOutsideAStep() throws Exception {
        assertThat(CompletableFuture.supplyAsync(() -> RaftThreads.tryFollowUp(() -> {}), RaftThreads::execute)
                        .get())
                .isFalse();
    }

    /** Simulates a container at its thread limit. */
    @Test
    void shouldRetryWhenNoThreadCanBeCreated() throws Exception {
        AtomicInteger rejections = new AtomicInteger(2);
        Executor limited = task -> {
            if (rejections.getAndDecrement() > 0) {
                throw new OutOfMemoryError("unable to create native thread (provoked by a test)");
            }
            Thread.ofPlatform().start(task);
        };

        CompletableFuture.runAsync(() -> {}, task -> RaftThreads.startOn(limited, task))
                .get();

        assertThat(rejections).hasValue(-1);
    }
}
