package dev.tepui.storage.group.vector;

import dev.tepui.storage.model.item.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Supplier;

/**
 * The vectors of one index in one group, stored as rows in off-heap blocks. A row keeps its slot as long as its entry
 * exists, after which the slot may be reused.
 *
 * <p>One thread applies changes while another may load the existing entries. Readers copy about one block at a time and
 * then validate an optimistic read lock. A writer therefore rarely waits for them, and at most for the copy of one
 * block. Readers always see a complete version of a row, never a partial one.
 */
final class VectorRows {
    /** After this many failed optimistic reads, a reader takes the read lock. */
    private static final int TRIES = 3;

    final int dimensions;
    final int rowsPerBlock;

    private final VectorMemory memory;
    private final StampedLock lock = new StampedLock();

    /** Null where there is no block. The array never shrinks, except on release. */
    private Block[] blocks = new Block[4];

    private final BitSet existingBlocks = new BitSet();
    private final BitSet blocksWithRoom = new BitSet();
    private final BitSet usedRows = new BitSet();
    private final Map<Bytes, Row> rows = new HashMap<>();
    private final Map<Bytes, Partition> partitions = new HashMap<>();
    private final Map<Bytes, FilterValues> filters = new HashMap<>();
    private final Set<HnswIndex> allGraphs = new HashSet<>();

    /** The entries that were deleted during loading; null once loading has finished. */
    private Set<Bytes> removed = new HashSet<>();

    private long heapBytes;
    private long linked;
    private volatile boolean released;

    /** Creates an empty instance that must then be loaded. */
    VectorRows(VectorMemory memory, int dimensions) {
        this.memory = memory;
        this.dimensions = dimensions;
        this.rowsPerBlock = Block.rows(dimensions);
    }

    /** Estimates the memory for this many rows, as {@link VectorMemory} counts it. */
    static long expectedBytes(VectorMemory memory, int dimensions, long rows) {
        return memory.counted(Math.ceilDiv(rows, Block.rows(dimensions)), rows * Row.HEAP_BYTES);
    }

    /** The memory that the rows use, as {@link VectorMemory} counts it. */
    long bytes() {
        return locked(() -> memory.counted(existingBlocks.cardinality(), heapBytes));
    }

    /** The memory that reloading would save, because deleted rows leave gaps in the blocks. */
    long idleBytes() {
        return locked(() -> {
            int needed = Math.ceilDiv(rows.size(), rowsPerBlock);
            return released ? 0 : (long) (existingBlocks.cardinality() - needed) * VectorMemory.BLOCK_BYTES;
        });
    }

