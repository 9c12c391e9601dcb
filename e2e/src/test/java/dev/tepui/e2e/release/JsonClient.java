package dev.tepui.e2e.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.signer.params.Aws4SignerParams;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpFullRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.regions.Region;

/**
 * Sends JSON requests to one member, so that requests and responses can be stored in a {@link Fixture}. A request that
 * does not succeed throws an {@link AssertionError}.
 *
 * @param account also the ID of the access key
 * @param clock the members' clock, by which signatures expire
 */
record JsonClient(String address, String account, InstantSource clock) {
    static final String OWNER = "000000000000";

    /** The secret of every access key. The fixtures contain it. */
    static final String SECRET = "the-secret-of-all-fixtures";

    private static final Set<String> OF_STREAMS = Set.of("DescribeStream", "GetShardIterator", "GetRecords");
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

    /** Parses JSON that may have single quotes. */
    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + text, e);
        }
    }

    JsonNode call(String operation, String request) {
        return call(operation, json(request));
    }

    /**
     * Calls an operation of DynamoDB or DynamoDB Streams, and retries server errors. {@code Scan} returns the items of
     * all pages, and the pseudo-operation {@code StreamRecords} returns the records of a table's stream by shard.
     */
    JsonNode call(String operation, JsonNode request) {
        return switch (operation) {
            case "Scan" -> scan(request.deepCopy());
            case "StreamRecords" -> streamRecords(request);
            default -> send(operation, request);
        };
    }

    /** Returns all items of a table, with strongly consistent reads. */
    JsonNode items(String table) {
        return call("Scan", "{'TableName': '" + table + "', 'ConsistentRead': true}");
    }

    /** Whether a table and all its indexes are active. */
    boolean isActive(String table) {
        JsonNode description = call("DescribeTable", "{'TableName': '" + table + "'}");
        return description.at("/Table/TableStatus").asText().equals("ACTIVE")
                && description.findValuesAsText("IndexStatus").stream().allMatch("ACTIVE"::equals);
    }

    /** Returns the end of a table's recovery window, in epoch seconds. */
    long latestRecoveryPoint(String table) {
        return call("DescribeContinuousBackups", "{'TableName': '" + table + "'}")
                .findPath("LatestRestorableDateTime")
                .asLong();
    }

    private JsonNode scan(ObjectNode request) {
        ArrayNode items = JSON.createArrayNode();
        do {
            JsonNode page = send("Scan", request);
            page.path("Items").forEach(items::add);
            request.set("ExclusiveStartKey", page.get("LastEvaluatedKey"));
        } while (request.hasNonNull("ExclusiveStartKey"));
        return items;
    }

    private JsonNode streamRecords(JsonNode table) {
        ObjectNode stream = JSON.createObjectNode();
        stream.set("StreamArn", send("DescribeTable", table).at("/Table/LatestStreamArn"));
        ObjectNode byShard = JSON.createObjectNode();
        for (String shard : send("DescribeStream", stream).findValuesAsText("ShardId")) {
            ArrayNode records = byShard.putArray(shard);
            JsonNode start = stream.deepCopy().put("ShardId", shard).put("ShardIteratorType", "TRIM_HORIZON");
            JsonNode iterator = send("GetShardIterator", start).get("ShardIterator");
            while (iterator != null) {
                JsonNode page = send("GetRecords", JSON.createObjectNode().set("ShardIterator", iterator));
                page.path("Records").forEach(records::add);
                iterator = page.path("Records").isEmpty() ? null : page.get("NextShardIterator");
            }
        }
        return byShard;
    }

    private JsonNode send(String operation, JsonNode request) {
        String target = (OF_STREAMS.contains(operation) ? "DynamoDBStreams" : "DynamoDB") + "_20120810." + operation;
        HttpResponse<String> response = await(operation + " " + request)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(() -> send(signed(target, request.toString())), sent -> sent.statusCode() < 500);
        assertThat(response.statusCode())
                .as("%s %s returns %s", operation, request, response.body())
                .isEqualTo(200);
        return json(response.body());
    }

    // The successor of this signer is in libraries that the module does not declare.
    @SuppressWarnings("deprecation")
    private HttpRequest.Builder signed(String target, String body) {
        URI uri = URI.create("http://" + address + ":8000/");
        SdkHttpFullRequest unsigned = SdkHttpFullRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(uri)
                .putHeader("Content-Type", "application/x-amz-json-1.0")
                .putHeader("X-Amz-Target", target)
                .contentStreamProvider(ContentStreamProvider.fromUtf8String(body))
                .build();
        Aws4SignerParams parameters = Aws4SignerParams.builder()
                .awsCredentials(AwsBasicCredentials.create(account, SECRET))
                .signingName("dynamodb")
                .signingRegion(Region.US_EAST_1)
                .signingClockOverride(Clock.fixed(clock.instant(), ZoneOffset.UTC))
                .build();
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body));
        software.amazon.awssdk.auth.signer.Aws4Signer.create()
                .sign(unsigned, parameters)
                .forEachHeader((name, values) -> {
                    if (!name.equals("Host")) {
                        request.header(name, values.getFirst());
                    }
                });
        return request;
    }

    /** Calls the admin API, with a body that may have single quotes. The result is missing unless it is an object. */
    JsonNode admin(String method, String path, String body) {
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create("http://" + address + ":8020" + path))
                .method(method, HttpRequest.BodyPublishers.ofString(json(body).toString())));
        assertThat(response.statusCode())
                .as("%s %s returns %s", method, path, response.body())
                .isBetween(200, 299);
        return response.body().startsWith("{") ? json(response.body()) : JSON.missingNode();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
