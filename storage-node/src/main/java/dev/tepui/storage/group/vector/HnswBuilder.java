package dev.tepui.storage.group.vector;

import dev.tepui.storage.model.index.Distance;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.task.Pacer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.apache.lucene.util.hnsw.HnswGraphBuilder;
import org.apache.lucene.util.hnsw.RandomVectorScorerSupplier;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;

/**
 * Builds one HNSW index from loose (unindexed) rows while they are being searched and changed, and then measures its
 * recall. Some rows are held out as queries, and the index must find their nearest neighbours. If the vectors form no
 * clusters, no index passes. Not thread-safe.
 */
final class HnswBuilder {
    /** Scanning this many rows takes twice as long as searching their HNSW index (measured with 768 dimensions). */
    static final int ROWS_MIN = 20_000;

    /**
     * An HNSW index of this many rows takes 20 MB of heap while it is built. Must be less than
     * {@link HnswLinks#NODES_MAX}.
     */
    private static final int ROWS_MAX = 50_000;

    /** An approximate upper bound of the heap that a node takes after the build. */
    private static final int NODE_BYTES = 90;

    /** Adding a node takes about this long, and a microsecond more for each dimension. */
    private static final int NODE_MICROS = 100;

    private static final int PROBES = 100;
    private static final int PROBE_TOP_K = 10;

    /** Higher than the promised recall, because nodes will be deleted and queries do not always resemble the rows. */
    private static final double RECALL_MIN = 0.98;

    /**
     * Search widths; the first with sufficient recall is used. With half the width, one search in forty missed its
     * topic (measured).
     */
    private static final int[] WIDTHS = {80, 200};

    private static final long SEED = 1;

    private final VectorRows rows;
    private final DistanceFunction function;
    private final Row[] nodes;
    private final List<Row> heldOut;

    /** Uses as many loose rows as fit into one HNSW index. There must be many more than {@link #PROBES}. */
    HnswBuilder(VectorRows rows, DistanceFunction function, Row[] loose) {
        this.rows = rows;
        this.function = function;
        List<Row> shuffled = Arrays.asList(loose);
        Collections.shuffle(shuffled, new Random(SEED));
        this.heldOut = List.copyOf(shuffled.subList(0, PROBES));
        this.nodes = Arrays.copyOfRange(loose, PROBES, share(loose.length));
        Arrays.sort(nodes, Comparator.comparingInt(row -> row.number));
    }

    /** Uses equal shares, so that the remainder is never too small for an HNSW index. */
    private static int share(int loose) {
        return loose / Math.ceilDiv(loose, ROWS_MAX);
    }

    /** Estimates the heap that the next HNSW index will take, given the number of loose rows. */
    static long expectedHeapBytes(int loose) {
        return (long) share(loose) * NODE_BYTES;
    }

    /**
     * Returns the HNSW index, or null if its recall is too low. Takes about a millisecond per row.
     *
     * @throws CancellationException if the rows are released meanwhile
     */
    HnswIndex build(Pacer pacer) {
        HnswLinks links = links(pacer);
        List<Probe> probes = new ArrayList<>();
        for (Row row : heldOut) {
            float[] vector = new float[rows.dimensions];
            if (rows.read(row.number, vector) != null) {
                probes.add(new Probe(vector));
            }
        }
        for (int width : WIDTHS) {
            HnswIndex graph = new HnswIndex(rows, function, nodes, links, width);
            double recall = probes.stream()
                    .mapToDouble(probe -> probe.recall(graph))
                    .average()
                    .orElse(0);
            if (recall >= RECALL_MIN) {
                return graph;
            }
        }
        return null;
    }

    private HnswLinks links(Pacer pacer) {
        try {
            HnswGraphBuilder builder = HnswGraphBuilder.create(
                    new Scorers(),
                    HnswGraphBuilder.DEFAULT_MAX_CONN,
                    HnswGraphBuilder.DEFAULT_BEAM_WIDTH,
                    SEED,
                    nodes.length);
            // Shuffle, because rows that are adjacent in memory were often written together and are similar.
            List<Integer> order =
                    new ArrayList<>(IntStream.range(0, nodes.length).boxed().toList());
            Collections.shuffle(order, new Random(SEED));
            for (int node : order) {
                if (rows.isReleased()) {
                    throw new CancellationException("the vectors have been released");
                }
                builder.addGraphNode(node);
                pacer.pace(NODE_MICROS + rows.dimensions);
            }
            return new HnswLinks(builder.getCompletedGraph());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Scorers implements RandomVectorScorerSupplier {
        @Override
        public UpdateableRandomVectorScorer scorer() {
            return new HnswScorer(rows, function, nodes);
        }

        @Override
        public RandomVectorScorerSupplier copy() {
            return this;
        }
    }

    /** A test query whose exact result is known. */
    private final class Probe {
        private final QuantizedVector rounded;
        private final Distance distance;
        private final float[] vector = new float[rows.dimensions];

        /** The distance of the farthest row of the exact result. */
        private final double limit;

        Probe(float[] wanted) {
            rounded = QuantizedVector.of(wanted);
            distance = new Distance(function, wanted);
            limit = Arrays.stream(nodes).mapToDouble(this::distanceTo).sorted().toArray()[PROBE_TOP_K - 1];
        }

        /** Returns infinity for a deleted row. */
        private double distanceTo(Row row) {
            if (rows.read(row.number, vector) != row) {
                return Double.POSITIVE_INFINITY;
            }
            float score = distance.score(vector);
            return function == DistanceFunction.DOT_PRODUCT ? -score : score;
        }

        double recall(HnswIndex graph) {
            long right = graph.near(rounded, PROBE_TOP_K, row -> true).stream()
                    .filter(row -> distanceTo(row) <= limit)
                    .limit(PROBE_TOP_K)
                    .count();
            return (double) right / PROBE_TOP_K;
        }
    }
}
