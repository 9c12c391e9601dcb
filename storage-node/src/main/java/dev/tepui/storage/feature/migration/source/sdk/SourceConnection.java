package dev.tepui.storage.feature.migration.source.sdk;

import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.wire.http.TrustManagers;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * Sends single attempts of requests to a source. It creates the SDK's clients on first use, and again when the CA
 * certificates change. Thread-safe.
 */
final class SourceConnection implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);

    /** The region becomes part of a host name, so it must not be able to name another host. */
    private static final Pattern AWS_REGION = Pattern.compile("[a-z]{2,4}(-[a-z]+){1,3}-\\d{1,2}");

    private record Clients(String certificates, DynamoDbClient tables, DynamoDbStreamsClient streams) {}

    private final SourceSettings settings;
    private final SourceCredentials credentials;
    private Clients clients;

    SourceConnection(SourceSettings settings, ExternalCredentials secrets) {
        this.settings = settings;
        credentials = new SourceCredentials(settings, secrets);
    }

    <T> T table(String operation, Function<DynamoDbClient, T> request) {
        try {
            return request.apply(clients().tables());
        } catch (SdkException failure) {
            throw SourceErrors.of(operation, failure);
        }
    }

    <T> T stream(String operation, Function<DynamoDbStreamsClient, T> request) {
        try {
            return request.apply(clients().streams());
        } catch (SdkException failure) {
            throw SourceErrors.of(operation, failure);
        }
    }

    private synchronized Clients clients() {
        String certificates = credentials.certificates();
        if (clients == null || !clients.certificates().equals(certificates)) {
            Clients connected = connect(certificates);
            close();
            clients = connected;
        }
        return clients;
    }

    private Clients connect(String certificates) {
        if (settings.endpoint() == null
                && !AWS_REGION.matcher(settings.region()).matches()) {
            throw new SourceException(
                    Kind.REJECTED, "The source's region is not an AWS Region. Correct it, or set the endpoint.");
        }
        UrlConnectionHttpClient.Builder builder = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT);
        if (!certificates.isEmpty()) {
            TrustManager[] trust = trust(certificates);
            builder.tlsTrustManagersProvider(() -> trust);
        }
        SdkHttpClient http = builder.build();
        URI tables = uri(settings.endpoint());
        URI streams = settings.streamsEndpoint() == null ? tables : uri(settings.streamsEndpoint());
        return new Clients(
                certificates,
                build(DynamoDbClient.builder().httpClient(http), tables),
                build(DynamoDbStreamsClient.builder().httpClient(http), streams));
    }

    private <B extends AwsClientBuilder<B, C>, C> C build(B builder, URI endpoint) {
        return builder.region(Region.of(settings.region()))
                .endpointOverride(endpoint)
                .credentialsProvider(credentials)
                .overrideConfiguration(calls ->
                        calls.retryStrategy(AwsRetryStrategy.doNotRetry()).addExecutionInterceptor(new ResponseLimit()))
                .build();
    }

    private static URI uri(String endpoint) {
        if (endpoint == null) {
            return null;
        }
        try {
            URI uri = new URI(endpoint);
            if (uri.getHost() == null || !("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                throw new URISyntaxException(endpoint, "not an HTTP URL");
            }
            return uri;
        } catch (URISyntaxException malformed) {
            throw new SourceException(Kind.REJECTED, "An endpoint of the source is not an http or https URL.");
        }
    }

    private TrustManager[] trust(String certificates) {
        try {
            return new TrustManager[] {TrustManagers.of(certificates.getBytes(StandardCharsets.UTF_8))};
        } catch (GeneralSecurityException | IOException malformed) {
            throw new SourceException(
                    Kind.CREDENTIALS_MISSING,
                    "The key ca.crt of the Secret " + settings.credentialsSecretName()
                            + " must contain certificates in PEM format.");
        }
    }

    /** Requests in flight are not affected, because the clients do not own their HTTP client. */
    @Override
    public synchronized void close() {
        if (clients != null) {
            clients.tables().close();
            clients.streams().close();
            clients = null;
        }
    }
}
