package dev.tepui.e2e.bench;

import dev.tepui.e2e.bench.chart.ResultFiles;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.scenario.AcceleratorCosts;
import dev.tepui.e2e.bench.scenario.BackupCosts;
import dev.tepui.e2e.bench.scenario.BulkPutCosts;
import dev.tepui.e2e.bench.scenario.CellScaling;
import dev.tepui.e2e.bench.scenario.Comparison;
import dev.tepui.e2e.bench.scenario.CopyComparison;
import dev.tepui.e2e.bench.scenario.DataSizeScaling;
import dev.tepui.e2e.bench.scenario.DiskLatencies;
import dev.tepui.e2e.bench.scenario.Freshness;
import dev.tepui.e2e.bench.scenario.GroupCountScaling;
import dev.tepui.e2e.bench.scenario.HnswCosts;
import dev.tepui.e2e.bench.scenario.Isolation;
import dev.tepui.e2e.bench.scenario.JobComparison;
import dev.tepui.e2e.bench.scenario.PeerComparison;
import dev.tepui.e2e.bench.scenario.RegionCosts;
import dev.tepui.e2e.bench.scenario.SecurityCosts;
import dev.tepui.e2e.bench.scenario.SinkCosts;
import dev.tepui.e2e.bench.scenario.TableCountScaling;
import dev.tepui.e2e.bench.scenario.TableSizeScaling;
import dev.tepui.e2e.bench.scenario.TenantCountScaling;
import dev.tepui.e2e.bench.scenario.TransactionCosts;
import dev.tepui.e2e.bench.scenario.VectorCosts;
import dev.tepui.e2e.bench.scenario.WriteCosts;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.process.DirectoryTree;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The entry point of {@code make bench}; prints the results as Markdown and saves them in {@code target/bench}. The
 * arguments are the project directory and a {@link Size}:
 *
 * <ul>
 *   <li>{@code full} compares Tepui with other systems;
 *   <li>{@code targets}, or its alias {@code aims}, does so only for workloads that have a performance target;
 *   <li>{@code peers} and {@code peers-long} compare Tepui with etcd and dynalite;
 *   <li>{@code variants} compares three members with etcd and with the {@code Variant}s in {@code VARIANTS};
 *   <li>{@code disks} and {@code disks-large} compare a large table on emulated cloud volumes with PostgreSQL;
 *   <li>{@code groups} compares writes to many groups with writes to one;
 *   <li>{@code manual} runs the benchmarks of docs/benchmarks.md;
 *   <li>{@code flat} compares tables of different sizes;
 *   <li>{@code cells} compares three cells with one;
 *   <li>{@code tables} compares thousands of tables with one;
 *   <li>{@code tenants} compares hundreds of namespaces on a shared pool with a few;
 *   <li>{@code data} and {@code data-less} compare operations on tables of different sizes;
 *   <li>{@code transactions} compares transactions with single writes;
 *   <li>{@code deliveries} compares writes with and without change consumers;
 *   <li>{@code sinks} measures the delivery latency and CPU cost of stream sinks;
 *   <li>{@code isolation} measures how other tables and background work affect a small client;
 *   <li>{@code freshness} measures how soon reads reflect a write;
 *   <li>{@code backups} compares backups and restores with writes;
 *   <li>{@code jobs} compares imports, restores, backfills, scans and expiry with PostgreSQL;
 *   <li>{@code copies} does the same for the jobs that copy a table item by item;
 *   <li>{@code bulk} compares bulk puts with BatchWriteItem;
 *   <li>{@code security} compares secured members with unsecured ones;
 *   <li>{@code global} compares two-region tables with single-region tables;
 *   <li>{@code dax} compares hits of the DAX cache with Redis;
 *   <li>{@code vectors} compares vector searches with a plain loop over the vectors;
 *   <li>{@code graph} compares an HNSW index with an exhaustive search.
 * </ul>
 *
 * <p>With the suffix {@code -smoke}, a benchmark only shows that it runs; its timings are not meaningful.
 */
public final class BenchmarkMain {
    private BenchmarkMain() {}

    /** Runs the benchmark; a failing request or server fails it. */
    public static void main(String[] arguments) throws IOException {
        ProjectFiles project = new ProjectFiles(Path.of(arguments[0]).toAbsolutePath());
        Path work = Files.createTempDirectory("tepui-bench");
        try (Targets targets = Targets.each(project, work)) {
            if (arguments[1].equals("manual")) {
                runForManual(project, targets);
            } else {
                ResultFiles.publish(project, arguments[1], run(targets, Size.named(arguments[1])));
            }
        } catch (IOException | RuntimeException e) {
            deleteData(work);
            System.err.println("The benchmark failed. The servers' logs are in " + work);
            throw e;
        }
        DirectoryTree.delete(work);
    }

    /** Saves each part when it ends, so that a later failure does not lose it. */
    private static void runForManual(ProjectFiles project, Targets targets) throws IOException {
        for (String part : List.of("peers", "groups", "disks")) {
            ResultFiles.publish(project, "manual/" + part, run(targets, Size.named(part)));
        }
        targets.dropVariants();
        ResultFiles.publish(
                project,
                "manual/isolation",
                Isolation.run(targets, Size.ISOLATION, "overload hot-key scans restore backfill"));
        ResultFiles.publish(project, "manual/cells", run(targets, Size.CELLS));
        ResultFiles.publish(project, "manual/dax", run(targets, Size.named("dax")));
    }

    /** Deletes everything but the servers' logs, which are in the two top levels of the directory. */
    private static void deleteData(Path work) throws IOException {
        try (Stream<Path> files = Files.walk(work)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (work.relativize(file).getNameCount() > 2 || !file.toString().endsWith(".log")) {
                    Files.delete(file);
                }
            }
        }
    }

    static String run(Targets targets, Size size) throws IOException {
        return switch (size.subject()) {
            case SYSTEMS, TARGETS -> new Comparison(targets, size).run();
            case PEERS, VARIANTS -> new PeerComparison(targets, size).run();
            case DELIVERIES -> new WriteCosts(size).run(targets);
            case SINKS -> SinkCosts.run(targets, size);
            case ISOLATION -> Isolation.run(targets, size);
            case DISKS -> new DiskLatencies(targets, size).run();
            case GROUPS -> new GroupCountScaling(size).run(targets);
            case ITEMS -> new TableSizeScaling(size).run(targets.tepui(1));
            case CELLS -> CellScaling.run(targets, size);
            case TABLES -> TableCountScaling.run(targets, size);
            case TENANTS -> TenantCountScaling.run(targets, size);
            case DATA -> new DataSizeScaling().run(targets, size);
            case TRANSACTIONS -> new TransactionCosts(targets, size).run();
            case FRESHNESS -> new Freshness(size).run(targets.tepui(3));
            case BACKUPS -> new BackupCosts(size).run(targets.tepui(1));
            case JOBS -> JobComparison.run(targets, size);
            case COPIES -> CopyComparison.run(targets, size);
            case BULK_PUTS -> new BulkPutCosts(targets, size).run();
            case SECURITY -> new SecurityCosts(targets, size).run();
            case ACCELERATOR -> new AcceleratorCosts(targets, size).run();
            case VECTORS -> new VectorCosts(targets, size).run();
            case GRAPH -> new HnswCosts(targets, size).run();
            case REGIONS -> new RegionCosts(size).run(targets.regions(1));
        };
    }
}
