package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.Optional;

/**
 * Decides when a {@code CombinedHeartbeat} replaces a leader's heartbeats to one follower. JRaft schedules a heartbeat
 * only when the previous one has returned, so holding one back stops them all, and sending it resumes them.
 * Thread-safe.
 */
public final class IdleFollower {
    private static final Runnable NOTHING = () -> {};

    private enum State {
        /** The follower may lack entries or the commit index. */
        ACTIVE,
        /** The follower has acknowledged a heartbeat that commits its whole log. */
        SETTLED,
        /** The follower has also acknowledged a combined heartbeat. */
        IDLE
    }

    private State state = State.ACTIVE;
    /** The last message, if it was a heartbeat that commits the follower's whole log; otherwise null. */
    private AppendEntriesRequest heartbeat;

    private Runnable held = NOTHING;

    /** Keeps {@code send} for later and returns true if the request is a heartbeat with no news for the follower. */
    synchronized boolean tryHold(AppendEntriesRequest request, Runnable send) {
        boolean holds = state == State.IDLE && held == NOTHING && request.equals(heartbeat);
        if (holds) {
            held = send;
        }
        return holds;
    }

    /** Records a request that is about to be sent, and returns the task that resumes the heartbeats. */
    synchronized Runnable onSend(AppendEntriesRequest request) {
        if (!request.equals(heartbeat)) {
            state = State.ACTIVE;
            boolean settles = !request.hasData()
                    && request.getEntriesCount() == 0
                    && request.getCommittedIndex() == request.getPrevLogIndex();
            heartbeat = settles ? request : null;
        }
        return release();
    }

    synchronized void onAcknowledged(AppendEntriesRequest request) {
        if (state == State.ACTIVE && request.equals(heartbeat)) {
            state = State.SETTLED;
        }
    }

    /** Returns the heartbeat that a combined heartbeat should repeat now. */
    public synchronized Optional<AppendEntriesRequest> heartbeatToRepeat() {
        return state == State.ACTIVE ? Optional.empty() : Optional.of(heartbeat);
    }

    /** Records that the follower has acknowledged a combined heartbeat that repeated the given one. */
    public synchronized void onRepeated(AppendEntriesRequest repeated) {
        if (state == State.SETTLED && repeated.equals(heartbeat)) {
            state = State.IDLE;
        }
    }

    public synchronized boolean holdsHeartbeat() {
        return held != NOTHING;
    }

    /** Ends the idle state, and returns the task that resumes the heartbeats. */
    public synchronized Runnable wake() {
        state = State.ACTIVE;
        heartbeat = null;
        return release();
    }

    /** Drops a heartbeat that JRaft has cancelled, because the replica no longer leads the follower in that term. */
    public synchronized void discard(AppendEntriesRequest cancelled) {
        if (cancelled.equals(heartbeat)) {
            wake();
        }
    }

    private Runnable release() {
        Runnable released = held;
        held = NOTHING;
        return released;
    }
}
