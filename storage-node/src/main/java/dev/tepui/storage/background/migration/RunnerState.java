package dev.tepui.storage.background.migration;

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
 * @param unapplied the source's writes that the table lacks since the cutover
 */
record RunnerState(
        String sourceId,
        Bytes stream,
        Copy copy,
        boolean unverified,
        boolean gap,
        Verification verification,
        Unapplied unapplied) {
    static final RunnerState START = new RunnerState(null, null, null, true, false, null, Unapplied.NONE);

    /**
     * Writes to the source that have not been applied.
     *
     * @param keys the first few of their keys, as JSON
     */
    record Unapplied(long count, List<String> keys) {
        static final Unapplied NONE = new Unapplied(0, List.of());
        private static final int KEYS_MAX = 10;
        private static final int KEY_MAX_LENGTH = 200;

        private static String shortened(String key) {
            return key.length() > KEY_MAX_LENGTH ? key.substring(0, KEY_MAX_LENGTH) + "…" : key;
        }

        Unapplied plus(long more, List<String> moreKeys) {
            return new Unapplied(
                    count + more,
                    Stream.concat(keys.stream(), moreKeys.stream().map(Unapplied::shortened))
                            .distinct()
                            .limit(KEYS_MAX)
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
     */
    record Verification(String token, List<Segment> source, Segment target, long differences) {
        static Verification start(String token, int segments) {
            return new Verification(token, Collections.nCopies(segments, Segment.START), Segment.START, 0);
        }
    }

    boolean isCopied() {
        return copy != null && copy.isDone();
    }

    RunnerState withSourceId(String id) {
        return new RunnerState(id, stream, copy, unverified, gap, verification, unapplied);
    }

    RunnerState withStream(Bytes position) {
        return new RunnerState(sourceId, position, copy, unverified, gap, verification, unapplied);
    }

    RunnerState withUnapplied(long count, List<String> keys) {
        return new RunnerState(sourceId, stream, copy, unverified, gap, verification, unapplied.plus(count, keys));
    }

    /** Whether the tables may differ after a cutover, although reverse replication has drained. */
    boolean mayDiffer() {
        return gap || unapplied.count() > 0;
    }

    RunnerState withCopy(Copy progress) {
        return new RunnerState(sourceId, stream, progress, unverified, gap, verification, unapplied);
    }

    RunnerState withVerification(Verification progressOrNull) {
        return new RunnerState(sourceId, stream, copy, unverified, gap, progressOrNull, unapplied);
    }

    RunnerState verified() {
        return new RunnerState(sourceId, stream, copy, false, false, null, unapplied);
    }

    /** A verification in progress is discarded, because the lost changes may concern items that it has passed. */
    RunnerState afterGap() {
        return new RunnerState(sourceId, null, copy, true, true, null, unapplied);
    }

    /** The source's changes since the cutover have not been applied, so a verification must find them. */
    RunnerState afterRollback() {
        return new RunnerState(sourceId, stream, copy, true, mayDiffer(), null, Unapplied.NONE);
    }
}
