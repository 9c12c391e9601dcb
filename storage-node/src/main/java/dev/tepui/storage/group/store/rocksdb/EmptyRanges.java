package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.rocksdb.RocksDBException;

/**
 * Remembers key ranges that hold many tombstones and no entry, so that cursors seek past them. Otherwise each read of a
 * queue's oldest item would step over all deleted ones until a compaction has removed them. Thread-safe.
 *
 * <p>Invariant: a range is empty from its confirmation for as long as it is listed. A write cuts its keys out of the
 * ranges before it becomes visible. A cursor that reads {@link #clock} before it takes its view of the store may
 * therefore skip every listed range that was confirmed by then.
 */
final class EmptyRanges {

    private static final long MEMORY_MAX_BYTES = 4 << 20;
    private static final int GAP_OVERHEAD_BYTES = 150;

    /**
     * An empty range.
     *
     * @param isCutBelow whether a later write has moved its start. The piece between two such writes is dropped,
     *     because appending to a queue would leave one for each item
     */
    record Gap(byte[] from, byte[] to, long confirmedAt, boolean isCutBelow, boolean isCutAbove) {

        long memoryBytes() {
            return GAP_OVERHEAD_BYTES + from.length + to.length;
        }
    }

    /** Finds an empty range in a view of the store that it takes itself. Returns null if there is none. */
    interface Probe {
        RocksCursor.Span find() throws RocksDBException;
    }

    /** A write that is in progress. Its batch is null if it may change any key. */
    private static final class Write {
        private final WriteBatch batch;

        Write(WriteBatch batch) {
            this.batch = batch;
        }
    }

    /** The writes that a probe may have missed. */
    private static final class Watch {
        private final List<Write> writes = new ArrayList<>();
    }

    /** Disjoint ranges by their start. Changed only under this object's lock. */
    private final Map<Family, NavigableMap<byte[], Gap>> gaps = new EnumMap<>(Family.class);

    private final List<Write> writing = new ArrayList<>();
    private final List<Watch> watches = new ArrayList<>();
    private volatile long clock;
    private long memoryBytes;

    EmptyRanges() {
        for (Family family : Family.values()) {
            gaps.put(family, new ConcurrentSkipListMap<>(Arrays::compareUnsigned));
        }
    }

    /** Counts the confirmations. */
    long clock() {
        return clock;
    }

    /** Returns the first range that ends after a key, or null. */
    Gap firstAfter(Family family, byte[] key) {
        Gap below = valueOf(gaps.get(family).floorEntry(key));
        return below != null && Arrays.compareUnsigned(below.to(), key) > 0
                ? below
                : valueOf(gaps.get(family).higherEntry(key));
    }

    /** Returns the last range that starts before a key, or null. */
    Gap lastBefore(Family family, byte[] key) {
        return valueOf(gaps.get(family).lowerEntry(key));
    }

    private static Gap valueOf(Map.Entry<byte[], Gap> entryOrNull) {
        return entryOrNull == null ? null : entryOrNull.getValue();
    }

    /** Runs a write of a batch's keys, or of any keys if the batch is null. */
    void write(WriteBatch batchOrNull, Runnable effect) {
        Write write = new Write(batchOrNull);
        synchronized (this) {
            writing.add(write);
            watches.forEach(watch -> watch.writes.add(write));
            cutOut(write);
        }
        try {
            effect.run();
        } finally {
            synchronized (this) {
                writing.remove(write);
            }
        }
    }

    /** Lists what a probe finds, without the keys that are written meanwhile. */
    void learn(Family family, Probe probe) throws RocksDBException {
        Watch watch = new Watch();
        synchronized (this) {
            if (writing.stream().anyMatch(write -> write.batch == null)) {
                return;
            }
            watch.writes.addAll(writing);
            watches.add(watch);
        }
        RocksCursor.Span found = null;
        try {
            found = probe.find();
        } finally {
            end(watch, family, found);
        }
    }

    /** No cursor uses the new range before the clock has advanced. */
    private synchronized void end(Watch watch, Family family, RocksCursor.Span foundOrNull) {
        watches.remove(watch);
        if (foundOrNull != null) {
            addMerged(family, foundOrNull.from(), foundOrNull.to());
            watch.writes.forEach(this::cutOut);
            clock++;
            evictIfFull();
        }
    }

    private void addMerged(Family family, byte[] start, byte[] end) {
        byte[] from = start;
        byte[] to = end;
        for (Gap other = valueOf(gaps.get(family).floorEntry(to));
                other != null && Arrays.compareUnsigned(other.to(), from) >= 0;
                other = valueOf(gaps.get(family).floorEntry(to))) {
            from = Arrays.compareUnsigned(other.from(), from) < 0 ? other.from() : from;
            to = Arrays.compareUnsigned(other.to(), to) > 0 ? other.to() : to;
            remove(family, other);
        }
        add(family, new Gap(from, to, clock + 1, false, false));
    }

    private void cutOut(Write write) {
        if (write.batch == null) {
            gaps.values().forEach(Map::clear);
            memoryBytes = 0;
        } else if (memoryBytes > 0) {
            for (WriteBatch.Change change : write.batch.changes()) {
                if (change instanceof WriteBatch.Put put) {
                    cutOut(put.family(), put.key());
                }
            }
        }
    }

    private void cutOut(Family family, byte[] key) {
        Gap gap = valueOf(gaps.get(family).floorEntry(key));
        if (gap != null && Arrays.compareUnsigned(key, gap.to()) < 0) {
            remove(family, gap);
            if (!gap.isCutBelow()) {
                add(family, new Gap(gap.from(), key.clone(), gap.confirmedAt(), false, true));
            }
            if (!gap.isCutAbove()) {
                add(family, new Gap(SstFiles.after(key), gap.to(), gap.confirmedAt(), true, false));
            }
        }
    }

    private void add(Family family, Gap gap) {
        if (Arrays.compareUnsigned(gap.from(), gap.to()) < 0) {
            gaps.get(family).put(gap.from(), gap);
            memoryBytes += gap.memoryBytes();
        }
    }

    private void remove(Family family, Gap gap) {
        gaps.get(family).remove(gap.from());
        memoryBytes -= gap.memoryBytes();
    }

    /** Drops the older half. */
    private void evictIfFull() {
        if (memoryBytes > MEMORY_MAX_BYTES) {
            long[] times = gaps.values().stream()
                    .flatMap(family -> family.values().stream())
                    .mapToLong(Gap::confirmedAt)
                    .sorted()
                    .toArray();
            gaps.forEach((family, listed) -> listed.values().stream()
                    .filter(gap -> gap.confirmedAt() <= times[times.length / 2])
                    .forEach(gap -> remove(family, gap)));
        }
    }
}
