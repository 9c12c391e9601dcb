package dev.tepui.storage.model.pool;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;

/**
 * The recent peak load of each group, as a share of the CPU of a member of its cell. It is the input of
 * {@link RebalancePlanner}. A load rises immediately and decays with a half-life of one day, so that placement suits
 * peak hours and does not follow the nightly lull. Immutable, pure.
 *
 * @param shares the load by group, 0 to 1; missing groups have no load
 * @param fullCells the cells that must not receive a group merely for being less loaded, because of their disk usage or
 *     an unresponsive member
 */
public record GroupLoads(List<Double> shares, Set<Integer> fullCells) {
    /** No load information, so only the number of groups counts. */
    public static final GroupLoads NONE = new GroupLoads(List.of(), Set.of());

    private static final double HALF_LIFE_MILLIS = 24 * 3_600_000.0;

    /** Makes defensive copies. */
    public GroupLoads {
        shares = List.copyOf(shares);
        fullCells = Set.copyOf(fullCells);
    }

    /** The load of a group. */
    public double of(int group) {
        return group < shares.size() ? shares.get(group) : 0;
    }

    /**
     * Returns the loads after an interval. A group that was split meanwhile keeps half of its load. The new group gets
     * the other half, or less if it has fewer hashes, because an estimate that is too high would last for days.
     *
     * @param layout the current group layout
     * @param carried the load that each group sustained throughout the interval
     */
    public GroupLoads after(long passedMillis, GroupLayout layout, IntToDoubleFunction carried) {
        double rest = Math.pow(0.5, passedMillis / HALF_LIFE_MILLIS);
        List<Double> then = new ArrayList<>(shares);
        for (int group = then.size(); group < layout.count(); group++) {
            Optional<Integer> parent = layout.origin(group).map(GroupLayout.Split::parent);
            double half = parent.map(then::get).orElse(0.0) / 2;
            parent.ifPresent(split -> then.set(split, half));
            double width = layout.width(group);
            then.add(half
                    * Math.min(1, 2 * width / (width + parent.map(layout::width).orElse(0))));
        }
        for (int group = 0; group < then.size(); group++) {
            then.set(group, Math.max(then.get(group) * rest, carried.applyAsDouble(group)));
        }
        return new GroupLoads(then, fullCells);
    }

    /** Returns these loads with other full cells. */
    public GroupLoads withFullCells(Set<Integer> cells) {
        return new GroupLoads(shares, cells);
    }
}
