package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.SystemTest;
import java.time.Duration;
import java.util.Map;

/** A requested pass, from the annotation through the operator and the members to the pool's status. */
@SystemTest
class RequestedVerificationTest {
    @ClusterTest
    void shouldVerifyEveryVolumeAndGroup(TestCluster cluster) {
        String request = cluster.uniqueName("verify");

        cluster.patchPool(
                "{\"metadata\":{\"annotations\":{\"tepui.dev/verification-requested-at\":\"" + request + "\"}}}");

        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            Map<String, Object> pass = cluster.pool(TestCluster.POOL).get("status", "integrity", "request");
            assertThat(pass).containsEntry("requestedAt", request).containsEntry("progressPercent", 100);
            assertThat(cluster.reason(TestCluster.POOL, "DataVerified")).isEqualTo("Verified");
        });
    }
}
