package dev.tepui.e2e.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.InternalServerErrorException;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Specific damage on real members, and what their repair may cost. */
@SystemTest
@Timeout(600)
class DamageRepairTest {

    @TempDir
    Path directory;

    private SupervisedPool pool;
    private Application application;

    private void start(int size) throws IOException {
        start(PoolSetup.ofSize(size));
    }

    private void start(PoolSetup setup) throws IOException {
        pool = new SupervisedPool(directory, setup);
        application = new Application(pool.addresses());
    }

    @AfterEach
    void stop() {
        pool.close();
        application.close();
    }

    @Test
    void shouldCopyOnlyWhatIsDamagedAndThenReportAFailingDisk() throws IOException {
        start(3);
        pool.splitFirstGroup();
        long process = pool.processId(0);

        FileFault.OVERWRITTEN_BLOCK.inject(compactedTables(0).getFirst(), 0.5);
        scrubAndHeal();

        assertThat(pool.damage(0).at("/0/groups").toString()).isEqualTo("[0]");
        assertThat(pool.damage(0).at("/0/tables").toString()).isEqualTo("[\"documents\"]");
        assertThat(pool.processId(0)).isEqualTo(process);

        Path blob = pool.files(0).stream()
                .filter(file -> file.toString().endsWith(".blob"))
                .max(Comparator.comparingLong(file -> file.toFile().length()))
                .orElseThrow();
        FileFault.TRUNCATION.inject(blob, 0.5);
        scrubAndHeal();

        assertThat(pool.damage(0).at("/1/file").asText()).startsWith("raft/log");
        assertThat(pool.log(0)).containsOnlyOnce("joined a group as a voter");
        assertThat(pool.status(0).at("/integrity/failingDisk").asBoolean()).isFalse();

        FileFault.DELETION.inject(pool.volume(0).resolve("node"), 0);
        scrubAndHeal();

        assertThat(pool.volume(0).resolve("node")).exists();
        assertThat(pool.volume(0).resolve("damaged")).doesNotExist();
        assertThat(pool.status(0).at("/integrity/failingDisk").asBoolean()).isTrue();
    }

    private void scrubAndHeal() {
        pool.scrub(0);
        pool.awaitHealthy();
        application.assertUnharmed();
    }

    @Slow
    @Test
    void shouldHealWhenTwoMembersAreDamagedInTheSameGroup() throws IOException {
        start(3);
        List<Path> tables =
                List.of(compactedTables(0).getFirst(), compactedTables(1).getFirst());
        pool.whileStopped(List.of(0, 1), true, () -> {
            FileFault.OVERWRITTEN_BLOCK.inject(tables.get(0), 0.2);
            FileFault.FLIPPED_BYTE.inject(tables.get(1), 0.7);
        });
        pool.awaitHealthy();

        IntStream.range(0, Application.ITEMS).forEach(application::increment);

        pool.scrub(1);
        scrubAndHeal();
        assertThat(pool.damage(0)).isNotEmpty();
        assertThat(pool.damage(1)).isNotEmpty();
    }

    @Slow
    @Test
    void shouldHealWhenEachMemberIsDamagedInAnotherGroupOfALevelZeroFile() throws IOException {
        // With this reserve, the only flush is that of the stop. It writes the documents in the order of their groups.
        start(PoolSetup.ofSize(3).withGroups(3).withReserve(1 << 30));
        pool.whileStopped(pool.members(), true, () -> {
            for (int member : pool.members()) {
                Path table = pool.largeTable(member, 0);
                assertThat(Files.size(table)).isGreaterThan(Application.BYTES);
                FileFault.OVERWRITTEN_BLOCK.inject(table, (member + 0.5) / 3);
            }
        });

        pool.members().forEach(pool::scrub);

        RecoveryChecks.assertRecovered(pool, application);
        for (int member : pool.members()) {
            assertThat(pool.damage(member)).isNotEmpty();
        }
    }

    @Slow
    @Test
    void shouldRepairAStoreAndARaftSnapshotThatAreDamagedTogether() throws IOException {
        start(3);
        pool.splitFirstGroup();
        Path table = compactedTables(0).getFirst();
        List<Path> positions =
                pool.files(0).stream().filter(file -> file.endsWith("position")).toList();
        assertThat(positions).isNotEmpty();
        for (Path position : positions) {
            FileFault.TRUNCATION.inject(position, 0.5);
        }
        FileFault.OVERWRITTEN_BLOCK.inject(table, 0.5);

        // These reads meet the table file before the scrubber meets the snapshots. The member may then restart.
        try (DynamoDbClient own = pool.clientOf(0)) {
            SupervisedPool.patiently("the member has served a scan")
                    .ignoreExceptionsInstanceOf(SdkClientException.class)
                    .until(() -> {
                        application.assertCounters(own, false);
                        return true;
                    });
        }
        scrubAndHeal();

        assertThat(pool.damage(0).toString())
                .contains("raft/snapshot", table.getFileName().toString());
    }

