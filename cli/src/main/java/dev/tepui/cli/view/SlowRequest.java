package dev.tepui.cli.view;

import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A record of a member's slow-request log.
 *
 * @param time in UTC
 * @param facts as docs/failures.md describes them
 */
public record SlowRequest(String time, String member, Map<String, String> facts) {
    /** The text and the JSON format of the log. */
    private static final Pattern LINE = Pattern.compile(
            "(?:\\{\"time\":\")?(\\d{4}-[-\\d:.+TZ]+)(?: INFO +|\",\"level\":\"INFO\",\"logger\":\"[\\w.]+)"
                    + "SlowRequestLog(?: |\",\"message\":\")slow request ([^\"]+ omitted=\\d+)");

    private static final Pattern FACT = Pattern.compile("(\\w+)=(\\S+)");

    /** Empty for any other line of the log. */
    public static Optional<SlowRequest> parse(String member, String line) {
        Matcher found = LINE.matcher(line);
        if (!found.lookingAt()) {
            return Optional.empty();
        }
        Map<String, String> facts = new LinkedHashMap<>();
        FACT.matcher(found.group(2)).results().forEach(fact -> facts.put(fact.group(1), fact.group(2)));
        return Optional.of(
                new SlowRequest(OffsetDateTime.parse(found.group(1)).toInstant().toString(), member, facts));
    }

    String text(String fact) {
        return facts.getOrDefault(fact, "-");
    }

    long number(String fact) {
        return Long.parseLong(facts.getOrDefault(fact, "0"));
    }

    long totalMillis() {
        return number("totalMillis");
    }

    boolean hasElection() {
        return text("election").equals("true");
    }

    long pauseMillis() {
        return Math.max(number("pauseMillis"), number("pauseRemoteMillis"));
    }

    /** The member on which the request has spent most of its longest phase. */
    String place() {
        String phase = text("phase");
        return number(phase + "RemoteMillis") > number(phase + "Millis")
                ? text("forwardedTo").replaceFirst("^([a-z][^.:]*).*", "$1")
                : member;
    }
}
