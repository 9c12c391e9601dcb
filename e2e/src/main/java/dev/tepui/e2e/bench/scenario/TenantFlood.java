package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.RequestSigner;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.IsolationReport;
import dev.tepui.e2e.bench.run.Concurrently;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.run.SmallClient;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.pool.StandaloneTenants;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Measures a small tenant of a shared pool, while another tenant floods one table and many tables in turns. */
final class TenantFlood {
    private static final String SMALL = StandaloneTenants.ACCOUNTS.getFirst();
    private static final String LARGE = StandaloneTenants.ACCOUNTS.getLast();
    private static final int TABLES = 50;
    private static final int ROUNDS = 5;

    private final Size size;
    private final ManagedPool pool;
    private final SmallClient client;
    private final List<Dataset> tables = IntStream.range(0, TABLES)
            .mapToObj(number -> Dataset.customers(1_000).named("flooded-" + number))
            .toList();

    private TenantFlood(Size size, ManagedPool pool) {
        this.size = size;
        this.pool = pool;
        client = new SmallClient(pool, signing(SMALL));
    }

    static void run(Targets targets, Size size, IsolationReport report) throws IOException {
        String access = StandaloneTenants.writeAccessFile(targets.newDirectory("tenant-keys"));
        try (ManagedPool pool = targets.managedPool("tenants", Map.of("TEPUI_ACCESS_FILE", access))) {
            TenantFlood flood = new TenantFlood(size, pool);
            flood.prepare();
            flood.compare(report);
        }
    }

    private static UnaryOperator<Workload> signing(String account) {
        return workload -> workload.signedBy(new RequestSigner(account, StandaloneTenants.SECRET));
    }

    private void prepare() throws IOException {
        StandaloneTenants.admit(pool.members());
        DatasetLoader small = new DatasetLoader(pool.target(), signing(SMALL));
        small.create(SmallClient.DATA);
        small.fill(SmallClient.DATA, 0);
        for (Dataset table : tables) {
            new DatasetLoader(pool.target(), signing(LARGE)).create(table);
        }
        size.warmUp().warm(pool.target(), pool.members().addresses(), writes(TABLES), Size.MOST_CONNECTIONS);
        beside(1);
        beside(TABLES);
    }

    private void compare(IsolationReport report) throws IOException {
        Map<Integer, List<SmallClient.Result>> results = new TreeMap<>();
        for (int slice = 0; slice < 2 * ROUNDS; slice++) {
            int flooded = slice % 2 == 0 ? 1 : TABLES;
            results.computeIfAbsent(flooded, first -> new ArrayList<>()).add(beside(flooded));
        }
        results.forEach((flooded, slices) -> report.addFigure(
                "A small tenant beside a flood of " + (flooded == 1 ? "one table" : flooded + " tables"),
                IsolationReport.format(
                        "p99 %.1f ms for reads and %.1f ms for writes, %d errors",
                        p99(slices, SmallClient.Result::reads),
                        p99(slices, SmallClient.Result::writes),
                        slices.stream().mapToLong(SmallClient.Result::errors).sum()),
                flooded == 1 ? "" : "no worse"));
    }

    private static double p99(List<SmallClient.Result> slices, Function<SmallClient.Result, Histogram> kind) {
        return Measurement.median(
                slices.stream().map(kind).map(IsolationReport::p99).toList());
    }

    private Workload writes(int flooded) {
        List<Workload> puts = tables.stream().map(Workload::put).toList();
        return signing(LARGE)
                .apply(Workload.forOperation(
                                Workload.PUT,
                                n -> puts.get((int) (n % flooded)).body().apply(n))
                        .countingErrors());
    }

    private SmallClient.Result beside(int flooded) throws IOException {
        Duration lead = size.steady().dividedBy(4);
        Load load = Load.closed(
                size.connections().getFirst(), size.steady().plus(lead).plus(lead));
        CompletableFuture<?> flood =
                Concurrently.start(() -> new LoadGenerator(pool.members()::addresses, writes(flooded), 0).run(load));
        LockSupport.parkNanos(lead.toNanos());
        SmallClient.Result result = client.measure(size.steady());
        flood.join();
        return result;
    }
}
