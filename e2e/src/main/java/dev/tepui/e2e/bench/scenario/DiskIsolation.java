package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.IsolationReport;
import dev.tepui.e2e.bench.report.TurnResults;
import dev.tepui.e2e.bench.run.Concurrently;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.run.SmallClient;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.VolumePool;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.CloudVolume;
import dev.tepui.testing.ChildProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.commons.io.FileUtils;

/**
 * The scenarios of {@link DiskLatencies} in which a {@link SmallClient} runs beside work that can saturate the volumes.
 * The client runs alone before each. A job that outlasts the measurement finishes without the volumes' limits.
 */
record DiskIsolation(Size size, RandomItems table, TurnResults results) {
    private static final Duration PATIENCE = Duration.ofHours(2);
    private static final int LARGE_ITEM_CONNECTIONS = 16;
    private static final Dataset LARGE_ITEMS = new Dataset("documents", 1, 1_000, RandomItems.text(60_000));
    private static final int REBUILT = 2;

    void overload(VolumePool pool, Workload updates) throws IOException {
        beside("updates", pool, updates, size.connections().getFirst(), size.steady());
        results.add(
                "Beside updates: write stalls in s",
                pool.name(),
                pool.managed().sum("tepui_store_write_stall_seconds_total"));
        results.add(
                "Beside updates: compaction debt afterwards in MB",
                pool.name(),
                pool.managed().sum("tepui_store_pending_compaction_bytes") / 1e6);
    }

    void largeItems(VolumePool pool) throws IOException {
        new DatasetLoader(pool.managed().target()).create(LARGE_ITEMS);
        Workload puts = Workload.put(LARGE_ITEMS).countingErrors();
        beside("puts of 60 KB", pool, puts, LARGE_ITEM_CONNECTIONS, jobTime());
    }

    private void beside(String name, VolumePool pool, Workload workload, int connections, Duration duration)
            throws IOException {
        measureAlone(pool);
        CompletableFuture<Measurement> load =
                Concurrently.start(() -> pool.measure(workload, Load.closed(connections, duration)));
        measureDuring(name, pool, pool.addresses(), load, duration);
        results.add(
                "Beside " + name + ": their rate per second",
                pool.name(),
                load.join().perSecond());
    }

    void verification(VolumePool pool) throws IOException {
        measureAlone(pool);
        finish("a verification", pool, pool.addresses(), () -> VerificationPass.run(pool.members(), PATIENCE));
    }

    /** Deletes the index again, so that later scenarios have the same data with and without this one. */
    void backfill(VolumePool pool) throws IOException {
        measureAlone(pool);
        InetSocketAddress member = pool.addresses().getFirst();
        SingleRequest.send(member, table.createIndex("owners").request(0));
        measureDuring("a backfill", pool, pool.addresses(), new CompletableFuture<>(), jobTime());
        SingleRequest.send(member, table.deleteIndex("owners").request(0));
    }

    void rebuild(VolumePool pool) throws IOException {
        StandalonePool members = pool.members();
        measureAlone(pool);
        loseVolume(members);
        ChildProcess process = pool.managed().restart(REBUILT);
        process.awaitUntil("the member has started", () -> members.responds(REBUILT, "/live"), PATIENCE);
        finish("a rebuild", pool, pool.addresses().subList(0, REBUILT), () -> {
            process.awaitUntil("the member is rebuilt", () -> members.responds(REBUILT, "/ready"), PATIENCE);
            return null;
        });
        pool.settle();
        long bytes = loseVolume(members);
        results.add("A rebuild without clients in MB/s", pool.name(), bytes / 1e6 / pool.start(REBUILT));
    }

    /** Returns the size of the store that the member had. */
    private static long loseVolume(StandalonePool members) throws IOException {
        members.processes().get(REBUILT).stop(PATIENCE);
        long bytes = FileUtils.sizeOfDirectory(
                members.dataDirectory(REBUILT).resolve("store").toFile());
        members.loseVolume(REBUILT);
        return bytes;
    }

    void move(VolumePool pool) throws IOException {
        List<InetSocketAddress> firstCell = pool.addresses();
        pool.members().admin(0, "POST", "/v1/groups/0/split", "");
        pool.members().awaitPlacement(2, PATIENCE);
        pool.settle();
        measureAlone(pool);
        pool.managed().addCell();
        finish("a move", pool, firstCell, () -> {
            pool.members().awaitPlacement(2, PATIENCE);
            return null;
        });
    }

    private void finish(String name, VolumePool pool, List<InetSocketAddress> members, Contender.Turn<?> job)
            throws IOException {
        CompletableFuture<?> running = Concurrently.start(job::run);
        measureDuring(name, pool, members, running, jobTime());
        pool.volumes().limit(CloudVolume.Limits.NONE);
        running.join();
    }

    private Duration jobTime() {
        return size.measured().multipliedBy(5);
    }

    private void measureAlone(VolumePool pool) throws IOException {
        record("Alone", pool, new SmallClient(pool.managed()).measure(size.measured()));
    }

    private void measureDuring(
            String name, VolumePool pool, List<InetSocketAddress> members, CompletableFuture<?> job, Duration atMost)
            throws IOException {
        CloudVolume.Usage before = pool.volumes().usage();
        long startNanos = System.nanoTime();
        SmallClient.Result result = new SmallClient(pool.managed()).measure(members, atMost, job::isDone);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        record("Beside " + name, pool, result);
        results.add(
                "Beside " + name + ": MB/s on all volumes",
                pool.name(),
                pool.volumes().usage().minus(before).bytes() / 1e6 / seconds);
    }

    private void record(String scenario, VolumePool pool, SmallClient.Result result) {
        long longestMicros =
                Math.max(result.reads().getMaxValue(), result.writes().getMaxValue());
        results.add(scenario + ": read p99 in ms", pool.name(), IsolationReport.p99(result.reads()));
        results.add(scenario + ": write p99 in ms", pool.name(), IsolationReport.p99(result.writes()));
        results.add(scenario + ": longest request in ms", pool.name(), longestMicros / 1e3);
        results.add(scenario + ": errors", pool.name(), result.errors());
    }
}
