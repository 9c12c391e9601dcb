package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Asks to be added again to each group in which this node's replica has long had no leader. A removal that this node
 * has requested during a rejoin may arrive late, after it has been added. The replica still has its log and its
 * identity, so adding it is safe, and changes nothing if it is a voter. Runs on the membership's blocking thread.
 */
final class VoterRepair {
    /** Much longer than an election. */
    private static final Duration LEADERLESS = Duration.ofSeconds(10);

    private final Supplier<Placement> placement;
    private final Member self;
    private final NodeDirectory directory;
    private final Consensus consensus;
    private final Scheduler scheduler;
    private final MembershipClient calls;

    /** For each group without a leader, the time of the next request. */
    private final Map<Integer, Long> dueMillis = new HashMap<>();

    VoterRepair(
            Supplier<Placement> placement,
            Member self,
            NodeDirectory directory,
            Consensus consensus,
            Scheduler scheduler,
            MembershipClient calls) {
        this.placement = placement;
        this.self = self;
        this.directory = directory;
        this.consensus = consensus;
        this.scheduler = scheduler;
        this.calls = calls;
    }

    void poll() {
        List<Integer> leaderless = consensus.replicas().stream()
                .filter(replica -> replica.leader().isEmpty())
                .map(Replica::group)
                .filter(this::shouldVote)
                .toList();
        dueMillis.keySet().retainAll(leaderless);
        long now = scheduler.nowMillis();
        for (int group : leaderless) {
            if (dueMillis.computeIfAbsent(group, first -> now + LEADERLESS.toMillis()) <= now) {
                dueMillis.remove(group);
                // The request is repeated for as long as there is no leader, so its outcome does not matter.
                calls.otherHolders(group).forEach(holder -> calls.change(holder, MessageKind.ADD, group, LEADERLESS));
            }
        }
    }

    private boolean shouldVote(int group) {
        Placement placement = this.placement.get();
        return directory.node().joined().contains(group)
                && placement.knows(group)
                && placement.isSettledOn(self, group);
    }
}
