package dev.tepui.storage.background.load;

import dev.tepui.storage.model.load.SortedItem;
import dev.tepui.storage.task.Pacer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Sorts more items than fit into memory, in compressed {@link ScratchFiles}. Of items with the same key, one is kept.
 * Methods block. Not thread-safe.
 */
final class ExternalSort implements AutoCloseable {

    /** The heap of the unsorted items, and also that of the blocks of one merge. */
    static final int MEMORY_BYTES = 16 << 20;

    /** A merge holds one block of each run. */
    private static final int RUNS_PER_MERGE = 256;

    /** Receives items in ascending order. */
    interface Sink {
        void add(SortedItem item) throws InterruptedException;
    }

    private final ScratchFiles scratch;
    private final Pacer pacer;
    private final int memoryBytes;
    private final List<SortedItem> unsorted = new ArrayList<>();

    /** The runs by the number of merges that have produced them. */
    private final List<List<Run>> levels = new ArrayList<>();

    private long unsortedBytes;

    ExternalSort(ScratchFiles scratch, Pacer pacer, int memoryBytes) {
        this.scratch = scratch;
        this.pacer = pacer;
        this.memoryBytes = memoryBytes;
    }

    /** Returns false if the scratch space is exhausted. The item is added anyway, and the caller must drain. */
    boolean tryAdd(SortedItem item) throws InterruptedException {
        unsorted.add(item);
        unsortedBytes += item.memoryBytes();
        if (unsortedBytes < memoryBytes) {
            return true;
        }
        // As much must stay free for a merge, and for the items themselves.
        if (fileBytes() + unsortedBytes > scratch.spareBytes().getAsLong()) {
            return false;
        }
        spill(0, List.of());
        for (int level = 0; level < levels.size() && blockBytes(levels.get(level)) >= memoryBytes; level++) {
            List<Run> full = levels.get(level);
            spill(level + 1, full);
            full.forEach(run -> run.file.close());
            full.clear();
        }
        return true;
    }

    private long fileBytes() {
        return runs().mapToLong(run -> run.file.bytes()).sum();
    }

    private static long blockBytes(List<Run> runs) {
        return runs.stream().mapToLong(run -> run.largestBlockBytes).sum();
    }

    private Stream<Run> runs() {
        return levels.stream().flatMap(List::stream);
    }

    private void spill(int level, List<Run> merged) throws InterruptedException {
        if (level == levels.size()) {
            levels.add(new ArrayList<>());
        }
        Run run = new Run(scratch.create());
        levels.get(level).add(run);
        merge(merged, run);
        run.endBlock();
    }

    /** Passes all items to a sink, and leaves this empty. */
    void drainTo(Sink sink) throws InterruptedException {
        merge(runs().toList(), sink);
        close();
    }

    /** The next item of a sorted source. */
    private record Head(SortedItem item, Iterator<SortedItem> rest) {}

    /** Merges runs and the unsorted items. */
    private void merge(List<Run> runs, Sink sink) throws InterruptedException {
        Collections.sort(unsorted);
        Queue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::item));
        offer(heads, unsorted.iterator());
        runs.forEach(run -> offer(heads, run));
        SortedItem last = null;
        for (Head head = heads.poll(); head != null; head = heads.poll()) {
            if (last == null || last.compareTo(head.item()) != 0) {
                last = head.item();
                sink.add(last);
            }
            offer(heads, head.rest());
        }
        unsorted.clear();
        unsortedBytes = 0;
    }

    private static void offer(Queue<Head> heads, Iterator<SortedItem> source) {
        if (source.hasNext()) {
            heads.add(new Head(source.next(), source));
        }
    }

    @Override
    public void close() {
        runs().forEach(run -> run.file.close());
        levels.clear();
    }

    /** A sorted file, with the block that is being written or read. */
    private final class Run implements Sink, Iterator<SortedItem> {
        private final ScratchFiles.Run file;
        private final Queue<SortedItem> block = new ArrayDeque<>();
        private int blockBytes;
        private int largestBlockBytes;

        Run(ScratchFiles.Run file) {
            this.file = file;
        }

        @Override
        public void add(SortedItem item) throws InterruptedException {
            block.add(item);
            blockBytes += item.memoryBytes();
            if (blockBytes >= memoryBytes / RUNS_PER_MERGE) {
                endBlock();
            }
        }

        void endBlock() throws InterruptedException {
            if (!block.isEmpty()) {
                pacer.paceBytes(file.append(List.copyOf(block)));
            }
            largestBlockBytes = Math.max(largestBlockBytes, blockBytes);
            block.clear();
            blockBytes = 0;
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }

        @Override
        public boolean hasNext() {
            if (block.isEmpty()) {
                block.addAll(file.nextBlock());
            }
            return !block.isEmpty();
        }

        @Override
        public SortedItem next() {
            return block.remove();
        }
    }
}
