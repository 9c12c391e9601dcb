package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;

/**
 * Works around a JRaft bug that keeps the former sole voter of a group from starting elections if it loses the second
 * voter while adding it. JRaft steps down, then checks the old configuration, finds all its members alive, and records
 * an infinitely late time as its last leader contact (1.4.1, {@code handleStepDownTimeout} and
 * {@code checkDeadNodes0}). The group would have no leader until this process ends. A vote request of a later term
 * resets that time, even if the vote is denied, as it is for this one with its empty log.
 */
public final class LostSecondVoter {
    private LostSecondVoter() {}

    /** Called when a replica has lost its quorum in the given term. */
    public static void allowElections(NodeImpl started, long term) {
        if (JRaftFields.configuration(started).getConf().size() != 2) {
            return;
        }
        String self = started.getNodeId().getPeerId().toString();
        RequestVoteRequest candidate = RequestVoteRequest.newBuilder()
                .setGroupId(started.getGroupId())
                .setServerId(self)
                .setPeerId(self)
                .setTerm(term + 1)
                .setLastLogIndex(0)
                .setLastLogTerm(0)
                .setPreVote(false)
                .build();
        // Not on this thread: JRaft checks the old configuration under the lock that this call needs.
        RaftThreads.execute(() -> started.handleRequestVoteRequest(candidate));
    }
}
