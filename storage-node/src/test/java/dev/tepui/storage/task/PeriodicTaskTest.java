package dev.tepui.storage.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;

    private final VirtualTime time = new VirtualTime();
    private Supplier<CompletionStage<Void>> work = PeriodicTaskTest::succeed;
    private final PeriodicTask task = new PeriodicTask("test", MINUTE, time, () -> work.get());

    private static CompletionStage<Void> succeed() {
        return CompletableFuture.completedFuture(null);
    }

    private static CompletionStage<Void> loseQuorum() {
        return CompletableFuture.failedFuture(new Groups.UnavailableException("no quorum"));
    }

    private TaskMonitor.Health healthAfter(long millis) {
        time.pass(millis);
        return time.health("test");
    }

    @Test
    void shouldStayHealthyWithNothingToDo() {
        task.start();

        assertThat(healthAfter(HOUR).successAgeMillis()).isLessThanOrEqualTo(MINUTE);
    }

    @Test
    void shouldRunOnceMoreWhenWokenButNeverConcurrently() {
        List<CompletableFuture<Void>> runs = new ArrayList<>();
        work = () -> {
            runs.add(new CompletableFuture<>());
            return runs.getLast();
        };
        task.wake();
        task.start();
        time.pass(1);
        assertThat(runs).isEmpty();

        task.wake();
        time.pass(1);
        task.wake();
        task.wake();
        time.pass(2 * MINUTE);
        assertThat(runs).hasSize(1);

        runs.getLast().complete(null);
        time.pass(1);
        runs.getLast().complete(null);
        time.pass(MINUTE - 1);
        assertThat(runs).hasSize(2);
    }

    @Test
    void shouldStallWhileItKeepsFailingAndRecoverWithTheNextSuccess() {
        work = PeriodicTaskTest::loseQuorum;
        task.start();

        assertThat(healthAfter(10 * MINUTE).isStalled()).isFalse();
        assertThat(healthAfter(2 * MINUTE)).isEqualTo(new TaskMonitor.Health("test", 12 * MINUTE, 11 * MINUTE, 12, 0));
        work = PeriodicTaskTest::succeed;
        assertThat(healthAfter(MINUTE).isStalled()).isFalse();
    }

    @Test
    void shouldKeepRunningAfterAnErrorAndCountItAsUnexpected() {
        work = () -> {
            throw new NoClassDefFoundError("provoked by a test");
        };
        task.start();

        assertThat(healthAfter(3 * MINUTE).unexpectedFailures()).isEqualTo(3);
    }

    @Test
    void shouldStallWhenARunHangs() {
        work = CompletableFuture::new;
        task.start();

        assertThat(healthAfter(12 * MINUTE).isStalled()).isTrue();
    }

    @Test
    void shouldGiveALongRunADay() {
        work = CompletableFuture::new;
        task.withLongRuns().start();

        assertThat(healthAfter(24 * HOUR).isStalled()).isFalse();
        assertThat(healthAfter(HOUR).isStalled()).isTrue();
    }

    @Test
    void shouldNotGiveALongRunningTaskADayWhenItKeepsFailing() {
        work = PeriodicTaskTest::loseQuorum;
        task.withLongRuns().start();

        assertThat(healthAfter(12 * MINUTE).isStalled()).isTrue();
    }

    @Test
    void shouldStallWhenOneSubtaskHangsWhileOthersSucceed() {
        work = () -> {
            task.fork("group=0", PeriodicTaskTest::succeed);
            task.fork("group=1", CompletableFuture::new);
            return succeed();
        };
        task.start();

        assertThat(healthAfter(13 * MINUTE).isStalled()).isTrue();
        assertThat(task.monitor().runningSubtasks()).isOne();
    }

    @Test
    void shouldStallWhileASubtaskKeepsFailingAndRecoverWhenItsGroupIsLedElsewhere() {
        work = () -> {
            task.fork("group=0", PeriodicTaskTest::loseQuorum);
            task.fork("group=1", PeriodicTaskTest::succeed);
            return succeed();
        };
        task.start();

        assertThat(healthAfter(13 * MINUTE).isStalled()).isTrue();
        work = PeriodicTaskTest::succeed;
        assertThat(healthAfter(4 * MINUTE).isStalled()).isFalse();
    }

    @Test
    void shouldStallWhileABlockingSubtaskKeepsFailing() {
        List<RuntimeException> handled = new ArrayList<>();
        Runnable failing = () -> {
            throw new Groups.UnavailableException("no quorum");
        };
        work = () -> {
            task.monitor().run("step=retention", failing, handled::add);
            return succeed();
        };
        task.start();

        assertThat(healthAfter(13 * MINUTE).isStalled()).isTrue();
        assertThat(handled).hasSize(13);
    }

    @Test
    void shouldWaitLongerAfterAFailure() {
        work = PeriodicTaskTest::loseQuorum;
        task.withRetryDelay(5 * MINUTE).startNow();

        assertThat(healthAfter(9 * MINUTE).expectedFailures()).isEqualTo(2);
    }

    @Test
    void shouldNotReportFailuresThatShutdownCauses() {
        CompletableFuture<Void> run = new CompletableFuture<>();
        work = () -> run;
        task.startNow();

        task.close();
        run.completeExceptionally(new IllegalStateException("the node stops"));

        assertThat(healthAfter(2 * MINUTE).unexpectedFailures()).isZero();
    }
}
