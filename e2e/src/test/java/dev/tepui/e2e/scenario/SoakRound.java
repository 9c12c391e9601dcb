package dev.tepui.e2e.scenario;

import static org.awaitility.Awaitility.await;

import dev.tepui.e2e.cluster.LocalCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * One fault of {@link SoakTest}, with a ledger and a bank on new tables. The ledger is then restored and checked again.
 */
final class SoakRound {
    /** The zone whose member is never killed, so that its leaks accumulate. */
    static final String SURVIVING_ZONE = "a";

    /** Longer than an election, and shorter than a member may fail its liveness probe. */
    private static final Duration FAULT_DURATION = Duration.ofSeconds(12);

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int WRITES = 200;

    private final TestCluster cluster;
    private final DynamoDbClient client;
    private final WatchedTable watch;
    private final int number;
    private final String table;

    SoakRound(TestCluster cluster, DynamoDbClient client, WatchedTable watch, int number) {
        this.cluster = cluster;
        this.client = client;
        this.watch = watch;
        this.number = number;
        table = "ledger-" + number;
    }

    void run() throws InterruptedException {
        TestCluster.createTable(client, table);
        awaitActive(table);
        setRecovery(client, table, true);
        try (Ledger ledger = new Ledger(List.of(client), table, LoadPacer.alwaysLimited())) {
            try (BankWatch bank = new BankWatch(cluster, "bank", number, LoadPacer.alwaysLimited())) {
                injectFault();
                ledger.awaitMore(WRITES);
                ledger.stop();
                bank.assertNoAnomalies();
            }
            ledger.assertNothingLost();
            String copy = table + "-restored";
            if (number % 2 == 0) {
                restoreBackup(copy);
            } else {
                restorePointInTime(copy);
            }
            ledger.assertNothingLost(client, copy);
            // Otherwise, the pool would retain the recovery window for days.
            setRecovery(client, table, false);
            client.deleteTable(request -> request.tableName(table));
            client.deleteTable(request -> request.tableName(copy));
        }
    }

    private void injectFault() {
        String zone = LocalCluster.ZONES.get(number / 3 % LocalCluster.ZONES.size());
        try (Faults faults = new Faults(cluster)) {
            switch (number % 3) {
                case 0 -> faults.killMember(zone.equals(SURVIVING_ZONE) ? LocalCluster.ZONES.getLast() : zone);
                case 1 -> faults.pause(zone);
                default -> faults.partition(zone);
            }
            // The witnesses are not polled, because a call to the affected member would prolong the fault.
            Instant end = Instant.now().plus(FAULT_DURATION);
            await().atMost(PATIENCE).until(() -> Instant.now().isAfter(end));
        }
    }

    private void restoreBackup(String copy) {
        String arn = client.createBackup(request -> request.tableName(table).backupName(table))
                .backupDetails()
                .backupArn();
        watch.awaitThat(
                "the backup is available",
                PATIENCE,
                () -> client.describeBackup(request -> request.backupArn(arn))
                        .backupDescription()
                        .backupDetails()
                        .backupStatusAsString()
                        .equals("AVAILABLE"));
        client.restoreTableFromBackup(request -> request.backupArn(arn).targetTableName(copy));
        awaitActive(copy);
        client.deleteBackup(request -> request.backupArn(arn));
    }

    private void restorePointInTime(String copy) {
        Instant time = Instant.now().plusSeconds(1);
        watch.awaitThat("the last write is archived", PATIENCE, () -> {
            Instant latest = client.describeContinuousBackups(request -> request.tableName(table))
                    .continuousBackupsDescription()
                    .pointInTimeRecoveryDescription()
                    .latestRestorableDateTime();
            return latest != null && latest.isAfter(time);
        });
        client.restoreTableToPointInTime(
                request -> request.sourceTableName(table).targetTableName(copy).restoreDateTime(time));
        awaitActive(copy);
    }

    private void awaitActive(String name) {
        watch.awaitThat(
                name + " is active",
                PATIENCE,
                () -> client.describeTable(request -> request.tableName(name))
                        .table()
                        .tableStatusAsString()
                        .equals("ACTIVE"));
    }

    static void setRecovery(DynamoDbClient client, String table, boolean enabled) {
        client.updateContinuousBackups(request -> request.tableName(table)
                .pointInTimeRecoverySpecification(recovery -> recovery.pointInTimeRecoveryEnabled(enabled)));
    }
}
