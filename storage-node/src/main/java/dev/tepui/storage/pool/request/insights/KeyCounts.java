package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The highest counts of partition keys. Each count is a lower bound. Immutable.
 *
 * @param total the exact sum over all keys, including those that are not listed
 * @param keys in descending order of count
 */
public record KeyCounts(double total, List<Count> keys) {
    /** The count of one encoded partition key. */
    public record Count(Bytes key, double count) {
        /** Omits the key, which must not reach a log. */
        @Override
        public String toString() {
            return "Count[" + count + "]";
        }
    }

    private static final Comparator<Count> DESCENDING =
            Comparator.comparingDouble(Count::count).reversed().thenComparing(Count::key);

    /** Keeps the highest counts whose keys fit in {@code maxBytes} of heap. */
    static KeyCounts of(double total, Stream<Count> counts, int maxBytes) {
        List<Count> kept = new ArrayList<>();
        int bytes = 0;
        for (Count count : counts.sorted(DESCENDING).toList()) {
            bytes += KeySketch.heapBytes(count.key());
            if (bytes > maxBytes) {
                break;
            }
            kept.add(count);
        }
        return new KeyCounts(total, List.copyOf(kept));
    }

    /** Adds up the counts of different periods or members. */
    static KeyCounts sum(List<KeyCounts> parts) {
        Map<Bytes, Double> sums = new HashMap<>();
        parts.forEach(part -> part.keys.forEach(one -> sums.merge(one.key(), one.count(), Double::sum)));
        return of(
                parts.stream().mapToDouble(KeyCounts::total).sum(),
                sums.entrySet().stream().map(sum -> new Count(sum.getKey(), sum.getValue())),
                KeySketch.MAX_BYTES);
    }

    /** Returns a key's share of the total, from 0 to 1. */
    public double shareOf(Count key) {
        return key.count() / total;
    }
}
