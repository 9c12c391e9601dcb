package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.pool.StandalonePool;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Has a pool of three members compare its replicas. */
final class ReplicaVerification {
    private ReplicaVerification() {}

    /** Requests a pass over the catalogue and the three groups, and checks that no pass has found a difference. */
    static void assertEqualReplicas(StandalonePool pool) {
        ObjectMapper json = new ObjectMapper();
        long now = System.currentTimeMillis();
        Set<Integer> verified = new HashSet<>();
        await("all groups are verified")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    for (int member = 0; member < 3; member++) {
                        pool.admin(member, "POST", "/v1/verify", "{\"sinceMillis\": " + now + "}");
                        json.readTree(pool.status(member))
                                .at("/integrity/comparisons")
                                .valueStream()
                                .filter(comparison ->
                                        comparison.path("verifiedAtMillis").asLong() >= now)
                                .forEach(comparison ->
                                        verified.add(comparison.path("group").asInt()));
                    }
                    return verified.size() == 4;
                });
        assertThat(pool.admin(0, "GET", "/v1/differences", "").body()).isEqualTo("{\"differences\":[]}");
    }
}
