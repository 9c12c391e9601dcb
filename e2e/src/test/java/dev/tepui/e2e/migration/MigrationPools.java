package dev.tepui.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** A source pool with one member and a target pool with three. */
final class MigrationPools implements AutoCloseable {
    private static final String SECRET = "source";
    private static final int MEMBERS = 3;
    private static final int CATALOGUE = -1;
    private static final int BATCH_ITEMS = 25;
    private static final String TABLE = """
            {"resource":"%1$s","migration":%2$s,"definition":{"TableName":"%1$s","BillingMode":"PAY_PER_REQUEST",
             "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"},
                                     {"AttributeName":"sk","AttributeType":"N"}],
             "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"},{"AttributeName":"sk","KeyType":"RANGE"}],
             %3$s"TimeToLiveSpecification":{"AttributeName":"expires","Enabled":true}}}""";
    private static final String STREAM =
            "\"StreamSpecification\":{\"StreamEnabled\":true,\"StreamViewType\":\"NEW_AND_OLD_IMAGES\"},";

    private final ProjectFiles project = ProjectFiles.find();
    private final List<String> options;
    private final StandalonePool source;
    private final StandalonePool target;
    private final DynamoDbClient sourceClient;

    /** A member of the target that is ready. */
    private int liveMember;

    /** {@code options} are those of every member's JVM. */
    MigrationPools(Path directory, List<String> options) {
        this.options = options;
        source = StandalonePool.start(project, directory.resolve("source"), 1, options);
        try {
            target = StandalonePool.start(project, directory.resolve("target"), MEMBERS, options);
        } catch (RuntimeException e) {
            source.close();
            throw e;
        }
        target.setCredentials(Map.of(
                SECRET, Map.of("AWS_ACCESS_KEY_ID", DynamoDbProxy.ACCESS_KEY_ID, "AWS_SECRET_ACCESS_KEY", "secret")));
        sourceClient = DynamoDbClients.of(sourceEndpoint());
    }

    static ConditionFactory eventually(String what) {
        return await(what)
                .atMost(Duration.ofSeconds(120))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100));
    }

    URI sourceEndpoint() {
        return endpoint(source.addresses().getFirst());
    }

    DynamoDbClient source() {
        return sourceClient;
    }

    /** A new client of the target, which the caller closes. */
    DynamoDbClient connectToTarget() {
        return DynamoDbClients.of(endpoint(target.addresses().get(liveMember)));
    }

    private static URI endpoint(InetSocketAddress address) {
        return URI.create("http://" + address.getHostString() + ":" + address.getPort());
    }

    /** Creates a source table, and returns the ARN of its stream. */
    String createSourceTable(String name) {
        put(source, 0, name, TABLE.formatted(name, null, STREAM));
        sourceClient.waiter().waitUntilTableExists(request -> request.tableName(name), DynamoDbClients::pollQuickly);
        String arn = sourceClient
                .describeTable(request -> request.tableName(name))
                .table()
                .latestStreamArn();
        UpstreamRecords stream = new UpstreamRecords(new Upstream(sourceEndpoint()), arn);
        eventually("an enabled stream")
                .until(() -> stream.describe().get("StreamStatus").asText().equals("ENABLED"));
        return arn;
    }

    /** Declares a table of the target, as the operator does. {@code migration} is its JSON, or null. */
    void declareTarget(String name, String migration) {
        put(target, liveMember, name, TABLE.formatted(name, migration, ""));
    }

    /** Removes a migration without waiting for late changes. */
    void endMigration(String name) {
        declareTarget(name, "{\"discardLateChanges\":true}");
    }

    /** The JSON of a migration. */
    static String migration(String table, String endpoint, String streamsEndpoint, int segments, String primary) {
        String json = """
                {"source":{"tableName":"%s","region":"us-east-1","endpoint":"%s","streamsEndpoint":"%s",
                 "credentialsSecretName":"%s"},"copy":{"segments":%d,"maxReadCapacityUnits":1000000},
                 "primary":"%s"}""";
        return json.formatted(table, endpoint, streamsEndpoint, SECRET, segments, primary);
    }

    private static void put(StandalonePool pool, int member, String name, String table) {
        eventually("the declaration of " + name).untilAsserted(() -> {
            HttpResponse<String> response = pool.admin(member, "PUT", "/v1/tables/" + name, table);
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        });
    }

    /** The state of a table's migration; a missing node while the target has no leader. */
    JsonNode status(String table) {
        return json(target.admin(liveMember, "GET", "/v1/tables/" + table, "").body())
                .path("migration");
    }

    JsonNode awaitStatus(String table, String what, Predicate<JsonNode> condition) {
        return eventually(table + ": " + what).until(() -> status(table), condition);
    }

    /** Kills the catalogue's leader, which runs the migrations, and starts it again. */
    void killLeader() {
        awaitAllMembers();
        int leader = eventually("a leader of the catalogue").until(this::catalogueLeader, member -> member >= 0);
        liveMember = (leader + 1) % MEMBERS;
        target.kill(leader);
        target.restart(leader, project, options);
    }

    void awaitAllMembers() {
        for (int member = 0; member < MEMBERS; member++) {
            target.awaitReady(member);
        }
    }

    private int catalogueLeader() {
        for (int member = 0; member < MEMBERS; member++) {
            for (JsonNode replica : json(target.status(member)).path("groups")) {
                if (replica.path("group").asInt() == CATALOGUE
                        && replica.path("role").asText().equalsIgnoreCase("leader")) {
                    return member;
                }
            }
        }
        return -1;
    }

    /** Splits a group of the source, which closes a real shard of every stream. */
    void splitSource() {
        int groups = json(source.status(0)).path("groups").size();
        eventually("the start of a split").untilAsserted(() -> {
            HttpResponse<String> response = source.admin(0, "POST", "/v1/groups/0/split", "");
            assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        });
        eventually("a split").until(() -> json(source.status(0)).path("groups").size() > groups);
    }

    /** Writes the items with these numbers with BatchWriteItem. */
    static void load(DynamoDbClient client, String table, int from, int to) {
        for (int first = from; first < to; first += BATCH_ITEMS) {
            List<WriteRequest> puts = IntStream.range(first, Math.min(to, first + BATCH_ITEMS))
                    .mapToObj(number -> WriteRequest.builder()
                            .putRequest(put -> put.item(SourceWorkload.item(number, 0)))
                            .build())
                    .toList();
            Map<String, List<WriteRequest>> rest = Map.of(table, puts);
            while (!rest.isEmpty()) {
                rest = client.batchWriteItem(BatchWriteItemRequest.builder()
                                .requestItems(rest)
                                .build())
                        .unprocessedItems();
            }
        }
    }

    /** All items of a table. Tepui returns sets in order, so equal items are equal maps. */
    static Set<Map<String, AttributeValue>> items(DynamoDbClient client, String table) {
        return client.scanPaginator(request -> request.tableName(table).consistentRead(true)).items().stream()
                .collect(Collectors.toSet());
    }

    private static JsonNode json(String text) {
        try {
            return Upstream.JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        sourceClient.close();
        try (source) {
            target.close();
        }
    }
}
