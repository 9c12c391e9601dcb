package dev.tepui.storage.model.pool;

import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The next Raft membership change that a group's leader makes to reach the voters of the placement. It proceeds zone by
 * zone, first adding the new member and then removing the old one. Pure.
 *
 * <p>The leader's own zone is last, and the leader transfers leadership before the new member there is added. With four
 * voters, a new leader needs three votes, and the two voters besides it and the old leader deny their votes for an
 * election timeout, because the leader's lease reads depend on that ({@code raft.transport.VoteGuard}). A transfer
 * among four took 1.0 to 1.8 s (measured), during which the group is unavailable. With three voters, the new leader
 * needs only the old leader's vote.
 *
 * <p>Members change one at a time rather than a whole cell at once. During a configuration change, JRaft confirms
 * quorum reads with a majority of the new configuration alone. If the configurations differ by one member, any two
 * majorities overlap; with more, two leaders could each have one. Between the two steps a zone has two of four votes,
 * so losing that zone just then would stop the group until the zone recovers. The steps therefore follow each other
 * immediately.
 */
public sealed interface MemberChange {
    /** Adds a voter. It receives a Raft snapshot before it counts towards quorum. */
    record Add(Member member) implements MemberChange {}

    /** Removes a voter. */
    record Remove(String address) implements MemberChange {}

    /**
     * The leader itself must be removed, so it first transfers leadership to the first of these members that can lead.
     */
    record TransferLeadership(List<Member> to) implements MemberChange {}

    /** The voters already match the placement. */
    record Done() implements MemberChange {}

    /** A voter must be removed later, but is still needed. */
    record Wait() implements MemberChange {}

    /**
     * Returns the next step.
     *
     * @param voters the addresses of the current voters
     * @param reachable the voters that have responded recently, including the leader
     * @param leader the address of the calling leader
     */
    static MemberChange next(
            Placement placement, int group, Collection<String> voters, Set<String> reachable, String leader) {
        List<Member> wanted = placement.voters(group);
        Set<String> surplus = surplus(placement, group, voters);
        Optional<String> leaderZone = zone(placement, leader);
        Optional<Member> missing = missing(placement, wanted, voters, leaderZone);
        if (group == Placement.CATALOGUE && placement.keepsFormerMembers()) {
            return missing.<MemberChange>map(Add::new).orElseGet(Wait::new);
        }
        boolean hasSuccessor = surplus.size() < voters.size();
        if (missing.isPresent() && (voters.size() <= wanted.size() || !hasSuccessor && placement.change() != null)) {
            boolean isLeaderNext = surplus.contains(leader)
                    && voters.size() == wanted.size()
                    && (surplus.size() == 1
                            || leaderZone.equals(Optional.of(missing.get().zone())));
            return isLeaderNext && hasSuccessor
                    ? transferLeadership(placement, group, voters, wanted)
                    : new Add(missing.get());
        }
        if (surplus.isEmpty()) {
            return new Done();
        }
        Optional<String> other = surplus.stream()
                .filter(address -> !address.equals(leader))
                .min(Comparator.<String, Boolean>comparing(address -> isNeeded(placement, address, voters))
                        .thenComparing(reachable::contains));
        if (other.isPresent() && !(surplus.contains(leader) && isNeeded(placement, other.get(), voters))) {
            int remaining = reachable.size() - (reachable.contains(other.get()) ? 1 : 0);
            return 2 * remaining > voters.size() - 1 ? new Remove(other.get()) : new Wait();
        }
        return transferLeadership(placement, group, voters, wanted);
    }

    /** Returns the addresses of the current voters that the placement does not assign to the group. */
    static Set<String> surplus(Placement placement, int group, Collection<String> voters) {
        Set<String> surplus = new HashSet<>(voters);
        placement.voters(group).forEach(member -> surplus.remove(member.address()));
        return surplus;
    }

    private static MemberChange transferLeadership(
            Placement placement, int group, Collection<String> voters, List<Member> wanted) {
        Member preferred = PreferredLeaders.of(placement, group);
        return new TransferLeadership(wanted.stream()
                .filter(member -> voters.contains(member.address()))
                .sorted(Comparator.comparing(member -> !member.equals(preferred)))
                .toList());
    }

    /** Returns the next member to add. A zone without any voter is first, and the leader's zone is last. */
    private static Optional<Member> missing(
            Placement placement, List<Member> wanted, Collection<String> voters, Optional<String> leaderZone) {
        return wanted.stream()
                .filter(member -> !voters.contains(member.address()))
                .min(Comparator.<Member, Boolean>comparing(member -> isPresent(placement, member.zone(), voters))
                        .thenComparing(member -> leaderZone.equals(Optional.of(member.zone()))));
    }

    private static boolean isPresent(Placement placement, String zone, Collection<String> voters) {
        return placement.allMembers().stream()
                .anyMatch(member -> member.zone().equals(zone) && voters.contains(member.address()));
    }

    /** Whether a surplus voter is the only voter in a zone that stays. */
    private static boolean isNeeded(Placement placement, String address, Collection<String> voters) {
        Set<String> others = new HashSet<>(voters);
        others.remove(address);
        return zone(placement, address)
                .filter(zone -> placement.members().zones().contains(zone) && !isPresent(placement, zone, others))
                .isPresent();
    }

    private static Optional<String> zone(Placement placement, String address) {
        return placement.allMembers().stream()
                .filter(member -> member.address().equals(address))
                .map(Member::zone)
                .findFirst();
    }
}
