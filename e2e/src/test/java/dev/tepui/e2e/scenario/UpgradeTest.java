package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;
import software.amazon.awssdk.services.dynamodb.model.ProjectionType;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;
import software.amazon.awssdk.services.dynamodb.model.VectorIndexUpdate;

/**
 * Tests that a rolling upgrade under write load, with one member rolled back on the way, loses no data. The pool starts
 * on the released commit.
 */
@SystemTest
@Timeout(360)
class UpgradeTest {
    private static final String RELEASED = "b0b7db4";
    private static final String LATEST_RELEASE = "2478ad90";
    private static final String PREVIOUS_VERSION = "58013ff6b";
    private static final String TABLE = "ledger";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The catalogue's leader should be on the last member, which reports the members that hold the version back. */
    private static final int LEADER = 2;

    @TempDir
    Path directory;

    private final ProjectFiles present = ProjectFiles.find();
    private StandalonePool pool;
    private Ledger ledger;

    @Test
    void shouldUpgradeAPoolUnderLoadAndRollBackOneMember() throws Exception {
        AtomicReference<ProjectFiles> found = new AtomicReference<>();
        Prerequisites.orSkip(() -> found.set(ReleasedBinary.of(RELEASED)));
        ProjectFiles released = found.get();
        pool = StandalonePool.start(released, directory, 3, released.fastStartOptions());
        List<DynamoDbClient> clients = pool.addresses().stream()
                .map(address -> DynamoDbClients.withoutRetries(uri(address)))
                .toList();
        try (Ledger writes = new Ledger(clients, createTable(clients.getFirst()))) {
            ledger = writes;
            awaitWrites();

            runBesideFirstRelease(LEADER, present);
            awaitKeptBackBy(0, 1);
            assertThatThrownBy(() -> createVectorIndex(clients.get(LEADER)))
                    .hasMessageContaining("when all members of the pool have been upgraded");
            runBesideFirstRelease(0, present);
            awaitKeptBackBy(1);
            runBesideFirstRelease(0, released);
            awaitKeptBackBy(0, 1);
            runBesideFirstRelease(0, present);
            awaitKeptBackBy(1);
            assertThat(version(0).path("current").asInt()).isEqualTo(1);

            run(1, present);
            for (int member = 0; member < 3; member++) {
                int each = member;
                await().atMost(PATIENCE).until(() -> {
                    JsonNode version = version(each);
                    return version.path("current").equals(version.path("known"));
                });
            }
            awaitWrites();
            assertIsRejected(released);
            run(0, present);
            createVectorIndex(clients.getFirst());
            awaitWrites();

            writes.stop();
            writes.assertNothingLost();
            ReplicaVerification.assertEqualReplicas(pool);
        } finally {
            clients.forEach(DynamoDbClient::close);
            pool.close();
        }
    }

    /** Backups of the latest release, and those made while both releases run, are restored after the upgrade. */
    @Test
    void shouldKeepBackupsAndTheControlPlaneWorkingDuringAnUpgrade() {
        AtomicReference<ProjectFiles> found = new AtomicReference<>();
        Prerequisites.orSkip(() -> found.set(ReleasedBinary.of(LATEST_RELEASE)));
        pool = StandalonePool.start(found.get(), directory, 3, found.get().fastStartOptions());
        try (DynamoDbClient client = DynamoDbClients.of(uri(pool.addresses().get(LEADER)))) {
            await().atMost(PATIENCE).until(() -> version(LEADER).path("current").asInt() == 8);
            createTable(client);
            client.updateContinuousBackups(table -> table.tableName(TABLE)
                    .pointInTimeRecoverySpecification(recovery -> recovery.pointInTimeRecoveryEnabled(true)));
            String before = putAndBackUp(client, "before");

            restart(LEADER, present);
            restart(0, present);
            client.updateTimeToLive(table -> table.tableName(TABLE)
                    .timeToLiveSpecification(ttl -> ttl.enabled(true).attributeName("expires")));
            String during = putAndBackUp(client, "during");
            // The release can still open all that the new members have written.
            restart(0, found.get());
            assertThat(version(LEADER).path("current").asInt()).isEqualTo(8);

            restart(0, present);
            restart(1, present);
            await().atMost(PATIENCE).until(() -> version(LEADER).path("current").asInt() > 8);
            client.restoreTableFromBackup(
                    table -> table.targetTableName("before").backupArn(before));
            client.restoreTableFromBackup(
                    table -> table.targetTableName("during").backupArn(during));
            client.restoreTableToPointInTime(table ->
                    table.targetTableName("latest").sourceTableName(TABLE).useLatestRestorableTime(true));

            assertThat(Stream.of("before", "during", "latest").map(table -> count(client, table)))
                    .containsExactly(1, 2, 2);
            ReplicaVerification.assertEqualReplicas(pool);
        } finally {
            pool.close();
        }
    }

