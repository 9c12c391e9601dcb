package dev.tepui.e2e.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.TrustManager;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.waiters.WaiterOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/** Creates AWS SDK clients for an endpoint, with short timeouts. */
public final class DynamoDbClients {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** The access key id of all clients. A pool that requires authentication must know it. */
    public static final String KEY_ID = "test";

    /** The secret of {@link #KEY_ID}. */
    public static final String KEY_SECRET = "known-to-every-test";

    /** The credentials of all clients. */
    static final AwsCredentialsProvider CREDENTIALS =
            StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY_ID, KEY_SECRET));

    private static final Duration POLL_AGAIN_AFTER = Duration.ofMillis(200);
    private static final int POLLS_MAX = 300;
    private static final int CONNECTIONS_MAX = 500;

    private DynamoDbClients() {}

    /** Configures an SDK waiter to poll quickly instead of every 20 seconds. */
    public static void pollQuickly(WaiterOverrideConfiguration.Builder waiting) {
        waiting.maxAttempts(POLLS_MAX).backoffStrategyV2(BackoffStrategy.fixedDelayWithoutJitter(POLL_AGAIN_AFTER));
    }

    /** A standard client, which retries transient errors. */
    public static DynamoDbClient of(URI endpoint) {
        return client(endpoint, retries(), PATIENCE);
    }

    /** A standard client with other credentials. */
    public static DynamoDbClient of(URI endpoint, AwsCredentials credentials) {
        return builder(endpoint, retries(), httpClient(PATIENCE))
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                .build();
    }

    /** A client with the SDK's default settings, apart from those needed to reach the endpoint. */
    public static DynamoDbClient withSdkDefaults(URI endpoint) {
        return DynamoDbClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(CREDENTIALS)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    /** A standard client over TLS that trusts only the CAs in the given PEM text. */
    public static DynamoDbClient trusting(URI endpoint, String cas) throws GeneralSecurityException, IOException {
        TrustManager[] managers = Trust.managers(cas);
        return DynamoDbClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(CREDENTIALS)
                .httpClientBuilder(httpClient(PATIENCE).tlsTrustManagersProvider(() -> managers))
                .build();
    }

    /** A client that sends exactly one request per call. */
    public static DynamoDbClient withoutRetries(URI endpoint) {
        return withoutRetries(endpoint, PATIENCE);
    }

    /** A client that sends exactly one request per call, with the given timeout. */
    public static DynamoDbClient withoutRetries(URI endpoint, Duration patience) {
        return client(endpoint, AwsRetryStrategy.doNotRetry(), patience);
    }

    /** A client that sends exactly one request per call, with the given timeout and source address. */
    public static DynamoDbClient from(InetAddress source, URI endpoint, Duration patience) {
        return client(
                endpoint,
                AwsRetryStrategy.doNotRetry(),
                poolingHttpClient(patience).localAddress(source));
    }

    /** A client with the SDK's default retries and its default HTTP client, which keeps all connections open. */
    public static DynamoDbClient pooling(URI endpoint) {
        return DynamoDbClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(CREDENTIALS)
                .httpClientBuilder(poolingHttpClient(PATIENCE))
                .build();
    }

    /** A client with the SDK's default retries, for a name that resolves to several members, like a Service. */
    public static DynamoDbClient balancing(List<InetSocketAddress> members, ExecutionInterceptor observer) {
        DnsResolver shuffled = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) {
                InetAddress[] all =
                        members.stream().map(InetSocketAddress::getAddress).toArray(InetAddress[]::new);
                Collections.shuffle(Arrays.asList(all));
                return all;
            }
        };
        return DynamoDbClient.builder()
                .endpointOverride(URI.create("http://" + members.getFirst().getHostString() + ":"
                        + members.getFirst().getPort()))
                .region(Region.US_EAST_1)
                .credentialsProvider(CREDENTIALS)
                .httpClientBuilder(
                        poolingHttpClient(PATIENCE).dnsResolver(shuffled).connectionTimeToLive(Duration.ofSeconds(2)))
                .overrideConfiguration(configuration -> configuration.addExecutionInterceptor(observer))
                .build();
    }

    /** An asynchronous client, which retries transient errors. */
    public static DynamoDbAsyncClient async(URI endpoint) {
        return DynamoDbAsyncClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(CREDENTIALS)
                .overrideConfiguration(configuration -> configuration.retryStrategy(retries()))
                .build();
    }

    /** A standard DynamoDB Streams client, which retries transient errors. */
    public static DynamoDbStreamsClient streams(URI endpoint) {
        return DynamoDbStreamsClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(CREDENTIALS)
                .httpClientBuilder(httpClient(PATIENCE))
                .overrideConfiguration(configuration -> configuration.retryStrategy(retries()))
                .build();
    }

    /**
     * The standard strategy without its circuit breaker. A test that polls a starting pool would otherwise use up the
     * client's retry budget, and its next requests would not be retried at all.
     */
    private static RetryStrategy retries() {
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .circuitBreakerEnabled(false)
                .build();
    }

    private static DynamoDbClient client(URI endpoint, RetryStrategy retries, Duration patience) {
        return client(endpoint, retries, httpClient(patience));
    }

    private static DynamoDbClient client(URI endpoint, RetryStrategy retries, SdkHttpClient.Builder<?> http) {
        return builder(endpoint, retries, http).build();
    }

    private static DynamoDbClientBuilder builder(URI endpoint, RetryStrategy retries, SdkHttpClient.Builder<?> http) {
        return DynamoDbClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(CREDENTIALS)
                .httpClientBuilder(http)
                .overrideConfiguration(configuration -> configuration.retryStrategy(retries));
    }

    private static UrlConnectionHttpClient.Builder httpClient(Duration patience) {
        return UrlConnectionHttpClient.builder()
                .connectionTimeout(Duration.ofSeconds(2))
                .socketTimeout(patience);
    }

    private static Apache5HttpClient.Builder poolingHttpClient(Duration patience) {
        return Apache5HttpClient.builder()
                .maxConnections(CONNECTIONS_MAX)
                .connectionTimeout(patience)
                .socketTimeout(patience);
    }
}
