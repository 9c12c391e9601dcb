package dev.tepui.storage.group.consensus;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The Raft log of a replica that is not running; only its positions may be read while it runs. All methods block. */
public interface StoppedLog {

    /** The index of the last entry; 0 if there is none. */
    long lastIndex();

    /** The commands up to this index may have been purged. */
    default long snapshotIndex() {
        return 0;
    }

    /** Whether a replica can continue from this state. Otherwise the store has lost what the log builds on. */
    default boolean canResume(StateMachine state) {
        long applied = state.applied().index();
        return state.hasCompleteState()
                && applied >= snapshotIndex()
                && (applied > 0 || lastIndex() == 0 || state.canBeReplayed());
    }

    /** Whether the log has a position, and every command between it and a state that has applied {@code applied}. */
    boolean reaches(long applied, StateMachine.Position position);

    /** Passes the commands after one index and up to another to {@code apply}, in batches. */
    void replay(long after, long upTo, Consumer<List<StateMachine.Entry>> apply);

    /**
     * Replaces the matching commands from an index on with empty entries of the same index and term. Atomic and
     * durable. Every replica must do the same before it runs again, and none may have applied one of the commands.
     *
     * @return the number of replaced commands
     */
    int erase(long fromIndex, Predicate<byte[]> commands);
}
