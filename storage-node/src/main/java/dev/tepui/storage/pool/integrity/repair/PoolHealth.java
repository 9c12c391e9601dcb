package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The health of the other members, and what follows from it for a damaged one. Pure. */
record PoolHealth(Member self, Map<Member, MemberHealth> others) {

    /** The members that have an intact replica of a group. Those without any damage come first. */
    List<Member> intact(int group) {
        return others.keySet().stream()
                .filter(member -> others.get(member).intact().contains(group))
                .sorted(Comparator.comparing(member -> others.get(member).isRepairing()))
                .toList();
    }

    /** The members that should lead instead. Two damaged members must not pass a group back and forth. */
    List<Member> betterLeaders(Replica.Status replica, boolean isDamaged) {
        return intact(replica.group()).stream()
                .filter(member -> replica.peers().contains(member.address()))
                .filter(member -> isDamaged || isUndamaged(others.get(member)))
                .toList();
    }

    private static boolean isUndamaged(MemberHealth health) {
        return !health.isRepairing() && health.intact().equals(health.running());
    }

    /** Whether another member of this cell is making progress with a repair of its own. */
    boolean hasRepairingNeighbour() {
        return others.keySet().stream()
                .anyMatch(member ->
                        member.cell() == self.cell() && others.get(member).isRepairing());
    }

    /**
     * Whether a group keeps its quorum without this replica. Damaged members take turns in the order of their hosts.
     */
    boolean canSpare(Replica.Status replica) {
        long staying = others.keySet().stream()
                .filter(member -> replica.peers().contains(member.address()))
                .filter(member -> others.get(member).running().contains(replica.group()))
                .filter(member ->
                        !others.get(member).isRepairing() || member.host().compareTo(self.host()) > 0)
                .count();
        return !replica.peers().contains(self.address())
                || staying > replica.peers().size() / 2;
    }
}
