package dev.tepui.operator.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TableResourcesTest {
    @Test
    void shouldRespondWith503IfTheApiServerIsUnreachable() throws IOException {
        // A bound socket that does not listen reserves a closed port.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            Config config = new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + closed.getLocalPort())
                    .withRequestRetryBackoffLimit(0)
                    .build();
            try (KubernetesClient client =
                    new KubernetesClientBuilder().withConfig(config).build()) {
                ProvisioningRequest origin = new ProvisioningRequest(
                        Tenancy.ofOwner(new PoolNames("shop", "default")),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());

                assertThat(new TableResources(client, null, Clock.systemUTC()).delete(origin, "orders"))
                        .isEqualTo(new TableResources.Result.Rejected(
                                503, "a request to the Kubernetes API failed: connection refused or host unreachable"));
            }
        }
    }
}
