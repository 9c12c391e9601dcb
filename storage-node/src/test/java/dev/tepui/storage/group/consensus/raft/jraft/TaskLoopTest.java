package dev.tepui.storage.group.consensus.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.IntegrationTest;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@IntegrationTest
class TaskLoopTest {
    private final List<String> order = new CopyOnWriteArrayList<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Queue<Runnable> checks = new ConcurrentLinkedQueue<>();

    /** Its watchdog runs only when a test calls it. */
    private final TaskLoop loop = new TaskLoop(checks::add);

    private void record(String name) {
        order.add(name);
        threads.add(Thread.currentThread());
    }

    @Test
    void shouldRunARoundAndItsSyncOnOneThread() throws Exception {
        loop.execute(() -> {
            loop.executeAfterRound(() -> {
                record(loop.isCurrent() ? "sync in the loop" : "sync");
                loop.continueWith(List.of(() -> record("acknowledge"), () -> done.complete(null)));
            });
            loop.execute(() -> record("other group"));
            record("append");
        });

        done.get();

        assertThat(order).containsExactly("append", "other group", "sync", "acknowledge");
        assertThat(threads).hasSize(1);
    }

    @Test
    void shouldEndARoundAlthoughTheLoopStaysBusy() throws Exception {
        loop.execute(() -> {
            keepBusy();
            loop.executeAfterRound(() -> done.complete(null));
        });

        assertThat(done.get()).isNull();
    }

    private void keepBusy() {
        if (!done.isDone()) {
            loop.execute(this::keepBusy);
        }
    }

    @Test
    void shouldContinueWhileATaskThatHasLeftWaits() throws Exception {
        CompletableFuture<Boolean> isInLoop = CompletableFuture.supplyAsync(
                () -> {
                    loop.execute(() -> done.complete(null));
                    loop.leave();
                    done.join();
                    return loop.isCurrent();
                },
                loop);

        assertThat(isInLoop.get()).isFalse();
    }

    @Test
    void shouldReplaceABlockedThreadAndStopWatchingWhenIdle() throws Exception {
        loop.execute(done::join);
        CompletableFuture<Void> behind = CompletableFuture.runAsync(() -> {}, loop);
        assertThat(behind).isNotDone();

        checks.remove().run();
        behind.get();
        done.complete(null);
        checks.remove().run();

        assertThat(checks).isEmpty();
    }

    @Test
    void shouldReachATaskBehindManyThatBlock() throws Exception {
        TaskLoop watched = new TaskLoop();
        for (int group = 0; group < 50; group++) {
            watched.execute(done::join);
        }

        watched.execute(() -> done.complete(null));

        assertThat(done.get()).isNull();
    }
}
