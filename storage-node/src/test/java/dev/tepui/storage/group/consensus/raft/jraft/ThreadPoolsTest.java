package dev.tepui.storage.group.consensus.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TransferQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreadPoolsTest {
    private static final int THREADS = 3;

    private final ThreadPoolExecutor pool = ThreadPools.pool("threads-test", THREADS);

    @AfterEach
    void shutDown() {
        pool.shutdown();
    }

    @Test
    void shouldQueueTasksWhenAllThreadsAreBusy() throws Exception {
        CountDownLatch atWork = new CountDownLatch(THREADS);
        CountDownLatch free = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(100);
        for (int i = 0; i < 100; i++) {
            pool.execute(() -> {
                atWork.countDown();
                await(free);
                done.countDown();
            });
        }
        assertThat(atWork.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(done.getCount()).isEqualTo(100);
        free.countDown();
        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(pool.getLargestPoolSize()).isEqualTo(THREADS);
    }

    @Test
    void shouldReuseAnIdleThread() throws Exception {
        TransferQueue<Runnable> tasks = (TransferQueue<Runnable>) pool.getQueue();
        for (int i = 0; i < 10; i++) {
            CompletableFuture.runAsync(() -> {}, pool).get(30, TimeUnit.SECONDS);
            Awaitility.await().pollInterval(Duration.ofMillis(1)).until(tasks::hasWaitingConsumer);
        }
        assertThat(pool.getLargestPoolSize()).isEqualTo(1);
    }

    @Test
    void shouldRejectTasksAfterShutdown() {
        pool.shutdown();
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
