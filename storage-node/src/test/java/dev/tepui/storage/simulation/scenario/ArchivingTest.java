package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.Recovery;
import dev.tepui.storage.simulation.workload.Tables;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a table's recovery points over minutes, and during an outage of the object store. */
@IntegrationTest
class ArchivingTest {
    private static final String TABLE = "orders";
    private static final Map<String, String> EVERY_SECOND = Map.of("TEPUI_ARCHIVE_SECONDS", "1");

    /** The keys by the epoch second in whose middle they were written. */
    private final NavigableMap<Long, String> written = new TreeMap<>();

    @TempDir
    private Path directory;

    private World world;
    private Tables tables;
    private Recovery recovery;
    private Client client;

    @Test
    void shouldRestoreAnySecondFromSeveralFullCopies() {
        run(EVERY_SECOND, () -> {
            write(80);

            assertThat(world.buckets().bucket("us-east-1").names())
                    .filteredOn(name -> name.contains("/0000/copies/"))
                    .hasSizeGreaterThan(1);
            for (long second = written.firstKey(); second < written.lastKey(); second += 13) {
                checkRestore(second);
            }
        });
    }

    @Test
    void shouldRetainChangesReportTheReasonAndResume() {
        run(EVERY_SECOND, () -> {
            world.buckets().disturbance().fail(1);
            long before = now();
            write(15);

            assertThat(failure()).contains("the connection was reset");
            assertThat(window("Latest")).isLessThanOrEqualTo(before + 1);

            world.buckets().disturbance().fail(0);

            awaitRecoveryPoint();
            assertThat(failure()).isEmpty();
            assertThat(restarts()).isZero();
            checkRestore(before + 1);
            checkRestore(before + 9);
        });
    }

    /** The deletion takes seconds, however rarely changes are archived. */
    @Test
    void shouldKeepTheLastRecoveryPointOfADeletedTable() {
        run(Map.of(), () -> {
            write(3);
            long before = now();

            tables.delete(TABLE);

            assertThat(now()).isLessThan(before + 10);
            Response backups = client.once("ListBackups", "{'BackupType': 'SYSTEM'}");
            assertThat(backups.text("/BackupSummaries/0/BackupName")).isEqualTo("orders$DeletedTableBackup");
            recovery.restore(backups.text("/BackupSummaries/0/BackupArn"), "copy");
            assertThat(tables.consume("copy")).containsOnlyKeys(written.values());
        });
    }

    /** It takes only the time to notify all groups, and one time mark. */
    @Test
    void shouldEndABackupOfAnIdleTableWithinThreeSeconds() {
        run(Map.of(), () -> {
            String arn = client.once("CreateBackup", "{'TableName': '%s', 'BackupName': 'one'}", TABLE)
                    .text("/BackupDetails/BackupArn");

            world.loop().pause(3_000);

            assertThat(client.once("DescribeBackup", "{'BackupArn': '%s'}", arn)
                            .text("/BackupDescription/BackupDetails/BackupStatus"))
                    .isEqualTo("AVAILABLE");
        });
    }

    private void run(Map<String, String> variables, Runnable script) {
        Scripts.run(directory, new Setup(1, variables), started -> {
            world = started;
            client = world.pools().getFirst().client();
            tables = new Tables(world, world.pools().getFirst());
            recovery = new Recovery(world, world.pools().getFirst());
            tables.create(TABLE);
            recovery.enable(TABLE);
            world.loop().pause(4_000);
            script.run();
        });
    }

    private void write(int seconds) {
        for (int second = 0; second < seconds; second++) {
            world.loop().pause(1_500 - world.loop().main().epochMillis() % 1_000);
            written.put(now(), "item-" + written.size());
            client.once("PutItem", "{'TableName': '%s', 'Item': {'pk': {'S': '%s'}}}", TABLE, written.get(now()))
                    .expecting();
        }
    }

    private void awaitRecoveryPoint() {
        long second = now();
        world.await("a recovery point", () -> window("Latest") > second && window("Earliest") < window("Latest"));
    }

    private void checkRestore(long second) {
        recovery.restore(TABLE, second, "copy");
        assertThat(tables.consume("copy").keySet())
                .containsExactlyInAnyOrderElementsOf(written.headMap(second).values());
    }

    private long window(String end) {
        return recovery.window(TABLE).path(end + "RestorableDateTime").asLong();
    }

    private String failure() {
        return tables.state(TABLE).at("/continuousBackups/failure").asText();
    }

    private double restarts() {
        return Scripts.counter(world, "tepui_archive_restarts_total");
    }

    private long now() {
        return world.loop().main().epochMillis() / 1_000;
    }
}
