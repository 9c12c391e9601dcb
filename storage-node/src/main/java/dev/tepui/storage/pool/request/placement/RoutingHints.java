package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The router's cache of each group's last known leader, its members from nearest to farthest, and its last known
 * applied index. These are only hints: a node that is asked wrongly responds accordingly. Thread-safe.
 */
final class RoutingHints {
    private final Supplier<Placement> placement;
    private final Member self;
    private final AtomicReferenceArray<String> leaders;
    private final AtomicLongArray indexes;

    /** For each group for which a read has timed out waiting for a leader, its known index at that time. */
    private final Map<Integer, Long> leaderless = new ConcurrentHashMap<>();

    /** Rebuilt when the placement changes. */
    private volatile RoutingTable known;

    /**
     * The routing data derived from one placement.
     *
     * @param othersOf by group, the addresses of the other members that may hold it, nearest first
     */
    private record RoutingTable(Placement placement, Map<Integer, List<String>> othersOf, Set<String> addresses) {}

    RoutingHints(Supplier<Placement> placement, Member self) {
        this.placement = placement;
        this.self = self;
        known = known(placement.get());
        leaders = new AtomicReferenceArray<>(GroupLayout.GROUPS_MAX + 1);
        indexes = new AtomicLongArray(GroupLayout.GROUPS_MAX + 1);
    }

    private RoutingTable known(Placement placed) {
        Map<Integer, List<String>> othersOf = new HashMap<>();
        // The child of a planned split receives requests before this node learns of the split.
        int last = Math.max(placed.plannedChild(), placed.places().size() - 1);
        for (int group = Replica.CATALOGUE; group <= last; group++) {
            List<Member> others = new ArrayList<>(placed.holders(group));
            others.remove(self);
            // A stable sort: the same zone first, the rest in the zones' order.
            others.sort(Comparator.comparing(m -> !m.zone().equals(self.zone())));
            othersOf.put(group, others.stream().map(Member::address).toList());
        }
        Set<String> addresses =
                placed.allMembers().stream().map(Member::address).collect(Collectors.toSet());
        return new RoutingTable(placed, othersOf, addresses);
    }

    private RoutingTable known() {
        RoutingTable last = known;
        Placement placed = placement.get();
        if (last.placement() != placed) {
            last = known(placed);
            known = last;
            forgetFormerHolders(last);
        }
        return last;
    }

    /**
     * No former holder leads a group that has moved. Former holders may each remember another one as leader, and would
     * redirect requests between them forever if nothing else refreshes the hint.
     */
    private void forgetFormerHolders(RoutingTable now) {
        now.othersOf().forEach((group, others) -> {
            String leader = leaders.get(group + 1);
            if (leader != null && !others.contains(leader)) {
                forgetLeader(group, leader);
            }
        });
    }

    /**
     * Returns the node to try as leader, avoiding {@code lastAsked} if possible; null if no other member holds the
     * group.
     */
    String leader(int group, int attempt, String lastAsked) {
        List<String> others = nearest(group);
        String leader = leaders.get(group + 1);
        if (leader != null && !leader.equals(lastAsked)) {
            return leader;
        }
        if (others.isEmpty()) {
            return null;
        }
        String next = others.get(Math.floorMod(attempt, others.size()));
        return next.equals(lastAsked) ? others.get(Math.floorMod(attempt + 1, others.size())) : next;
    }

    /** Returns the other members that may hold a group, nearest first; empty for a group unknown to this node. */
    List<String> nearest(int group) {
        return known().othersOf().getOrDefault(group, List.of());
    }

    /** The last known leader; null when none is known. */
    String leader(int group) {
        boolean exists = known().othersOf().containsKey(group);
        return exists ? leaders.get(group + 1) : null;
    }

    /** Stores a leader hint. Ignores a hint that names a non-member or this node, which knows its own role better. */
    boolean learnLeader(int group, String address) {
        if (address == null
                || address.equals(self.address())
                || !known().addresses().contains(address)) {
            return false;
        }
        leaders.set(group + 1, address);
        return true;
    }

    /** Called when {@code address} turned out not to be the leader or did not respond. */
    void forgetLeader(int group, String address) {
        leaders.compareAndSet(group + 1, address, null);
    }

    long index(int group) {
        return indexes.get(group + 1);
    }

    void learnIndex(int group, long index) {
        indexes.accumulateAndGet(group + 1, index, Math::max);
    }

    void learnLeaderless(int group) {
        leaderless.put(group, index(group));
    }

    void forgetLeaderless(int group) {
        leaderless.remove(group);
    }

    /** A group whose log has grown has had a leader in the meantime. */
    boolean isLeaderless(int group) {
        Long since = leaderless.get(group);
        return since != null && since == index(group);
    }
}
