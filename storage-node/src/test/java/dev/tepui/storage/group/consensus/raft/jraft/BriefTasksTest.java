package dev.tepui.storage.group.consensus.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class BriefTasksTest {
    private long nanos;
    private int tasksInLoop;
    private final BriefTasks tasks = new BriefTasks(
            task -> {
                tasksInLoop++;
                task.run();
            },
            Runnable::run,
            () -> nanos);

    /** Returns how many of the tasks have run in the loop. */
    private int run(Executor series, int count, long taskMicros, long pauseMicros) {
        tasksInLoop = 0;
        for (int task = 0; task < count; task++) {
            series.execute(() -> nanos += 1_000 * taskMicros);
            nanos += 1_000 * pauseMicros;
        }
        return tasksInLoop;
    }

    @Test
    void shouldKeepOnlyASlowSeriesOutOfTheLoopUntilItIsBriefAgain() {
        Executor series = tasks.newSeries();

        assertThat(run(series, 100, 4_000, 50_000)).isOne();
        assertThat(run(tasks.newSeries(), 100, 50, 1_000)).isEqualTo(100);
        assertThat(run(series, 100, 50, 1_000)).isBetween(90, 99);
    }

    @Test
    void shouldLeaveMostOfTheLoopsTimeToReplication() {
        assertThat(run(tasks.newSeries(), 10_000, 100, 0)).isBetween(2_400, 2_600);
    }

    @Test
    void shouldKeepAllSeriesOutOfTheLoopAfterOneHasBlockedIt() {
        run(tasks.newSeries(), 1, 15_000, 0);

        assertThat(run(tasks.newSeries(), 20, 50, 1_000)).isZero();
    }
}
