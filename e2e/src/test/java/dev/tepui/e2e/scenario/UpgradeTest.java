package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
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
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;

/** Tests that a rolling upgrade from the previous release, with rollbacks on the way, loses no data. */
@SystemTest
@Timeout(360)
class UpgradeTest {
    private static final int PREVIOUS_VERSION = 15;
    private static final String TABLE = "ledger";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ProjectFiles present = ProjectFiles.find();
    private ProjectFiles previous;
    private StandalonePool pool;
    private List<DynamoDbClient> withoutRetries;
    private DynamoDbClient client;
    private Ledger ledger;

    @BeforeEach
    void start(@TempDir Path directory) {
        Prerequisites.orSkip(() -> previous = ReleasedBinary.previous());
        pool = StandalonePool.start(previous, directory, 3, previous.fastStartOptions());
        withoutRetries = pool.addresses().stream()
                .map(address -> DynamoDbClients.withoutRetries(uri(address)))
                .toList();
        client = DynamoDbClients.of(uri(pool.addresses().getLast()));
        TestCluster.createTable(client, TABLE);
        client.waiter().waitUntilTableExists(table -> table.tableName(TABLE), DynamoDbClients::pollQuickly);
    }

    @AfterEach
    void stop() {
        if (pool != null) {
            pool.close();
            withoutRetries.forEach(DynamoDbClient::close);
            client.close();
        }
    }

    /** The pool cannot keep a deleted table before the upgrade is complete, and allows no downgrade afterwards. */
    @Test
    void shouldUpgradeAPoolUnderLoadAndRollBackOneMember() throws Exception {
        try (Receiver receiver = new Receiver();
                Ledger writes = new Ledger(withoutRetries, TABLE)) {
            ledger = writes;
            DeclaredTable declared = new DeclaredTable(pool, client, "declared", receiver);
            declared.declare("");
            String id = declared.awaitActive();
            declared.put(1);
            awaitWrites();

            run(2, present);
            run(0, present);
            awaitKeptBackBy(1);
            await().atMost(PATIENCE).until(declared::requestKeeping, status -> status == 409);
            declared.put(2);
            run(0, previous);
            awaitKeptBackBy(0, 1);
            run(0, present);
            awaitKeptBackBy(1);

            run(1, present);
            awaitNewestVersion();
            declared.deleteAndKeep();
            awaitWrites();
            assertDowngradeIsRejected();
            run(0, present);
            declared.undoDeletion(id);
            declared.put(3);

            declared.awaitItems(3);
            writes.stop();
            writes.assertNothingLost();
            ReplicaVerification.assertEqualReplicas(pool);
        }
    }

    /** Backups of the previous release, and those made while both releases run, are restored after the upgrade. */
    @Test
    void shouldKeepBackupsAndTheControlPlaneWorkingDuringAnUpgrade() {
        client.updateContinuousBackups(table -> table.tableName(TABLE)
                .pointInTimeRecoverySpecification(recovery -> recovery.pointInTimeRecoveryEnabled(true)));
        String before = putAndBackUp("before");

        restart(2, present);
        restart(0, present);
        client.updateTimeToLive(table -> table.tableName(TABLE)
                .timeToLiveSpecification(ttl -> ttl.enabled(true).attributeName("expires")));
        String during = putAndBackUp("during");
        // The release can still open all that the new members have written.
        restart(0, previous);
        assertThat(version(2).path("current").asInt()).isEqualTo(PREVIOUS_VERSION);

        restart(0, present);
        restart(1, present);
        awaitNewestVersion();
        client.restoreTableFromBackup(table -> table.targetTableName("before").backupArn(before));
        client.restoreTableFromBackup(table -> table.targetTableName("during").backupArn(during));
        client.restoreTableToPointInTime(
                table -> table.targetTableName("latest").sourceTableName(TABLE).useLatestRestorableTime(true));

        assertThat(Stream.of("before", "during", "latest").map(this::count)).containsExactly(1, 2, 2);
        ReplicaVerification.assertEqualReplicas(pool);
    }

    /** A killed member leaves a padded Raft log and entries to replay, and a stopped one leaves new table files. */
    @Slow
    @Test
    @Timeout(900)
    void shouldRollEachMemberBackWhileAnotherKeepsThePreviousVersion() throws Exception {
        try (Ledger writes = new Ledger(withoutRetries, TABLE)) {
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
        }
    }

    private String putAndBackUp(String key) {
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

    private int count(String table) {
        client.waiter().waitUntilTableExists(restored -> restored.tableName(table), DynamoDbClients::pollQuickly);
        return client.scan(scan -> scan.tableName(table).consistentRead(true)).count();
    }

    private static URI uri(InetSocketAddress address) {
        return URI.create("http://" + address.getHostString() + ":" + address.getPort());
    }

    /** Restarts a member with the given binary. All members are healthy before and after. */
    private void run(int member, ProjectFiles program) {
        restart(member, program);
        awaitWrites();
    }

    private void restart(int member, ProjectFiles program) {
        pool.restart(member, program, program.fastStartOptions());
        pool.awaitReady(member);
    }

    private void awaitWrites() {
        ledger.awaitMore(100);
    }

    private JsonNode version(int member) {
        return status(member).path("poolVersion");
    }

    private JsonNode status(int member) {
        try {
            return JSON.readTree(pool.status(member));
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private void awaitNewestVersion() {
        IntStream.range(0, 3)
                .forEach(member -> await().atMost(PATIENCE)
                        .until(
                                () -> version(member),
                                version -> version.path("current").equals(version.path("known"))));
    }

    /**
     * Only the catalogue's leader reports the members that prevent the newest version. If it runs the previous release,
     * it knows no newer version and reports none.
     */
    private void awaitKeptBackBy(int... members) {
        List<String> hosts = IntStream.of(members)
                .mapToObj(member -> pool.addresses().get(member).getHostString())
                .sorted()
                .toList();
        await().atMost(PATIENCE).untilAsserted(() -> {
            List<Integer> leaders =
                    IntStream.range(0, 3).filter(this::leadsCatalogue).boxed().toList();
            assertThat(leaders).hasSize(1);
            JsonNode version = version(leaders.getFirst());
            assertThat(version.path("current").asInt()).isEqualTo(PREVIOUS_VERSION);
            assertThat(version.path("keptBackBy").valueStream().map(JsonNode::asText))
                    .containsExactlyElementsOf(version.path("known").asInt() == PREVIOUS_VERSION ? List.of() : hosts);
        });
    }

    private boolean leadsCatalogue(int member) {
        return status(member)
                .path("groups")
                .valueStream()
                .anyMatch(group -> group.path("group").asInt() == -1
                        && group.path("role").asText().equals("LEADER"));
    }

    /** The previous release reports that it cannot read the data, instead of misreading it. */
    private void assertDowngradeIsRejected() {
        int logged = pool.log(0).length();
        ChildProcess old = pool.restart(0, previous, previous.fastStartOptions());
        assertThat(old.awaitExit(PATIENCE)).as(() -> pool.log(0)).isTrue();
        assertThat(old.exitCode()).isNotZero();
        assertThat(pool.log(0).substring(logged)).containsAnyOf("unknown version", "unknown kind");
    }
}
