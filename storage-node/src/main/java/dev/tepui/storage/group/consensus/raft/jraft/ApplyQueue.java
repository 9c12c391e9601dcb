package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;

/**
 * The queue of a replica's commits and callbacks. When the leader changes, JRaft waits for a slot while it holds the
 * group's lock, which some of its own callbacks need. A full queue would therefore be a deadlock. Non-blocking.
 */
public record ApplyQueue(NodeImpl replica) {
    /** Whether only the last quarter is free, which is kept for changes of the leader. */
    public boolean isCrowded() {
        return !hasFreeSlots(size() / 4);
    }

    /** Each new commit index takes a slot. A later message repeats one that is left out. */
    public AppendEntriesRequest withoutCommitIfCrowded(AppendEntriesRequest request) {
        return isCrowded() ? request.toBuilder().setCommittedIndex(0).build() : request;
    }

    /** An event keeps its slot until it has been handled. */
    public boolean isEmpty() {
        return hasFreeSlots(size());
    }

    private int size() {
        return replica.getRaftOptions().getDisruptorBufferSize();
    }

    private boolean hasFreeSlots(int count) {
        return JRaftFields.applier(replica).hasAvailableCapacity(count);
    }
}
