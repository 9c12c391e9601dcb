package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.IteratorImpl;
import com.alipay.sofa.jraft.core.IteratorWrapper;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import com.alipay.sofa.jraft.util.SegmentList;
import com.alipay.sofa.jraft.util.ThreadId;
import com.alipay.sofa.jraft.util.Utils;
import com.lmax.disruptor.dsl.Disruptor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.LongSupplier;

/**
 * Accesses the private fields of JRaft 1.4.1 where its API lacks a function or would block. With a version that lacks
 * one, no replica starts. docs/decisions/replication.md has the measured benefit of each use.
 */
public final class JRaftFields {
    // Combined heartbeats and leases. Idle groups would otherwise exchange messages in proportion to their number.
    private static final VarHandle LEADER_CONTACT = field(NodeImpl.class, "lastLeaderTimestamp", long.class);
    private static final VarHandle FOLLOWER_CONTACT = field(Replicator.class, "lastRpcSendTimestamp", long.class);
    private static final VarHandle HAS_SUCCEEDED = field(Replicator.class, "hasSucceeded", boolean.class);
    private static final VarHandle REPLICATORS = field(NodeImpl.class, "replicatorGroup", ReplicatorGroup.class);

    // Longer timeouts on a member that is short of CPU, whose candidates would otherwise time out too early.
    private static final VarHandle VOTE_TIMER = field(NodeImpl.class, "voteTimer", RepeatedTimer.class);

    // Status without the group's lock, which a replica holds while it syncs a vote to a slow disk.
    private static final VarHandle APPLIER = field(NodeImpl.class, "fsmCaller", FSMCaller.class);
    private static final VarHandle CONFIGURATION = field(NodeImpl.class, "conf", ConfigurationEntry.class);
    private static final VarHandle READ_LOCK = field(NodeImpl.class, "readLock", Lock.class);

    // Stepping down during a membership change, when JRaft rejects a transfer of leadership.
    private static final VarHandle WRITE_LOCK = field(NodeImpl.class, "writeLock", Lock.class);
    private static final Method STEP_DOWN = method("stepDown", long.class, boolean.class, Status.class);

    // A bound on a follower's heap that cannot deadlock with a new leader.
    private static final VarHandle LOG = field(NodeImpl.class, "logManager", LogManager.class);
    private static final VarHandle LOG_LOCK = field(LogManagerImpl.class, "writeLock", Lock.class);
    private static final VarHandle LOG_MEMORY = field(LogManagerImpl.class, "logsInMemory", SegmentList.class);

    // One write and one sync for the appends of all groups, instead of a blocked thread for each.
    private static final VarHandle LOG_QUEUE = field(LogManagerImpl.class, "disruptor", Disruptor.class);
    private static final VarHandle LOG_HAS_FAILED = field(LogManagerImpl.class, "hasError", boolean.class);
    private static final VarHandle LOG_OPERATION =
            field(nested(LogManagerImpl.class, "StableClosureEvent"), "done", LogManager.StableClosure.class);

    // A start that does not read the entries that are already applied.
    private static final VarHandle ITERATOR = field(IteratorWrapper.class, "impl", IteratorImpl.class);
    private static final VarHandle ITERATOR_INDEX = field(IteratorImpl.class, "currentIndex", long.class);
    private static final VarHandle ITERATOR_END = field(IteratorImpl.class, "committedIndex", long.class);

    /** The entries that a replica keeps on the heap, and the lock that guards them. */
    public record LogMemory(SegmentList<?> entries, Lock lock) {}

