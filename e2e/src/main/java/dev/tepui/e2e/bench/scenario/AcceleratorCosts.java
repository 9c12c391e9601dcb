package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.DaxRequests;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.RedisRequests;
import dev.tepui.e2e.bench.load.Requests;
import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.process.ControlGroups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Benchmarks hits of the DAX cache beside Redis, and the reads of one key on one cell and on three. */
public final class AcceleratorCosts {
    private static final int DAX_PORT = 8111;
    private static final int ZONES = 3;

    /** A hit costs a member no more than its client, so a larger quota would make the clients the limit. */
    private static final double CORES = 0.06;

    /** The rate of the reads that evict the block cache. */
    private static final int EVICTING_PER_SECOND = 2_000;

    private static final Duration EVICTING_MAX = Duration.ofMinutes(5);

    private final Targets targets;
    private final Size size;
    private final Dataset customers;
    private final Dataset orders;
    private final MarkdownTable hits = new MarkdownTable(
            "Request", "Server", "Connections", "Requests/s", "p50 µs", "÷ Redis", "CPU µs", "÷ Redis");

    public AcceleratorCosts(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
        customers = Dataset.customers(size.items().getFirst());
        orders = Dataset.orders(10 * size.items().getFirst());
    }

    /** The results as Markdown. */
    public String run() throws IOException {
        try (Target redis = targets.redis();
                Target echo = targets.frameEcho();
                ManagedPool pool = targets.cachingCells(2, 1)) {
            // The first cell has the only group.
            Target near = member(pool.target(), 0, "Member with a replica");
            List<Target> servers = List.of(redis, near, member(pool.target(), ZONES, "Member of another cell"));
            load(pool.target(), customers, orders);
            Map<Target, LoadGenerator> gets = warm(servers, DaxRequests.getEventual(customers), customers);
            Map<Target, LoadGenerator> queries = warm(servers, DaxRequests.query(orders), orders);
            gets.put(
                    echo,
                    size.warmUp()
                            .warm(
                                    echo,
                                    DaxRequests.echo(customers),
                                    size.connections().getLast()));
            for (int connections : size.connections()) {
                compare("GetItem of 1 KiB", List.of(redis, near, servers.getLast(), echo), gets, connections);
                compare("Query of 100 items", servers, queries, connections);
            }
            compareBesideEvictions(pool.target(), List.of(redis, near), gets);
        }
        return hits + compareCells();
    }

    private static Target member(Target pool, int number, String name) {
        return new Target(
                name,
                List.of(pool.at(DAX_PORT).addresses().get(number)),
                List.of(pool.processes().get(number)),
                pool.startUp(),
                () -> {});
    }

    private static void load(Target pool, Dataset... tables) throws IOException {
        DatasetLoader loader = new DatasetLoader(pool);
        for (Dataset data : tables) {
            loader.create(data);
            loader.fill(data, 0);
        }
    }

    /** The first server is Redis, which gets values of the size of the others' responses. */
    private Map<Target, LoadGenerator> warm(List<Target> servers, DaxRequests requests, Dataset data)
            throws IOException {
        Target member = servers.getLast();
        RedisRequests values;
        try (SequentialConnection dax =
                new SequentialConnection(member.address(), requests.connect(member.address()))) {
            values = new RedisRequests(
                    data.table(),
                    data.items() / data.itemsPerPartition(),
                    dax.send(requests.request(0)).length());
        }
        values.load(servers.getFirst().address());
        Map<Target, LoadGenerator> generators = new IdentityHashMap<>();
        for (Target server : servers) {
            Requests sent = server == servers.getFirst() ? values : requests;
            generators.put(
                    server, size.warmUp().warm(server, sent, size.connections().getLast()));
        }
        return generators;
    }

    private void compare(String request, List<Target> servers, Map<Target, LoadGenerator> generators, int connections)
            throws IOException {
        List<Measurement> results = Measurement.alternating(
                servers,
                server -> Measurement.of(
                        server,
                        generators.get(server).requests(),
                        generators.get(server),
                        Load.closed(connections, size.measured())));
        Measurement redis = results.getFirst();
        results.forEach(result -> hits.add(
                "%s | %s | %d | %,.0f | %.0f | %.2f | %.1f | %.2f",
                request,
                result.target(),
                connections,
                result.perSecond(),
                result.p50Millis() * 1e3,
                result.p50Millis() / redis.p50Millis(),
                result.cpuMicrosPerRequest(),
                result.cpuMicrosPerRequest() / redis.cpuMicrosPerRequest()));
    }

    /** The CPU time of the member includes that of the evicting reads. */
    private void compareBesideEvictions(Target pool, List<Target> servers, Map<Target, LoadGenerator> gets)
            throws IOException {
        RandomItems large = new RandomItems("large", size.items().getLast());
        DatasetLoader loader = new DatasetLoader(pool);
        loader.create(large.keys());
        loader.fill(large);
        LoadGenerator reads = new LoadGenerator(pool.address(), Workload.getEventual(large.keys()), 0);
        int connections = size.connections().getLast();
        reads.run(Load.of(large.keys().items() / 2, connections, EVICTING_MAX));
        AtomicBoolean isFinished = new AtomicBoolean();
        CompletableFuture<Void> evicting = CompletableFuture.runAsync(() -> {
            try {
                reads.runUntil(Load.paced(connections, EVICTING_MAX, EVICTING_PER_SECOND), isFinished::get);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            compare("GetItem beside evictions", servers, gets, 1);
        } finally {
            isFinished.set(true);
            evicting.join();
        }
    }

    /** Every member has the same small CPU quota, so that the members and not the machine are the limit. */
    private String compareCells() throws IOException {
        DaxRequests all = DaxRequests.getEventual(customers);
        DaxRequests oneKey =
                new DaxRequests(all.name(), 1, all.payload(), n -> all.body().apply(0));
        try (ControlGroups limits = ControlGroups.create();
                ManagedPool one = targets.cachingCells(1, 1);
                ManagedPool three = targets.cachingCells(3, 3)) {
            List<Target> pools = new ArrayList<>();
            for (Target pool : List.of(one.target(), three.target())) {
                load(pool, customers);
                pools.add(pool.at(DAX_PORT));
                size.warmUp().warm(pools.getLast(), pools.getLast().addresses(), oneKey, connections(pool));
            }
            pools.forEach(pool -> pool.processes().forEach(member -> limits.limitCpu(member, CORES)));
            List<Measurement> both = Measurement.alternating(
                    pools,
                    pool -> Measurement.of(
                            pool,
                            oneKey,
                            new LoadGenerator(pool::addresses, oneKey, 0),
                            Load.closed(connections(pool), size.measured())));
            MarkdownTable cells = new MarkdownTable("Request", "One cell, per s", "Three cells", "Ratio");
            double small = both.getFirst().perSecond();
            double large = both.getLast().perSecond();
            cells.add("GetItem of one key | %,.0f | %,.0f | %.2f", small, large, large / small);
            return cells.toString();
        }
    }

    private static int connections(Target pool) {
        return 16 * pool.addresses().size();
    }
}
