package dev.tepui.storage.group.vector;

import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.IndexSchema;
import dev.tepui.storage.task.Pacer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the vectors of one group's vector indexes in a member's memory and serves searches on them. Thread-safe, but
 * only the apply thread may call {@link #changed} and {@link #forget}.
 *
 * <p>An index is loaded while log entries are being applied. It receives all changes from before the loader takes its
 * store snapshot, and those changes take precedence over the snapshot's contents.
 */
public final class GroupVectors implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupVectors.class);

    /** Describes the group's data in the store. Called from any thread. */
    public interface Contents {
        /** The range of positions of the group's items and entries; empty if there are none. */
        KeyCodec.Range places();

        /** The approximate number of entries of an index. May be negative after a split. */
        long entries(int index);
    }

    /**
     * Records that an index did not fit into memory.
     *
     * @param bytes a lower bound of the memory that it needs
     * @param entries the entry count at or above which that bound applies
     */
    private record Failure(long bytes, long entries) {}

    /** An index with more than this share of unused space is worth reloading when other indexes need memory. */
    private static final double SPARSE_SHARE = 0.25;

    /**
     * The memory status of a group's vector indexes.
     *
     * @param unfit the number of indexes that do not fit into memory
     * @param idleBytes the unused space between the vectors of the loaded indexes, which only those indexes can reuse
     */
    public record LoadStatus(int unfit, long idleBytes) {}

    private final VectorMemory memory;
    private final Store store;
    private final Contents contents;

    /** The indexes in memory, by number. */
    private final Map<Integer, ResidentIndex> resident = new ConcurrentHashMap<>();

    /** Indexes that did not fit into memory, by number. */
    private final Map<Integer, Failure> failures = new ConcurrentHashMap<>();

    private volatile boolean closed;

    /** Creates an instance with no vectors loaded. */
    public GroupVectors(VectorMemory memory, Store store, Contents contents) {
        this.memory = memory;
        this.store = store;
        this.contents = contents;
    }

    /**
     * Loads the given indexes if they are missing, and unloads all others. Blocks while it reads them. Call it
     * periodically, because an index that does not fit into memory now may fit later. Does nothing once this is closed.
     *
     * @param wanted the schemas of the vector indexes to keep in memory
     */
    public LoadStatus reconcile(List<IndexSchema> wanted) {
        Set<Integer> numbers = wanted.stream().map(IndexSchema::number).collect(Collectors.toSet());
        resident.values().stream()
                .filter(index -> !numbers.contains(index.number))
                .forEach(this::forget);
        failures.keySet().retainAll(numbers);
        for (IndexSchema schema : wanted) {
            ResidentIndex index = resident.get(schema.number());
            if (index != null) {
                // The rest of the range moved to another group in a split.
                index.truncateAt(contents.places().to());
            } else if (!closed && fits(schema)) {
                load(schema);
                warmUp(schema);
            }
        }
        long unfit = wanted.stream()
                .filter(schema -> !closed && !resident.containsKey(schema.number()) && !fits(schema))
                .count();
        long idleBytes = resident.values().stream()
                .mapToLong(index -> index.rows.idleBytes())
                .sum();
        return new LoadStatus((int) unfit, idleBytes);
    }

    /**
     * Unloads fragmented indexes to free memory for others. {@link #reconcile} reloads them compactly. Until then,
     * searches on them wait or go to the leader.
     */
    public void unloadSparse() {
        resident.values().stream()
                .filter(index -> index.isLoaded() && index.rows.idleBytes() > SPARSE_SHARE * index.rows.bytes())
                .forEach(this::forget);
    }

    /** Runs one search to warm up the JIT compiler, so that a client does not pay for the much slower first run. */
    private void warmUp(IndexSchema schema) {
        ResidentIndex index = resident.get(schema.number());
        if (index != null) {
            byte[] any = new byte[Float.BYTES * schema.vector().dimensions()];
            Arrays.fill(any, (byte) 0x3F);
            KeyCodec.Range places = index.places();
            Read.SearchVectors search =
                    new Read.SearchVectors(schema, places.from(), places.to(), new Bytes(any), 1, null);
            new VectorSearch(search, index.parser, index.rows, store).nearest();
        }
    }

    /**
     * Builds HNSW indexes where searches scan many vectors. Blocks for minutes. Call it periodically, from one thread
     * at a time.
     */
    public void buildGraphs(Pacer pacer) {
        resident.values().forEach(index -> index.graphs.build(pacer));
    }

    /** The indexes that are in memory or are being loaded. */
    Collection<ResidentIndex> residentIndexes() {
        return resident.values();
    }

    /** Returns null if the index is neither in memory nor being loaded. */
    ResidentIndex residentIndex(int number) {
        return resident.get(number);
    }

    KeyCodec.Range places() {
        return contents.places();
    }

    /** The number of vectors that are covered by HNSW indexes. */
    public long inGraphs() {
        return resident.values().stream()
                .mapToLong(index -> index.rows.linked())
                .sum();
    }

    /** Whether the vectors of an index are in memory, so that a search does not have to load them. */
    public boolean holds(int index) {
        ResidentIndex found = resident.get(index);
        return found != null && found.isLoaded();
    }

    /**
     * Returns the nearest entries. Loads the index if necessary, and scans the store if the index does not fit into
     * memory. May block on the store.
     *
     * @param search a search within the group's range
     * @param view a view of the store
     * @throws IllegalStateException if loading takes too long, or this is closed
     */
    public ReadReply search(Read.SearchVectors search, ReadView view) {
        while (!closed) {
            ResidentIndex index = resident.get(search.schema().number());
            if (index == null) {
                if (!fits(search.schema())) {
                    return new StoredSearch(search, new IndexedVector.Parser(search.schema()), view)
                            .respond(contents.places());
                }
                load(search.schema());
                continue;
            }
            index.awaitLoading();
            VectorSearch inMemory = new VectorSearch(search, index.parser, index.rows, view);
            List<ReadReply.Found> nearest = inMemory.nearest();
            index.graphs.recordSearch(inMemory.partition);
            // Otherwise the index was unloaded during the search, and results may be missing.
            if (index.isLoaded()) {
                return new ReadReply.VectorsAre(nearest);
            }
        }
        throw new IllegalStateException("this member no longer has a replica of the group");
    }

    /** Estimates, without loading it, whether an index fits into memory. */
    private boolean fits(IndexSchema schema) {
        long entries = contents.entries(schema.number());
        long expected = VectorRows.expectedBytes(memory, schema.vector().dimensions(), Math.max(0, entries));
        Failure failure = failures.get(schema.number());
        return memory.hasRoom(
                failure == null || entries < failure.entries() ? expected : Math.max(expected, failure.bytes()));
    }

    /** Loads an index, unless another thread already does. */
    private void load(IndexSchema schema) {
        ResidentIndex index = new ResidentIndex(schema, memory, contents.places());
        if (resident.putIfAbsent(index.number, index) != null) {
            return;
        }
        boolean complete = false;
        try {
            complete = !closed && load(index);
        } finally {
            if (!complete) {
                forget(index);
            }
            index.endLoading();
        }
    }

    /** Returns whether the index was loaded completely. It is not if it does not fit or was unloaded meanwhile. */
    private boolean load(ResidentIndex index) {
        KeyCodec.Range places = index.places();
        try (Store.Snapshot view = store.snapshot();
                Cursor cursor = view.scanOnce(
                        Family.ITEMS,
                        StoreLayout.itemAt(index.number, places.from()),
                        StoreLayout.itemAt(index.number, places.to()))) {
            while (!index.rows.isReleased() && cursor.next()) {
                if (!index.load(StoredSearch.place(cursor.key()), cursor.value())) {
                    abort(index);
                }
            }
        }
        if (index.rows.isReleased()) {
            return false;
        }
        failures.remove(index.number);
        return true;
    }

    /**
     * Applies index entries that were written to the store or deleted from it. Costs nothing while no vectors are
     * loaded. Otherwise it works only in memory, and never fails for lack of memory.
     */
    public void changed(WriteBatch batch) {
        if (resident.isEmpty()) {
            return;
        }
        for (WriteBatch.Change change : batch.changes()) {
            switch (change) {
                case WriteBatch.Put(var family, var key, var entry)
                when family == Family.ITEMS -> {
                    ResidentIndex index = resident.get(table(key));
                    if (index != null && !index.rows.put(index.parser.parse(StoredSearch.place(key), entry))) {
                        abort(index);
                    }
                }
                case WriteBatch.Delete(var family, var key)
                when family == Family.ITEMS -> {
                    ResidentIndex index = resident.get(table(key));
                    if (index != null) {
                        index.rows.remove(StoredSearch.place(key));
                    }
                }
                // Range deletes are used only for whole indexes.
                case WriteBatch.DeleteRange range
                when range.family() == Family.ITEMS -> {
                    ResidentIndex index = resident.get(table(range.from()));
                    if (index != null) {
                        forget(index);
                    }
                }
                default -> {}
            }
        }
    }

    private static int table(byte[] key) {
        return new BinaryReader(key).getInt();
    }

    /** Unloads all indexes, because the group's state has been replaced. */
    public void forget() {
        resident.values().forEach(this::forget);
        failures.clear();
    }

    private void forget(ResidentIndex index) {
        resident.remove(index.number, index);
        index.rows.release();
    }

    /** Unloads an index for which memory has run out. */
    private void abort(ResidentIndex index) {
        long bytes = index.rows.bytes();
        LOG.warn(
                "unloading a vector index that does not fit in memory index={} indexBytes={} limitBytes={}"
                        + " usedBytes={}",
                index,
                bytes,
                memory.limitBytes(),
                memory.usedBytes());
        failures.put(index.number, new Failure(bytes + VectorMemory.BLOCK_BYTES, contents.entries(index.number)));
        forget(index);
    }

    /** Unloads all vectors and prevents further loading. */
    @Override
    public void close() {
        closed = true;
        forget();
    }
}
