package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.model.item.Bytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * Finds the most frequent keys of a weighted stream in bounded memory: the Space-Saving algorithm of Metwally, Agrawal
 * and El Abbadi, with eviction in batches. A key is counted exactly while it is in the sketch. When the sketch is full,
 * it evicts the half of its keys with the lowest upper bounds. Not thread-safe.
 */
final class KeySketch {
    /** The largest sketch, which holds about 1,100 short keys. */
    static final int MAX_BYTES = 128 * 1024;

    /** The heap that a key needs in addition to its bytes: map entry, counter and array header. */
    private static final int OVERHEAD_BYTES = 104;

    private static final class Counter {
        /** The most that the key can have had before it entered the sketch. */
        private final double missed;

        private double count;

        Counter(double missed) {
            this.missed = missed;
        }

        double upperBound() {
            return missed + count;
        }
    }

    private final int maxBytes;
    private final Map<Bytes, Counter> counters = new HashMap<>();
    private int bytes;
    private double total;

    /** Invariant: no key outside the sketch has a higher count. */
    private double evicted;

    KeySketch(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    static int heapBytes(Bytes key) {
        return key.array().length + OVERHEAD_BYTES;
    }

    void add(Bytes key, double weight) {
        total += weight;
        Counter counter = counters.get(key);
        if (counter == null) {
            counter = new Counter(evicted);
            counters.put(key, counter);
            bytes += heapBytes(key);
        }
        counter.count += weight;
        while (bytes > maxBytes) {
            evictLowerHalf();
        }
    }

    private void evictLowerHalf() {
        double[] bounds = new double[counters.size()];
        int next = 0;
        for (Counter counter : counters.values()) {
            bounds[next++] = counter.upperBound();
        }
        Arrays.sort(bounds);
        evicted = bounds[(bounds.length - 1) / 2];
        Iterator<Map.Entry<Bytes, Counter>> entries = counters.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<Bytes, Counter> entry = entries.next();
            if (entry.getValue().upperBound() <= evicted) {
                bytes -= heapBytes(entry.getKey());
                entries.remove();
            }
        }
    }

    /** Returns the highest counts, with an eighth of the sketch's memory. */
    KeyCounts highest() {
        return KeyCounts.of(
                total,
                counters.entrySet().stream().map(entry -> new KeyCounts.Count(entry.getKey(), entry.getValue().count)),
                maxBytes / 8);
    }
}