    @Test
    void shouldRestoreTwoUnusableStoresWithoutQuorum() throws IOException {
        start(3);
        // A member that still has its whole log would replay it, and so restore the quorum.
        try (Ballast ballast = new Ballast(pool)) {
            ballast.purgeLogs(List.of(0, 1));
        }

        pool.whileStopped(List.of(0, 1), false, () -> {
            FileFault.DELETION.inject(pool.volume(0).resolve("store/db/CURRENT"), 0);
            FileFault.FLIPPED_BYTE.inject(pool.volume(1).resolve("store/db/CURRENT"), 0);
        });

        scrubAndHeal();
        assertThat(pool.log(0) + pool.log(1)).contains("copied the state of a replica");
    }

    @Slow
    @Test
    void shouldRebuildAMemberFromTheIntactReplicaIfTheLeaderIsDamaged() throws IOException {
        start(3);
        // A leader adds a member without waiting for it if it lacks fewer than a thousand entries.
        application.writeLedger(2_400);
        pool.splitFirstGroup();
        SupervisedPool.patiently("the first member leads group 0 and has purged its log")
                .until(() -> pool.leads(0, 0) && pool.purges(0) >= 2);
        for (Path table : compactedTables(0)) {
            FileFault.FLIPPED_BYTE.inject(table, 0.5);
        }

        pool.whileStopped(List.of(1), true, () -> DirectoryTree.delete(pool.volume(1)));

        pool.awaitHealthy();

        scrubAndHeal();
        assertThat(pool.log(0)).contains("cannot export a Raft snapshot");
    }

    @Test
    void shouldServeEverythingElseWithOneMember() throws IOException {
        start(1);
        Path table = compactedTables(0).getFirst();
        pool.whileStopped(List.of(0), true, () -> FileFault.FLIPPED_BYTE.inject(table, 0.5));
        SupervisedPool.patiently("the member is ready")
                .until(() -> pool.status(0).path("ready").asBoolean());

        try (DynamoDbClient client = pool.clientOf(0)) {
            List<Integer> unreadable = IntStream.range(0, Application.ITEMS)
                    .filter(item -> catchThrowable(() -> client.getItem(
                                    get -> get.tableName(Application.DOCUMENTS).key(Application.key(item))))
                            != null)
                    .boxed()
                    .toList();

            assertThat(unreadable).hasSize(1);
            assertThatThrownBy(() -> client.deleteItem(delete ->
                            delete.tableName(Application.DOCUMENTS).key(Application.key(unreadable.getFirst()))))
                    .isInstanceOf(InternalServerErrorException.class);
            IntStream.range(0, Application.ITEMS)
                    .filter(item -> !unreadable.contains(item))
                    .forEach(application::increment);
        }

        assertThat(pool.damage(0).at("/0/state").asText()).isEqualTo("NoOtherCopy");
        assertThat(pool.damage(0).at("/0/tables").toString()).isEqualTo("[\"documents\"]");
        assertThat(pool.status(0).path("ready").asBoolean()).isTrue();
    }

    @Slow
    @Test
    void shouldNameEveryTableOfAWriteThatOneMemberCannotReplay() throws IOException {
        start(1);
        Path table = compactedTables(0).getFirst();
        try (DynamoDbClient client = pool.clientOf(0)) {
            for (int first = 0; first < Application.ITEMS; first += 20) {
                List<WriteRequest> deletes = IntStream.range(first, first + 20)
                        .mapToObj(item -> WriteRequest.builder()
                                .deleteRequest(delete -> delete.key(Application.key(item)))
                                .build())
                        .toList();
                client.batchWriteItem(batch -> batch.requestItems(
                        Map.of(Application.DOCUMENTS, deletes, Application.LEDGER, deletes.subList(0, 5))));
            }
        }

        pool.whileStopped(List.of(0), false, () -> FileFault.FLIPPED_BYTE.inject(table, 0.5));

        SupervisedPool.patiently("the status names both tables")
                .untilAsserted(() ->
                        assertThat(pool.damage(0).at("/0/tables").toString()).isEqualTo("[\"documents\",\"ledger\"]"));
    }

    /** Waits for the first compaction of the items, whose files are half as large as flushed ones, in key order. */
    private List<Path> compactedTables(int member) {
        Callable<List<Path>> compacted = () -> pool.tables(member).stream()
                .filter(file ->
                        file.toFile().length() >= 1 << 20 && file.toFile().length() < 1_200_000)
                .toList();
        // The files of a compaction belong to the store only when it has ended.
        SupervisedPool.patiently("the items are compacted")
                .until(() -> compacted.call().size() >= 6
                        && pool.metric(member, "tepui_store_pending_compaction_bytes") == 0);
        return SupervisedPool.patiently("the files are listed").until(compacted, files -> files.size() >= 6);
    }
}
