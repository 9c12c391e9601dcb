package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus.Bootstrap;
import dev.tepui.storage.group.consensus.StateMachine;
import java.util.List;
import java.util.Optional;

/** Opens, closes and removes the state machines of this node's replicas. Called on the blocking thread. */
public interface ReplicaStates {
    /** Opens the state machine of a group, which must not be open already. Blocks. */
    StateMachine open(int group);

    /** Opens the state machine for a replica that is about to start. Empty while the replica must not run. Blocks. */
    default Optional<StateMachine> openToRun(int group) {
        return Optional.of(open(group));
    }

    /** Called when the replica runs as a member of its group. */
    void joined(int group);

    /** Closes the state machine of a replica that has stopped, if it is open. */
    void close(int group);

    /** Durably removes the data of a closed replica from the store. Blocks. */
    void remove(int group);

    /** Returns the groups that a split has created in the local store and that are not yet bootstrapped here. */
    List<Bootstrap> bootstraps();

    /** Marks a pending bootstrap as no longer needed. Durable after the next {@link #flush}. */
    void bootstrapped(int group);

    /** Makes all changes durable. Blocks. */
    void flush();
}
