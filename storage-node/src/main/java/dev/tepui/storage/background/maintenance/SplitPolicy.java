package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.model.pool.CellShares;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import dev.tepui.storage.model.pool.RebalancePlanner;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides when and at which hash a group is split. Pure.
 *
 * <p>Writes to one group share their messages and fsyncs, so a pool has as few groups as its cells, load and size
 * allow.
 */
public final class SplitPolicy {
    /** More groups per cell would cost more than a better balance gains. */
    private static final int BALANCING_GROUPS_MAX = 3;

    /** A replica of this size is rebuilt in minutes. */
    private static final long SMALL_GROUP_BYTES = 10L << 30;

    private static final long LARGE_GROUP_BYTES = 40L << 30;

    /** A group that is busy for more than this fraction of the time is overloaded. */
    private static final double BUSY = 0.5;

    private SplitPolicy() {}

    /**
     * Returns the next split needed to spread the hashes evenly over the cells in use; empty if none is needed or
     * possible now.
     */
    public static Optional<PlannedSplit> forCells(Placement placement, GroupLoads loads) {
        if (!isQuiet(placement) || roomForGroups(placement) <= 0) {
            return Optional.empty();
        }
        // Moves come first, because a child then starts on the cell that must give it away.
        return CellShares.afterRebalancing(placement)
                .nextSplit()
                .filter(split -> RebalancePlanner.remainingMoves(placement, loads) == 0);
    }

    /** Estimates the number of splits that {@link #forCells} has yet to plan. It is 0 only if there are none. */
    public static int remainingForCells(Placement placement) {
        int room = roomForGroups(placement);
        return room <= 0
                ? 0
                : Math.min(room, CellShares.afterRebalancing(placement).unevenCells());
    }

    private static int roomForGroups(Placement placement) {
        return Math.min(placement.cells() * BALANCING_GROUPS_MAX, GroupLayout.GROUPS_MAX)
                - placement.layout().count();
    }

    /** On a large volume, a group may be larger, because the reserve holds more writes while the group is copied. */
    static long groupBytesMax(long reserveBytes) {
        return Math.clamp(reserveBytes / 2, SMALL_GROUP_BYTES, LARGE_GROUP_BYTES);
    }

    /** Returns the split of a group that would take too long to move or rebuild. */
    static Optional<PlannedSplit> forSize(Placement placement, int group, long bytes, long reserveBytes) {
        boolean splits = bytes > groupBytesMax(reserveBytes)
                && placement.layout().count() < GroupLayout.GROUPS_MAX
                && isQuiet(placement);
        return splits ? inTheMiddle(placement.layout(), group) : Optional.empty();
    }

    /**
     * Returns the split of an overloaded group, at the hash that halves its writes. Empty if the group is not
     * overloaded, if most writes go to one partition key, which cannot be split, or if its members have no CPU for
     * another group.
     *
     * @param cpus the number of CPUs of a member
     */
    static Optional<PlannedSplit> forLoad(Placement placement, int group, GroupLoad load, int cpus) {
        if (load.busy() < BUSY || groupsOnSameCell(placement, group) >= cpus || !isQuiet(placement)) {
            return Optional.empty();
        }
        int[] hashes = load.hashes().stream().mapToInt(hash -> hash).sorted().toArray();
        if (hashes.length == 0) {
            return Optional.empty();
        }
        int median = hashes[hashes.length / 2];
        if (2 * IntStream.of(hashes).filter(hash -> hash == median).count() > hashes.length) {
            return Optional.empty();
        }
        // Put the median hash on the side that makes the halves more even.
        return IntStream.of(median, median + 1)
                .filter(hash -> isInside(placement.layout(), group, hash))
                .boxed()
                .max(Comparator.comparingLong(hash -> smallerHalf(hashes, hash)))
                .map(hash -> new PlannedSplit(group, hash));
    }

    /** Returns the split into two equal hash ranges; empty if the group has only one hash. */
    public static Optional<PlannedSplit> inTheMiddle(GroupLayout layout, int group) {
        int width = layout.width(group);
        return width < 2
                ? Optional.empty()
                : Optional.of(new PlannedSplit(group, layout.firstHash(group) + (width + 1) / 2));
    }

    private static boolean isQuiet(Placement placement) {
        return placement.version() > 0 && placement.planned() == null && !placement.hasMoves();
    }

    /** Returns the number of groups on a group's cell, including itself. */
    private static long groupsOnSameCell(Placement placement, int group) {
        int cell = placement.place(group).cell();
        return placement.places().stream().filter(place -> place.cell() == cell).count();
    }

    private static boolean isInside(GroupLayout layout, int group, int hash) {
        return hash > layout.firstHash(group) && hash <= layout.lastHash(group);
    }

    private static long smallerHalf(int[] hashes, int firstHash) {
        long lower = IntStream.of(hashes).filter(hash -> hash < firstHash).count();
        return Math.min(lower, hashes.length - lower);
    }
}
