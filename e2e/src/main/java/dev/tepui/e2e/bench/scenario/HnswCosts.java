package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Embeddings;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.LuceneHnsw;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Benchmarks building, searching and updating an HNSW index as an alternative to an exhaustive search. It uses the
 * vectors of {@link VectorCosts}. All results are the CPU time of one thread, without request overhead.
 */
public final class HnswCosts {
    private static final int NEAREST = 10;
    private static final int SEARCHES = 100;

    /** One in this many vectors is replaced. */
    private static final int REPLACED = 10;

    private final Targets targets;
    private final Size size;
    private final Embeddings embeddings = new Embeddings();
    private final List<float[]> wanted = IntStream.rangeClosed(1, SEARCHES)
            .mapToObj(number -> embeddings.vector(-number))
            .toList();

    public HnswCosts(Targets targets, Size size) {
        this.targets = targets;
        this.size = size;
    }

    /** The results as Markdown. */
    public String run() throws IOException {
        List<String> lines = new ArrayList<>();
        for (long vectors : size.items()) {
            lines.add(measure((int) vectors));
            System.err.println(lines.getLast());
        }
        return """
                | vectors | build s | bytes/vector | ms/search | recall | ms/search with a 1 % filter | recall \
                | ms/replacement | ms/search after replacing 10 % | recall |
                |---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|
                """ + String.join("\n", lines) + "\n";
    }

    private String measure(int count) throws IOException {
        float[][] vectors =
                IntStream.range(0, count).mapToObj(embeddings::vector).toArray(float[][]::new);
        try (LuceneHnsw graph = targets.graph()) {
            double building = millisToPut(graph, vectors, 1);
            long bytes = graph.bytes();
            String all = searches(graph, vectors, false);
            String rare = searches(graph, vectors, true);
            for (int id = 0; id < count; id += REPLACED) {
                vectors[id] = embeddings.vector(count + id);
            }
            double replacing = millisToPut(graph, vectors, REPLACED);
            return String.format(
                    Locale.ROOT,
                    "| %,d | %,.0f | %,d | %s | %s | %.2f | %s |",
                    count,
                    building / 1e3,
                    bytes / count,
                    all,
                    rare,
                    replacing / Math.ceilDiv(count, REPLACED),
                    searches(graph, vectors, false));
        }
    }

    /** Returns the time to put every {@code step}-th vector and make it searchable. */
    private static double millisToPut(LuceneHnsw graph, float[][] vectors, int step) throws IOException {
        double before = cpuMillis();
        for (int id = 0; id < vectors.length; id += step) {
            graph.put(id, vectors[id], isRare(id));
        }
        graph.refresh();
        return cpuMillis() - before;
    }

    private static boolean isRare(int id) {
        return id % 100 == 1;
    }

    /** Returns two table cells: the search time in the fastest round, and the recall. */
    private String searches(LuceneHnsw graph, float[][] vectors, boolean onlyRare) throws IOException {
        long started = System.nanoTime();
        double fastest = Double.MAX_VALUE;
        do {
            double before = cpuMillis();
            for (float[] vector : wanted) {
                graph.nearest(vector, NEAREST, onlyRare);
            }
            fastest = Math.min(fastest, cpuMillis() - before);
        } while (System.nanoTime() - started < size.measured().toNanos());

        IntStream counting = IntStream.range(0, vectors.length).filter(id -> !onlyRare || isRare(id));
        List<List<Integer>> nearest = Embeddings.nearest(wanted, counting, id -> vectors[id], NEAREST);
        long right = 0;
        for (int i = 0; i < SEARCHES; i++) {
            right += graph.nearest(wanted.get(i), NEAREST, onlyRare).stream()
                    .filter(nearest.get(i)::contains)
                    .count();
        }
        return String.format(Locale.ROOT, "%.2f | %.3f", fastest / SEARCHES, (double) right / (SEARCHES * NEAREST));
    }

    private static double cpuMillis() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e6;
    }
}
