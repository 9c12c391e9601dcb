package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.core.NodeImpl;

/**
 * The queue of a replica's commits and callbacks. JRaft adds to it while it holds the group's lock, waits if it is
 * full, and takes that lock in some of its own callbacks. A full queue would therefore be a deadlock. Non-blocking.
 */
record ApplyQueue(NodeImpl replica) {
    /** Whether more entries may be accepted. The last quarter is for changes of the leader. */
    boolean acceptsEntries() {
        return hasFreeSlots(size() / 4);
    }

    /** An event keeps its slot until it has been handled. */
    boolean isEmpty() {
        return hasFreeSlots(size());
    }

    private int size() {
        return replica.getRaftOptions().getDisruptorBufferSize();
    }

    private boolean hasFreeSlots(int count) {
        return JRaftFields.applier(replica).hasAvailableCapacity(count);
    }
}
