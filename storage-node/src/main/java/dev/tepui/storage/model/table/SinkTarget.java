package dev.tepui.storage.model.table;

import java.util.List;

/** The destination of a stream sink's changes, and the format in which it receives them. */
public sealed interface SinkTarget {
    /** Returns the destination as it is named in dead letters. It contains nothing confidential. */
    String describe();

    /** Whether the destination receives Lambda events. */
    default boolean isLambda() {
        return this instanceof Function || this instanceof Http http && http.format() == Http.Format.LAMBDA;
    }

    /**
     * An HTTP endpoint to which changes are posted.
     *
     * @param url an http or https URL
     */
    record Http(String url, Format format) implements SinkTarget {
        /** The format of a request's body. */
        public enum Format {
            CLOUD_EVENTS,
            /** The event that Lambda passes to a function. */
            LAMBDA
        }

        @Override
        public String describe() {
            return Urls.withoutSecrets(url);
        }
    }

    /**
     * A function whose instances pull changes through the Lambda Runtime API.
     *
     * @param name the function name that the handler sees
     */
    record Function(String name) implements SinkTarget {
        @Override
        public String describe() {
            return "function:" + name;
        }
    }

    /**
     * A Kafka topic.
     *
     * @param bootstrapServers the brokers, each as {@code host:port}
     * @param deadLetterTopic the topic for undeliverable changes, or null
     */
    record Kafka(
            List<String> bootstrapServers, String topic, Format format, Compression compression, String deadLetterTopic)
            implements SinkTarget {
        /** The format of a record's value. */
        public enum Format {
            /** The stream record, as GetRecords returns it. */
            DYNAMODB,
            /** Debezium's envelope with plain JSON values. */
            DEBEZIUM
        }

        /** The producer's {@code compression.type}. */
        public enum Compression {
            NONE,
            GZIP,
            LZ4
        }

        @Override
        public String describe() {
            return "kafka:" + topic;
        }
    }
}
