package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.FaultyDisk;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Real members whose disks hang or slow down. Clients use the affected member, and do not retry. */
@SystemTest
@Timeout(300)
class DiskFaultsTest {
    private static final String TABLE = "ledger";

    /** Ten seconds, and as much again because members stretch their election timeouts on a busy machine. */
    private static final Duration FAILOVER = Duration.ofSeconds(20);

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int GROUPS_WITH_CATALOGUE = 4;
    private static final int ITEMS = 30;

    /** Items that do not share a block of a table file. */
    private static final AttributeValue VALUE = AttributeValue.fromS("x".repeat(10_000));

    @TempDir
    Path directory;

    private final ProjectFiles project = ProjectFiles.find();
    private StandalonePool pool;
    private List<FaultyDisk> disks;
    private DynamoDbClient client;

    private void start(int size) {
        pool = StandalonePool.prepare(directory, size, addresses -> Map.of());
        disks = IntStream.range(0, size).mapToObj(pool::attachFaultyDisk).toList();
        pool.start(project, project.fastStartOptions());
        client = DynamoDbClients.withoutRetries(endpoint(0));
        TestCluster.createTable(client, TABLE);
        client.waiter().waitUntilTableExists(table -> table.tableName(TABLE), DynamoDbClients::pollQuickly);
        writeItems();
        awaitLeadership();
    }

    @AfterEach
    void stop() {
        pool.close();
        client.close();
    }

    @Test
    void shouldFailOverFromHungSyncsAndReturnAfterwards() throws InterruptedException {
        start(3);
        try (Ledger ledger = new Ledger(client, TABLE)) {
            ledger.awaitMore(100);

            disks.getFirst().hangSyncs();

            awaitFailover("stalled");
            assertThat(closesConnections()).isTrue();
            ledger.awaitMore(300);
            readItems();
            disks.getFirst().heal();
            awaitLeadership();
            assertThat(closesConnections()).isFalse();
            assertThat(pool.log(0) + pool.log(1) + pool.log(2)).doesNotContain("the member's disk is stalled or slow]");
            assertThat(pool.status(0)).doesNotContain("\"fault\"");
            ledger.stop();
            ledger.assertNothingLost();
        }
    }

    @Test
    void shouldFailOverFromHungReadsAndFinishTheRequestsThatWaitForThem() {
        start(3);
        emptyCaches();

        disks.getFirst().hangReads();
        CompletableFuture<Void> reads = CompletableFuture.runAsync(this::readItems, Thread::startVirtualThread);
        CompletableFuture<Void> writes = CompletableFuture.runAsync(this::writeItems, Thread::startVirtualThread);

        awaitFailover("stalled");
        assertThat(CompletableFuture.allOf(reads, writes)).succeedsWithin(PATIENCE);
    }

    @Slow
    @Test
    void shouldServeAtFullSpeedBesideASlowDiskAndUseItWhenAnotherMemberFails() {
        start(3);
        emptyCaches();
        Duration latency = Duration.ofMillis(300);

        disks.getFirst().setLatency(latency);

        awaitFailover("slow");
        long began = System.nanoTime();
        readItems();
        writeItems();
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(latency.multipliedBy(ITEMS / 2));
        await().during(Duration.ofSeconds(6)).atMost(PATIENCE).until(() -> ledBy(0).isEmpty());
        pool.kill(1);
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(this::writeItems);
    }

    @Slow
    @Test
    void shouldFailOverWhileIdleButNotBlameTheDiskForAPause() {
        start(3);
        pool.processes().get(2).pause();
        await().pollDelay(Duration.ofSeconds(5))
                .atMost(PATIENCE)
                .until(() -> ledBy(0, 1).size() == GROUPS_WITH_CATALOGUE);
        pool.processes().get(2).resume();
        await().atMost(PATIENCE).until(() -> !ledBy(2).isEmpty());

        disks.getFirst().hangSyncs();

        awaitFailover("stalled");
        assertThat(pool.log(2)).doesNotContain("the disk does not respond");
    }

    /** The stall lasts longer than a member tolerates a stalled thread. The drain starts elections. */
    @Slow
    @Test
    void shouldOutlastAStallOfAllDisks() throws InterruptedException {
        start(3);
        emptyCaches();
        try (Ledger ledger = new Ledger(client, TABLE)) {
            disks.forEach(FaultyDisk::hangSyncs);
            disks.forEach(FaultyDisk::hangReads);
            pool.admin(1, "POST", "/v1/drain", "");

            await().during(Duration.ofSeconds(70))
                    .atMost(Duration.ofSeconds(100))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> IntStream.range(0, 3).forEach(member -> assertReports(member, "stalled")));
            disks.forEach(FaultyDisk::heal);

            ledger.awaitMore(200);
            ledger.stop();
            ledger.assertNothingLost();
            assertThat(pool.processes()).allMatch(ChildProcess::isAlive);
        }
    }

    @Test
    void shouldKeepServingReadsOnASingleMember() {
        start(1);

        disks.getFirst().hangSyncs();

        await().atMost(PATIENCE).untilAsserted(() -> assertReports(0, "stalled"));
        readItems();
        assertThat(pool.responds(0, "/ready")).isTrue();
        disks.getFirst().heal();
        writeItems();
    }

    private boolean closesConnections() {
        return client.getItem(get -> get.tableName(TABLE).key(Map.of("pk", key(0))))
                .sdkHttpResponse()
                .matchingHeaders("Connection")
                .contains("close");
    }

    private void emptyCaches() {
        pool.restart(0, project, project.fastStartOptions());
        awaitLeadership();
        client.close();
        client = DynamoDbClients.withoutRetries(endpoint(0));
    }

    private void awaitLeadership() {
        pool.awaitReady(0);
        await().atMost(PATIENCE).until(() -> ledBy(0).stream().anyMatch(group -> !group.equals("-1")));
    }

    private void awaitFailover(String fault) {
        await().atMost(FAILOVER)
                .pollInterval(Duration.ofMillis(250))
                .until(() -> ledBy(1, 2).size() == GROUPS_WITH_CATALOGUE);
        await().atMost(PATIENCE).untilAsserted(() -> assertReports(0, fault));
        assertThat(pool.admin(0, "GET", "/ready", "").body()).contains("the disk is " + fault);
        assertThat(pool.admin(0, "GET", "/metrics", "").body())
                .contains("tepui_disk_fault{state=\"" + fault + "\",} 1");
    }

    private void assertReports(int member, String fault) {
        assertThat(pool.responds(member, "/live")).isTrue();
        assertThat(pool.status(member)).contains("\"fault\":\"" + fault + "\"");
        assertThat(pool.log(member)).contains("check the volume state=" + fault);
    }

    private Set<String> ledBy(int... members) {
        return IntStream.of(members)
                .mapToObj(member -> MemberMetrics.groupsLedBy(endpoint(member)))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    private void writeItems() {
        IntStream.range(0, ITEMS)
                .forEach(item ->
                        client.putItem(put -> put.tableName(TABLE).item(Map.of("pk", key(item), "value", VALUE))));
    }

    private void readItems() {
        IntStream.range(0, ITEMS)
                .mapToObj(item -> client.getItem(
                        get -> get.tableName(TABLE).key(Map.of("pk", key(item))).consistentRead(item % 2 == 1)))
                .forEach(response -> assertThat(response.item()).containsEntry("value", VALUE));
    }

    private static AttributeValue key(int item) {
        return AttributeValue.fromS("item-" + item);
    }

    private URI endpoint(int member) {
        return URI.create("http://" + pool.addresses().get(member).getHostString() + ":"
                + pool.addresses().get(member).getPort());
    }
}
