package dev.tepui.storage.feature.sink.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import dev.tepui.testing.IntegrationTest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the failures of the real producer that need no broker. */
@IntegrationTest
class TransactionalProducerTest {
    @Test
    void shouldReportAnInvalidCertificate() throws IOException {
        assertThat(initialize(Map.of("ca.crt", "not a certificate")))
                .isEqualTo(new SendOutcome.Unavailable("ca.crt, tls.crt or tls.key is not valid PEM"));
    }

    @Test
    void shouldReportABrokerThatDoesNotRespond() throws IOException {
        assertThat(initialize(Map.of("security.protocol", "PLAINTEXT")))
                .isInstanceOfSatisfying(
                        SendOutcome.Unavailable.class,
                        outcome -> assertThat(outcome.reason()).startsWith("no broker responded"));
    }

    /** Without a limit, the client would allocate 336 MiB for this TLS alert, and wait for the remaining bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SASL_PLAINTEXT"})
    @Timeout(120)
    void shouldDisconnectFromAServerThatAnnouncesAnOversizedResponse(String protocol) throws Exception {
        Map<String, String> secret = protocol.equals("PLAINTEXT")
                ? Map.of("security.protocol", protocol)
                : Map.of("security.protocol", protocol, "sasl.mechanism", "PLAIN", "username", "u", "password", "p");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                TopicWriter producer = producer(server, secret, 600);
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            var unused = thread.submit(() -> producer.initialize("orders"));
            server.setSoTimeout(60_000);
            try (Socket client = server.accept()) {
                client.setSoTimeout(60_000);
                DataInputStream requests = new DataInputStream(client.getInputStream());
                requests.skipNBytes(requests.readInt());

                client.getOutputStream().write(new byte[] {0x15, 3, 3, 0});

                assertThat(requests.read()).isEqualTo(-1);
            } finally {
                thread.shutdownNow();
            }
        }
    }

    private static SendOutcome initialize(Map<String, String> secret) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                TopicWriter producer = producer(silent, secret, 1)) {
            return producer.initialize("orders");
        }
    }

    private static TopicWriter producer(ServerSocket server, Map<String, String> secret, int timeoutSeconds) {
        Kafka target = new Kafka(
                List.of("127.0.0.1:" + server.getLocalPort()),
                "orders",
                Kafka.Format.DYNAMODB,
                Kafka.Compression.NONE,
                null);
        Map<String, String> settings = new HashMap<>(SecuritySettings.of(secret));
        // Otherwise the client would close any connection that is not ready after about ten seconds.
        settings.put("socket.connection.setup.timeout.ms", "600000");
        settings.put("socket.connection.setup.timeout.max.ms", "600000");
        return new TransactionalProducer(new TopicWriter.Settings(target, "id", timeoutSeconds, settings));
    }
}
