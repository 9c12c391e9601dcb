package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogEntry;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftOptions;

/**
 * Bounds the heap that a follower's unapplied entries take. JRaft keeps each entry in memory until it is applied, and
 * rejects further ones at a limit. But a new leader commits nothing until a quorum has its whole log, so a follower
 * that waits for that commit must accept any amount. It drops those entries from memory, and JRaft reads them from the
 * log.
 */
public final class FollowerBacklog {
    /** What a leader can have in flight to one follower. */
    private static final long BYTES_MIN = 4L << 20;

    /** All replicas fall behind together, after a restart or on a slow disk. */
    private static final long MEMBER_BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

    private FollowerBacklog() {}

    /** Returns false if the replica must write or apply some entries before it accepts more. */
    public static boolean tryMakeRoom(NodeImpl follower) {
        JRaftFields.LogMemory memory = JRaftFields.logMemory(follower);
        memory.lock().lock();
        try {
            if (fits(memory.entries().estimatedBytes())) {
                return true;
            }
            FSMCaller applier = JRaftFields.applier(follower);
            boolean awaitsCommit = applier.getLastAppliedIndex() >= applier.getLastCommittedIndex();
            if (awaitsCommit && isWritten(follower, (LogEntry) memory.entries().peekLast())) {
                memory.entries().clear();
                return true;
            }
            return false;
        } finally {
            memory.lock().unlock();
        }
    }

    private static boolean fits(long bytes) {
        return bytes <= BYTES_MIN
                || bytes <= JRaftOptions.LOG_MEMORY_BYTES_MAX
                        && bytes * NodeManager.getInstance().getAllNodes().size() <= MEMBER_BYTES_MAX;
    }

    /**
     * The log returns its last written entry as the same object. An equal entry would not be enough, because a
     * truncation may be queued.
     */
    private static boolean isWritten(NodeImpl follower, LogEntry last) {
        return GroupServices.of(follower).log().getEntry(last.getId().getIndex()) == last;
    }
}
