package dev.tepui.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.cli.failure.CommandException;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {
    private static final Instant NOW = Instant.parse("2026-12-23T14:05:00.900Z");

    @ParameterizedTest
    @CsvSource({
        "10 minutes ago, 2026-12-23T13:55:00Z",
        "1 Day 2 hours AGO, 2026-12-22T12:05:00Z",
        "1h30m ago, 2026-12-23T12:35:00Z",
        "45 sec ago, 2026-12-23T14:04:15Z",
        "2026-12-23T15:00:00.999+01:00, 2026-12-23T14:00:00Z",
        "2026-12-23 14:00:00Z, 2026-12-23T14:00:00Z"
    })
    void shouldRoundARecoveryPointDownToASecond(String text, Instant expected) {
        assertThat(Times.recoveryPoint(text, NOW)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ago",
                "10 minutes",
                "2 months ago",
                "10ms ago",
                "1.5 hours ago",
                "-5 minutes ago",
                "99999999999999999999 days ago",
                "2026-12-23T14:00:00",
                "2026-12-23T14:05:01Z"
            })
    void shouldRejectATimeThatIsAmbiguousOrInTheFuture(String text) {
        assertThatThrownBy(() -> Times.recoveryPoint(text, NOW)).isInstanceOf(CommandException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "15:05, 2026-12-23T14:05:00Z",
        "9:30:15, 2026-12-23T08:30:15Z",
        "23:50, 2026-12-22T22:50:00Z",
        "now, 2026-12-23T14:05:00Z",
        "5m ago, 2026-12-23T14:00:00Z"
    })
    void shouldTakeATimeOfDayAsItsLastLocalOccurrence(String text, Instant expected) {
        assertThat(Times.ofPeriod(text, NOW.atZone(ZoneId.of("Europe/Berlin")))).isEqualTo(expected);
    }
}
