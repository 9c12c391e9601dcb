package dev.tepui.storage.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.LoopbackNetwork;
import dev.tepui.storage.node.NodeInProcess;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the access pattern of session libraries: they write a session and read it back immediately without a consistent
 * read, then delete it and expect it to be gone. Each client uses one of three members, which usually does not lead the
 * item's group.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@IntegrationTest
class AuthenticationTest {
    private static final LoopbackNetwork NETWORK = new LoopbackNetwork();
    private static final int ROUNDS = Integer.getInteger("rounds", Boolean.getBoolean(Slow.PROPERTY) ? 3_000 : 300);
    private static final int CLIENTS = 12;

    /** A member serves a read locally if the leader takes this long; see docs/decisions/replication.md. */
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(1);

    /** One in this many logins is by a new user, who is looked up in the index. */
    private static final int LOGINS_OF_A_USER = 10;

    /** Leaders change during the test, as they do after a restart. */
    private static final int ROUNDS_PER_TRANSFER = 25;

    private static final List<String> ADDRESSES = NETWORK.addresses(3);
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long POLL_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int API = 8000;
    private static final int ADMIN = 8020;

    private record Read(String address, long startNanos, CompletableFuture<Long> endNanos) {
        boolean hasTimedOutAfter(long nanos) {
            long end = endNanos.getNow(System.nanoTime());
            return end - nanos >= 0 && end - startNanos >= LEADER_TIMEOUT.toNanos();
        }
    }

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http =
            vertx.createHttpClient(new HttpClientOptions(), new PoolOptions().setHttp1MaxSize(CLIENTS));
    private final List<NodeInProcess> nodes = new ArrayList<>();
    private final Queue<Read> reads = new ConcurrentLinkedQueue<>();

    @BeforeEach
    void startPool() {
        for (int i = 0; i < ADDRESSES.size(); i++) {
            nodes.add(NodeInProcess.start(Map.of(
                    "TEPUI_POOL",
                    "logins",
                    "TEPUI_ZONE",
                    ZONES.get(i),
                    "TEPUI_NODE",
                    "node-" + i,
                    "TEPUI_ADDRESS",
                    ADDRESSES.get(i),
                    "TEPUI_MEMBERS",
                    NETWORK.members("a", "b", "c"),
                    "TEPUI_GROUPS",
                    "3",
                    "TEPUI_DATA_DIR",
                    directory.resolve("node-" + i).toString(),
                    "TEPUI_FORM",
                    "operator")));
        }
        ADDRESSES.forEach(address -> ask(address, ADMIN, "/v1/form", "", "{\"poolId\":\"logins\"}"));
        nodes.forEach(NodeInProcess::awaitServing);
        // Before pool version 2, the response to a write does not carry its log index.
        ADDRESSES.forEach(address -> await().atMost(PATIENCE).until(() -> poolVersion(address) >= 2));
        call(ADDRESSES.getFirst(), "CreateTable", table());
        for (String address : ADDRESSES) {
            JsonObject described = new JsonObject().put("TableName", "sessions");
            await().atMost(PATIENCE)
                    .until(() -> call(address, "DescribeTable", described).contains("\"TableStatus\":\"ACTIVE\""));
        }
    }

    private int poolVersion(String address) {
        return new JsonObject(ask(address, ADMIN, "/v1/status", "", ""))
                .getJsonObject("poolVersion")
                .getInteger("current");
    }

    @AfterEach
    void stopPool() {
        nodes.forEach(NodeInProcess::close);
        http.close();
        vertx.close();
    }

