package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Utils;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A leader lease, which lets a leader serve linearizable reads without contacting its followers. It relies on voters
 * not voting for another candidate for one election timeout after they heard from the leader ({@code VoteGuard}).
 * However, a candidate always votes for itself, and this leader and that candidate may form a majority. The lease
 * therefore holds only while all voters have confirmed this leader, because every other majority would then need a
 * voter that rejects it. Otherwise reads consult a quorum, as they also do if the machine may have been suspended
 * ({@link SuspendDetector}). Thread-safe and non-blocking.
 */
public final class LeaderLease {
    /** A result of {@link #confirmedByAll} is cached for the election timeout divided by this number. */
    private static final int CONFIRMATION_PART = 20;

    private final NodeImpl node;
    private final SuspendDetector suspendDetector;
    private final long useNanos;
    private final long leaseMillis;
    private volatile Confirmation confirmation;

    /** A cached result of {@link #confirmedByAll} and its expiry. */
    private record Confirmation(long term, boolean byAll, long untilNanos) {}

    public LeaderLease(NodeImpl node, SuspendDetector suspendDetector, int electionTimeoutMs) {
        this.node = node;
        this.suspendDetector = suspendDetector;
        this.leaseMillis = electionTimeoutMs * 9L / 10;
        this.useNanos = TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs) / CONFIRMATION_PART;
    }

    /** Returns whether this replica leads in the given term and no other replica can currently be the leader. */
    boolean holds(long term) {
        if (!suspendDetector.trustsLeases() || !leadsIn(term)) {
            return false;
        }
        long now = System.nanoTime();
        Confirmation last = confirmation;
        if (last == null || last.term() != term || now - last.untilNanos() >= 0) {
            last = new Confirmation(term, confirmedByAll(), now + useNanos);
            confirmation = last;
        }
        return last.byAll();
    }

    /**
     * JRaft's callbacks lag behind the events, so another replica may have led in the meantime, and then this one
     * again. The order of the checks matters: a leader has stored its term beforehand, and terms only increase.
     */
    boolean leadsIn(long term) {
        return node.isLeader(false) && GroupServices.of(node).term() == term;
    }

    /** Whether all voters have confirmed this leader just now. */
    boolean confirmedByAll() {
        Set<PeerId> peers = JRaftFields.configuration(node).listPeers();
        return !peers.isEmpty() && alivePeers().containsAll(peers);
    }

    /**
     * Returns this replica and the voters that have responded to a message sent within the last nine tenths of an
     * election timeout. Empty if this replica is no longer the leader.
     */
    public List<PeerId> alivePeers() {
        return node.isLeader(false)
                ? JRaftFields.configuration(node).listPeers().stream()
                        .filter(this::isWithinLease)
                        .toList()
                : List.of();
    }

    /** JRaft's own limit grows with a stretched election timeout, but the voters' promise does not. */
    private boolean isWithinLease(PeerId peer) {
        return peer.equals(node.getNodeId().getPeerId())
                || JRaftFields.hasAcknowledgedSince(node, peer, Utils.monotonicMs() - leaseMillis);
    }
}
