package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.table.SinkTarget;
import java.util.List;
import java.util.Map;

/**
 * Writes records in Kafka transactions. It is a port, so that the Kafka client is loaded only when it is needed. Its
 * methods block and must be called from one thread. After an outcome other than {@code Accepted} or {@code Rejected},
 * it must be closed.
 */
interface TopicWriter extends AutoCloseable {
    /**
     * The settings of a writer.
     *
     * @param security the result of {@link SecuritySettings}; confidential
     */
    record Settings(SinkTarget.Kafka target, String transactionalId, int timeoutSeconds, Map<String, String> security) {
        @Override
        public String toString() {
            return transactionalId;
        }
    }

    /**
     * Connects and fences all earlier writers with the same transactional ID: the brokers abort their open transaction
     * and reject their further records. It is called once, before {@link #write}.
     */
    SendOutcome initialize(String topic);

    /** Commits all records or none. If one is too large, the outcome is {@code Rejected}. */
    SendOutcome write(String topic, List<TopicRecord> records);

    @Override
    void close();
}