    private JRaftFields() {}

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of JRaft has no field " + name, e);
        }
    }

    private static Class<?> nested(Class<?> owner, String name) {
        try {
            return Class.forName(owner.getName() + "$" + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this version of JRaft has no class " + name, e);
        }
    }

    private static Method method(String name, Class<?>... parameters) {
        try {
            Method method = NodeImpl.class.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("this version of JRaft has no method " + name, e);
        }
    }

    /** Postpones a follower's next election, as a heartbeat does. */
    public static void recordLeaderContact(NodeImpl follower) {
        LEADER_CONTACT.setVolatile(follower, Utils.monotonicMs());
    }

    /**
     * Sets how long a replica waits for its leader, for its followers and for votes. JRaft's own method takes the
     * group's lock, also slows heartbeats down, and leaves a candidate's timeout unchanged.
     */
    public static void setElectionTimeout(NodeImpl replica, int millis) {
        if (replica.getOptions().getElectionTimeoutMs() != millis) {
            replica.getOptions().setElectionTimeoutMs(millis);
            ((RepeatedTimer) VOTE_TIMER.get(replica)).reset(millis);
        }
    }

    /** Returns whether a follower has acknowledged a message that was sent at or after a {@link Utils#monotonicMs}. */
    public static boolean hasAcknowledgedSince(NodeImpl leader, PeerId follower, long millis) {
        Replicator replicator = replicator(leader, follower);
        // Until the first acknowledgement, JRaft reports the start of the replicator as a contact.
        return replicator != null
                && (boolean) HAS_SUCCEEDED.getVolatile(replicator)
                && (long) FOLLOWER_CONTACT.getVolatile(replicator) >= millis;
    }

    /** Returns the latest configuration without the group's lock. JRaft replaces it as a whole; do not change it. */
    public static ConfigurationEntry configuration(NodeImpl replica) {
        return (ConfigurationEntry) CONFIGURATION.getVolatile(replica);
    }

    /** Returns the lock of JRaft's getters, which is unavailable while the replica syncs a vote. */
    public static Lock readLock(NodeImpl replica) {
        return (Lock) READ_LOCK.get(replica);
    }

    /** Returns the source of the committed and applied indexes, which needs no lock. */
    public static FSMCaller applier(NodeImpl replica) {
        return (FSMCaller) APPLIER.get(replica);
    }

    /**
     * Moves an iterator past an index, or to its end, without reading the entries between. JRaft would read all of them
     * since its last snapshot.
     */
    public static void skipPast(Iterator entries, long index) {
        IteratorImpl position = (IteratorImpl) ITERATOR.get((IteratorWrapper) entries);
        ITERATOR_INDEX.set(position, Math.min(index, (long) ITERATOR_END.get(position)));
        position.next();
    }

    public static LogMemory logMemory(NodeImpl replica) {
        LogManagerImpl log = log(replica);
        return new LogMemory((SegmentList<?>) LOG_MEMORY.get(log), (Lock) LOG_LOCK.get(log));
    }

    private static LogManagerImpl log(NodeImpl replica) {
        return (LogManagerImpl) (LogManager) LOG.get(replica);
    }

    /** Returns the queue of the operations on a replica's log. */
    public static Disruptor<?> logQueue(NodeImpl replica) {
        return (Disruptor<?>) LOG_QUEUE.get(log(replica));
    }

    /** Returns the entries that an event of that queue will append. After an error, JRaft appends none. */
    public static List<LogEntry> entriesToAppend(NodeImpl replica, Object event) {
        LogManager.StableClosure operation = (LogManager.StableClosure) LOG_OPERATION.get(event);
        boolean hasFailed = (boolean) LOG_HAS_FAILED.getVolatile(log(replica));
        return hasFailed || operation == null || operation.getEntries() == null ? List.of() : operation.getEntries();
    }

    /** Returns the replicator of a follower, or null if the replica no longer leads it. */
    public static Replicator replicator(NodeImpl leader, PeerId follower) {
        ThreadId replicator = ((ReplicatorGroup) REPLICATORS.get(leader)).getReplicator(follower);
        return replicator == null ? null : (Replicator) replicator.getData();
    }

    /** Ends a leadership and its membership change, and asks the most advanced voter to campaign. May block. */
    public static void stepDown(NodeImpl leader, LongSupplier term, String reason) {
        Lock lock = (Lock) WRITE_LOCK.get(leader);
        lock.lock();
        try {
            if (leader.getNodeState() == State.STATE_LEADER) {
                STEP_DOWN.invoke(leader, term.getAsLong(), true, new Status(RaftError.EPERM, reason));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot step down", e);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the replicators of all followers and learners; none if the replica does not lead. */
    static List<ThreadId> replicators(NodeImpl leader) {
        return ((ReplicatorGroup) REPLICATORS.get(leader)).listReplicators();
    }

    /** Records that the follower has acknowledged a message that was sent at the given {@link Utils#monotonicMs}. */
    public static void recordFollowerContact(Replicator replicator, long sentMillis) {
        long last = (long) FOLLOWER_CONTACT.getVolatile(replicator);
        // If this fails, JRaft has just recorded another acknowledgement.
        FOLLOWER_CONTACT.compareAndSet(replicator, last, Math.max(last, sentMillis));
    }
}
