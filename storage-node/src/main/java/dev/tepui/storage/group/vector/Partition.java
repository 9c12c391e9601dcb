package dev.tepui.storage.group.vector;

import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The rows of a vector index that share one partition key value, or all rows if the index has no partition key. Each
 * row is either in one of the partition's {@link HnswIndex}es or loose (unindexed). Callers must hold the lock of the
 * rows, unless a method documents otherwise.
 */
final class Partition {
    /** The approximate heap overhead of a partition, excluding its key and four bytes per row. */
    static final int HEAP_BYTES = 150;

    /** The key of the single partition of an index without a partition key. */
    static final Bytes WHOLE = new Bytes(new byte[0]);

    /** This many searches cost a good part of an HNSW build, so few builds are wasted where rows change constantly. */
    static final int SEARCHES_AFTER_CHANGES = 1_000;

    final Bytes key;

    /** The loose rows, in no particular order. */
    private Row[] rows = new Row[2];

    private volatile int size;
    private volatile List<HnswIndex> graphs = List.of();

    /** The searches remaining before the next HNSW build. Guarded by this object's monitor. */
    private int searchesToWait;

    Partition(Bytes key) {
        this.key = key;
    }

    void add(Row row) {
        int position = size;
        if (position == rows.length) {
            rows = Arrays.copyOf(rows, 2 * position);
        }
        row.graph = null;
        row.position = position;
        rows[position] = row;
        size = position + 1;
    }

    void remove(Row row) {
        if (row.graph == null) {
            removeLoose(row);
        }
        row.graph = null;
    }

    /** Discards an HNSW index and makes its rows loose again. Returns their number. */
    int dissolve(HnswIndex graph) {
        List<Row> left = graph.rows();
        left.forEach(this::add);
        List<HnswIndex> others = new ArrayList<>(graphs);
        others.remove(graph);
        graphs = others;
        deferBuild(SEARCHES_AFTER_CHANGES);
        return left.size();
    }

    /** Moves the last row into the freed position. */
    private void removeLoose(Row row) {
        int left = size - 1;
        Row last = rows[left];
        last.position = row.position;
        rows[last.position] = last;
        rows[left] = null;
        size = left;
    }

    /** Adds an HNSW index and assigns to it those of its nodes that are still loose rows. */
    void add(HnswIndex graph, List<Row> present) {
        for (Row row : present) {
            removeLoose(row);
            row.graph = graph;
        }
        List<HnswIndex> all = new ArrayList<>(graphs);
        all.add(graph);
        graphs = all;
    }

    boolean isEmpty() {
        return size == 0 && graphs.isEmpty();
    }

    int looseCount() {
        return size;
    }

    /** Returns a copy of the loose rows. */
    Row[] loose() {
        return Arrays.copyOf(rows, size);
    }

    /** Returns the HNSW indexes. Each change creates a new list, so no lock is needed. */
    List<HnswIndex> graphs() {
        return graphs;
    }

    /** Records a search and returns whether an HNSW index should be built. Does not need the lock of the rows. */
    synchronized boolean recordSearch(int hnswRowsMin) {
        if (searchesToWait > 0) {
            searchesToWait--;
        }
        return searchesToWait == 0 && size >= hnswRowsMin;
    }

    /** Defers the next HNSW build by this many searches. Does not need the lock of the rows. */
    synchronized void deferBuild(int searches) {
        searchesToWait = searches;
    }
}
