package dev.tepui.operator.observe;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.utils.URLUtils;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** Checks the operator's clock against that of the API server, which sets the creation timestamps of resources. */
public final class ClusterTime {
    private static final Logger LOG = Logger.getLogger(ClusterTime.class);
    private static final Duration TOLERANCE = Duration.ofMinutes(1);
    private static final long TIMEOUT_SECONDS = 10;

    private ClusterTime() {}

    /**
     * Returns {@code now}, or the API server's time if that is clearly earlier. Throws if the server is unreachable.
     */
    public static Instant limit(Instant now, KubernetesClient client) {
        HttpClient http = client.getHttpClient();
        HttpRequest request = http.newHttpRequestBuilder()
                .uri(URLUtils.join(client.getMasterUrl().toString(), "version"))
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .build();
        Instant limited = http.sendAsync(request, String.class).join().headers("Date").stream()
                .map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from))
                .filter(server -> server.plus(TOLERANCE).isBefore(now))
                .findFirst()
                .orElse(now);
        if (limited.isBefore(now)) {
            LOG.warnf(
                    "the operator's clock is ahead of the API server's; check NTP operator=%s server=%s", now, limited);
        }
        return limited;
    }
}
