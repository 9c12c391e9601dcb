package dev.tepui.storage.group.consensus;

import java.nio.file.Path;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The replicated state machine of a group. The consensus engine calls it on every replica with the same commands in the
 * same order. One thread at a time per group for {@link #apply} and {@link #importFrom}; {@link #flush} and
 * {@link #export} may run on another thread while commands are applied.
 */
public interface StateMachine {
    /**
     * The reply for an entry that the only copy of a group has not applied; compared by identity. The engine replaces
     * the entry with an empty one, durably and before it applies the next, so that a replay gives the same state.
     */
    byte[] SKIPPED = new byte[0];

    /** A committed log entry. {@code command} must not be changed. */
    record Entry(long index, long term, byte[] command) {}

    /** Position in the log; index 0 means nothing yet. */
    record Position(long index, long term) {}

    /**
     * Log entries that a leader has sent to this replica.
     *
     * @param term the leader's term
     * @param after the index of the entry that precedes them
     * @param commands one per entry, in order; empty for the engine's own entries
     * @param committed the leader's commit index
     */
    record Arrival(long term, long after, List<byte[]> commands, long committed) {}

    /**
     * Reports received entries, which are applied once this replica learns that they are committed, or never. The
     * notification is best effort: entries received while the replica starts may be omitted. Called on any thread; must
     * not block.
     */
    default void arrived(Arrival arrival) {}

    /**
     * Reports that this replica is now the leader and has applied all received entries that were committed. Called
     * between two calls of {@link #apply}; must not block.
     *
     * @param term the leader's term
     */
    default void lead(long term) {}

    /**
     * Applies the first entries in order, at least one and as many as fit into a bounded amount of memory, and returns
     * one reply for each of them. Entries at or below {@link #applied} are replays after a restart; they are skipped
     * with an empty reply, for which no caller waits. Indexes may have gaps for the engine's own entries. Throws only
     * if this replica must stop (disk failure, broken invariant).
     */
    List<byte[]> apply(List<Entry> entries);

    /**
     * Applies all entries. Passes each reply, with the entry's offset in the list, as soon as readers see the entry.
     */
    default void applyAll(List<Entry> entries, ObjIntConsumer<byte[]> replies) {
        int next = 0;
        while (next < entries.size()) {
            for (byte[] reply : apply(entries.subList(next, entries.size()))) {
                replies.accept(reply, next++);
            }
        }
    }

    /** Applies all entries and discards their replies. */
    default void applyAll(List<Entry> entries) {
        applyAll(entries, (reply, offset) -> {});
    }

    /**
     * Returns whether a replica without state may apply the whole log from its first entry. Otherwise it must start
     * from a Raft snapshot, because the group has split and the early entries would write to data that now belongs to
     * another group, possibly on the same node.
     */
    default boolean canBeReplayed() {
        return true;
    }

    /** The last entry whose effects readers see. */
    Position applied();

    /** Makes everything up to the returned position durable, so that the log before it may be purged. */
    Position flush();

    /** Begins an export of this group's whole state, for a replica that is new or too far behind. Blocks. */
    StateExport export();

    /**
     * Replaces this group's whole state by exported files; durable on return. May be repeated after a crash with the
     * same directory, unless the store has consumed it for lack of space.
     */
    Position importFrom(Path directory);

    /** False during an import, after an interrupted one, and after the state was discarded. */
    default boolean hasCompleteState() {
        return true;
    }
}
