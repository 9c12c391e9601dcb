package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Embeddings;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.VectorTable;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.Measurement;
import dev.tepui.e2e.bench.system.MemberMemory;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.bench.system.VectorLoop;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Benchmarks nearest-neighbour searches at increasing table sizes, on one and on three members, compared with a plain
 * loop over the same vectors in a separate process. Also measures the write overhead of a vector index.
 */
public final class VectorCosts {
    private static final int LOADING_CONNECTIONS = 16;
    private static final int ADMIN_PORT = 8020;
    private static final Pattern VECTOR_MEMORY = Pattern.compile("(?m)^tepui_vector_memory_bytes\\S* (\\S+)$");
    private static final Pattern IN_GRAPHS = Pattern.compile("(?m)^tepui_vectors_in_graphs (\\S+)$");

    /** Progress is reported after this many items. */
    private static final long STEP = 50_000;

    /** Sizes that would take longer to load are skipped. Building the HNSW indexes has the same time limit. */
    private static final Duration LOADING = Duration.ofMinutes(40);

    /** All changes have reached the index when the pool is idle for this long; see {@link WriteCosts}. */
    private static final IdleThreshold DELIVERED = new IdleThreshold(0.5, Duration.ofMillis(400), LOADING);

    /** A search configuration: the numbers of vectors and of connections. */
    private record Searches(long vectors, int connections) {}

    private final Targets targets;
    private final Size size;
    private final VectorTable indexed;
    private final VectorTable plain;

    /** Microseconds of CPU for a search on one member. */
    private final Map<Searches, Double> oneMember = new HashMap<>();

    private final List<String> searches = new ArrayList<>();
    private final List<String> writes = new ArrayList<>();

    public VectorCosts(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
        Embeddings embeddings = new Embeddings();
        this.indexed = new VectorTable("indexed", true, embeddings);
        this.plain = new VectorTable("plain", false, embeddings);
    }

    /** The results as Markdown. */
    public String run() throws IOException {
        List<Long> fitting = fitting(1);
        VectorLoop loop = targets.vectorLoop(fitting, size.measured());
        measure(1, fitting, loop);
        fitting = new ArrayList<>(fitting);
        fitting.retainAll(fitting(3));
        measure(3, fitting, loop);
        return """
                | vectors | members | connections | searches/s | p50 ms | p99 ms | CPU ms/search \
                | loop ÷ this (target ≥ 0.7) | 3 × one member ÷ this (target ≥ 2.5) | bytes/vector \
                | HNSW build s | recall |
                |---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|
                """ + String.join("\n", searches) + """


                | vectors | members | index | writes/s | p99 ms | CPU µs/write |
                |---:|---:|---|---:|---:|---:|
                """ + String.join("\n", writes) + "\n";
    }

    /** Returns the requested sizes that fit in the machine's memory, and reports the skipped ones. */
    private List<Long> fitting(int members) throws IOException {
        List<Long> fitting = new ArrayList<>();
        for (long vectors : size.items()) {
            MemberMemory memory = MemberMemory.of(vectors);
            if (memory.fits(members)) {
                fitting.add(vectors);
            } else {
                String why = memory.comparedWithMachine(members);
                add(searches, "| %,d | %d | not enough memory: %s |", vectors, members, why);
            }
        }
        if (fitting.isEmpty()) {
            throw new IOException("not enough memory for " + members + " members");
        }
        return fitting;
    }

    private void measure(int members, List<Long> sizes, VectorLoop loop) throws IOException {
        try (Target pool = targets.tepui(members, MemberMemory.of(sizes.getLast()))) {
            create(pool, indexed);
            create(pool, plain);
            long loaded = 0;
            for (long vectors : sizes) {
                if (!load(pool, indexed, loaded, vectors)) {
                    add(searches, "| %,d | %d | takes too long to load |", vectors, members);
                    return;
                }
                measureSearches(pool, vectors, loop);
                loaded = vectors;
                if (vectors == sizes.getFirst() && load(pool, plain, 0, vectors)) {
                    measureWrites(pool, vectors);
                    // Reload the items to restore their original vectors.
                    loaded = 0;
                }
            }
        }
    }

    static void create(Target pool, VectorTable table) throws IOException {
        SingleRequest.send(pool.address(), table.create().request(0));
        SingleRequest.awaitResponse(
                pool.address(), table.describe(), response -> response.contains("\"TableStatus\":\"ACTIVE\""));
    }

