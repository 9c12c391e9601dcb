package dev.tepui.storage.group.vector;

import dev.tepui.storage.model.table.VectorKey;
import dev.tepui.storage.task.Pacer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds HNSW indexes for those partitions of a vector index that are searched and have many loose (unindexed) rows.
 * Thread-safe, but only one thread at a time may build.
 */
final class HnswMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(HnswMaintenance.class);

    /** This many searches cost far more than another failed build. */
    private static final int SEARCHES_AFTER_FAILURE = 50_000;

    private final VectorKey index;
    private final VectorRows rows;
    private final VectorMemory memory;
    private final Set<Partition> pending = ConcurrentHashMap.newKeySet();

    HnswMaintenance(VectorKey index, VectorRows rows, VectorMemory memory) {
        this.index = index;
        this.rows = rows;
        this.memory = memory;
    }

    /** Records a client's search of a partition. The partition may be null. */
    void recordSearch(Partition partitionOrNull) {
        if (partitionOrNull != null && rows.areQuantized() && partitionOrNull.recordSearch(memory.hnswRowsMin())) {
            pending.add(partitionOrNull);
        }
    }

    /**
     * Builds one HNSW index for each partition that needs one, as far as spare memory allows. A further build requires
     * another search. Blocks until done, possibly for minutes.
     */
    void build(Pacer pacer) {
        for (Partition partition : pending) {
            try {
                build(partition, rows.loose(partition, partition.graphs()), pacer);
            } catch (CancellationException released) {
                LOG.debug(
                        "cancelled the build of an HNSW index index={} reason={}",
                        index.index(),
                        released.getMessage());
            } finally {
                pending.remove(partition);
            }
        }
    }

    /** Adds a saved HNSW index and returns it. Returns null if too many of its rows have changed or memory is short. */
    HnswIndex restore(SavedHnswIndex saved, RowFingerprints candidates) {
        HnswIndex graph = HnswIndex.of(rows, index.distanceFunction(), saved, candidates);
        Optional<Row> any =
                graph.nodes().stream().filter(row -> row != Row.MISSING).findFirst();
        return any.isPresent() && memory.canSpareHeap(graph.heapBytes()) && rows.add(any.get().partition, graph)
                ? graph
                : null;
    }

    private void build(Partition partition, Row[] looseOrNull, Pacer pacer) {
        if (looseOrNull == null
                || looseOrNull.length < memory.hnswRowsMin()
                || !memory.canSpareHeap(HnswBuilder.expectedHeapBytes(looseOrNull.length))) {
            return;
        }
        partition.deferBuild(SEARCHES_AFTER_FAILURE);
        HnswIndex graph = new HnswBuilder(rows, index.distanceFunction(), looseOrNull).build(pacer);
        if (graph == null) {
            LOG.info("discarding an HNSW index with low recall; searches scan all vectors index={}", index.index());
        } else {
            partition.deferBuild(rows.add(partition, graph) ? 0 : Partition.SEARCHES_AFTER_CHANGES);
        }
    }
}
