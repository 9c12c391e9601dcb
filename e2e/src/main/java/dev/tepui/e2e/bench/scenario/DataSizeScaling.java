package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.ControlGroups;
import dev.tepui.e2e.process.ProcessUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Benchmarks the operations whose time grows with the data, on a new pool for each size. A control group limits each
 * member to the default memory of a pod, and no client runs beside the operations.
 */
public final class DataSizeScaling {
    private static final int CONNECTIONS = 16;
    private static final long POD_MEMORY_BYTES = 1L << 30;
    private static final Duration PATIENCE = Duration.ofHours(2);
    private static final IdleThreshold SETTLED = new IdleThreshold(0.4, Duration.ofSeconds(1), PATIENCE);

    /** The members share the host's disk, of which they would leave 20 GiB free by default. */
    private static final Map<String, String> SETTINGS = Map.of("TEPUI_DISK_RESERVE_BYTES", Long.toString(1L << 30));

    private final Map<String, Double> smallest = new HashMap<>();
    private final MarkdownTable results = new MarkdownTable(
            "operation", "items of 1 KiB", "seconds", "÷ smallest table", "peak resident MiB of a member so far");
    private ManagedPool pool;
    private RandomItems table;
    private String backup;

    /** Returns the results as Markdown. */
    public String run(Targets targets, Size size) throws IOException {
        for (long items : size.items()) {
            try (ControlGroups limits = ControlGroups.create();
                    ManagedPool started = targets.managedPool("data-" + items, SETTINGS)) {
                pool = started;
                restartWithin(limits);
                table = new RandomItems("large", items);
                measureAll();
                // The next size needs the space.
                for (int member = 0; member < pool.members().addresses().size(); member++) {
                    pool.members().loseVolume(member);
                }
            }
        }
        return results.toString();
    }

    private void restartWithin(ControlGroups limits) {
        pool.members().onStart(member -> limits.limitMemory(member, POD_MEMORY_BYTES));
        for (int member = 0; member < pool.members().addresses().size(); member++) {
            awaitReady(member);
        }
    }

    private void measureAll() throws IOException {
        StandalonePool members = pool.members();
        new DatasetLoader(pool.target()).create(table.keys());
        measure("load", () -> {
            new LoadGenerator(members::addresses, table.load(), 0)
                    .retryingThrottled()
                    .run(Load.of(table.batches(), CONNECTIONS, PATIENCE));
            new DatasetLoader(pool.target()).awaitItems(table.keys());
        });
        members.processes().get(1).stop(PATIENCE);
        measure("restart", () -> awaitReady(1));
        members.loseVolume(2);
        measure("rebuild", () -> awaitReady(2));
        measure("split", () -> {
            members.admin(0, "POST", "/v1/groups/0/split", "");
            members.awaitPlacement(2, PATIENCE);
        });
        measure("move of half the items", () -> {
            pool.addCell();
            members.awaitPlacement(2, PATIENCE);
        });
        measure("backup", () -> backup = BackupCosts.backUp(pool.target(), table.keys()));
        // With the table and the backup deleted in turn, the disk holds the items at most twice for each replica.
        delete("DeleteTable", table.keys().describeTable().body());
        measure("restore", () -> {
            table = new RandomItems(BackupCosts.restore(pool.target(), table.keys(), backup), table.expires());
        });
        delete("DeleteBackup", n -> "{\"BackupArn\":\"" + backup + "\"}");
        measure("backfill", () -> {
            SingleRequest.send(
                    pool.target().address(), table.createIndex("owners").request(0));
            SingleRequest.awaitResponse(
                    pool.target().address(),
                    table.keys().describeTable(),
                    RandomItems.hasActiveIndex("owners"),
                    PATIENCE);
        });
    }

    private void delete(String operation, LongFunction<String> body) throws IOException {
        SingleRequest.send(
                pool.target().address(), Workload.forOperation(operation, body).request(0));
        SETTLED.await(pool.target());
    }

    private void awaitReady(int member) {
        pool.restart(member)
                .awaitUntil("the member is ready", () -> pool.members().responds(member, "/ready"), PATIENCE);
    }

    private void measure(String name, BackupCosts.Step operation) throws IOException {
        long start = System.nanoTime();
        operation.run();
        double seconds = (System.nanoTime() - start) / 1e9;
        long peakKib = pool.members().processes().stream()
                .mapToLong(ProcessUsage::peakResidentKib)
                .max()
                .orElseThrow();
        double ratio = seconds / smallest.computeIfAbsent(name, first -> seconds);
        results.add("%s | %,d | %.1f | %.1f | %,d", name, table.keys().items(), seconds, ratio, peakKib / 1024);
        SETTLED.await(pool.target());
    }
}
