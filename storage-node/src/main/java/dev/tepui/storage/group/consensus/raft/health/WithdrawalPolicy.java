package dev.tepui.storage.group.consensus.raft.health;

import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.raft.transport.Participation;
import java.util.List;

/**
 * Decides when one replica leaves its group to the other voters: while they have quorum without it, on much better
 * disks. Pure; not thread-safe.
 */
final class WithdrawalPolicy {
    /** Reachable voters may be unable to elect a leader, and a slow leader is better than none. Ten seconds. */
    static final int LEADERLESS_POLLS = 40;

    /** How long a slow replica may lead after that. One minute. */
    static final int RETRY_POLLS = 240;

    private Participation participation = Participation.FULL;
    private int leaderlessPolls;
    private int pollsUntilRetry;

    /**
     * Records a poll, and returns the replica's participation.
     *
     * @param others the disks of the other voters that are reachable
     * @param voters the number of all voters
     */
    Participation poll(DiskHealth own, List<DiskHealth> others, int voters, boolean hasLeader) {
        leaderlessPolls = participation == Participation.FOLLOWER && !hasLeader ? leaderlessPolls + 1 : 0;
        pollsUntilRetry = leaderlessPolls >= LEADERLESS_POLLS ? RETRY_POLLS : Math.max(0, pollsUntilRetry - 1);
        boolean isWithdrawn = participation != Participation.FULL;
        long better = others.stream()
                .filter(other -> own.isMuchWorseThan(other) || isWithdrawn && other.isHealthy())
                .count();
        if (own.isHealthy() || better <= voters / 2) {
            participation = Participation.FULL;
        } else if (own.isStalled()) {
            participation = Participation.NONE;
        } else {
            participation = pollsUntilRetry > 0 ? Participation.FULL : Participation.FOLLOWER;
        }
        return participation;
    }
}
