package dev.tepui.storage.model.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonScheduleTest {
    private static final List<String> VOTERS = List.of("a", "b", "c");
    private static final long DAY = 86_400_000;
    private static final long LAST = 100 * DAY;
    private static final ComparisonSchedule SIX_DAYS = new ComparisonSchedule(6 * DAY, 0);
    private static final ComparisonState VERIFIED = ended(ComparisonState.Result.EQUAL);
    private static final ComparisonState HALF_DONE =
            VERIFIED.withNewPass(LAST + 3 * DAY, VOTERS).withProgress(0.5);

    @Test
    void shouldBeginAfterHalfTheIntervalAndSpreadThePassOverAThird() {
        assertDueFrom(VERIFIED, LAST + 3 * DAY);
        assertDueFrom(HALF_DONE, LAST + 4 * DAY);
    }

    @Test
    void shouldCheckARepairSoonButNotRepeatAPassWithoutAMajority() {
        assertDueFrom(ended(ComparisonState.Result.DIVERGED), LAST + 30_000);
        assertDueFrom(ended(ComparisonState.Result.NO_MAJORITY), LAST + 3 * DAY);
    }

    @Test
    void shouldStartAgainAndCatchUpWhenAVoterHasBeenReplaced() {
        long now = LAST + 4 * DAY;

        ComparisonState restarted = SIX_DAYS.resume(HALF_DONE, List.of("a", "b", "c:2"), now);

        assertThat(SIX_DAYS.resume(HALF_DONE, VOTERS, now)).isEqualTo(HALF_DONE);
        assertThat(restarted.pass().startedMillis()).isEqualTo(now);
        assertDueFrom(restarted.withProgress(0.5), now);
    }

    @Test
    void shouldRunOnePassWithoutPausesForARequest() {
        long now = LAST + 3 * DAY + 1;
        ComparisonSchedule requested = new ComparisonSchedule(6 * DAY, now);

        ComparisonState restarted = requested.resume(HALF_DONE, VOTERS, now).withProgress(0.9);

        assertThat(requested.isDue(restarted, now)).isTrue();
        assertThat(requested.resume(restarted, VOTERS, now + 1)).isEqualTo(restarted);
        assertThat(requested.isDue(restarted.afterPass(), now)).isFalse();
    }

    @Test
    void shouldNotWaitForClocksThatWereSetBack() {
        assertThat(SIX_DAYS.isDue(VERIFIED, LAST - DAY)).isTrue();
    }

    private static ComparisonState ended(ComparisonState.Result result) {
        return new ComparisonState(LAST, LAST, result, List.of(), null);
    }

    private static void assertDueFrom(ComparisonState state, long millis) {
        assertThat(SIX_DAYS.isDue(state, millis - 1)).isFalse();
        assertThat(SIX_DAYS.isDue(state, millis)).isTrue();
    }
}
