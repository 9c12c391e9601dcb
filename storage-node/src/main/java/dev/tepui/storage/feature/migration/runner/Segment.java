package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.item.Bytes;
import java.util.List;

/**
 * The progress of one part of a copy or a verification.
 *
 * @param cursor where to continue; null at the start and at the end
 * @param items the number of items before the cursor
 */
record Segment(Bytes cursor, long items, boolean done) {
    static final Segment START = new Segment(null, 0, false);

    /** Returns the progress after a page. A null cursor ends the segment. */
    Segment after(Bytes nextOrNull, int pageItems) {
        return new Segment(nextOrNull, items + pageItems, nextOrNull == null);
    }

    static long items(List<Segment> segments) {
        return segments.stream().mapToLong(Segment::items).sum();
    }

    static int done(List<Segment> segments) {
        return (int) segments.stream().filter(Segment::done).count();
    }
}
