package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClusterTimeTest {
    @Test
    void shouldUseTheApiServersTimeOnlyWhenTheOperatorsClockIsAhead() throws IOException {
        // This server sends the header Date with the real time, as an API server does.
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/version", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .build();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            Instant right = Instant.now();
            Instant behind = right.minus(Duration.ofHours(25));

            assertThat(ClusterTime.limit(right.plus(Duration.ofHours(25)), client))
                    .isBetween(right.minusSeconds(1), Instant.now());
            assertThat(ClusterTime.limit(right, client)).isEqualTo(right);
            assertThat(ClusterTime.limit(behind, client)).isEqualTo(behind);
        } finally {
            server.stop(0);
        }
    }
}