    /**
     * Adds or replaces an entry.
     *
     * @return false if there is no memory for the entry, which is then missing
     */
    boolean put(IndexedVector entry) {
        long stamp = lock.writeLock();
        try {
            return released || write(entry);
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /** Removes an entry if it exists. */
    void remove(Bytes place) {
        long stamp = lock.writeLock();
        try {
            Row row = rows.remove(place);
            if (row != null) {
                free(row);
            }
            if (removed != null) {
                removed.add(place);
            }
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /** Adds an entry from a store snapshot, unless it has changed since. The result is that of {@link #put}. */
    boolean load(IndexedVector entry) {
        long stamp = lock.writeLock();
        try {
            return released || rows.containsKey(entry.place()) || removed.contains(entry.place()) || write(entry);
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /** Marks loading as finished. */
    void finishLoading() {
        long stamp = lock.writeLock();
        removed = null;
        lock.unlockWrite(stamp);
    }

    /** Removes the rows at and after a position. Blocks writers for one block at a time. */
    void removeFrom(Bytes end) {
        for (int i = 0; i < blocks.length; i++) {
            long stamp = lock.writeLock();
            try {
                Block block = block(i);
                for (Row row : block == null ? new Row[0] : block.rows) {
                    if (row != null && row.place.compareTo(end) >= 0) {
                        rows.remove(row.place);
                        free(row);
                    }
                }
            } finally {
                lock.unlockWrite(stamp);
            }
        }
    }

    /** Frees all memory. Results that readers obtain afterwards are invalid. */
    void release() {
        long stamp = lock.writeLock();
        try {
            if (!released) {
                released = true;
                existingBlocks.stream().forEach(number -> memory.release(blocks[number].memory));
                memory.countHeap(-heapBytes);
                blocks = new Block[0];
                rows.clear();
                partitions.clear();
                filters.clear();
                allGraphs.clear();
            }
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    boolean isReleased() {
        return released;
    }

    private boolean write(IndexedVector entry) {
        Row old = rows.get(entry.place());
        int number = old == null ? freeRow() : old.number;
        if (number < 0) {
            return false;
        }
        Bytes place = old == null ? entry.place() : old.place;
        Row row = new Row(place, entry, number, filters(entry.filters()), partition(entry.partition()));
        row.partition.add(row);
        if (old == null) {
            use(row);
        } else {
            leavePartition(old);
            release(old.filters);
        }
        blocks[number / rowsPerBlock].put(number % rowsPerBlock, row, entry);
        rows.put(row.place, row);
        return true;
    }

    /** Returns a free row of the first block with room, or −1 if the memory is full. */
    private int freeRow() {
        // Heap allocations are never rejected, so usage may already exceed the limit.
        if (!memory.hasRoom(1)) {
            return -1;
        }
        int block = blocksWithRoom.nextSetBit(0);
        if (block < 0) {
            ByteBuffer taken = memory.allocate();
            if (taken == null) {
                return -1;
            }
            block = existingBlocks.nextClearBit(0);
            if (block == blocks.length) {
                blocks = Arrays.copyOf(blocks, 2 * block);
            }
            blocks[block] = new Block(taken, dimensions);
            existingBlocks.set(block);
            blocksWithRoom.set(block);
        }
        return usedRows.nextClearBit(block * rowsPerBlock);
    }

    private void use(Row row) {
        int block = row.number / rowsPerBlock;
        usedRows.set(row.number);
        if (usedRows.nextClearBit(block * rowsPerBlock) >= (block + 1) * rowsPerBlock) {
            blocksWithRoom.clear(block);
        }
        countHeap(Row.HEAP_BYTES + row.place.array().length);
    }

    private void free(Row row) {
        int block = row.number / rowsPerBlock;
        blocks[block].clear(row.number % rowsPerBlock);
        usedRows.clear(row.number);
        blocksWithRoom.set(block);
        int next = usedRows.nextSetBit(block * rowsPerBlock);
        if (next < 0 || next >= (block + 1) * rowsPerBlock) {
            memory.release(blocks[block].memory);
            blocks[block] = null;
            existingBlocks.clear(block);
            blocksWithRoom.clear(block);
        }
        leavePartition(row);
        release(row.filters);
        countHeap(-Row.HEAP_BYTES - row.place.array().length);
    }

    private void leavePartition(Row row) {
        Partition partition = row.partition;
        HnswIndex graph = row.graph;
        partition.remove(row);
        if (graph != null) {
            linked--;
            if (graph.recordRemovals(1)) {
                linked -= partition.dissolve(graph);
                allGraphs.remove(graph);
                countHeap(-graph.heapBytes());
            }
        }
        if (partition.isEmpty()) {
            partitions.remove(partition.key);
            countHeap(-Partition.HEAP_BYTES - partition.key.array().length);
        }
    }

    private Partition partition(Bytes key) {
        return partitions.computeIfAbsent(key, wanted -> {
            countHeap(Partition.HEAP_BYTES + wanted.array().length);
            return new Partition(wanted);
        });
    }

    private FilterValues filters(Bytes item) {
        if (item == null) {
            return FilterValues.TOO_LARGE;
        }
        FilterValues values = filters.computeIfAbsent(item, wanted -> {
            countHeap(FilterValues.HEAP_BYTES + wanted.array().length);
            return new FilterValues(wanted);
        });
        values.entries++;
        return values;
    }

    private void release(FilterValues values) {
        if (values != FilterValues.TOO_LARGE && --values.entries == 0) {
            filters.remove(values.item);
            countHeap(-FilterValues.HEAP_BYTES - values.item.array().length);
        }
    }

    private void countHeap(long bytes) {
        heapBytes += bytes;
        memory.countHeap(bytes);
    }

    /** An exclusive upper bound of the block numbers. Call only inside {@link #readConsistently}. */
    int blocks() {
        return blocks.length;
    }

    /** Returns a block, or null if there is none. Call only inside {@link #readConsistently}. */
    Block block(int number) {
        Block[] all = blocks;
        return number < all.length ? all[number] : null;
    }

    /** Returns a partition, or null if it has no rows. */
    Partition find(Bytes key) {
        return locked(() -> partitions.get(key));
    }

    /**
     * Returns the partition's rows that are in none of these HNSW indexes, or null if its HNSW indexes have changed.
     */
    Row[] loose(Partition partition, List<HnswIndex> graphs) {
        return locked(() -> partition.graphs() == graphs ? partition.loose() : null);
    }

    /** Returns the loose rows of the partitions that are large enough for what remains of a saved HNSW index. */
    List<Row> linkable() {
        return locked(() -> partitions.values().stream()
                        .filter(partition -> partition.looseCount() >= memory.hnswRowsMin() / 2)
                        .map(Partition::loose)
                        .toList())
                .stream()
                .flatMap(Arrays::stream)
                .toList();
    }

    /** Returns the HNSW indexes of all partitions. */
    List<HnswIndex> graphs() {
        return locked(() -> List.copyOf(allGraphs));
    }

    /** Adds an HNSW index to a partition, unless too many of its nodes are no longer loose rows of that partition. */
    boolean add(Partition partition, HnswIndex graph) {
        long stamp = lock.writeLock();
        try {
            List<Row> present = graph.nodes().stream()
                    .filter(row -> row.partition == partition && row.graph == null && blockOf(row) != null)
                    .toList();
            if (graph.recordRemovals(graph.nodes().size() - present.size())) {
                return false;
            }
            partition.add(graph, present);
            allGraphs.add(graph);
            linked += present.size();
            countHeap(graph.heapBytes());
            return true;
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /** The number of rows in HNSW indexes. */
    long linked() {
        return locked(() -> released ? 0 : linked);
    }

    /** Returns the block of a row, or null if the row was removed. Call only inside {@link #readConsistently}. */
    Block blockOf(Row row) {
        Block block = block(row.number / rowsPerBlock);
        return block != null && block.rows[row.number % rowsPerBlock] == row ? block : null;
    }

    /** Whether the vectors are also stored as {@link QuantizedVector}s. */
    boolean areQuantized() {
        return QuantizedVector.helps(dimensions);
    }

    /** Copies the vector at a row number and returns the row that is currently there, or null if there is none. */
    Row read(int number, float[] vector) {
        return readConsistently(() -> {
            Block block = block(number / rowsPerBlock);
            Row row = block == null ? null : block.rows[number % rowsPerBlock];
            if (row != null) {
                block.copy(number % rowsPerBlock, 1, vector, 0);
            }
            return row;
        });
    }

    /** Runs a reader and returns a result that no write overlapped. The reader may run several times. */
    <T> T readConsistently(Supplier<T> reader) {
        for (int i = 0; i < TRIES; i++) {
            long stamp = lock.tryOptimisticRead();
            T found = stamp == 0 ? null : reader.get();
            if (lock.validate(stamp)) {
                return found;
            }
        }
        return locked(reader);
    }

    private <T> T locked(Supplier<T> reader) {
        long stamp = lock.readLock();
        try {
            return reader.get();
        } finally {
            lock.unlockRead(stamp);
        }
    }
}
