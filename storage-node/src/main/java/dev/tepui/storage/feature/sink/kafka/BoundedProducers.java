package dev.tepui.storage.feature.sink.kafka;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import javax.security.auth.Subject;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.network.SaslChannelBuilder;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.SaslClientAuthenticator;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Creates producers that disconnect from a server which announces an oversized response.
 *
 * <p>Kafka's client allocates as many bytes as the first four bytes of a response specify (KAFKA-4090). For a TLS alert
 * or an HTTP response, those are hundreds of MiB, which would end the member. The client has no setting for a limit, so
 * this class builds its network layer, and passes that to a constructor that is not public.
 */
final class BoundedProducers {
    /** The largest responses list the partitions of a topic, with about 50 bytes for each. */
    private static final int RESPONSE_MAX_BYTES = 4 << 20;

    private BoundedProducers() {}

    /** @throws KafkaException if the settings, which must name the serializers, are invalid */
    static Producer<byte[], byte[]> create(Map<String, Object> settings) {
        ProducerConfig config = new ProducerConfig(settings);
        ProducerMetadata metadata = new ProducerMetadata(
                config.getLong(ProducerConfig.RETRY_BACKOFF_MS_CONFIG),
                config.getLong(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG),
                config.getLong(ProducerConfig.METADATA_MAX_AGE_CONFIG),
                config.getLong(ProducerConfig.METADATA_MAX_IDLE_CONFIG),
                new LogContext(),
                new ClusterResourceListeners());
        ClientUtils.maybeBootstrapMetadataSynchronously(config, servers(config), metadata);
        ApiVersions versions = new ApiVersions();
        NetworkClient client = client(config, metadata, versions);
        try {
            Constructor<?> constructor = KafkaProducer.class.getDeclaredConstructor(
                    ProducerConfig.class,
                    Serializer.class,
                    Serializer.class,
                    ProducerMetadata.class,
                    KafkaClient.class,
                    ProducerInterceptors.class,
                    ApiVersions.class,
                    Time.class);
            constructor.setAccessible(true);
            @SuppressWarnings("unchecked") // The settings name serializers of byte arrays.
            Producer<byte[], byte[]> producer = (Producer<byte[], byte[]>)
                    constructor.newInstance(config, null, null, metadata, client, null, versions, Time.SYSTEM);
            return producer;
        } catch (ReflectiveOperationException failure) {
            client.close();
            throw failure.getCause() instanceof KafkaException cause
                    ? cause
                    : new IllegalStateException("cannot call the constructor of Kafka's producer", failure);
        }
    }

    private static List<String> servers(ProducerConfig config) {
        return config.getList(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG);
    }

    private static NetworkClient client(ProducerConfig config, ProducerMetadata metadata, ApiVersions versions) {
        Selector selector = new Selector(
                RESPONSE_MAX_BYTES,
                config.getLong(ProducerConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG),
                new Metrics(),
                Time.SYSTEM,
                "producer",
                Map.of(),
                false,
                false,
                channels(config),
                MemoryPool.NONE,
                new LogContext());
        return new NetworkClient(
                selector,
                metadata,
                config.getString(ProducerConfig.CLIENT_ID_CONFIG),
                config.getInt(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION),
                config.getLong(ProducerConfig.RECONNECT_BACKOFF_MS_CONFIG),
                config.getLong(ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG),
                config.getInt(ProducerConfig.SEND_BUFFER_CONFIG),
                config.getInt(ProducerConfig.RECEIVE_BUFFER_CONFIG),
                config.getInt(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG),
                config.getLong(ProducerConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG),
                config.getLong(ProducerConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG),
                Time.SYSTEM,
                true,
                versions,
                new LogContext(),
                config.getLong(CommonClientConfigs.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS_CONFIG),
                MetadataRecoveryStrategy.forName(
                        config.getString(CommonClientConfigs.METADATA_RECOVERY_STRATEGY_CONFIG)),
                ClientUtils.bootstrapConfiguration(config, servers(config)),
                config.getBoolean("metadata.cluster.check.enable"));
    }

    private static ChannelBuilder channels(ProducerConfig config) {
        SecurityProtocol protocol =
                SecurityProtocol.forName(config.getString(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG));
        if (protocol != SecurityProtocol.SASL_PLAINTEXT && protocol != SecurityProtocol.SASL_SSL) {
            return ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext());
        }
        ChannelBuilder channels = new SaslChannels(config, protocol, config.getString(SaslConfigs.SASL_MECHANISM));
        channels.configure(config.values());
        return channels;
    }

    /** Limits the responses during SASL authentication, to which the selector's limit does not apply. */
    private static final class SaslChannels extends SaslChannelBuilder {
        SaslChannels(ProducerConfig config, SecurityProtocol protocol, String mechanism) {
            super(
                    ConnectionMode.CLIENT,
                    Map.of(mechanism, JaasContext.loadClientContext(config.values())),
                    protocol,
                    null,
                    false,
                    mechanism,
                    null,
                    null,
                    null,
                    Time.SYSTEM,
                    new LogContext(),
                    null);
        }

        @Override
        protected SaslClientAuthenticator buildClientAuthenticator(
                Map<String, ?> configs,
                AuthenticateCallbackHandler callbacks,
                String id,
                String host,
                String principal,
                TransportLayer transport,
                Subject subject) {
            return super.buildClientAuthenticator(configs, callbacks, id, host, principal, bounded(transport), subject);
        }
    }

    /** The authenticator reads the size of each response into a buffer of four bytes. Responses are longer. */
    private static TransportLayer bounded(TransportLayer transport) {
        return (TransportLayer) Proxy.newProxyInstance(
                TransportLayer.class.getClassLoader(),
                new Class<?>[] {TransportLayer.class},
                (proxy, method, arguments) -> {
                    Object result;
                    try {
                        result = method.invoke(transport, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                    if (method.getName().equals("read")
                            && arguments[0] instanceof ByteBuffer size
                            && size.capacity() == Integer.BYTES
                            && !size.hasRemaining()
                            && size.getInt(0) > RESPONSE_MAX_BYTES) {
                        throw new IOException("the response is too large for a Kafka broker");
                    }
                    return result;
                });
    }
}
