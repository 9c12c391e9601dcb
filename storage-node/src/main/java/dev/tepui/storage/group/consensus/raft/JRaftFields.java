package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.ReadOnlyService;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReadOnlyServiceImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import com.alipay.sofa.jraft.util.ThreadId;
import com.alipay.sofa.jraft.util.Utils;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Accesses the private fields of JRaft 1.4.1 that idle groups and stretched timeouts need. With a version that lacks
 * one, no replica starts.
 */
final class JRaftFields {
    private static final VarHandle LEADER_CONTACT = field(NodeImpl.class, "lastLeaderTimestamp", long.class);
    private static final VarHandle FOLLOWER_CONTACT = field(Replicator.class, "lastRpcSendTimestamp", long.class);
    private static final VarHandle REPLICATORS = field(NodeImpl.class, "replicatorGroup", ReplicatorGroup.class);
    private static final VarHandle APPLIER = field(NodeImpl.class, "fsmCaller", FSMCaller.class);
    private static final VarHandle READS = field(NodeImpl.class, "readOnlyService", ReadOnlyService.class);
    private static final VarHandle READ_SCANNER =
            field(ReadOnlyServiceImpl.class, "scheduledExecutorService", ScheduledExecutorService.class);

    private static final VarHandle VOTE_TIMER = field(NodeImpl.class, "voteTimer", RepeatedTimer.class);

    private JRaftFields() {}

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of JRaft has no field " + name, e);
        }
    }

    /** Postpones a follower's next election, as a heartbeat does. */
    static void recordLeaderContact(NodeImpl follower) {
        LEADER_CONTACT.setVolatile(follower, Utils.monotonicMs());
    }

    /**
     * Sets how long a replica waits for its leader, for its followers and for votes. JRaft's own method takes the
     * group's lock, also slows heartbeats down, and leaves a candidate's timeout unchanged.
     */
    static void setElectionTimeout(NodeImpl replica, int millis) {
        if (replica.getOptions().getElectionTimeoutMs() != millis) {
            replica.getOptions().setElectionTimeoutMs(millis);
            ((RepeatedTimer) VOTE_TIMER.get(replica)).reset(millis);
        }
    }

    /** Returns the {@link Utils#monotonicMs} at which the last message was sent that a follower has acknowledged. */
    static long followerContactMillis(NodeImpl leader, PeerId follower) {
        return ((ReplicatorGroup) REPLICATORS.get(leader)).getLastRpcSendTimestamp(follower);
    }

    /** Returns the replicator of a follower, or null if the replica no longer leads it. */
    static Replicator replicator(NodeImpl leader, PeerId follower) {
        ThreadId replicator = ((ReplicatorGroup) REPLICATORS.get(leader)).getReplicator(follower);
        return replicator == null ? null : (Replicator) replicator.getData();
    }

    /** Returns the replicators of all followers and learners; none if the replica does not lead. */
    static List<ThreadId> replicators(NodeImpl leader) {
        return ((ReplicatorGroup) REPLICATORS.get(leader)).listReplicators();
    }

    /** Records that the follower has acknowledged a message that was sent at the given {@link Utils#monotonicMs}. */
    static void recordFollowerContact(Replicator replicator, long sentMillis) {
        long last = (long) FOLLOWER_CONTACT.getVolatile(replicator);
        // If this fails, JRaft has just recorded another acknowledgement.
        FOLLOWER_CONTACT.compareAndSet(replicator, last, Math.max(last, sentMillis));
    }

    /** Ends the replica's thread that completes overlooked reads. The caller must use {@link #scanReads} instead. */
    static void stopReadScanner(NodeImpl replica) {
        ((ScheduledExecutorService) READ_SCANNER.get(reads(replica))).shutdown();
    }

    /** Completes the reads that began to wait for an entry just after it was applied. */
    static void scanReads(NodeImpl replica) {
        reads(replica).onApplied(((FSMCaller) APPLIER.get(replica)).getLastAppliedIndex());
    }

    private static ReadOnlyServiceImpl reads(NodeImpl replica) {
        return (ReadOnlyServiceImpl) (ReadOnlyService) READS.get(replica);
    }
}
