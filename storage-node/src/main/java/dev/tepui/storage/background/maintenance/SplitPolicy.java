package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides when and at which hash a group is split. Pure.
 *
 * <p>Writes to one group share their messages and fsyncs, so a pool has as few groups as its cells, load and size
 * allow.
 */
public final class SplitPolicy {
    /** The largest share of the hashes that a cell may own, relative to the average. */
    private static final double IMBALANCE_MAX = 1.25;

    /** More groups per cell would cost more than a better balance gains. */
    private static final int BALANCING_GROUPS_MAX = 3;

    /** A replica of this size is rebuilt in minutes. */
    static final long GROUP_BYTES_MAX = 10L << 30;

    /** A group that is busy for more than this fraction of the time is overloaded. */
    private static final double BUSY = 0.5;

    private SplitPolicy() {}

    /**
     * Returns the next split needed to spread the hashes evenly over the cells in use; empty if none is needed or
     * possible now.
     */
    static Optional<PlannedSplit> forCells(Placement placement) {
        GroupLayout layout = placement.layout();
        if (!isQuiet(placement) || remainingForCells(placement) == 0) {
            return Optional.empty();
        }
        // Among equally wide groups, prefer the one on the emptiest cell, so that less data has to move.
        return IntStream.range(0, layout.count())
                .boxed()
                .max(Comparator.<Integer>comparingInt(group -> width(layout, group))
                        .thenComparingLong(group -> -groupsOnSameCell(placement, group)))
                .flatMap(group -> inTheMiddle(layout, group));
    }

    /** Returns the number of splits, of the widest group each, after which the hashes spread evenly over the cells. */
    public static int remainingForCells(Placement placement) {
        GroupLayout layout = placement.layout();
        int most = Math.min(placement.cells() * BALANCING_GROUPS_MAX, GroupLayout.GROUPS_MAX);
        List<Integer> widths = IntStream.range(0, layout.count())
                .mapToObj(group -> width(layout, group))
                .collect(Collectors.toCollection(ArrayList::new));
        while (widths.size() < most && !spreadsEvenly(widths, placement.cells())) {
            Integer widest = Collections.max(widths);
            widths.remove(widest);
            widths.addAll(List.of(widest / 2, widest - widest / 2));
        }
        return widths.size() - layout.count();
    }

    /** Cells get equally many groups regardless of their widths, so the widest groups may end up together. */
    private static boolean spreadsEvenly(List<Integer> widths, int cells) {
        int fullest = widths.stream()
                .mapToInt(width -> width)
                .sorted()
                .skip(widths.size() - Math.ceilDiv(widths.size(), cells))
                .sum();
        return widths.size() >= cells && (double) fullest * cells <= IMBALANCE_MAX * GroupLayout.HASHES;
    }

    /** Returns the split of a group that would take too long to move or rebuild. */
    static Optional<PlannedSplit> forSize(Placement placement, int group, long bytes) {
        boolean splits =
                bytes > GROUP_BYTES_MAX && placement.layout().count() < GroupLayout.GROUPS_MAX && isQuiet(placement);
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
        int width = width(layout, group);
        return width < 2
                ? Optional.empty()
                : Optional.of(new PlannedSplit(group, layout.firstHash(group) + (width + 1) / 2));
    }

    private static boolean isQuiet(Placement placement) {
        return placement.version() > 0
                && placement.planned() == null
                && placement.groupsMoving().isEmpty();
    }

    /** Returns the number of groups on a group's cell, including itself. */
    private static long groupsOnSameCell(Placement placement, int group) {
        int cell = placement.place(group).cell();
        return placement.places().stream().filter(place -> place.cell() == cell).count();
    }

    private static int width(GroupLayout layout, int group) {
        return layout.lastHash(group) - layout.firstHash(group) + 1;
    }

    private static boolean isInside(GroupLayout layout, int group, int hash) {
        return hash > layout.firstHash(group) && hash <= layout.lastHash(group);
    }

    private static long smallerHalf(int[] hashes, int firstHash) {
        long lower = IntStream.of(hashes).filter(hash -> hash < firstHash).count();
        return Math.min(lower, hashes.length - lower);
    }
}
