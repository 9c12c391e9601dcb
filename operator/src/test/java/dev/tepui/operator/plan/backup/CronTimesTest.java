package dev.tepui.operator.plan.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pins the behavior that users rely on, in case the cron library is replaced. */
class CronTimesTest {
    private static List<String> times(String schedule, String zone, String after, int count) {
        CronTimes times = CronTimes.of(schedule, zone);
        return Stream.iterate(Instant.parse(after), time -> times.next(time).orElseThrow())
                .skip(1)
                .limit(count)
                .map(Instant::toString)
                .toList();
    }

    @Test
    void shouldKeepTheLocalTimeWhenClocksChange() {
        assertThat(times("0 4 * * *", "Europe/Berlin", "2026-03-27T12:00:00Z", 3))
                .containsExactly("2026-03-28T03:00:00Z", "2026-03-29T02:00:00Z", "2026-03-30T02:00:00Z");
    }

    @Test
    void shouldSkipATimeThatDoesNotExist() {
        assertThat(times("30 2 * * *", "Europe/Berlin", "2026-03-27T12:00:00Z", 2))
                .containsExactly("2026-03-28T01:30:00Z", "2026-03-30T00:30:00Z");
    }

    @Test
    void shouldCountATimeThatOccursTwiceOnce() {
        assertThat(times("30 2 * * *", "Europe/Berlin", "2026-10-24T12:00:00Z", 2))
                .containsExactly("2026-10-25T00:30:00Z", "2026-10-26T01:30:00Z");
    }

    @Test
    void shouldRunHourlyWhenClocksChange() {
        assertThat(times("0 * * * *", "Europe/Berlin", "2026-10-24T23:30:00Z", 3))
                .containsExactly("2026-10-25T00:00:00Z", "2026-10-25T01:00:00Z", "2026-10-25T02:00:00Z");
        assertThat(times("0 * * * *", "Europe/Berlin", "2026-03-28T23:30:00Z", 3))
                .containsExactly("2026-03-29T00:00:00Z", "2026-03-29T01:00:00Z", "2026-03-29T02:00:00Z");
    }

    @Test
    void shouldFindTheLastRunUpToAGivenTime() {
        CronTimes times = CronTimes.of("30 2 * * *", null);
        Instant due = Instant.parse("2026-11-23T02:30:00Z");
        Instant dayBefore = due.minusSeconds(86_400);

        assertThat(times.last(dayBefore, due)).contains(due);
        assertThat(times.last(dayBefore, due.plusSeconds(3600))).contains(due);
        assertThat(times.last(dayBefore, due.minusMillis(1))).isEmpty();
        assertThat(times.last(due, due.plusSeconds(3600))).isEmpty();
    }

    @Test
    void shouldNotCatchUpOnATimeThatOccursTwice() {
        CronTimes times = CronTimes.of("30 2 * * *", "Europe/Berlin");
        Instant first = Instant.parse("2026-10-25T00:30:00Z");
        Instant dayBefore = first.minusSeconds(86_400);

        assertThat(times.last(dayBefore, first.plusSeconds(7200))).contains(first);
        assertThat(times.last(first, first.plusSeconds(7200))).isEmpty();
        assertThat(times.last(first, first.plusSeconds(90_000))).contains(first.plusSeconds(90_000));
    }

    @Test
    void shouldHaveNoRunsOnANonexistentDate() {
        assertThat(CronTimes.of("0 0 30 2 *", null).next(Instant.EPOCH)).isEmpty();
    }

    @Test
    void shouldReportInvalidSchedules() {
        assertThatThrownBy(() -> CronTimes.of("99 2 * * *", null))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("schedule: ");
        assertThatThrownBy(() -> CronTimes.of("30 2 * * *", "Mars/Olympus"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("timeZone: Mars/Olympus is not a known time zone.");
    }
}
