package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.SystemTest;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restarts members that warm up their request paths, as they do in a pod. */
@SystemTest
@IntegrationTest
class WarmUpProcessTest {
    @Test
    @Timeout(300)
    void shouldWarmUpWithoutATraceAndStartEvenWithoutQuorum(@TempDir Path root) throws Exception {
        try (PoolOfProcesses pool = new PoolOfProcesses(root, List.of("a", "b", "c"))
                .withInZone("a", Map.of("TEPUI_WARM_UP_SECONDS", "2"))) {
            pool.form();
            NodeProcess preferred = pool.nodes.getFirst();
            pool.awaitReady(preferred);
            assertThat(preferred.log()).as("the log of a new pool").doesNotContain("the warm-up has ended");
            // Each of the 16 requests runs at least once, unless the machine is too busy for the time limit.
            await().pollInSameThread().atMost(PoolOfProcesses.PATIENCE).untilAsserted(() -> {
                preferred.terminate();

                pool.awaitReady(preferred.start());

                assertThat(preferred.log()).containsPattern("the warm-up has ended requests=(1[6-9]|[2-9]\\d|\\d{3})");
            });

            assertThat(preferred.api("ListTables", new JsonObject()).encode()).doesNotContain("warm-up");
            assertThat(preferred.admin("GET", "/metrics", "").body()).doesNotContain("warm-up");
            await().atMost(PoolOfProcesses.PATIENCE).until(preferred::leadsADataGroup);

            for (NodeProcess node : pool.nodes) {
                node.kill();
            }
            pool.awaitReady(preferred.start());

            assertThat(preferred.log()).doesNotContain("cannot warm up");
        }
    }
}
