package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A {@link TopicWriter} on Apache Kafka's producer. */
final class TransactionalProducer implements TopicWriter {
    /** The size of the producer's buffer, and thus of the largest record. Brokers accept 1 MiB by default. */
    private static final int BUFFER_BYTES = 4 << 20;

    /** The commit sends all buffered records at once, so this delays nothing and only avoids partial requests. */
    private static final int LINGER_MILLIS = 100;

    /** The default of the broker's {@code transaction.max.timeout.ms}. */
    private static final int TRANSACTION_MAX_MILLIS = 900_000;

    private final Settings settings;

    /** Null until the first call of {@link #initialize}. */
    private Producer<byte[], byte[]> producer;

    TransactionalProducer(Settings settings) {
        this.settings = settings;
    }

    @Override
    public SendOutcome initialize(String topic) {
        String onTimeout = brokersOrTopicUnavailable(topic);
        try {
            producer = BoundedProducers.create(configuration());
            producer.partitionsFor(topic);
            onTimeout = "the transaction coordinator is unavailable; check the brokers' transaction.state.log settings";
            producer.initTransactions();
            return new SendOutcome.Accepted();
        } catch (KafkaException failure) {
            return ProducerFailures.classify(failure, topic, onTimeout);
        }
    }

    @Override
    public SendOutcome write(String topic, List<TopicRecord> records) {
        String onTimeout = brokersOrTopicUnavailable(topic);
        try {
            producer.partitionsFor(topic);
            onTimeout = "the brokers did not acknowledge the records within " + settings.timeoutSeconds() + " s";
            producer.beginTransaction();
            for (TopicRecord record : records) {
                byte[] value = record.value() == null ? null : record.value().array();
                // The commit fails if any record has failed.
                var unused =
                        producer.send(new ProducerRecord<>(topic, record.key().array(), value));
            }
            producer.commitTransaction();
            return new SendOutcome.Accepted();
        } catch (KafkaException failure) {
            SendOutcome outcome = ProducerFailures.classify(failure, topic, onTimeout);
            return outcome instanceof SendOutcome.Rejected ? abort(outcome, topic, onTimeout) : outcome;
        }
    }

    private SendOutcome abort(SendOutcome rejection, String topic, String onTimeout) {
        try {
            producer.abortTransaction();
            return rejection;
        } catch (KafkaException failure) {
            return ProducerFailures.unavailable(failure, topic, onTimeout);
        }
    }

    private static String brokersOrTopicUnavailable(String topic) {
        return "no broker responded with the partitions of the topic " + topic
                + "; check bootstrapServers and security.protocol";
    }

    private Map<String, Object> configuration() {
        Kafka target = settings.target();
        int timeoutMillis = settings.timeoutSeconds() * 1_000;
        Map<String, Object> all = new HashMap<>(settings.security());
        all.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrapServers());
        all.put(ProducerConfig.CLIENT_ID_CONFIG, settings.transactionalId());
        all.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, settings.transactionalId());
        all.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        all.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        all.put(ProducerConfig.ACKS_CONFIG, "all");
        all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        all.put(
                ProducerConfig.COMPRESSION_TYPE_CONFIG,
                target.compression().name().toLowerCase(Locale.ROOT));
        all.put(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
        all.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, BUFFER_BYTES);
        all.put(ProducerConfig.LINGER_MS_CONFIG, LINGER_MILLIS);
        all.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeoutMillis);
        all.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, timeoutMillis);
        all.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, timeoutMillis + LINGER_MILLIS);
        all.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, Math.min(3 * timeoutMillis, TRANSACTION_MAX_MILLIS));
        // The node exports its own delivery metrics.
        all.put(ProducerConfig.METRIC_REPORTER_CLASSES_CONFIG, List.of());
        all.put(ProducerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        return all;
    }

    @Override
    public void close() {
        if (producer != null) {
            // An open transaction is aborted by the next producer with this ID, or by its timeout.
            producer.close(Duration.ZERO);
        }
    }
}
