package dev.tepui.storage.background.delivery;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import java.util.concurrent.CompletionStage;

/**
 * A replica's leadership of its group in one Raft term.
 *
 * @param term 0 if the replica does not lead
 */
public record RaftLeadership(Replica replica, long term) implements Leadership {
    /** Returns this member's current leadership of a group. It is never held if the member does not lead now. */
    public static Leadership of(Consensus consensus, int group) {
        return consensus
                .replica(group)
                .<Leadership>map(replica -> new RaftLeadership(replica, replica.leaderTerm()))
                .orElseGet(() -> new AssumedLeadership(group, any -> false));
    }

    @Override
    public int group() {
        return replica.group();
    }

    @Override
    public boolean isHeld() {
        return term != 0 && replica.leaderTerm() == term;
    }

    @Override
    public CompletionStage<Boolean> confirm() {
        return replica.readBarrier().handle((passed, notLeader) -> notLeader == null && isHeld());
    }
}
