package dev.tepui.storage.group.consensus.raft.transport;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Prevents this node's replicas from voting while a leader lease may depend on them. A leader serves reads locally as
 * long as every other voter has confirmed it within nine tenths of an election timeout (see
 * {@code RaftReplica#readBarrier}). So a voter must not vote for another candidate for a whole election timeout after
 * it heard from a leader. JRaft enforces this only for pre-votes, and a vote request can arrive much later than its
 * pre-vote.
 *
 * <p>A process that has just started does not know its last leader contact, so it waits for the same time. A replica
 * that has led the group since its last contact does not wait, because its election proves that all earlier leases have
 * ended. It can therefore transfer its leadership at once. Thread-safe.
 */
public final class VoteGuard {
    private final long rejectNanos;
    private final LongSupplier nanoTime;
    private final Contact start;
    private final Map<String, Contact> contacts = new ConcurrentHashMap<>();

    /** The time of the last message from a leader, and the highest term of all such messages. */
    private record Contact(long nanos, long term) {
        Contact latest(Contact other) {
            return new Contact(other.nanos - nanos > 0 ? other.nanos : nanos, Math.max(term, other.term));
        }
    }

    public VoteGuard(int electionTimeoutMs, LongSupplier nanoTime) {
        this.rejectNanos = TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs);
        this.nanoTime = nanoTime;
        this.start = new Contact(nanoTime.getAsLong(), 0);
    }

    /** Records that a leader's message is about to be handled and possibly acknowledged. */
    public void onLeader(String group, long term) {
        contacts.merge(group, new Contact(nanoTime.getAsLong(), term), Contact::latest);
    }

    /**
     * Returns whether no leader lease of the group can currently depend on this node.
     *
     * @param ledTerm the last term in which the running replica has led the group; 0 if it never has
     */
    boolean mayVote(String group, long ledTerm) {
        Contact last = contacts.getOrDefault(group, start);
        return ledTerm > last.term() || nanoTime.getAsLong() - last.nanos() >= rejectNanos;
    }
}
