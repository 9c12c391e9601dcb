package dev.tepui.e2e.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a member's state from its Prometheus metrics. */
public final class MemberMetrics {
    private static final int ADMIN_PORT = 8020;
    private static final Pattern LEADS =
            Pattern.compile("^tepui_raft_role\\{group=\"([^\"]+)\",role=\"LEADER\",?} 1\\.0$", Pattern.MULTILINE);
    private static final Pattern APPLIED =
            Pattern.compile("^tepui_raft_applied_index\\{group=\"([^\"]+)\",?} (\\S+)$", Pattern.MULTILINE);
    private static final Pattern CLOCK_AHEAD = Pattern.compile("^tepui_clock_ahead_seconds (\\S+)$", Pattern.MULTILINE);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private MemberMetrics() {}

    /** The groups that the member at an endpoint leads; empty if it does not respond. */
    public static Set<String> groupsLedBy(URI member) {
        return LEADS.matcher(text(member))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    /** The applied index of each group on the member at an endpoint; empty if it does not respond. */
    public static Map<String, Long> appliedIndexes(URI member) {
        return APPLIED.matcher(text(member)).results().collect(Collectors.toMap(found -> found.group(1), found ->
                (long) Double.parseDouble(found.group(2))));
    }

    /** How far the clock of the member at an endpoint is ahead of the majority; empty if it does not report this. */
    static Optional<Duration> clockAhead(URI member) {
        return CLOCK_AHEAD
                .matcher(text(member))
                .results()
                .map(found -> Duration.ofMillis(Math.round(1_000 * Double.parseDouble(found.group(1)))))
                .findFirst();
    }

    /** Returns an empty string if the member does not respond. */
    private static String text(URI member) {
        URI metrics = URI.create("http://" + member.getHost() + ":" + ADMIN_PORT + "/metrics");
        HttpRequest request =
                HttpRequest.newBuilder(metrics).timeout(Duration.ofSeconds(5)).build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException down) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException("interrupted", e));
        }
    }
}
