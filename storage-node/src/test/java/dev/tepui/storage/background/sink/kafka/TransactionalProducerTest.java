package dev.tepui.storage.background.sink.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.sink.destination.SendOutcome;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the failures of the real producer that need no broker. */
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

    private static SendOutcome initialize(Map<String, String> secret) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Kafka target = new Kafka(
                    List.of("127.0.0.1:" + silent.getLocalPort()),
                    "orders",
                    Kafka.Format.DYNAMODB,
                    Kafka.Compression.NONE,
                    null);
            try (TopicWriter producer =
                    new TransactionalProducer(new TopicWriter.Settings(target, "id", 1, SecuritySettings.of(secret)))) {
                return producer.initialize("orders");
            }
        }
    }
}
