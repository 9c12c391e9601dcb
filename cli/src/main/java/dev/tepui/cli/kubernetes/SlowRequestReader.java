package dev.tepui.cli.kubernetes;

import dev.tepui.cli.failure.FailureText;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.SlowRequest;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Reads slow requests from the logs of members, which needs neither a running member nor the pool's admin token. */
public final class SlowRequestReader {
    private static final int RECORDS_PER_MEMBER = 2_000;

    private SlowRequestReader() {}

    /** Returns the latest records in the order of their times. {@code problems} receives the unreadable logs. */
    public static List<SlowRequest> read(
            Cluster cluster, List<Pod> members, Duration period, Consumer<String> problems) {
        List<SlowRequest> all = new ArrayList<>();
        for (Pod member : members) {
            try {
                all.addAll(read(cluster, Names.of(member), period));
            } catch (IOException | UncheckedIOException | KubernetesClientException e) {
                problems.accept("Cannot read the log of " + Names.of(member) + ": " + FailureText.of(e));
            }
        }
        all.sort(Comparator.comparing(request -> Instant.parse(request.time())));
        return all;
    }

    private static Deque<SlowRequest> read(Cluster cluster, String member, Duration period) throws IOException {
        Deque<SlowRequest> latest = new ArrayDeque<>();
        try (BufferedReader log = new BufferedReader(cluster.client()
                .pods()
                .inNamespace(cluster.namespace())
                .withName(member)
                .inContainer(Names.MEMBER_CONTAINER)
                .sinceSeconds(Math.clamp(period.toSeconds(), 1, Integer.MAX_VALUE))
                .withReadyWaitTimeout(0)
                .getLogReader())) {
            log.lines()
                    .flatMap(line -> SlowRequest.parse(member, line).stream())
                    .forEach(request -> {
                        latest.add(request);
                        if (latest.size() > RECORDS_PER_MEMBER) {
                            latest.removeFirst();
                        }
                    });
        }
        return latest;
    }
}
