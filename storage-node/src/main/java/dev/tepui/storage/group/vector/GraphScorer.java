package dev.tepui.storage.group.vector;

import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;

/**
 * About how near the nodes of a graph are to one vector, by what all are {@link Rounded} to; the nearer, the greater.
 * That is good enough to find a way: what is found is scored again. One thread.
 */
final class GraphScorer implements UpdateableRandomVectorScorer {
    /** Of a node whose row has gone, and its vector with it. */
    static final float GONE = -Float.MAX_VALUE;

    private static final Kernel KERNEL = Kernel.fastest();

    private final VectorRows rows;
    private final DistanceFunction function;
    private final Row[] nodes;
    private final short[] wanted;
    private final byte[] numbers;
    private final int[] sum = new int[1];
    private double unit;
    private double length;

    /** From no vector yet. */
    GraphScorer(VectorRows rows, DistanceFunction function, Row[] nodes) {
        this.rows = rows;
        this.function = function;
        this.nodes = nodes;
        this.wanted = new short[rows.dimensions];
        this.numbers = new byte[rows.dimensions];
    }

    /** From now on from this vector. */
    void from(Rounded vector) {
        from(vector.numbers(), vector.unit(), vector.length());
    }

    /** From now on from the vector of a node; from one without a length when that has gone. */
    @Override
    public void setScoringOrdinal(int node) {
        Row row = nodes[node];
        boolean isThere = rows.readRounded(row, numbers);
        from(numbers, isThere ? row.unit : 0, isThere ? row.length : 0);
    }

    private void from(byte[] rounded, double itsUnit, double itsLength) {
        for (int i = 0; i < wanted.length; i++) {
            wanted[i] = rounded[i];
        }
        unit = itsUnit;
        length = itsLength;
    }

    @Override
    public float score(int node) {
        Row row = nodes[node];
        if (!rows.readRounded(row, numbers)) {
            return GONE;
        }
        KERNEL.products(wanted, numbers, 1, sum);
        double product = unit * row.unit * sum[0];
        double nearness = switch (function) {
            case COSINE -> product == 0 ? 0 : product / (length * row.length);
            case EUCLIDEAN -> 2 * product - length * length - row.length * row.length;
            case DOT_PRODUCT -> product;
        };
        return (float) Math.clamp(nearness, GONE / 2, Float.MAX_VALUE);
    }

    @Override
    public int maxOrd() {
        return nodes.length;
    }
}
