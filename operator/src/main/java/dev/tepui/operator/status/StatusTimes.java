package dev.tepui.operator.status;

import java.time.Instant;

/** Formats times for status fields. */
final class StatusTimes {
    private StatusTimes() {}

    /** RFC 3339, to the second; null for null. */
    static String text(Double secondsOrNull) {
        return secondsOrNull == null
                ? null
                : Instant.ofEpochSecond(secondsOrNull.longValue()).toString();
    }

    /** Works like {@link #text}. */
    static String ofMillis(Long millisOrNull) {
        return millisOrNull == null ? null : text(millisOrNull / 1000.0);
    }

    /** Parses the time of something that may never have happened; null is earlier than any time. */
    static Instant parse(String textOrNull) {
        return textOrNull == null ? Instant.MIN : Instant.parse(textOrNull);
    }
}
