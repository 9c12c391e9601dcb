package dev.tepui.storage.pool.request.admission;

import dev.tepui.storage.task.Pacer;
import java.time.Duration;

/**
 * Paces a verification beside clients. It has days, so it gets less than the floor of the background budget, at which
 * clients notice it. A pass that is still running after a third of the interval gets the whole budget.
 */
public final class VerificationPace {
    /** The CPU time that a pass may use per interval: 2% of a week, which checks about 1.2 TB. */
    private static final double CPU_MILLIS = 0.02 * Duration.ofDays(7).toMillis();

    private final long intervalMillis;
    private final Pacer usual;
    private final Pacer late;

    public VerificationPace(BackgroundBudget budget, Work work, long intervalMillis) {
        this.intervalMillis = intervalMillis;
        usual = budget.pacer(work, CPU_MILLIS / intervalMillis);
        late = budget.pacer(work);
    }

    /** Returns the pacer for a pass that has been running for this long. */
    public Pacer after(long passMillis) {
        return passMillis < intervalMillis / 3 ? usual : late;
    }
}
