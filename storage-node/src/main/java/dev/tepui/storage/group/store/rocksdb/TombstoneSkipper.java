package dev.tepui.storage.group.store.rocksdb;

import dev.tepui.storage.group.store.Family;
import java.util.Arrays;
import org.rocksdb.PerfContext;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Divides a cursor's span into the parts between its {@link EmptyRanges}, and reports the new ranges that the cursor
 * meets. It must be created before the cursor takes its view, which must be the latest state. Belongs to the cursor's
 * thread.
 */
final class TombstoneSkipper {

    /** Stepping over this many takes about as long as a seek. */
    private static final int TOMBSTONES_MIN = 32;

    private final RocksView.Source source;
    private final Family family;
    private final RocksCursor.Span span;
    private final long seenAt;
    private final Thread thread = Thread.currentThread();

    /** RocksDB's counters for this thread. Null on a virtual thread, which may change its carrier. */
    private final PerfContext counters;

    private final boolean hasGaps;

    private long tombstones;

    /** The bounds of the current part, in the direction of the scan. */
    private byte[] partStart;

    private byte[] partEnd;

    /** Where the search for the next part begins. */
    private byte[] resume;

    TombstoneSkipper(RocksView.Source source, Family family, RocksCursor.Span span) {
        this.source = source;
        this.family = family;
        this.span = span;
        seenAt = source.emptyRanges().clock();
        counters = thread.isVirtual() ? null : source.database().getPerfContext();
        tombstones = counters == null ? 0 : counters.getInternalDeleteSkippedCount();
        resume = span.ascending() ? span.from() : span.to();
        hasGaps = gapFrom(resume) != null;
    }

    /** Whether the span may have several parts, which the cursor must read from one snapshot. */
    boolean hasGaps() {
        return hasGaps;
    }

    /** Returns the next part, or null after the last. The cursor must have taken its snapshot if it needs one. */
    RocksCursor.Span nextPart() {
        while (precedes(resume, end())) {
            EmptyRanges.Gap gap = hasGaps ? gapFrom(resume) : null;
            boolean skips = gap != null && gap.confirmedAt() <= seenAt;
            partStart = resume;
            partEnd = skips ? entranceOf(gap) : end();
            resume = skips ? exitOf(gap) : end();
            if (precedes(partStart, partEnd)) {
                return span.ascending()
                        ? new RocksCursor.Span(partStart, partEnd, true)
                        : new RocksCursor.Span(partEnd, partStart, false);
            }
        }
        return null;
    }

    private EmptyRanges.Gap gapFrom(byte[] boundary) {
        EmptyRanges known = source.emptyRanges();
        EmptyRanges.Gap gap =
                span.ascending() ? known.firstAfter(family, boundary) : known.lastBefore(family, boundary);
        return gap != null && precedes(entranceOf(gap), end()) ? gap : null;
    }

    private byte[] entranceOf(EmptyRanges.Gap gap) {
        return span.ascending() ? gap.from() : gap.to();
    }

    private byte[] exitOf(EmptyRanges.Gap gap) {
        return span.ascending() ? gap.to() : gap.from();
    }

    private byte[] end() {
        return span.ascending() ? span.to() : span.from();
    }

    private boolean precedes(byte[] one, byte[] other) {
        int order = Arrays.compareUnsigned(one, other);
        return span.ascending() ? order < 0 : order > 0;
    }

    /** Call it after each move. The counter is only a hint, because other iterators of this thread raise it too. */
    void learn(RocksIterator iterator) throws RocksDBException {
        if (counters == null || !thread.equals(Thread.currentThread())) {
            return;
        }
        long count = counters.getInternalDeleteSkippedCount();
        if (count - tombstones >= TOMBSTONES_MIN) {
            byte[] reached =
                    !iterator.isValid() ? partEnd : span.ascending() ? iterator.key() : SstFiles.after(iterator.key());
            if (precedes(partStart, reached)) {
                source.emptyRanges().learn(family, () -> probe(reached));
            }
            count = counters.getInternalDeleteSkippedCount();
        }
        tombstones = count;
    }

    /** Searches back from where the iterator has arrived, and returns the range before that which is empty now. */
    private RocksCursor.Span probe(byte[] reached) throws RocksDBException {
        byte[] from = span.ascending() ? partStart : reached;
        byte[] to = span.ascending() ? reached : partStart;
        try (Slice lower = new Slice(from);
                Slice upper = new Slice(to);
                ReadOptions options =
                        new ReadOptions().setIterateLowerBound(lower).setIterateUpperBound(upper);
                RocksIterator back =
                        source.database().newIterator(source.families().get(family), options)) {
            if (span.ascending()) {
                back.seekToLast();
                from = back.isValid() ? SstFiles.after(back.key()) : from;
            } else {
                back.seekToFirst();
                to = back.isValid() ? back.key() : to;
            }
            back.status();
            return Arrays.compareUnsigned(from, to) < 0 ? new RocksCursor.Span(from.clone(), to.clone(), true) : null;
        }
    }
}
