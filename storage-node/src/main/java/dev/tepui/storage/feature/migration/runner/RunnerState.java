package dev.tepui.storage.feature.migration.runner;

import dev.tepui.storage.model.item.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a runner needs to resume a migration. It is stored as the position of the checkpoint. Immutable. Pure.
 *
 * @param sourceId the ID of the source table; null if it is unknown
 * @param stream the position up to which the source's stream has been applied; null if it has none
 * @param copy null before the copy has begun
 * @param unverified whether the cutover must wait for a verification
 * @param gap whether changes of the source may be missing until that verification
 * @param verification the verification in progress, or null
 * @param unapplied the writes that were made to the source after the cutover, and that the table lacks
 */
record RunnerState(
        String sourceId,
        Bytes stream,
        Copy copy,
        boolean unverified,
        boolean gap,
        Verification verification,
        Unapplied unapplied,
        LateChanges late) {
    static final RunnerState START =
            new RunnerState(null, null, null, true, false, null, Unapplied.NONE, LateChanges.NONE);

    /**
     * Writes to the source that have not been applied.
     *
     * @param records the first few, by their addresses in the stream
     */
    record Unapplied(long count, List<String> records) {
        static final Unapplied NONE = new Unapplied(0, List.of());
        private static final int RECORDS_MAX = 10;
        private static final int ADDRESS_MAX_LENGTH = 200;

        private static String shortened(String address) {
            return address.length() > ADDRESS_MAX_LENGTH ? address.substring(0, ADDRESS_MAX_LENGTH) + "…" : address;
        }

        Unapplied plus(long more, List<String> moreRecords) {
            return new Unapplied(
                    count + more,
                    Stream.concat(records.stream(), moreRecords.stream().map(Unapplied::shortened))
                            .distinct()
                            .limit(RECORDS_MAX)
                            .toList());
        }
    }

    /**
     * The progress of the initial copy.
     *
     * @param export the location of the export; null for a Scan
     */
    record Copy(String export, List<Segment> segments) {
        static Copy start(String export, int segments) {
            return new Copy(export, Collections.nCopies(segments, Segment.START));
        }

        boolean isDone() {
            return Segment.done(segments) == segments.size();
        }
    }

    /**
     * The progress of a verification.
     *
     * @param token the token that requested it, or null
     * @param source the Scan of the source, which finds missing and different items
     * @param target the later pass over the target, which finds extra items
     * @param differences the number of items that differed and have been repaired
     * @param summed the pass between the two, which subtracts the target's keys from the sums
     * @param sums of exactly the keys before the cursors of {@code source} and {@code summed}; null if they are unknown
     */
    record Verification(
            String token, List<Segment> source, Segment target, long differences, Segment summed, KeySums sums) {
        /** Creates the progress without sums. */
        Verification(String token, List<Segment> source, Segment target, long differences) {
            this(token, source, target, differences, Segment.START, null);
        }

        static Verification start(String token, int segments) {
            return new Verification(token, Collections.nCopies(segments, Segment.START), Segment.START, 0);
        }

        Verification withoutSums() {
            return new Verification(token, source, target, differences);
        }
    }

    boolean isCopied() {
        return copy != null && copy.isDone();
    }

    RunnerState withSourceId(String id) {
        return new RunnerState(id, stream, copy, unverified, gap, verification, unapplied, late);
    }

    RunnerState withStream(Bytes position) {
        return new RunnerState(sourceId, position, copy, unverified, gap, verification, unapplied, late);
    }

    RunnerState withUnapplied(long count, List<String> records) {
        return new RunnerState(
                sourceId, stream, copy, unverified, gap, verification, unapplied.plus(count, records), late);
    }

    RunnerState withLate(LateChanges changed) {
        return new RunnerState(sourceId, stream, copy, unverified, gap, verification, unapplied, changed);
    }

    RunnerState withoutSums() {
        return verification == null ? this : withVerification(verification.withoutSums());
    }

    /** Whether the table is known to lack writes of the source, late or foreign. */
    boolean lacksWrites() {
        return unapplied.count() > 0 || late.unapplied().count() > 0;
    }

    /** Whether the tables may differ after a cutover, although reverse replication has drained. */
    boolean mayDiffer() {
        return gap || lacksWrites();
    }

    RunnerState withCopy(Copy progress) {
        return new RunnerState(sourceId, stream, progress, unverified, gap, verification, unapplied, late);
    }

    RunnerState withVerification(Verification progressOrNull) {
        return new RunnerState(sourceId, stream, copy, unverified, gap, progressOrNull, unapplied, late);
    }

    RunnerState verified() {
        return new RunnerState(sourceId, stream, copy, false, false, null, unapplied, late);
    }

    /** A verification in progress is discarded, because the lost changes may concern items that it has passed. */
    RunnerState afterGap() {
        return new RunnerState(sourceId, null, copy, true, true, null, unapplied, late);
    }

    /** The source's changes since the cutover have not been applied, so a verification must find them. */
    RunnerState afterRollback() {
        return new RunnerState(sourceId, stream, copy, true, mayDiffer(), null, Unapplied.NONE, LateChanges.NONE);
    }
}
