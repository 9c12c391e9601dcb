package dev.tepui.cli.manifest;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the times and durations of the command line. */
public final class Times {
    private static final Pattern PART =
            Pattern.compile("\\G\\s*(\\d{1,6})\\s*(seconds?|secs?|s|minutes?|mins?|m|hours?|h|days?|d)(?![a-z])");
    private static final Pattern TIME_OF_DAY = Pattern.compile("([01]?\\d|2[0-3]):([0-5]\\d)(?::([0-5]\\d))?");
    private static final String AGO = " ago";
    private static final int DURATION_MAX_CHARS = 64;

    private Times() {}

    /** Parses a duration such as {@code 90s}, {@code 1h30m} or {@code 10 minutes}; empty if it is invalid. */
    public static Optional<Duration> duration(String text) {
        String rest = text.strip().toLowerCase(Locale.ROOT);
        Matcher part = PART.matcher(rest);
        Duration sum = Duration.ZERO;
        int end = 0;
        while (end < DURATION_MAX_CHARS && part.find()) {
            sum = sum.plus(Long.parseLong(part.group(1)), unit(part.group(2)));
            end = part.end();
        }
        return end > 0 && end == rest.length() ? Optional.of(sum) : Optional.empty();
    }

    /**
     * Parses a past time, and rounds it down to a second, so that a restore includes no later write. A time without a
     * zone is rejected, because a wrong guess would restore the wrong items.
     */
    public static Instant recoveryPoint(String text, Instant now) {
        String time = text.strip();
        Optional<Instant> parsed = time.toLowerCase(Locale.ROOT).endsWith(AGO)
                ? duration(time.substring(0, time.length() - AGO.length())).map(now::minus)
                : absolute(time);
        Instant point = parsed.orElseThrow(() -> new CommandException(
                ExitCode.USAGE,
                "Invalid time '" + text + "'. Use a form such as '10 minutes ago', or RFC 3339 with a time zone,"
                        + " such as 2026-12-23T14:05:00Z."));
        if (point.isAfter(now)) {
            throw new CommandException(ExitCode.USAGE, "The time " + point + " is in the future.");
        }
        return point.truncatedTo(ChronoUnit.SECONDS);
    }

    private static Optional<Instant> absolute(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text.replaceFirst(" ", "T")).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static ChronoUnit unit(String name) {
        return switch (name.charAt(0)) {
            case 's' -> ChronoUnit.SECONDS;
            case 'm' -> ChronoUnit.MINUTES;
            case 'h' -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
    }

    /**
     * Parses the start or end of a period. It can also be a time of day, which stands for its last occurrence in the
     * local time zone. The command must show what it has understood before it changes anything.
     */
    public static Instant ofPeriod(String text, ZonedDateTime now) {
        Matcher clock = TIME_OF_DAY.matcher(text.strip());
        if (!clock.matches()) {
            return text.strip().equalsIgnoreCase("now")
                    ? now.toInstant().truncatedTo(ChronoUnit.SECONDS)
                    : recoveryPoint(text, now.toInstant());
        }
        LocalTime time = LocalTime.of(
                Integer.parseInt(clock.group(1)),
                Integer.parseInt(clock.group(2)),
                clock.group(3) == null ? 0 : Integer.parseInt(clock.group(3)));
        ZonedDateTime today = now.with(time);
        return (today.isAfter(now) ? now.minusDays(1).with(time) : today).toInstant();
    }
}
