package dev.tepui.cli.migration;

import dev.tepui.crd.v1alpha1.MigrationSource;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.endpoints.DynamoDbEndpointProvider;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;
import software.amazon.awssdk.services.dynamodb.streams.endpoints.DynamoDbStreamsEndpointProvider;

/**
 * The clients for the endpoints that a manifest specifies. They ignore variables such as {@code AWS_ENDPOINT_URL},
 * because the members would not read from that endpoint.
 */
public record SourceClients(DynamoDbClient tables, DynamoDbStreamsClient streams) implements AutoCloseable {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

    /** @param trust null to trust only the system's certificate authorities */
    public static SourceClients open(MigrationSource source, AwsCredentialsProvider credentials, TrustManager[] trust) {
        Region region = Region.of(source.region());
        return new SourceClients(
                build(DynamoDbClient.builder().region(region), endpoint(source), credentials, trust),
                build(DynamoDbStreamsClient.builder().region(region), streamsEndpoint(source), credentials, trust));
    }

    static URI endpoint(MigrationSource source) {
        return source.endpoint() != null
                ? URI.create(source.endpoint())
                : DynamoDbEndpointProvider.defaultProvider()
                        .resolveEndpoint(parameters -> parameters.region(Region.of(source.region())))
                        .join()
                        .endpointUrl()
                        .toUri();
    }

    static URI streamsEndpoint(MigrationSource source) {
        return source.streamsEndpoint() != null || source.endpoint() != null
                ? URI.create(Objects.requireNonNullElse(source.streamsEndpoint(), source.endpoint()))
                : DynamoDbStreamsEndpointProvider.defaultProvider()
                        .resolveEndpoint(parameters -> parameters.region(Region.of(source.region())))
                        .join()
                        .endpointUrl()
                        .toUri();
    }

    private static <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C build(
            B builder, URI endpoint, AwsCredentialsProvider credentials, TrustManager[] trust) {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder();
        if (trust != null) {
            http.tlsTrustManagersProvider(() -> trust);
        }
        return builder.endpointOverride(endpoint)
                .credentialsProvider(credentials)
                .httpClientBuilder(http)
                .overrideConfiguration(
                        calls -> calls.apiCallTimeout(CALL_TIMEOUT).retryStrategy(RetryMode.STANDARD))
                .build();
    }

    @Override
    public void close() {
        tables.close();
        streams.close();
    }
}
