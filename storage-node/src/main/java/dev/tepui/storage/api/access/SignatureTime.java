package dev.tepui.storage.api.access;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Checks the signing time of a request, because an old request may be a replay. */
final class SignatureTime {
    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int CHARACTERS = 16;

    /** The maximum clock skew of clients. */
    private static final Duration SKEW_MAX = Duration.ofMinutes(15);

    private SignatureTime() {}

    static void check(String time, long nowMillis) {
        long signedMillis = parse(time);
        if (signedMillis < nowMillis - SKEW_MAX.toMillis()) {
            throw SignatureAuthentication.invalid("Signature expired: " + time + " is now earlier than "
                    + format(nowMillis - SKEW_MAX.toMillis()) + " (" + format(nowMillis) + " - 15 min.)");
        }
        if (signedMillis > nowMillis + SKEW_MAX.toMillis()) {
            throw SignatureAuthentication.invalid("Signature not yet current: " + time + " is still later than "
                    + format(nowMillis + SKEW_MAX.toMillis()) + " (" + format(nowMillis) + " + 15 min.)");
        }
    }

    /** Parses manually, because a formatter would take as long as computing the signature. */
    private static long parse(String time) {
        if (time.length() == CHARACTERS && time.charAt(8) == 'T' && time.charAt(15) == 'Z') {
            try {
                return LocalDateTime.of(
                                number(time, 0, 4),
                                number(time, 4, 6),
                                number(time, 6, 8),
                                number(time, 9, 11),
                                number(time, 11, 13),
                                number(time, 13, 15))
                        .toInstant(ZoneOffset.UTC)
                        .toEpochMilli();
            } catch (DateTimeException | NumberFormatException noDate) {
                throw unreadable(time);
            }
        }
        throw unreadable(time);
    }

    private static int number(String text, int begin, int end) {
        for (int i = begin; i < end; i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                throw new NumberFormatException();
            }
        }
        return Integer.parseInt(text, begin, end, 10);
    }

    private static RuntimeException unreadable(String time) {
        return SignatureAuthentication.incomplete("Date must be in ISO-8601 'basic format'. Got '" + time
                + "'. See http://en.wikipedia.org/wiki/ISO_8601");
    }

    private static String format(long millis) {
        return FORMAT.format(Instant.ofEpochMilli(millis));
    }
}
