package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.InsightsSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Counts this member's traffic per partition key for one table or index, over a sliding window. The current slice of
 * the window has sketches, and earlier slices keep only their highest counts. Thread-safe.
 */
public final class KeyCounter {
    private static final long SLICE_MILLIS = 10_000;

    /** The complete slices in the window, which also includes the current one. */
    private static final int SLICES = 6;

    private record Slice(long number, KeyCounts accessed, KeyCounts throttled) {}

    private final KeyCodec codec;
    private final boolean countsAccesses;
    private final LongSupplier epochMillis;
    private final IntSupplier sketchBytes;
    private final List<Slice> complete = new ArrayList<>();
    private long startMillis;
    private long current;
    private KeySketch accessed;
    private KeySketch throttled;

    /**
     * @param epochMillis the pool's clock, so that the slices of all members coincide
     * @param sketchBytes the memory for each sketch of the next slice
     */
    KeyCounter(KeyCodec codec, InsightsSetting.Mode mode, LongSupplier epochMillis, IntSupplier sketchBytes) {
        this.codec = codec;
        this.countsAccesses = mode == InsightsSetting.Mode.ACCESSED_AND_THROTTLED_KEYS;
        this.epochMillis = epochMillis;
        this.sketchBytes = sketchBytes;
        this.startMillis = epochMillis.getAsLong();
        begin(startMillis / SLICE_MILLIS);
    }

    /** Counts consumed capacity units. {@code key} is an encoded key without hash, or its partition key. */
    public void countAccess(Bytes key, double units) {
        if (countsAccesses && units > 0) {
            Bytes partition = codec.partitionOf(key);
            long now = epochMillis.getAsLong();
            synchronized (this) {
                advance(now);
                accessed.add(partition, units);
            }
        }
    }

    /** Counts a throttled read or write of a key, which is given as in {@link #countAccess}. */
    public synchronized void countThrottled(Bytes key) {
        advance(epochMillis.getAsLong());
        throttled.add(codec.partitionOf(key), 1);
    }

    /** Returns the traffic in the window. */
    public KeyTraffic traffic() {
        long now = epochMillis.getAsLong();
        List<Slice> slices;
        long from;
        synchronized (this) {
            advance(now);
            slices = new ArrayList<>(complete);
            slices.add(new Slice(current, accessed.highest(), throttled.highest()));
            from = Math.max(startMillis, (current - SLICES) * SLICE_MILLIS);
        }
        return new KeyTraffic(
                Math.max(0, now - from),
                KeyCounts.sum(slices.stream().map(Slice::accessed).toList()),
                KeyCounts.sum(slices.stream().map(Slice::throttled).toList()));
    }

    /** A slightly earlier time counts for the current slice. A clock that is set back discards the later slices. */
    private void advance(long nowMillis) {
        long number = nowMillis / SLICE_MILLIS;
        if (number > current || number < current - 1) {
            complete.add(new Slice(current, accessed.highest(), throttled.highest()));
            complete.removeIf(slice -> slice.number() < number - SLICES || slice.number() >= number);
            startMillis = Math.min(startMillis, nowMillis);
            begin(number);
        }
    }

    private void begin(long number) {
        current = number;
        accessed = new KeySketch(sketchBytes.getAsInt());
        throttled = new KeySketch(sketchBytes.getAsInt());
    }
}
