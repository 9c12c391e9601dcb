package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.SystemTest;
import dev.tepui.e2e.pool.JoinedPools;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;
import software.amazon.awssdk.services.dynamodb.model.ReplicaStatus;
import software.amazon.awssdk.services.dynamodb.model.ReplicationGroupUpdate;
import software.amazon.awssdk.services.dynamodb.model.ResourceInUseException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;

/** Disaster recovery drills in which one region loses, deletes or restores its replica of a global table. */
@SystemTest
@ExtendWith(SharedRegions.class)
class RegionRecoveryTest {
    private static final int WRITES = 50;

    private TwoRegions regions;
    private String table;
    private DeclaredTable healthy;
    private DeclaredTable affected;

    /** Two regions get the same manifest at the same time. */
    @BeforeEach
    void declareInBothRegions(TwoRegions shared) {
        regions = shared;
        table = "drill-" + UUID.randomUUID();
        healthy = new DeclaredTable(regions, TwoRegions.HERE, table);
        affected = new DeclaredTable(regions, TwoRegions.THERE, table);
        healthy.declare(JoinedPools.REGIONS);
        affected.declare(JoinedPools.REGIONS);
        for (DeclaredTable replica : List.of(healthy, affected)) {
            replica.awaitActive();
            await().atMost(TwoRegions.PATIENCE)
                    .until(() -> replica.describe().replicas().getFirst().replicaStatus() == ReplicaStatus.ACTIVE);
        }
    }

    @AfterEach
    void mendLink() {
        regions.pools().heal();
    }

    @ClusterTest
    void shouldKeepAWipedReplicaClosedUntilItIsFilled() throws InterruptedException {
        Ledger ledger = write(healthy);
        regions.pools().partition();
        regions.put(affected.region(), table, "discarded", "1");
        assertThat(affected.delete(true)).isEqualTo(200);
        affected.awaitDeleted();

        affected.declare(JoinedPools.REGIONS);
        affected.awaitReplicaDescription("has not responded");
        assertRejectsRequests(affected);

        Instant mended = Instant.now();
        regions.pools().heal();
        affected.awaitActive();
        report("A wiped replica was filled", mended);

        // The unreplicated write may survive: a request that waits for a connection outlives its table.
        assertThat(items(affected)).isEqualTo(items(healthy));
        ledger.assertNothingLost();
    }

    @ClusterTest
    void shouldDeleteAReplicaOnlyAfterItsWritesAreReplicated() throws InterruptedException {
        regions.pools().partition();
        Ledger ledger = write(affected);

        assertThatThrownBy(() -> regions.client(affected.region()).deleteTable(request -> request.tableName(table)))
                .isInstanceOf(ResourceInUseException.class)
                .hasMessageContaining("tepui.dev/discard-unreplicated-writes");
        assertThat(affected.delete(false)).isEqualTo(409);

        Instant mended = Instant.now();
        regions.pools().heal();
        await().atMost(TwoRegions.PATIENCE).until(() -> affected.delete(false) == 200);
        affected.awaitDeleted();
        report("A replica sent its last writes and was deleted", mended);

        healthy.awaitReplicaDescription("has no table of that name");
        ReplicationGroupUpdate create = ReplicationGroupUpdate.builder()
                .create(replica -> replica.regionName(affected.region()))
                .build();
        regions.client(healthy.region())
                .updateTable(request -> request.tableName(table).replicaUpdates(create));
        affected.awaitActive();
        ledger.assertNothingLost();
    }

    @ClusterTest
    void shouldNeverMergeARestoredReplicaIntoAHealthyOne() throws InterruptedException {
        regions.put(affected.region(), table, "deleted", "old");
        regions.put(affected.region(), table, "changed", "old");
        String backupArn = backUp(affected);
        await().atMost(TwoRegions.PATIENCE).until(() -> affected.delete(false) == 200);
        affected.awaitDeleted();
        regions.client(healthy.region())
                .deleteItem(request -> request.tableName(table).key(Map.of("pk", AttributeValue.fromS("deleted"))));
        regions.put(healthy.region(), table, "changed", "new");
        Ledger ledger = write(healthy);
        Map<String, Map<String, AttributeValue>> before = items(healthy);

        Instant declared = Instant.now();
        affected.restore(JoinedPools.REGIONS, backupArn);
        affected.awaitReplicaDescription("are never merged");
        healthy.awaitReplicaDescription("are never merged");
        assertRejectsRequests(affected);

        affected.declare(List.of());
        affected.awaitActive();
        report("A restored table was rejected as a replica and opened alone", declared);

        assertThat(items(affected)).containsOnlyKeys("deleted", "changed");
        assertThat(items(healthy)).isEqualTo(before);
        ledger.assertNothingLost();
    }

    private Ledger write(DeclaredTable replica) throws InterruptedException {
        try (Ledger ledger = new Ledger(regions.client(replica.region()), table)) {
            await().atMost(TwoRegions.PATIENCE).until(() -> ledger.size() >= WRITES);
            ledger.stop();
            return ledger;
        }
    }

    private String backUp(DeclaredTable replica) {
        DynamoDbClient client = regions.client(replica.region());
        String arn = client.createBackup(request -> request.tableName(table).backupName(table))
                .backupDetails()
                .backupArn();
        await().atMost(TwoRegions.PATIENCE)
                .until(() -> client.describeBackup(request -> request.backupArn(arn))
                                .backupDescription()
                                .backupDetails()
                                .backupStatus()
                        == BackupStatus.AVAILABLE);
        return arn;
    }

    private Map<String, Map<String, AttributeValue>> items(DeclaredTable replica) {
        return regions.items(replica.region(), table);
    }

    private void assertRejectsRequests(DeclaredTable replica) {
        assertThat(replica.describe().tableStatus()).isEqualTo(TableStatus.CREATING);
        assertThatThrownBy(() -> regions.put(replica.region(), table, "balance", "0"))
                .isInstanceOf(ResourceNotFoundException.class);
        assertThatThrownBy(() -> items(replica)).isInstanceOf(ResourceNotFoundException.class);
    }

    private static void report(String event, Instant since) {
        System.out.println(
                event + ": millis=" + Duration.between(since, Instant.now()).toMillis());
    }
}
