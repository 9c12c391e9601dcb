package dev.tepui.storage.pool;

import dev.tepui.storage.group.vector.GroupVectors;
import dev.tepui.storage.group.vector.HnswCache;
import dev.tepui.storage.group.vector.HnswFiles;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.task.Pacer;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/** Manages the in-memory vector indexes of this node's groups and reports their memory use. Thread-safe. */
public final class LocalVectors {
    /** The remainder is reserved for vectors whose items have been accepted but not yet indexed. */
    private static final int FULL_PERCENT = 90;

    /** Hysteresis, so that the state does not flap with every added or removed vector. */
    private static final int RESUME_PERCENT = 85;

    /**
     * The memory usage of the vector indexes.
     *
     * @param usedBytes the memory that vectors and their keys currently use
     * @param limitBytes the memory limit
     * @param missing the number of indexes that do not fit, counted per group
     * @param inGraphs the number of vectors that searches find through HNSW indexes
     */
    public record State(long usedBytes, long limitBytes, int missing, long inGraphs) {}

    /** Where a node keeps its vectors and saves its HNSW indexes. */
    public record Storage(VectorMemory memory, HnswFiles files) {}

    private final VectorMemory memory;
    private final HnswCache cache;
    private final Supplier<List<IndexSchema>> indexes;
    private final Supplier<Collection<GroupVectors>> groups;
    private volatile boolean hasVectorIndexes;
    private volatile int missing;

    /** Free memory that only the index that surrounds it can reuse. */
    private volatile long idleBytes;

    private volatile boolean nearlyFull;

    /** Whether a caller is waiting for the vectors to be loaded. */
    private volatile boolean awaited;

    private volatile boolean loaded;

    /** Creates an instance with no vectors loaded. {@code groups} supplies the local groups. */
    LocalVectors(
            VectorMemory memory,
            HnswCache cache,
            Supplier<Catalogue> catalogue,
            Supplier<Collection<GroupVectors>> groups) {
        this.memory = memory;
        this.cache = cache;
        this.indexes = new CatalogueView<>(catalogue, LocalVectors::schemasOf);
        this.groups = groups;
    }

    /**
     * Loads the vectors of every vector index for each local group, as far as they fit, and frees the memory of all
     * other indexes. Blocks while reading. Call periodically, from one thread at a time.
     */
    public void syncIndexes() {
        boolean isAwaited = awaited;
        List<IndexSchema> schemas = indexes.get();
        // Set first, because loading may take minutes and writes continue meanwhile.
        hasVectorIndexes = !schemas.isEmpty();
        try {
            syncIndexes(schemas);
            if (missing > 0) {
                groups.get().forEach(GroupVectors::unloadSparse);
                syncIndexes(schemas);
            }
            // Last, because the vectors of all groups have priority for the memory.
            if (isAwaited) {
                groups.get().forEach(cache::restore);
            }
        } finally {
            // Also after a failure, because other requests do not need the vectors.
            if (isAwaited) {
                loaded = true;
            }
        }
    }

    private static List<IndexSchema> schemasOf(Catalogue catalogue) {
        return catalogue.allTables().stream()
                .filter(table -> table.status() != Table.Status.DELETING
                        && !table.generation().isDeleted())
                .flatMap(table -> table.vectorSchemas().stream())
                .toList();
    }

    /**
     * Returns whether this node has loaded all vectors that fit since it started; once true, it stays true. Call after
     * the replicas have caught up. It then becomes true after one pass over the vectors, or immediately if no table has
     * a vector index.
     */
    public boolean areLoaded() {
        awaited = true;
        if (!loaded && indexes.get().isEmpty()) {
            loaded = true;
        }
        return loaded;
    }

    private void syncIndexes(List<IndexSchema> schemas) {
        int unfit = 0;
        long idle = 0;
        for (GroupVectors vectors : groups.get()) {
            GroupVectors.LoadStatus kept = vectors.reconcile(schemas);
            unfit += kept.unfit();
            idle += kept.idleBytes();
        }
        missing = unfit;
        idleBytes = idle;
    }

    /** Builds HNSW indexes where searches scan many vectors. Blocks for minutes. Call from one thread at a time. */
    public void buildGraphs(Pacer pacer) {
        groups.get().stream()
                .filter(group -> !cache.isRestorePending(group))
                .forEach(group -> group.buildGraphs(pacer));
    }

    /** Saves new HNSW indexes and deletes obsolete files. Blocks. */
    public void saveGraphs() {
        // Until the replicas have caught up, groups and tables may be missing whose files are still needed.
        if (awaited) {
            cache.save(groups.get(), indexes.get());
        }
    }

    /** Makes {@link #areLoaded} return true from now on, whether or not the vectors are loaded. */
    public void endWaiting() {
        loaded = true;
    }

    /**
     * Returns whether vector memory is nearly full or the existing vectors do not fit. Always false while no table has
     * a vector index.
     */
    boolean areNearlyFull() {
        long percent = nearlyFull ? RESUME_PERCENT : FULL_PERCENT;
        nearlyFull = hasVectorIndexes && (missing > 0 || usedBytes() >= memory.limitBytes() / 100 * percent);
        return nearlyFull;
    }

    /**
     * Returns whether there is no room for a new vector index. This threshold is lower than the one for vectors of
     * existing indexes.
     */
    boolean haveNoRoomForAnIndex() {
        return hasVectorIndexes && usedBytes() >= memory.limitBytes() / 100 * VectorMemory.SPARE_PERCENT;
    }

    /** How full the memory is now. */
    public State state() {
        long inGraphs = groups.get().stream().mapToLong(GroupVectors::inGraphs).sum();
        return new State(usedBytes(), memory.limitBytes(), missing, inGraphs);
    }

    private long usedBytes() {
        return Math.max(0, memory.usedBytes() - idleBytes);
    }
}
