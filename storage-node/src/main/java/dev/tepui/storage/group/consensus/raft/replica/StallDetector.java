package dev.tepui.storage.group.consensus.raft.replica;

import dev.tepui.storage.group.consensus.QuorumRecovery.StalledReplica;
import dev.tepui.storage.group.consensus.StateMachine.Position;
import dev.tepui.storage.group.consensus.raft.log.CommitMarks;
import dev.tepui.storage.group.consensus.raft.log.CommitMarks.Mark;
import dev.tepui.storage.group.consensus.raft.log.LogReplay;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import java.util.concurrent.TimeUnit;

/** Tracks how current one running replica is, and detects that it has stalled. One thread calls {@link #check}. */
public final class StallDetector {
    /** An election takes up to three timeouts. */
    private static final int STALLED_AFTER_TIMEOUTS = 10;

    private final RaftReplica replica;
    private final LogStore store;
    private final CommitMarks marks;
    private final long stalledAfterNanos;
    private long leaderSeenNanos = System.nanoTime();

    /**
     * The leader's commit index at some time. The replica is complete up to that time once it has reached the index.
     */
    private long targetIndex;

    private long targetMillis;
    private volatile StalledReplica stalled;

    public StallDetector(RaftReplica replica, LogStore store, CommitMarks marks, int electionTimeoutMs) {
        this.replica = replica;
        this.store = store;
        this.marks = marks;
        this.stalledAfterNanos = TimeUnit.MILLISECONDS.toNanos((long) STALLED_AFTER_TIMEOUTS * electionTimeoutMs);
    }

    /** Null unless the replica is stalled. */
    public StalledReplica stalled() {
        StalledReplica found = stalled;
        return found != null && replica.leader().isEmpty() ? found : null;
    }

    /** Blocks. */
    public void check(long nowMillis) {
        marks.advance(replica.group(), applied(), completeUntilMillis(nowMillis));
        if (replica.leader().isPresent()
                || replica.isWithdrawn()
                || replica.machine().failure() != null) {
            leaderSeenNanos = System.nanoTime();
            stalled = null;
        } else if (System.nanoTime() - leaderSeenNanos >= stalledAfterNanos) {
            stalled = replayCommitted();
        }
    }

    /** 0 if this check has learnt nothing new. */
    private long completeUntilMillis(long nowMillis) {
        if (replica.isLeader()) {
            // A leader that has lost its quorum takes up to two timeouts to notice.
            return nowMillis - 2L * replica.node().getOptions().getElectionTimeoutMs();
        }
        if (replica.status().appliedIndex() < targetIndex) {
            return 0;
        }
        long reachedMillis = targetMillis;
        JRaftStateMachine.LeaderCommit heard = replica.machine().leaderCommit();
        if (heard != null) {
            targetIndex = heard.index();
            targetMillis = nowMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - heard.atNanos());
        }
        return reachedMillis;
    }

    private StalledReplica replayCommitted() {
        Mark mark = marks.of(replica.group());
        LogReplay log = new LogReplay(store, replica.group());
        if (applied().index() < mark.committed().index() && log.contains(mark.committed())) {
            log.replay(applied().index(), mark.committed().index(), replica.machine()::applyCommitted);
        }
        boolean readable = mark.completeUntilMillis() > 0
                && applied().index() >= mark.committed().index();
        return new StalledReplica(replica.group(), log.last(applied()), mark.completeUntilMillis(), readable);
    }

    private Position applied() {
        return replica.machine().delegate().applied();
    }
}
