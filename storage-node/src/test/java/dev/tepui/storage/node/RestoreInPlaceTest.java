package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.tepui.storage.Independent;
import dev.tepui.storage.model.pool.PoolVersion;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores a table in place and undoes that, under a client that never retries. */
@Independent
@Timeout(240)
class RestoreInPlaceTest {
    private static final String HOST = "127.59.7.1";
    private static final String TABLE = "/v1/tables/orders";

    @TempDir
    Path directory;

    private final HttpClient client = HttpClient.newHttpClient();

    /** The partition keys of the events that the sink has accepted, in order. */
    private final List<String> events = new CopyOnWriteArrayList<>();

    /** The partition keys of the existing items that a sink with an initial snapshot has accepted. */
    private final List<String> snapshot = new CopyOnWriteArrayList<>();

    private volatile boolean sinkIsDown;
    private HttpServer sink;
    private NodeInProcess node;

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60));
    }

    @BeforeEach
    void start() throws IOException {
        sink = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
        sink.createContext("/", exchange -> {
            JsonArray batch =
                    new JsonArray(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            boolean down = sinkIsDown;
            if (!down) {
                batch.forEach(event -> events.add(((JsonObject) event).getString("partitionkey")));
            }
            exchange.sendResponseHeaders(down ? 503 : 204, -1);
            exchange.close();
        });
        sink.createContext("/mirror", exchange -> {
            new JsonArray(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                    .stream()
                            .map(JsonObject.class::cast)
                            .filter(event -> event.containsKey("tepuisnapshot"))
                            .forEach(event -> snapshot.add(event.getString("partitionkey")));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        sink.start();
        node = NodeInProcess.start(Map.of(
                        "TEPUI_ADDRESS",
                        HOST,
                        "TEPUI_GROUPS",
                        "3",
                        "TEPUI_ARCHIVE_SECONDS",
                        "1",
                        "TEPUI_OBJECT_STORE",
                        Files.createDirectory(directory.resolve("objects"))
                                .toUri()
                                .toString(),
                        "TEPUI_DATA_DIR",
                        directory.resolve("data").toString()))
                .awaitServing();
        patiently()
                .until(() -> admin("GET", "/v1/status", "")
                                .getJsonObject("poolVersion")
                                .getInteger("current")
                        == PoolVersion.NEWEST);
        admin("PUT", TABLE, """
                {'resource': 'uid', 'streamSinks': [{'name': 'audit', 'url': 'http://%1$s:%2$d/'},
                  {'name': 'mirror', 'url': 'http://%1$s:%2$d/mirror', 'initialSnapshot': true}],
                 'definition': {'TableName': 'orders', 'BillingMode': 'PAY_PER_REQUEST',
                  'AttributeDefinitions': [{'AttributeName': 'id', 'AttributeType': 'S'},
                                           {'AttributeName': 'v', 'AttributeType': 'S'}],
                  'KeySchema': [{'AttributeName': 'id', 'KeyType': 'HASH'}],
                  'GlobalSecondaryIndexes': [{'IndexName': 'by-v', 'Projection': {'ProjectionType': 'ALL'},
                                              'KeySchema': [{'AttributeName': 'v', 'KeyType': 'HASH'}]}],
                  'Tags': [{'Key': 'team', 'Value': 'shop'}],
                  'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'KEYS_ONLY'},
                  'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expires'},
                  'PointInTimeRecoverySpecification': {'PointInTimeRecoveryEnabled': true}}}
                """.formatted(HOST, sink.getAddress().getPort()));
        patiently()
                .until(() -> state().getJsonObject("continuousBackups").containsKey("latest")
                        && state().getString("status").equals("ACTIVE"));
    }

    @AfterEach
    void stop() {
        node.close();
        sink.stop(0);
        client.close();
    }

    private JsonObject send(HttpRequest.Builder request, String method, String body) {
        try {
            HttpResponse<String> response = client.send(
                    request.method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return new JsonObject(response.body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private JsonObject admin(String method, String path, String body) {
        return send(HttpRequest.newBuilder(URI.create("http://" + HOST + ":8020" + path)), method, body);
    }

    private JsonObject api(String target, String body) {
        return send(
                HttpRequest.newBuilder(URI.create("http://" + HOST + ":8000/"))
                        .header("X-Amz-Target", target)
                        .header("Content-Type", "application/x-amz-json-1.0"),
                "POST",
                body);
    }

    private JsonObject call(String operation, String members) {
        return api("DynamoDB_20120810." + operation, "{'TableName': 'orders', " + members + "}");
    }

    private JsonObject state() {
        return admin("GET", TABLE, "");
    }

    private static String item(String id, String value) {
        return "'Item': {'id': {'S': '" + id + "'}, 'v': {'S': '" + value + "'}}";
    }

    private Map<String, String> scan(String members) {
        Map<String, String> items = new TreeMap<>();
        call("Scan", members).getJsonArray("Items").forEach(item -> items.put(text(item, "id"), text(item, "v")));
        return items;
    }

    private Map<String, String> items() {
        return scan("'ConsistentRead': true");
    }

    private static String text(Object item, String attribute) {
        return ((JsonObject) item).getJsonObject(attribute).getString("S");
    }

    private boolean isDamaged() {
        return text(
                        call("GetItem", "'ConsistentRead': true, 'Key': {'id': {'S': 'a'}}")
                                .getJsonObject("Item"),
                        "v")
                .equals("damaged");
    }

    /** Waits until the archive has everything that was written so far, and returns that recovery point. */
    private long recoveryPoint() {
        long second = Instant.now().getEpochSecond() + 2;
        patiently().until(() -> state().getJsonObject("continuousBackups").getDouble("latest", 0.0) >= second);
        return second;
    }

    private void beginRestore(String source) {
        admin(
                "PUT",
                "/v1/restores/orders",
                "{'tableId': '" + state().getString("id") + "', 'restoreFrom': " + source + "}");
    }

    private void restore(String source) {
        String id = state().getString("id");
        beginRestore(source);
        patiently().until(() -> !state().getString("id").equals(id));
    }

    private String replacedBackup() {
        return patiently()
                .until(
                        () -> state().getJsonObject("restoreInPlace")
                                .getJsonObject("last")
                                .getString("replacedBackupArn"),
                        Objects::nonNull);
    }

    /** The keys in a stream's records, shard by shard. */
    private List<String> records(String arn) {
        String streams = "DynamoDBStreams_20120810.";
        List<String> keys = new ArrayList<>();
        for (Object shard : api(streams + "DescribeStream", "{'StreamArn': '" + arn + "'}")
                .getJsonObject("StreamDescription")
                .getJsonArray("Shards")) {
            String iterator = api(
                            streams + "GetShardIterator",
                            "{'StreamArn': '" + arn + "', 'ShardIteratorType': 'TRIM_HORIZON', 'ShardId': '"
                                    + ((JsonObject) shard).getString("ShardId") + "'}")
                    .getString("ShardIterator");
            for (JsonArray page = null; iterator != null && (page == null || !page.isEmpty()); ) {
                JsonObject response = api(streams + "GetRecords", "{'ShardIterator': '" + iterator + "'}");
                page = response.getJsonArray("Records");
                page.forEach(record -> keys.add(
                        text(((JsonObject) record).getJsonObject("dynamodb").getJsonObject("Keys"), "id")));
                iterator = response.getString("NextShardIterator");
            }
        }
        return keys;
    }

    /** Writes pairs of items in transactions, until it has written some after reading the restored data. */
    private List<String> writeAcrossTheSwitch(String writer, Set<String> afterRestoredRead) {
        List<String> acknowledged = new ArrayList<>();
        for (int n = 0, after = 0; after < 3; n++) {
            boolean restored = !isDamaged();
            List<String> pair = List.of(writer + n + "-left", writer + n + "-right");
            api(
                    "DynamoDB_20120810.TransactWriteItems",
                    pair.stream()
                            .map(key -> "{'Put': {'TableName': 'orders', " + item(key, "ledger") + "}}")
                            .collect(Collectors.joining(",", "{'TransactItems': [", "]}")));
            acknowledged.addAll(pair);
            if (restored) {
                afterRestoredRead.addAll(pair);
                after++;
            }
        }
        return acknowledged;
    }

    @Test
    void shouldSwitchAtomicallyAndKeepTheReplacedStateRestorable() {
        call("PutItem", item("a", "good"));
        call("PutItem", item("b", "good"));
        long good = recoveryPoint();
        call("PutItem", item("a", "damaged"));
        call("DeleteItem", "'Key': {'id': {'S': 'b'}}");
        JsonObject before = state();
        sinkIsDown = true;
        snapshot.clear();
        Set<String> afterRestoredRead = ConcurrentHashMap.newKeySet();
        List<CompletableFuture<List<String>>> writers = Stream.of("x", "y", "z")
                .map(name -> CompletableFuture.supplyAsync(
                        () -> writeAcrossTheSwitch(name, afterRestoredRead), Thread::startVirtualThread))
                .toList();

        beginRestore("{'tableName': 'orders', 'time': " + good + "}");

        List<String> ledger =
                writers.stream().flatMap(writer -> writer.join().stream()).toList();
        Map<String, String> restored = items();
        assertThat(restored).containsEntry("a", "good").containsEntry("b", "good");
        assertThat(restored.keySet()).containsAll(afterRestoredRead);
        assertThat(Stream.of("definition", "arn", "createdAt", "resource"))
                .allSatisfy(member -> assertThat(state().getValue(member)).isEqualTo(before.getValue(member)));
        patiently().until(() -> scan("'IndexName': 'by-v'").equals(restored));
        List<String> later = ledger.stream().filter(restored::containsKey).toList();
        List<String> earlier =
                ledger.stream().filter(key -> !restored.containsKey(key)).toList();
        assertThat(later.stream().map(key -> key.replace("-left", "-right"))).allMatch(later::contains);
        assertThat(later.stream().map(key -> key.replace("-right", "-left"))).allMatch(later::contains);
        checkStreamsAndSink(before.getString("latestStreamArn"), earlier, later);
        patiently().until(() -> snapshot.containsAll(List.of("a", "b")));

        restore("{'backupArn': '" + replacedBackup() + "'}");
        assertThat(isDamaged()).isTrue();
        assertThat(items().keySet())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(Stream.of("a"), earlier.stream()).toList());

        restore("{'tableName': 'orders', 'time': " + good + "}");
        assertThat(items()).isEqualTo(Map.of("a", "good", "b", "good"));
        call("PutItem", "'Item': {'id': {'S': 'b'}, 'v': {'S': 'expired'}, 'expires': {'N': '" + good + "'}}");
        patiently().until(() -> !items().containsKey("b"));
    }

    private void checkStreamsAndSink(String replacedStream, List<String> earlier, List<String> later) {
        assertThat(records(replacedStream)).containsAll(earlier).doesNotContainAnyElementsOf(later);
        assertThat(records(state().getString("latestStreamArn"))).containsExactlyInAnyOrderElementsOf(later);
        sinkIsDown = false;
        patiently().until(() -> events.containsAll(later));
        int firstLater = later.stream().mapToInt(events::indexOf).min().orElseThrow();
        assertThat(events.subList(0, firstLater)).containsAll(earlier);
        assertThat(events.subList(firstLater, events.size())).isSubsetOf(later);
    }
}
