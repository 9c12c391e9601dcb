package dev.tepui.storage.group.consensus;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** What the consensus engine offers for groups that have lost quorum. See docs/decisions/membership.md. */
public interface QuorumRecovery {
    /**
     * A member's recovery epoch.
     *
     * @param isComplete whether the forced recovery that started it has finished
     */
    record Epoch(long number, boolean isComplete) {}

    /**
     * A replica that has had no leader for much longer than an election takes.
     *
     * @param last the last entry of its log; the replica with the highest term, then index, is the most advanced
     * @param completeUntilMillis the replica has every write that was acknowledged before about this time, epoch
     *     milliseconds; 0 if unknown
     * @param isReadable whether it has applied all that it ever knew to be committed
     */
    record StalledReplica(int group, StateMachine.Position last, long completeUntilMillis, boolean isReadable) {}

    /**
     * From now on this member exchanges messages only with members of the same epoch.
     *
     * @param isolated with no member at all; {@link #epochOf} still works in both directions
     */
    void enter(Epoch epoch, boolean isolated);

    /** Asks a member for its epoch. Fails if the member is unreachable or its release has no epochs. */
    CompletionStage<Epoch> epochOf(String address);

    /**
     * Records the progress of the running replicas, and has stalled ones apply the entries that they had applied before
     * a crash. Call it about once a second, on the thread that starts and stops replicas. Blocks.
     */
    void checkReplicas();

    /** The result of the last {@link #checkReplicas}, without replicas that have found a leader since. */
    List<StalledReplica> stalled();

    /** Whether this member's log of a group has any entry. Blocks. */
    boolean hasEntries(int group);

    /** Applies the whole log of a stopped replica, including entries that may not be committed. Blocks. */
    void replayLog(int group, StateMachine state);

    /**
     * Replaces the log of a stopped replica with an empty one, in which it is the group's only voter under a new
     * identity. Idempotent and durable on return. Blocks.
     *
     * @param applied what its state machine has applied and flushed
     */
    void bootstrapAlone(int group, StateMachine.Position applied);

    /** Returns the log of a group whose replica is not running; an empty one if this member has none. Blocks. */
    StoppedLog log(int group);

    /**
     * The highest index that a replica had applied at a {@link #checkReplicas}, including those of earlier processes.
     */
    long everApplied(int group);
}
