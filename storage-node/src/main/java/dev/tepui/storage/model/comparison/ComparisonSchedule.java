package dev.tepui.storage.model.comparison;

import java.util.List;

/**
 * Decides when a group's replicas are compared. A pass begins half an interval after the previous one began, and is
 * spread over a third of the interval. The rest is a reserve. A pass does not pause if it was requested, or while a
 * replica has diverged.
 *
 * @param intervalMillis the age that the last verification should never exceed
 * @param requestedMillis an administrator wants a pass that began at this time or later; 0 if there is no request
 */
public record ComparisonSchedule(long intervalMillis, long requestedMillis) {
    /** Gives a diverged replica the time to leave its group before the next pass. */
    private static final long RECHECK_MILLIS = 30_000;

    /** Whether the next ranges should be compared now. */
    public boolean isDue(ComparisonState state, long nowMillis) {
        ComparisonState.Pass pass = state.pass();
        long ageMillis = nowMillis - state.comparedMillis();
        // A negative age means that the clocks were set back.
        if (state.comparedMillis() < requestedMillis || ageMillis < 0) {
            return true;
        }
        if (state.result() == ComparisonState.Result.DIVERGED) {
            return ageMillis >= Math.min(RECHECK_MILLIS, intervalMillis / 2);
        }
        if (pass == null) {
            return ageMillis >= intervalMillis / 2;
        }
        // A pass that began late or had to start again catches up.
        long plannedMillis = state.comparedMillis() == 0
                ? pass.startedMillis()
                : Math.min(pass.startedMillis(), state.comparedMillis() + intervalMillis / 2);
        return Math.abs(nowMillis - plannedMillis) >= pass.progress() * intervalMillis / 3;
    }

    /** Returns the state with the pass to work on: the one in progress if it is still valid, or else a new one. */
    public ComparisonState resume(ComparisonState state, List<String> voters, long nowMillis) {
        ComparisonState.Pass pass = state.pass();
        // A request must not delay a repair. Its pass follows afterwards.
        boolean isValid = pass != null
                && pass.voters().equals(voters)
                && (pass.startedMillis() >= requestedMillis
                        || !pass.dissenters().isEmpty());
        return isValid ? state : state.withNewPass(nowMillis, voters);
    }
}