    /** A killed member leaves a padded Raft log and entries to replay, and a stopped one leaves new table files. */
    @Slow
    @Test
    @Timeout(900)
    void shouldRollEachMemberBackWhileAnotherKeepsThePreviousVersion() throws Exception {
        AtomicReference<ProjectFiles> found = new AtomicReference<>();
        Prerequisites.orSkip(() -> found.set(ReleasedBinary.of(PREVIOUS_VERSION)));
        ProjectFiles previous = found.get();
        pool = StandalonePool.start(previous, directory, 3, previous.fastStartOptions());
        List<DynamoDbClient> clients = pool.addresses().stream()
                .map(address -> DynamoDbClients.withoutRetries(uri(address)))
                .toList();
        try (Ledger writes = new Ledger(clients, createTable(clients.getFirst()))) {
            ledger = writes;
            awaitWrites();
            for (int member = 0; member < 3; member++) {
                pool.kill(member);
                run(member, present);
                run(member, present);
                pool.kill(member);
                run(member, previous);
            }
            run(0, present);
            for (ProjectFiles program : List.of(present, previous)) {
                pool.loseVolume(1);
                run(1, program);
            }
            writes.stop();
            writes.assertNothingLost();
            ReplicaVerification.assertEqualReplicas(pool);
            assertThat(IntStream.range(0, 3).mapToObj(pool::log)).noneMatch(log -> log.contains("damage"));
        } finally {
            clients.forEach(DynamoDbClient::close);
            pool.close();
        }
    }

    @Slow
    @Test
    void shouldKeepADeletedTableOfThePreviousVersionOnceAllMembersAreUpgraded() {
        AtomicReference<ProjectFiles> found = new AtomicReference<>();
        Prerequisites.orSkip(() -> found.set(ReleasedBinary.of(PREVIOUS_VERSION)));
        pool = StandalonePool.start(found.get(), directory, 3, found.get().fastStartOptions());
        try (Receiver receiver = new Receiver();
                DynamoDbClient client = DynamoDbClients.of(uri(pool.addresses().get(LEADER)))) {
            DeclaredTable table = new DeclaredTable(pool, client, TABLE, receiver);
            table.declare("");
            String id = table.awaitActive();
            table.put(1);

            restart(0, present);
            restart(LEADER, present);
            await().atMost(PATIENCE).until(table::requestKeeping, status -> status == 409);
            table.put(2);
            restart(1, present);
            table.deleteAndKeep();
            table.undoDeletion(id);

            table.put(3);
            table.awaitItems(3);
            ReplicaVerification.assertEqualReplicas(pool);
        } finally {
            pool.close();
        }
    }

    private static String putAndBackUp(DynamoDbClient client, String key) {
        client.putItem(item -> item.tableName(TABLE).item(Map.of("pk", AttributeValue.fromS(key))));
        String arn = client.createBackup(backup -> backup.tableName(TABLE).backupName(key))
                .backupDetails()
                .backupArn();
        await().atMost(PATIENCE)
                .until(() -> client.describeBackup(backup -> backup.backupArn(arn))
                                .backupDescription()
                                .backupDetails()
                                .backupStatus()
                        == BackupStatus.AVAILABLE);
        return arn;
    }

    private static int count(DynamoDbClient client, String table) {
        client.waiter().waitUntilTableExists(restored -> restored.tableName(table), DynamoDbClients::pollQuickly);
        return client.scan(scan -> scan.tableName(table).consistentRead(true)).count();
    }

    private static URI uri(InetSocketAddress address) {
        return URI.create("http://" + address.getHostString() + ":" + address.getPort());
    }

    private static String createTable(DynamoDbClient client) {
        TestCluster.createTable(client, TABLE);
        client.waiter().waitUntilTableExists(table -> table.tableName(TABLE), DynamoDbClients::pollQuickly);
        return TABLE;
    }

    /** Members that run the released binary could not read this. */
    private static void createVectorIndex(DynamoDbClient client) {
        VectorIndexUpdate creation = VectorIndexUpdate.builder()
                .create(index -> index.indexName("nearest")
                        .vectorAttribute(vector -> vector.attributeName("embedding"))
                        .dimensions(3L)
                        .distanceFunction(VectorDistanceFunction.COSINE)
                        .projection(all -> all.projectionType(ProjectionType.ALL)))
                .build();
        client.updateTable(table -> table.tableName(TABLE).vectorIndexUpdates(creation));
    }

    /** Restarts a member with the given binary. All members are healthy before and after. */
    private void run(int member, ProjectFiles program) {
        restart(member, program);
        awaitWrites();
    }

    /**
     * Like {@link #run}, while another member runs the first release. If that release connects to a port that is being
     * closed, it may not connect again for ten minutes. The other members are therefore paused until the port is gone.
     */
    private void runBesideFirstRelease(int member, ProjectFiles program) {
        List<ChildProcess> others = new ArrayList<>(pool.processes());
        others.remove(member);
        others.forEach(ChildProcess::pause);
        try {
            pool.kill(member);
        } finally {
            others.forEach(ChildProcess::resume);
        }
        run(member, program);
    }

    private void restart(int member, ProjectFiles program) {
        pool.restart(member, program, program.fastStartOptions());
        pool.awaitReady(member);
    }

    private void awaitWrites() {
        ledger.awaitMore(100);
    }

    private JsonNode version(int member) {
        try {
            return JSON.readTree(pool.status(member)).path("poolVersion");
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private void awaitKeptBackBy(int... members) {
        List<String> hosts = IntStream.of(members)
                .mapToObj(member -> pool.addresses().get(member).getHostString())
                .sorted()
                .toList();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                version(LEADER).path("keptBackBy").valueStream().map(JsonNode::asText))
                        .containsExactlyElementsOf(hosts));
        assertThat(version(LEADER).path("current").asInt()).isEqualTo(1);
    }

    /** A downgrade is no longer possible, and the old binary reports that instead of misreading the data. */
    private void assertIsRejected(ProjectFiles released) {
        ChildProcess old = pool.restart(0, released, released.fastStartOptions());
        assertThat(old.awaitExit(PATIENCE)).isTrue();
        assertThat(old.exitCode()).isNotZero();
        assertThat(pool.log(0)).contains("catalogue of unknown version 2");
    }
}
