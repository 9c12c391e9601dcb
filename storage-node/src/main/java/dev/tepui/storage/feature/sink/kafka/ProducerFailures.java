package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;

/**
 * Classifies the failures of a producer. Pure. Reasons never include an exception's message, which can quote the
 * producer's settings or a broker's response.
 */
final class ProducerFailures {
    private static final int CAUSES_MAX = 10;

    private ProducerFailures() {}

    /** Returns the outcome of a failed call; {@code onTimeout} is the reason if the call timed out. */
    static SendOutcome classify(KafkaException failure, String topic, String onTimeout) {
        List<Throwable> causes = causes(failure);
        if (has(causes, RecordTooLargeException.class) || has(causes, RecordBatchTooLargeException.class)) {
            return new SendOutcome.Rejected(
                    SendOutcome.NO_STATUS, "a record exceeds 4 MiB or the max.message.bytes of the topic " + topic);
        }
        if (has(causes, ProducerFencedException.class) || has(causes, InvalidProducerEpochException.class)) {
            return new SendOutcome.Waiting("the producer was fenced by another one, or its transaction timed out");
        }
        return unavailable(failure, topic, onTimeout);
    }

    /** Returns a transient failure with the most specific reason. */
    static SendOutcome.Unavailable unavailable(KafkaException failure, String topic, String onTimeout) {
        return new SendOutcome.Unavailable(reason(causes(failure), topic, onTimeout));
    }

    private static String reason(List<Throwable> causes, String topic, String onTimeout) {
        if (has(causes, SslAuthenticationException.class)) {
            return "the TLS handshake with a broker failed; check ca.crt, tls.crt and the broker's host name";
        }
        if (has(causes, AuthenticationException.class)) {
            return "SASL authentication failed; check sasl.mechanism, username and password";
        }
        if (has(causes, TopicAuthorizationException.class)) {
            return "the brokers denied access to the topic " + topic;
        }
        if (has(causes, AuthorizationException.class)) {
            return "the brokers denied access to the transactional IDs with the prefix tepui.";
        }
        if (has(causes, UnknownTopicOrPartitionException.class)) {
            return "the topic " + topic + " does not exist";
        }
        if (has(causes, TimeoutException.class)) {
            return onTimeout;
        }
        if (has(causes, ConfigException.class)) {
            return "no host in bootstrapServers can be resolved";
        }
        // Errors from brokers are subclasses of this exception.
        if (causes.stream().anyMatch(cause -> cause.getClass() == InvalidConfigurationException.class)) {
            return "ca.crt, tls.crt or tls.key is not valid PEM";
        }
        return "the producer failed with the Kafka error "
                + Errors.forException(causes.getLast()).name();
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
    }

    private static boolean has(List<Throwable> causes, Class<? extends KafkaException> type) {
        return causes.stream().anyMatch(type::isInstance);
    }
}
