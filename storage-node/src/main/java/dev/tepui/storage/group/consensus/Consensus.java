package dev.tepui.storage.group.consensus;

import dev.tepui.storage.group.store.Damage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The consensus engine of a node: it runs this node's replicas over one shared log store and one Raft port. */
public interface Consensus extends AutoCloseable {
    /**
     * The initial configuration of a replica. {@code voters} and {@code learners} are addresses {@code host:raftPort},
     * and apply only if the group has no state on this node yet. With empty {@code voters}, the replica waits to be
     * added by a leader and does not vote until then.
     */
    record GroupSpec(int group, List<String> voters, List<String> learners, StateMachine stateMachine) {}

    /**
     * The initial state of a group created by splitting its parent. It starts on the parent's members, with data that
     * each of them already has.
     *
     * @param index the index of the split entry in the parent's log. The new group's log starts after it, as if
     *     everything up to it had been purged
     * @param voters the parent's voters at the split, as returned by {@link Replica#identities}; the new group's
     *     initial voters
     */
    record Bootstrap(int group, int parent, long index, List<String> voters) {
        /**
         * The term of entry {@code index} in the new group, regardless of its term in the parent's log. Elections
         * compare logs by their last term first, so the position before the first entry must not have a higher term
         * than that entry.
         */
        public static final long TERM = 1;

        /** Copies the list. */
        public Bootstrap {
            voters = List.copyOf(voters);
        }
    }

    /**
     * Persists the initial state of this node's replica of a new group, so that it can be started. The group's state
     * machine must have durably applied entry {@code index}. Durable on return, and safe to retry, even after a crash
     * midway. Blocks.
     *
     * @return false if this node's replica of the parent is not among the voters. There is then nothing to start, and a
     *     leader has to add this node like any other
     */
    boolean bootstrapReplica(Bootstrap bootstrap);

    /** Starts a replica, from its data on disk when there is some. May block on the disk. */
    Replica start(GroupSpec spec);

    /**
     * Stops this node's replica of a group, if there is one. Its data is kept, so it can be restarted. Blocks until it
     * has fully stopped.
     */
    void stop(int group);

    /**
     * Deletes the Raft state of this node's replica of a group: its log, votes and identity. Allowed only if the
     * replica is stopped and no configuration of the group includes it. Durable on return. Blocks.
     */
    void forget(int group);

    /**
     * Returns the groups whose local replica has lost acknowledged state, because its log is damaged or missing. They
     * must not be started with the remaining state, only deleted with {@link #forget}.
     *
     * @param joined the groups that had a log on this node
     */
    Set<Integer> lost(Set<Integer> joined);

    /** Reads a damaged log again. Returns the damage as it is now; empty if the log reads correctly. Blocks. */
    default Optional<Damage> recheck(Damage damage) {
        return Optional.of(damage);
    }

    /** The local replica of a group, empty when this node has none. */
    Optional<Replica> replica(int group);

    /** All local replicas. */
    List<Replica> replicas();

    /** Returns the health of the disk that holds the replicas. Non-blocking. */
    default DiskHealth diskHealth() {
        return DiskHealth.HEALTHY;
    }

    /**
     * Returns whether leadership should not be transferred here, because the disk is faulty and that of another voter
     * is not.
     */
    default boolean avoidsLeadership() {
        return false;
    }

    /** Detection of quorum loss, and forced recovery. */
    QuorumRecovery recovery();

    /** Node-to-node requests on the same port. */
    Messenger messenger();

    /** Transfers this node's leaderships, then stops the replicas and closes the port. Blocks. Idempotent. */
    @Override
    void close();

    /** See {@link StoppedLog#canResume}. Blocks. */
    default boolean canResume(int group, StateMachine state) {
        return recovery().log(group).canResume(state);
    }
}
