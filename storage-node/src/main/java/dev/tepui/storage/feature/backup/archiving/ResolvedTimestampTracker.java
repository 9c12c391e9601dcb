package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.ReadReply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Tracks a group's resolved timestamp: the time before which no further change can appear in its log. Pure; not
 * thread-safe.
 *
 * <p>The group's time alone is not enough. A transaction that is prepared when the time is marked commits later in the
 * log, but may belong before the mark, because it takes its coordinator's time. So two polls are needed:
 *
 * <ol>
 *   <li>at one log position the time is <i>m</i>, and the transactions <i>P</i> are prepared;
 *   <li>at a later position none of <i>P</i> is still prepared: each has committed before that position, or never will.
 * </ol>
 *
 * <p>All changes before <i>m</i> then precede the later position. Transactions prepared in between do not matter: they
 * get a time of at least <i>m</i>, because the group reports its own time when it prepares.
 */
final class ResolvedTimestampTracker {
    /**
     * Maximum number of polls that wait for their transactions. Beyond it, later times are resolved only after a delay.
     */
    private static final int WAITING_MAX = 64;

    /**
     * A resolved timestamp.
     *
     * @param through all of the group's changes before that time are at or before this position
     */
    record ResolvedTimestamp(long millis, Position through) {}

    private record Poll(long millis, Set<UUID> prepared) {}

    private final int preparedMax;
    private final Deque<Poll> waiting = new ArrayDeque<>();
    private long index;

    /** Creates a tracker for a group that has not been polled yet; {@code preparedMax} as in {@code Read.GetTime}. */
    ResolvedTimestampTracker(int preparedMax) {
        this.preparedMax = preparedMax;
    }

    /** Returns the latest resolved timestamp that the group's state proves; null if there is none yet. */
    ResolvedTimestamp poll(ReadReply.TimeIs now) {
        // An older state may not have prepared the awaited transactions yet. A list that reaches the limit may be
        // incomplete.
        if (now.index() < index || now.prepared().size() >= preparedMax) {
            return null;
        }
        index = now.index();
        Set<UUID> prepared = Set.copyOf(now.prepared());
        if (waiting.size() < WAITING_MAX && now.millis() > 0) {
            waiting.addLast(new Poll(now.millis(), new HashSet<>(prepared)));
        }
        Poll over = null;
        for (Poll poll : waiting) {
            poll.prepared().retainAll(prepared);
            if (poll.prepared().isEmpty()) {
                over = poll;
            }
        }
        if (over == null) {
            return null;
        }
        while (waiting.removeFirst() != over) {
            // Earlier polls are superseded.
        }
        return new ResolvedTimestamp(over.millis(), Position.endOf(index));
    }
}
