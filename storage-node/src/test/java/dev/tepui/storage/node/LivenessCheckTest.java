package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.group.consensus.DiskHealth;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Tests that a CPU-starved process is not mistaken for a stuck one. */
class LivenessCheckTest {
    private List<String> failures = List.of();
    private DiskHealth disk = DiskHealth.HEALTHY;
    private final LivenessCheck check = new LivenessCheck(() -> failures, () -> disk);

    private boolean isHopeless() {
        return check.restartRequired().toCompletableFuture().isDone();
    }

    private void poll(int times, boolean inTime) {
        for (int i = 0; i < times; i++) {
            check.poll(inTime);
        }
    }

    @Test
    void shouldRequireARestartForAStalledThreadAndReportItsStack() throws Exception {
        CompletableFuture<Thread> holding = new CompletableFuture<>();
        CountDownLatch held = new CountDownLatch(1);
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            check.watch("scheduler", thread);
            check.poll(true);
            // The thread responds to this poll and to no later one.
            thread.submit(() -> {
                holding.complete(Thread.currentThread());
                held.await();
                return null;
            });
            Thread stuck = holding.get();
            await().until(() -> stuck.getState() == Thread.State.WAITING);

            poll(LivenessCheck.STALLED_POLLS, true);
            assertThat(isHopeless()).isFalse();
            check.poll(true);

            assertThat(check.restartRequired().toCompletableFuture().join())
                    .startsWith("thread 'scheduler' is stalled: ")
                    .contains("CountDownLatch.await");
        } finally {
            held.countDown();
            thread.shutdown();
        }
    }

    @Test
    void shouldNotRequireARestartWhileTheProcessIsCpuStarved() throws Exception {
        CompletableFuture<Runnable> waiting = new CompletableFuture<>();
        check.watch("scheduler", waiting::complete);
        poll(100 * LivenessCheck.STALLED_POLLS, false);
        poll(LivenessCheck.STALLED_POLLS - 1, true);

        assertThat(isHopeless()).isFalse();
        // The probe task finally runs, and the thread counts as healthy.
        waiting.get().run();
        check.poll(true);
        poll(LivenessCheck.STALLED_POLLS - 1, true);
        assertThat(isHopeless()).isFalse();
    }

    @Test
    void shouldRequireARestartWhenAReplicaStaysFailed() {
        failures = List.of("group 3 has failed, see the log");
        poll(LivenessCheck.FAILED_POLLS - 1, true);
        failures = List.of();
        check.poll(true);
        failures = List.of("group 3 has failed, see the log");
        poll(LivenessCheck.FAILED_POLLS - 1, true);
        assertThat(isHopeless()).isFalse();

        check.poll(true);

        assertThat(check.restartRequired().toCompletableFuture())
                .isCompletedWithValue("group 3 has failed, see the log");
    }

    @Test
    void shouldNotRequireARestartWhileTheDiskIsStalled() {
        check.watch("scheduler", neverRuns -> {});
        disk = new DiskHealth(DiskHealth.State.STALLED, 3_000);

        poll(100 * LivenessCheck.STALLED_POLLS, true);
        assertThat(isHopeless()).isFalse();

        disk = DiskHealth.HEALTHY;
        poll(LivenessCheck.STALLED_POLLS, true);
        assertThat(isHopeless()).isTrue();
    }
}
