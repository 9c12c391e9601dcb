package dev.tepui.storage.pool.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.task.Timing;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationPaceTest implements Timing {
    private static final long WEEK_MILLIS = Duration.ofDays(7).toMillis();
    private long now;

    @ParameterizedTest
    @CsvSource({"true, 1, 0, 50000", "true, 2, 0, 25000", "true, 1, 57, 1000", "false, 1, 0, 0"})
    void shouldStretchASecondOfWorkOnlyBesideClientsAndWhileThereIsTime(
            boolean hasClients, int passesPerWeek, int hoursPassed, long millis) {
        BackgroundBudget budget = new BackgroundBudget(this, 2);
        Pacer pacer = new VerificationPace(budget, Work.SCRUB, WEEK_MILLIS / passesPerWeek)
                .after(Duration.ofHours(hoursPassed).toMillis());

        for (int step = 0; step < 100; step++) {
            if (hasClients) {
                budget.recordRequest(nowNanos(), 0);
            }
            pacer.pace(10_000);
        }

        assertThat(now).isBetween(millis - 100, millis);
    }

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        now += delayMillis;
        task.run();
    }
}
