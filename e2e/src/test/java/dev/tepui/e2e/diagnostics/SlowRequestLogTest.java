package dev.tepui.e2e.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.client.SimpleTables;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.FaultyDisk;
import dev.tepui.e2e.scenario.MemberMetrics;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;

/** Causes delays on real members, and checks which phase their records blame. */
@SystemTest
@Timeout(300)
class SlowRequestLogTest {
    private static final Map<String, AttributeValue> ITEM = Map.of("pk", AttributeValue.fromS("private-key"));
    private static final Duration LATENCY = Duration.ofMillis(400);
    private static StandalonePool pool;
    private static List<FaultyDisk> disks;
    private static List<DynamoDbClient> clients;

    private int leader;
    private int follower;

    @BeforeAll
    static void start(@TempDir Path directory) {
        ProjectFiles project = ProjectFiles.find();
        pool = StandalonePool.prepare(
                directory, 3, addresses -> Map.of("TEPUI_GROUPS", "1", "TEPUI_SLOW_REQUEST_MILLIS", "10"));
        disks = IntStream.range(0, 3).mapToObj(pool::attachFaultyDisk).toList();
        pool.start(project, project.fastStartOptions());
        clients = IntStream.range(0, 3)
                .mapToObj(member -> DynamoDbClients.of(endpoint(member)))
                .toList();
        Stream.of("paused", "disks", "followers", "neighbour", "large")
                .forEach(table -> SimpleTables.create(clients.getFirst(), table));
        // These numbers are short on disk and long in JSON.
        AttributeValue numbers = AttributeValue.fromL(Collections.nCopies(10_000, AttributeValue.fromN("1E100")));
        for (DynamoDbClient client : clients) {
            Map<String, AttributeValue> item =
                    Map.of("pk", AttributeValue.fromS("k" + clients.indexOf(client)), "v", numbers);
            Stream.of("large", "neighbour")
                    .forEach(table -> client.putItem(put -> put.tableName(table).item(item)));
        }
    }

    @AfterAll
    static void stop() {
        pool.close();
        clients.forEach(DynamoDbClient::close);
    }

    @AfterEach
    void healDisks() {
        disks.forEach(FaultyDisk::heal);
    }

    @Test
    void shouldBlameForwardingAndAnElectionForAPausedLeader() {
        awaitRecord(
                () -> {
                    pool.processes().get(leader).pause();
                    try {
                        return put("paused");
                    } finally {
                        pool.processes().get(leader).resume();
                    }
                },
                "table=paused operation=PutItem result=OK",
                "phase=forwarding",
                "election=true");
    }

    @Test
    void shouldBlameTheDiskOfTheLeader() {
        disks.forEach(disk -> disk.setLatency(LATENCY));

        awaitRecord(
                () -> put("disks"),
                "phase=disk",
                "election=false",
                "forwardedTo=",
                "diskRemoteMillis=",
                "responseBytes=2",
                "caller=arn:");
        assertThat(pool.log(follower)).doesNotContain("private-key");
    }

    @Test
    void shouldBlameReplicationForTheDisksOfTheFollowers() {
        awaitRecord(
                () -> {
                    IntStream.range(0, 3)
                            .forEach(
                                    member -> disks.get(member).setLatency(member == leader ? Duration.ZERO : LATENCY));
                    return put("followers");
                },
                "phase=replication",
                "replicationRemoteMillis=");
    }

    @Test
    void shouldBlameTheResponseOfALargeScan() {
        awaitRecord(
                () -> clients.get(follower).scan(scan -> scan.tableName("large")),
                "table=large operation=Scan",
                "phase=response");
    }

    /** The neighbour has a third of the clients, because a table with far less load would not wait at all. */
    @Test
    void shouldBlameAdmissionForAFloodOnAnotherTable() {
        AtomicBoolean isOver = new AtomicBoolean();
        try (HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int client = 0; client < 96; client++) {
                HttpRequest scan = scan(client % 3 == 0 ? "neighbour" : "large");
                threads.submit(() -> {
                    while (!isOver.get()) {
                        http.send(scan, HttpResponse.BodyHandlers.discarding());
                    }
                    return null;
                });
            }
            try {
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(pool.log(0))
                                .containsPattern("table=neighbour operation=Scan .*phase=admission"));
            } finally {
                isOver.set(true);
            }
        }
    }

    private static HttpRequest scan(String table) {
        return HttpRequest.newBuilder(endpoint(0))
                .header("X-Amz-Target", "DynamoDB_20120810.Scan")
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(HttpRequest.BodyPublishers.ofString("{\"TableName\": \"" + table + "\"}"))
                .build();
    }

    private DynamoDbResponse put(String table) {
        return clients.get(follower).putItem(put -> put.tableName(table).item(ITEM));
    }

    /** Repeats the request, because the log is sampled, and a busy machine can add a longer delay of its own. */
    private void awaitRecord(Supplier<DynamoDbResponse> request, String... facts) {
        List<String> ids = new ArrayList<>();
        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(SdkException.class)
                .untilAsserted(() -> {
                    leader = IntStream.range(0, 3)
                            .filter(member ->
                                    MemberMetrics.groupsLedBy(endpoint(member)).contains("0"))
                            .findFirst()
                            .orElseThrow(AssertionError::new);
                    follower = (leader + 1) % 3;
                    ids.add(request.get().responseMetadata().requestId());
                    List<String> records = IntStream.range(0, 3)
                            .mapToObj(pool::log)
                            .flatMap(String::lines)
                            .filter(line -> ids.stream().anyMatch(line::contains))
                            .toList();
                    assertThat(records).anySatisfy(line -> assertThat(line).contains(facts));
                });
    }

    private static URI endpoint(int member) {
        return URI.create("http://" + pool.addresses().get(member).getHostString() + ":8000");
    }
}
