package dev.tepui.storage.group.consensus;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * This node's replica of one replication group. All methods are thread-safe and non-blocking unless noted. Stages
 * complete on the engine's threads, so continuations must be short.
 */
public interface Replica {
    /** The catalogue's group id; data groups are numbered from 0. */
    int CATALOGUE = -1;

    /** Returns how a sentence refers to a group: "the catalogue" or "group 3". */
    static String nameOf(int group) {
        return group == CATALOGUE ? "the catalogue" : "group " + group;
    }

    /** The group's id: {@link #CATALOGUE} or 0, 1, … */
    int group();

    /** For how long this replica has known its current leader; 0 if it knows none. */
    default long leaderAgeNanos() {
        return Long.MAX_VALUE;
    }

    /** The outcome of a proposed command. */
    sealed interface Outcome {}

    /**
     * Committed by a majority and applied here, as entry {@code index}; {@code reply} is the state machine's.
     *
     * @param quorumWaitNanos the time in which the entry has waited only for other members
     */
    record Applied(long index, byte[] reply, long quorumWaitNanos) implements Outcome {}

    /** Certainly not in the log and never will be by this attempt; {@code reason} is for logs. */
    record Rejected(String reason) implements Outcome {}

    /** May or may not be in the log, now or later. Never report success or failure from this. */
    record Unknown(String reason) implements Outcome {}

    /**
     * Proposes a command in the leader's current term. Never throws; completes with one of the outcomes. A non-leader
     * returns {@link Rejected}, and so does a leader with too many proposals in flight.
     */
    CompletionStage<Outcome> propose(byte[] command);

    /**
     * Completes when this replica's state contains every write acknowledged before the call, so that a read of the
     * state is linearizable. Completes exceptionally with {@link NotLeaderException} if this replica is not the leader
     * (then use the leader), or with another exception if the group has no quorum.
     */
    CompletionStage<Void> readBarrier();

    /** Returns whether this replica is the leader and every voter has responded to it recently. */
    boolean isLeaderWithAllVoters();

    /** Returns the addresses of this leader and of the voters that have responded to it recently. */
    Set<String> reachableVoters();

    /** Returns the leader's address {@code host:raftPort}, as far as this replica knows it. */
    Optional<String> leader();

    /**
     * Returns the total time that this replica has spent applying its log since it started. A single thread applies the
     * log.
     */
    long applyingNanos();

    /** Returns whether this replica believes that it is the leader. */
    boolean isLeader();

    /**
     * Returns whether this replica leaves its group to the other voters, because it is stuck or its disk is stalled or
     * slow. It does not lead meanwhile, and should serve no reads.
     */
    default boolean isWithdrawn() {
        return false;
    }

    /** Whether a replica keeps up with its work. */
    enum Progress {
        NORMAL,

        /** For ten seconds, it has waited for a Raft snapshot or for entries that its leader has committed. */
        BEHIND,

        /** For ten seconds, it has applied none of the entries that it has. */
        STUCK,

        /** It has been stuck for two minutes. */
        HUNG;

        public boolean isStuck() {
            return this == STUCK || this == HUNG;
        }
    }

    default Progress progress() {
        return Progress.NORMAL;
    }

    /** Whether a Raft snapshot for this replica fits on the volume only in place of its present state. */
    default boolean needsSpaceOfItsState() {
        return false;
    }

    /** Returns the term in which this replica believes that it is the leader, or 0 if it does not. */
    default long leaderTerm() {
        return isLeader() ? status().term() : 0;
    }

    /** The replica's state for readiness, metrics and the admin API. */
    Status status();

    /**
     * See {@link #status}. {@code committedIndex} is the commit index known to this replica, at least
     * {@code appliedIndex}.
     */
    record Status(
            int group,
            String role,
            String leader,
            long term,
            long appliedIndex,
            long committedIndex,
            List<String> peers) {}

    /** Returns the addresses of the learners (non-voting members), as far as this replica knows them. */
    List<String> learners();

    /** Leader only: replaces the set of learners. Completes when the change is committed. */
    CompletionStage<Void> setLearners(List<String> addresses);

    /**
     * Transfers leadership to {@code address}, or to any caught-up member if it is null. Completes when the transfer
     * has succeeded or failed. Fails at once if that member has not responded recently, because the group serves no
     * requests while it waits for the transfer.
     */
    CompletionStage<Void> transferLeadership(String address);

    /**
     * Leader only: returns the addresses of the voters, committed and confirmed by a quorum. A member that is not among
     * them is in no effective configuration, and no configuration can take effect that contains a replica of it that
     * ran before this call. Completes exceptionally if this replica is not the leader or a membership change is in
     * progress.
     */
    CompletionStage<Set<String>> voters();

    /**
     * Like {@link #voters}, but with the identities of their replicas, as {@link Consensus.Bootstrap} requires. A
     * member that has lost its data rejoins under a new identity.
     */
    CompletionStage<List<String>> identities();

    /** What has created a group. */
    enum Creation {
        /** Its first election needs a majority of the voters. */
        SPLIT,
        /** Its first election needs all voters, because a member that bootstraps later joins without replicas. */
        NEW_POOL
    }

    /**
     * Starts the first election of a new group as soon as enough of its replicas are running, instead of waiting for a
     * leader. Does nothing if there is a leader, or if too few are running within seconds.
     */
    void campaign(Creation creation);

    /**
     * Leader only: removes a voter. Completes when no configuration that contains it is in effect, as defined by
     * {@link #voters}. No-op if absent.
     */
    CompletionStage<Void> removeMember(String address);

    /** Leader only: adds a voting member after it has caught up; completes when committed. No-op if present. */
    CompletionStage<Void> addMember(String address);

    /** Steps down if a member is being added, which prevents a transfer of leadership. Returns whether it does. */
    default boolean stepDownIfAdding() {
        return false;
    }
}
