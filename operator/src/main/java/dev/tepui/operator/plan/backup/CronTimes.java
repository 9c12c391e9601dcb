package dev.tepui.operator.plan.backup;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Computes the run times of a cron schedule. At daylight saving time changes, a nonexistent time is skipped, and a time
 * that occurs twice counts once if the schedule specifies its hour.
 */
public final class CronTimes {
    /** More than the largest backward clock change. */
    private static final Duration LONGEST_CHANGE = Duration.ofHours(3);

    private final ExecutionTime times;
    private final ZoneId zone;

    private CronTimes(ExecutionTime times, ZoneId zone) {
        this.times = times;
        this.zone = zone;
    }

    /**
     * @param schedule the five cron fields
     * @param timeZoneOrNull null for UTC
     * @throws IllegalArgumentException if either cannot be parsed; the message is for the user
     */
    public static CronTimes of(String schedule, String timeZoneOrNull) {
        ZoneId zone;
        try {
            zone = timeZoneOrNull == null ? ZoneId.of("UTC") : ZoneId.of(timeZoneOrNull);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("timeZone: " + timeZoneOrNull + " is not a known time zone.", e);
        }
        try {
            CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
            return new CronTimes(ExecutionTime.forCron(parser.parse(schedule)), zone);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("schedule: " + e.getMessage(), e);
        }
    }

    /** The first run time after {@code after}; empty if there is none, for example for 30 February. */
    public Optional<Instant> next(Instant after) {
        return times.nextExecution(after.atZone(zone)).map(ZonedDateTime::toInstant);
    }

    /** The last run time up to and including {@code until}; empty if there is none after {@code after}. */
    public Optional<Instant> last(Instant after, Instant until) {
        Instant second = until.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        Optional<Instant> latest = times.lastExecution(second.atZone(zone))
                .map(ZonedDateTime::toInstant)
                .filter(after::isBefore);
        if (latest.isEmpty()) {
            return latest;
        }
        // When clocks go back, this may be the second occurrence of an hour, which does not count.
        Instant earlier = latest.get().minus(LONGEST_CHANGE);
        Optional<Instant> last = Optional.empty();
        Optional<Instant> time = next(after.isAfter(earlier) ? after : earlier);
        while (time.isPresent() && !time.get().isAfter(until)) {
            last = time;
            time = next(time.get());
        }
        return last;
    }
}