    @Test
    void shouldNeverMissALoginOrALogout() throws Exception {

        AtomicInteger next = new AtomicInteger();
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            String address = ADDRESSES.get(i % ADDRESSES.size());
            clients.add(CompletableFuture.runAsync(() -> logInAndOut(address, next), Thread::startVirtualThread));
        }
        CompletableFuture.allOf(clients.toArray(CompletableFuture[]::new)).get();
    }

    private void logInAndOut(String address, AtomicInteger next) {
        try {
            for (int round = next.getAndIncrement(); round < ROUNDS; round = next.getAndIncrement()) {
                if (round % ROUNDS_PER_TRANSFER == 0) {
                    nodes.get(round / ROUNDS_PER_TRANSFER % nodes.size()).transferLeaderships();
                }
                logInAndOut(address, round);
            }
        } finally {
            // If one client fails, the others stop after their current round.
            next.set(ROUNDS);
        }
    }

    private void logInAndOut(String address, int round) {
        JsonObject key = new JsonObject().put("token", string("token-" + round));
        JsonObject byKey = new JsonObject().put("TableName", "sessions").put("Key", key);
        JsonObject session = key.copy().put("round", string("round-" + round));
        boolean isNew = round % LOGINS_OF_A_USER == 0;
        if (isNew) {
            session.put("user", string("user-" + round));
        }

        long loginNanos = System.nanoTime();
        call(address, "PutItem", new JsonObject().put("TableName", "sessions").put("Item", session));
        checkRead(
                address,
                byKey,
                loginNanos,
                item -> assertThat(item).as("after login %d", round).contains("\"round-" + round + "\""));
        if (isNew) {
            awaitInIndex(address, round);
        }
        long logoutNanos = System.nanoTime();
        call(address, "DeleteItem", byKey);
        checkRead(
                address,
                byKey,
                logoutNanos,
                item -> assertThat(item).as("after logout %d", round).isEqualTo("{}"));
    }

    /**
     * The first read must be fresh, unless any read of the member has waited for a leader in vain since the write
     * began. The member then stops waiting until the group has a leader again.
     */
    private void checkRead(String address, JsonObject byKey, long writeNanos, Consumer<String> check) {
        String item = read(address, byKey);
        if (reads.stream().anyMatch(read -> read.address().equals(address) && read.hasTimedOutAfter(writeNanos))) {
            await().atMost(PATIENCE).untilAsserted(() -> check.accept(read(address, byKey)));
        } else {
            check.accept(item);
        }
    }

    private String read(String address, JsonObject byKey) {
        Read read = new Read(address, System.nanoTime(), new CompletableFuture<>());
        reads.add(read);
        String item = call(address, "GetItem", byKey);
        read.endNanos().complete(System.nanoTime());
        return item;
    }

    /** An index is eventually consistent, as in DynamoDB. */
    private void awaitInIndex(String address, int round) {
        JsonObject byUser = new JsonObject()
                .put("TableName", "sessions")
                .put("IndexName", "byUser")
                .put("KeyConditionExpression", "#user = :user")
                .put("ExpressionAttributeNames", new JsonObject().put("#user", "user"))
                .put("ExpressionAttributeValues", new JsonObject().put(":user", string("user-" + round)));
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!call(address, "Query", byUser).contains("\"token-" + round + "\"")) {
            assertThat(System.nanoTime()).as("the index lacks login %d", round).isLessThan(deadline);
            LockSupport.parkNanos(POLL_AGAIN_NANOS);
        }
    }

    private static JsonObject string(String value) {
        return new JsonObject().put("S", value);
    }

    private static JsonObject table() {
        JsonArray attributes = new JsonArray();
        for (String name : List.of("token", "user")) {
            attributes.add(new JsonObject().put("AttributeName", name).put("AttributeType", "S"));
        }
        JsonObject index = new JsonObject()
                .put("IndexName", "byUser")
                .put("KeySchema", hashKey("user"))
                .put("Projection", new JsonObject().put("ProjectionType", "ALL"));
        return new JsonObject()
                .put("TableName", "sessions")
                .put("AttributeDefinitions", attributes)
                .put("KeySchema", hashKey("token"))
                .put("GlobalSecondaryIndexes", new JsonArray().add(index))
                .put("BillingMode", "PAY_PER_REQUEST");
    }

    private static JsonArray hashKey(String attribute) {
        return new JsonArray()
                .add(new JsonObject().put("AttributeName", attribute).put("KeyType", "HASH"));
    }

    private String call(String address, String operation, JsonObject body) {
        return ask(address, API, "/", "DynamoDB_20120810." + operation, body.encode());
    }

    private String ask(String address, int port, String path, String target, String body) {
        RequestOptions options = new RequestOptions()
                .setHost(address)
                .setPort(port)
                .setMethod(body.isEmpty() ? HttpMethod.GET : HttpMethod.POST)
                .setURI(path)
                .putHeader("X-Amz-Target", target)
                .putHeader("Content-Type", "application/x-amz-json-1.0");
        return http.request(options)
                // Read the body in the same callback, because it is lost if requested after the response has ended.
                .compose(request -> request.send(Buffer.buffer(body)).compose(AuthenticationTest::respond))
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private static Future<String> respond(HttpClientResponse response) {
        return response.body()
                .compose(answer -> response.statusCode() == 200
                        ? Future.succeededFuture(answer.toString())
                        : Future.failedFuture(response.statusCode() + " " + answer));
    }
}
