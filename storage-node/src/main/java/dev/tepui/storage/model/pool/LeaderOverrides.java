package dev.tepui.storage.model.pool;

import dev.tepui.storage.model.pool.MemberList.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Exceptions to {@link PreferredLeaders} that balance leader load within a cell. A group is led by another member when
 * its preferred leader would lead several busy groups, such as both halves of a split group. Immutable, pure.
 *
 * @param shifts the overrides by group; one is ignored unless its group is settled in that cell
 */
public record LeaderOverrides(SortedMap<Integer, Shift> shifts) {
    /** No overrides: every group has its preferred leader. */
    public static final LeaderOverrides NONE = new LeaderOverrides(new TreeMap<>());

    /**
     * The leaders of a cell are spread above this load. It is a mean over the members, and the leader may have all of
     * it.
     */
    private static final double BUSY = 0.3;

    /** The serial stages of a leader's writes saturate at about this many CPUs, so more do not raise that threshold. */
    private static final double CPUS_MAX = 4;

    /** The receiving member must stay clearly less loaded, including that group, because loads are never exact. */
    private static final double IMPROVEMENT_FACTOR = 0.85;

    /** Transferring a group with less load than this relieves no member. */
    private static final double NEGLIGIBLE_LOAD = 0.001;

    /**
     * The location of a group's leader.
     *
     * @param cell the group's cell
     * @param zone the index of the zone
     */
    public record Shift(int cell, int zone) {}

    /** Copies the map. */
    public LeaderOverrides {
        shifts = new TreeMap<>(shifts);
    }

    /** The member that should lead a group. */
    public Member leader(Placement placement, int group) {
        Shift shift = shifts.get(group);
        return isInForce(placement, group, shift)
                ? placement.voters(group).get(shift.zone())
                : PreferredLeaders.of(placement, group);
    }

    private static boolean isInForce(Placement placement, int group, Shift shift) {
        return shift != null
                && group >= 0
                && group < placement.places().size()
                && !placement.isMoving(group)
                && placement.place(group).cell() == shift.cell()
                && shift.zone() < placement.voters(group).size();
    }

    /** Returns the groups whose override differs from that in {@code others}. */
    public Set<Integer> changedSince(LeaderOverrides others) {
        Set<Integer> groups = new TreeSet<>(shifts.keySet());
        groups.addAll(others.shifts.keySet());
        groups.removeIf(group -> Objects.equals(shifts.get(group), others.shifts.get(group)));
        return groups;
    }

    /**
     * Returns the next overrides. It spreads the leaders of each busy cell, and removes the overrides that are ignored
     * or whose cell is lightly loaded. Nothing changes while groups move.
     *
     * @param cpus the CPUs of a member, of which the loads are shares
     */
    public LeaderOverrides next(Placement placement, GroupLoads loads, double cpus) {
        double busy = BUSY * Math.min(1, CPUS_MAX / cpus);
        if (placement.planned() != null || placement.hasMoves()) {
            return this;
        }
        double[] carried = new double[placement.cells()];
        IntStream.range(0, placement.places().size())
                .filter(group -> placement.place(group).cell() < carried.length)
                .forEach(group -> carried[placement.place(group).cell()] += loads.of(group));
        SortedMap<Integer, Shift> kept = new TreeMap<>(shifts);
        kept.entrySet()
                .removeIf(entry -> !isInForce(placement, entry.getKey(), entry.getValue())
                        || entry.getValue().cell() >= carried.length
                        || carried[entry.getValue().cell()] < busy / 2);

        for (int cell = 0; cell < carried.length; cell++) {
            while (carried[cell] > busy) {
                var shift = new LeaderOverrides(kept).nextOverride(placement, loads, cell);
                if (shift.isEmpty()) {
                    break;
                }
                kept.put(shift.get().getKey(), shift.get().getValue());
            }
        }
        return new LeaderOverrides(kept);
    }

    /** Picks the group whose transfer minimizes the load of the busier of the two members. */
    private Optional<Map.Entry<Integer, Shift>> nextOverride(Placement placement, GroupLoads loads, int cell) {
        List<Integer> groups = IntStream.range(0, placement.places().size())
                .filter(group -> placement.place(group).cell() == cell)
                .boxed()
                .toList();
        List<Member> members = placement.members().cell(cell);
        double[] led = new double[members.size()];
        groups.forEach(group -> led[members.indexOf(leader(placement, group))] += loads.of(group));
        Comparator<Integer> byLoad = Comparator.comparingDouble(zone -> led[zone]);
        int busiest = IntStream.range(0, led.length).boxed().max(byLoad).orElseThrow();
        int idlest = IntStream.range(0, led.length).boxed().min(byLoad).orElseThrow();

        return groups.stream()
                .filter(group -> loads.of(group) >= NEGLIGIBLE_LOAD
                        && leader(placement, group).equals(members.get(busiest)))
                .filter(group -> led[idlest] + loads.of(group) <= IMPROVEMENT_FACTOR * led[busiest])
                .min(Comparator.comparingDouble(
                        group -> Math.max(led[busiest] - loads.of(group), led[idlest] + loads.of(group))))
                .map(group -> Map.entry(group, new Shift(cell, idlest)));
    }
}
