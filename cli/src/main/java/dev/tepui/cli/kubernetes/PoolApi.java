package dev.tepui.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.cli.failure.CommandException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/**
 * The requests on a pool's API port that no SDK has.
 *
 * @param region the region for signatures
 */
public record PoolApi(URI endpoint, String region) {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Shared, because each new connection through a tunnel is a port forward. */
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Exchanges a ServiceAccount token for temporary credentials. */
    JsonNode startSession(String token) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(endpoint.resolve("/credentials")).header("Authorization", token));
    }

    /** Exchanges credentials for temporary ones that cannot write. */
    JsonNode startReadOnlySession(Credentials credentials) throws IOException, InterruptedException {
        byte[] form = "Action=GetReadOnlySession&Version=2011-06-15".getBytes(StandardCharsets.UTF_8);
        return send(
                signed("sts", Map.of("Content-Type", List.of("application/x-www-form-urlencoded")), form, credentials));
    }

    /**
     * Sends a signed request, and returns the response. It retries during a failover.
     *
     * @param target the value of {@code X-Amz-Target}
     * @throws CommandException if the pool responds with an error
     */
    public JsonNode call(String target, JsonNode request, Credentials credentials)
            throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        Instant deadline = Instant.now().plus(TIMEOUT);
        for (int attempt = 1; ; attempt++) {
            // These headers let the pool apply the request once, as it does for an SDK.
            Map<String, List<String>> headers = Map.of(
                    "Content-Type",
                    List.of("application/x-amz-json-1.0"),
                    "X-Amz-Target",
                    List.of(target),
                    "amz-sdk-invocation-id",
                    List.of(id),
                    "amz-sdk-request",
                    List.of("attempt=" + attempt));
            try {
                return send(signed("dynamodb", headers, JSON.writeValueAsBytes(request), credentials));
            } catch (IOException transientFailure) {
                if (Instant.now().isAfter(deadline)) {
                    throw transientFailure;
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private HttpRequest.Builder signed(
            String service, Map<String, List<String>> headers, byte[] body, Credentials credentials) {
        SdkHttpRequest unsigned = SdkHttpRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(endpoint.resolve("/"))
                .headers(headers)
                .build();
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(signing -> signing.identity(identity(credentials))
                        .request(unsigned)
                        .payload(ContentStreamProvider.fromByteArray(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region))
                .request();
        HttpRequest.Builder post =
                HttpRequest.newBuilder(signed.getUri()).POST(HttpRequest.BodyPublishers.ofByteArray(body));
        signed.forEachHeader((name, values) -> {
            // The HTTP client sets these itself.
            if (!name.equalsIgnoreCase("Host") && !name.equalsIgnoreCase("Content-Length")) {
                post.header(name, values.getFirst());
            }
        });
        return post;
    }

    private static AwsCredentialsIdentity identity(Credentials credentials) {
        return credentials.sessionToken() == null
                ? AwsCredentialsIdentity.create(credentials.accessKeyId(), credentials.secretAccessKey())
                : AwsSessionCredentialsIdentity.create(
                        credentials.accessKeyId(), credentials.secretAccessKey(), credentials.sessionToken());
    }

    private static JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {

        HttpResponse<byte[]> response =
                HTTP.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofByteArray());
        JsonNode body = JSON.readTree(response.body());
        if (response.statusCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
            throw new IOException(describeError(body, response.statusCode()));
        }
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new CommandException(describeError(body, response.statusCode()));
        }
        return body;
    }

    private static String describeError(JsonNode body, int status) {
        String type = body.path("__type").asText(body.path("code").asText("Status " + status));
        type = type.substring(type.indexOf('#') + 1);
        return type + ": " + body.path("message").asText(body.path("Message").asText("the request failed"));
    }
}
