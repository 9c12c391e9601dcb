package dev.tepui.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.EtcdCluster;
import dev.tepui.e2e.bench.system.PostgresCluster;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.process.ControlGroups;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the benchmarks run: every target starts, every request of every workload succeeds, and every ratio is
 * printed. It does not check performance.
 */
@SystemTest
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class BenchmarkSmokeTest {
    @TempDir
    static Path work;

    private static Targets targets;

    @BeforeAll
    static void startTargets() {
        targets = Targets.shared(ProjectFiles.find(), work);
    }

    @AfterAll
    static void stopTargets() {
        targets.close();
    }

    @Test
    void shouldCompareResultsWithPerformanceTargets() throws IOException {
        String report = BenchmarkMain.run(targets, Size.TARGETS_SMOKE);

        System.out.println(report);
        assertThat(report)
                .contains(
                        "| Tepui, three members | UpdateItem | 4 |",
                        "| Tepui, three members | BatchWriteItem of 25 | 4 |",
                        "| Tepui, three members | TransactWriteItems of 3 | 4 |",
                        "| CPU of PutItem, three members ÷ one member |",
                        "| Tepui, three members, PutItem ÷ raw JRaft, three members |",
                        "| Tepui, one member, GetItem eventual ÷ echo |",
                        "| Tepui, three members, p99 of PutItem in ms at 70 % of saturation",
                        "| Tepui, three members, idle: threads |");
    }

    @Slow
    @Test
    void shouldMeasureEveryWorkloadOnEveryTarget() throws IOException {
        assertThat(report(Size.SMOKE))
                .contains(
                        "| Tepui, one member | Query | 4 |",
                        "| Tepui, three members | BatchGetItem | 4 |",
                        "| Tepui, one member | Scan | 4 |",
                        "| Tepui, three members | GetItem strong | 4 |");
    }

    @Slow
    @Test
    void shouldCompareTepuiWithItsPeers() throws IOException {
        Prerequisites.orSkip(EtcdCluster::binary);

        assertThat(report(Size.PEERS_SMOKE))
                .containsPattern("\\| Rolling restart: failed writes( \\| [0-9,]+){2} ")
                .contains("| BatchGetItem |", "| Query |", "| Tepui p99 ms |")
                .doesNotContain("not measured");
    }

    @Slow
    @Test
    void shouldCompareSlowDisksWithPostgresql() throws IOException {
        TestEnvironment.assumeSupported(ControlGroups.areAvailable(), "control groups need root");
        Prerequisites.orSkip(PostgresCluster::binaries);

        assertThat(report(Size.DISKS_SMOKE))
                .containsPattern("\\| Updates/s( \\| [1-9][^|]+\\)){2} \\|")
                .contains("| PostgreSQL ", "| Beside a move: write p99 in ms |");
    }

    @Slow
    @Test
    void shouldCompareManyGroupsWithOne() throws IOException {
        assertThat(report(Size.GROUPS_SMOKE)).contains("| Writes/s, busy groups: 12 |");
    }

    @Slow
    @Test
    void shouldMeasureATableThatGrows() throws IOException {
        assertThat(report(Size.FLAT_SMOKE))
                .contains("| 1,000 | Query |", "| 10,000 | Query |", "| 10,000 | UpdateItem |");
    }

    @Slow
    @Test
    void shouldCompareThreeCellsWithOne() throws IOException {
        TestEnvironment.assumeSupported(ControlGroups.areAvailable(), "control groups need root");
        assertThat(report(Size.CELLS_SMOKE)).contains("| GetItem strong |", "| PutItem, Zipf-distributed keys |");
    }

    @Slow
    @Test
    void shouldCompareManyTablesWithOne() throws IOException {
        assertThat(report(Size.TABLES_SMOKE)).contains("| PutItem, p99 ms |", "| CreateTable until ACTIVE, ms |");
    }

    @Slow
    @Test
    void shouldMeasureOperationsOnALargeTable() throws IOException {
        TestEnvironment.assumeSupported(ControlGroups.areAvailable(), "control groups need root");
        assertThat(report(Size.DATA_SMOKE)).contains("| rebuild | 1,000 |", "| restore | 1,000 |");
    }

    @Slow
    @Test
    void shouldMeasureSecurityCosts() throws IOException {
        assertThat(report(Size.SECURITY_SMOKE))
                .contains(
                        "| signatures | PutItem |",
                        "| + encryption at rest | PutItem |",
                        "| + TLS for clients | PutItem |");
    }

    @Slow
    @Test
    void shouldMeasureDeliveryCosts() throws IOException {
        assertThat(report(Size.DELIVERIES_SMOKE))
                .contains(
                        "| Tepui, one member | stream with both images |",
                        "| Tepui, one member | point-in-time recovery |",
                        "| Tepui, three members | index of whole items, index key changes |");
    }

    @Slow
    @Test
    void shouldMeasureStreamSinks() throws IOException {
        assertThat(report(Size.SINKS_SMOKE)).contains("| HTTP |", "| function |", "| Kafka |", "| none |");
    }

    @Slow
    @Test
    void shouldMeasureIsolation() throws IOException {
        assertThat(report(Size.ISOLATION_SMOKE))
                .contains(
                        "| Eight scans of another table |",
                        "sink: Kafka |",
                        "| A member is rebuilt |",
                        "a flood of 50 tables");
    }

    @Slow
    @Test
    void shouldMeasureManyTenants() throws IOException {
        assertThat(report(Size.TENANTS_SMOKE)).contains("| Live heap of a member, KiB |");
    }

    @Slow
    @Test
    void shouldMeasureHowSoonReadsShowAWrite() throws IOException {
        assertThat(report(Size.FRESHNESS_SMOKE)).contains("| Query of a global index | another member |");
    }

    @Slow
    @Test
    void shouldMeasureGlobalTableCosts() throws IOException {
        assertThat(report(Size.GLOBAL_SMOKE)).contains("| two regions |", "| sampled writes |");
    }

    @Slow
    @Test
    void shouldMeasureDaxReads() throws IOException {
        assertThat(report(Size.DAX_SMOKE))
                .contains("| Query of 100 items | Redis |", "| GetItem beside evictions |", "| GetItem of one key |");
    }

    @Test
    void shouldMeasureVectorSearches() throws IOException {
        String report = BenchmarkMain.run(targets, Size.VECTORS_SMOKE);

        System.out.println(report);
        assertThat(report).contains("| 100 | 1 | 4 |", "| 100 | 3 | 4 |", "| 100 | 3 | vector index |", "| 1.000 |");
    }

    @Test
    void shouldMeasureAnHnswIndex() throws IOException {
        // The search finds all ten vectors that match the filter.
        assertThat(BenchmarkMain.run(targets, Size.GRAPH_SMOKE))
                .containsPattern("\\| 1,000( \\| [0-9.,]+){5} \\| 1.000 ");
    }

    @Slow
    @Test
    void shouldMeasureTransactions() throws IOException {
        assertThat(report(Size.TRANSACTIONS_SMOKE))
                .contains(
                        "| Tepui, one member | PutItem | 1 |",
                        "| Tepui, three members | 3 puts, one group | 16 |",
                        "| Tepui, three members | p99 of 3 puts, three groups, one client ÷ PutItem, one client |",
                        "| Tepui, three members | 3 puts, three groups, one hot item | 16 |");
    }

    @Slow
    @Test
    void shouldMeasureBackups() throws IOException {
        assertThat(report(Size.BACKUPS_SMOKE))
                .contains("| 1,000 | backup |", "| 1,000 | restore |", "| 1,000 | during a backup |");
    }

    @Slow
    @Test
    void shouldMeasureBulkPuts() throws IOException {
        assertThat(report(Size.BULK_SMOKE)).contains("| 1,000 | BatchWriteItem |", "| 1,000 | bulk put |");
    }

    @Slow
    @Test
    void shouldCompareJobsWithPostgresql() throws IOException {
        Prerequisites.orSkip(PostgresCluster::binaries);

        assertThat(report(Size.JOBS_SMOKE)).contains("| Import gzip JSON |", "| Restore |", "| Enable TTL |");
    }

    @Slow
    @Test
    void shouldCompareCopiesWithPostgresql() throws IOException {
        Prerequisites.orSkip(PostgresCluster::binaries);

        assertThat(report(Size.COPIES_SMOKE)).contains("| Bulk put |", "| Add a region |");
    }

    /** Runs a benchmark on its own targets, because several benchmarks create tables with the same name. */
    private static String report(Size size) throws IOException {
        try (Targets own = Targets.shared(ProjectFiles.find(), Files.createTempDirectory(work, "own"))) {
            String report = BenchmarkMain.run(own, size);
            System.out.println(report);
            return report;
        }
    }
}
