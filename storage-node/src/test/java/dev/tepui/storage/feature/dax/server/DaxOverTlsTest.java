package dev.tepui.storage.feature.dax.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@IntegrationTest
class DaxOverTlsTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    private Path files;

    private final TestCa ca = new TestCa("clients");

    private TestServer server(boolean alone) throws IOException {
        ca.issue(HOST).write(files, "");
        NodeTls tls = new NodeTls(new NodeTls.Locations(files, null, null), HOST);
        return new TestServer(ApiServerConfig.of(HOST, 0, 1).with(new TlsPort(0, tls.apiKey(), alone)));
    }

    @Test
    void shouldServeClientsOverTlsBesideThePlainPort() throws IOException {
        try (TestServer server = server(false)) {
            List<Integer> ports = server.accelerate().ports();

            assertThat(ports).hasSize(2);
            assertResponses(ports.getLast());
        }
    }

    @Test
    void shouldServeClientsOnlyOverTls() throws IOException {
        try (TestServer server = server(true)) {
            List<Integer> ports = server.accelerate().ports();

            assertThat(ports).hasSize(1);
            assertResponses(ports.getLast());
        }
    }

    private void assertResponses(int port) throws IOException {
        try (RawDax client = new RawDax(ca.trusted().getSocketFactory(), port, PATIENCE)) {
            client.send(RawDax.handshake(1), RawDax.request(RawDax.ENDPOINTS, out -> {}));
            assertThat(client.readFrame().codes()).isEmpty();
        }
    }
}