    /**
     * Writes the items starting at {@code from}, and waits until the table and the index contain them all.
     *
     * @return false if loading was aborted because it would take too long
     */
    static boolean load(Target pool, VectorTable table, long from, long to) throws IOException {
        LoadGenerator generator = new LoadGenerator(pool.address(), table.load(), from / Dataset.BATCH);
        long started = System.nanoTime();
        long done = from;
        while (done < to) {
            long step = Math.min(STEP, to - done);
            generator.run(Load.of(step / Dataset.BATCH, LOADING_CONNECTIONS, LOADING));
            done += step;
            Duration took = Duration.ofNanos(System.nanoTime() - started);
            System.err.printf(
                    Locale.ROOT, "%s: %,d of %,d vectors after %d s%n", pool.name(), done, to, took.toSeconds());
            if (took.multipliedBy(to - from).dividedBy(done - from).compareTo(LOADING) > 0) {
                return false;
            }
        }
        SingleRequest.awaitResponse(
                pool.address(), table.describe(), response -> VectorTable.counts(response, to), LOADING);
        DELIVERED.await(pool);
        return true;
    }

    private void measureSearches(Target pool, long vectors, VectorLoop loop) throws IOException {
        Workload search = indexed.search();
        Duration building = buildGraphs(pool, search);
        double recall = indexed.recall(pool.address(), vectors);
        LoadGenerator generator =
                size.warmUp().warm(pool, search, size.connections().getLast());
        for (int connections : size.connections()) {
            Measurement m = Measurement.of(pool, search, generator, Load.closed(connections, size.measured()));
            int members = pool.processes().size();
            Searches these = new Searches(vectors, connections);
            if (members == 1) {
                oneMember.put(these, m.cpuMicrosPerRequest());
            }
            add(
                    searches,
                    "| %,d | %d | %d | %,.1f | %.2f | %.2f | %.2f | %.2f | %s | %,d | %d | %.3f |",
                    vectors,
                    members,
                    connections,
                    m.perSecond(),
                    m.p50Millis(),
                    m.p99Millis(),
                    m.cpuMicrosPerRequest() / 1e3,
                    loop.cpuMicros().get(vectors) / m.cpuMicrosPerRequest(),
                    members == 1 ? "" : "%.2f".formatted(members * oneMember.get(these) / m.cpuMicrosPerRequest()),
                    metric(pool, VECTOR_MEMORY) / vectors,
                    building.toSeconds(),
                    recall);
        }
    }

    /**
     * Builds the HNSW indexes and returns the time taken. Within a second after each search, a member starts building
     * the next one for each group.
     */
    private Duration buildGraphs(Target pool, Workload search) throws IOException {
        IdleThreshold built = new IdleThreshold(DELIVERED.share(), size.warmUp().window(), LOADING);
        Duration took = Duration.ZERO;
        long before;
        do {
            before = metric(pool, IN_GRAPHS);
            SingleRequest.send(pool.address(), search.request(0));
            long started = System.nanoTime();
            built.await(pool);
            took = took.plusNanos(System.nanoTime() - started).minus(built.window());
        } while (metric(pool, IN_GRAPHS) > before);
        return took;
    }

    /** Reads a metric from the first member. */
    private static long metric(Target pool, Pattern lines) throws IOException {
        URI metrics = URI.create("http://" + pool.address().getHostString() + ":" + ADMIN_PORT + "/metrics");
        try (InputStream response = metrics.toURL().openStream()) {
            return lines.matcher(new String(response.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .mapToLong(line -> (long) Double.parseDouble(line.group(1)))
                    .sum();
        }
    }

    /**
     * Each write replaces an item's vector; CPU time is counted until the index is up to date. Writes run at full
     * speed, because at a low rate the members' idle CPU usage would dominate.
     */
    private void measureWrites(Target pool, long vectors) throws IOException {
        for (VectorTable table : List.of(plain, indexed)) {
            Workload change = table.change(vectors);
            LoadGenerator generator = size.warmUp().warm(pool, change, LOADING_CONNECTIONS);
            DELIVERED.await(pool);
            Duration before = pool.usage().cpu();
            LoadGenerator.Result result = generator.run(Load.closed(LOADING_CONNECTIONS, size.measured()));
            DELIVERED.await(pool);
            add(
                    writes,
                    "| %,d | %d | %s | %,.0f | %.2f | %,.0f |",
                    vectors,
                    pool.processes().size(),
                    table.isIndexed() ? "vector index" : "none",
                    result.perSecond(),
                    result.latencies().getValueAtPercentile(99) / 1e3,
                    pool.usage().cpu().minus(before).toNanos() / 1e3 / result.requests());
        }
    }

    private static void add(List<String> table, String format, Object... values) {
        String line = String.format(Locale.ROOT, format, values);
        System.err.println(line);
        table.add(line);
    }
}
