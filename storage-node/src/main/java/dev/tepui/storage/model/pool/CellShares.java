package dev.tepui.storage.model.pool;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/** How many hashes each cell in use owns. Immutable, pure. */
public final class CellShares {
    /** Differences of up to this many hashes come from rounding, and justify neither a move nor a split. */
    static final int ROUNDING = 8;

    /** A cell may own this much of the average. A better balance would not be worth its groups. */
    private static final double SHARE_MAX = 1.25;

    private static final double SHARE_MIN = 0.5;

    private final GroupLayout layout;
    private final int[] cellOfGroup;
    private final int[] hashes;
    private final int average;

    CellShares(GroupLayout layout, int[] cellOfGroup, int cells) {
        this.layout = layout;
        this.cellOfGroup = cellOfGroup.clone();
        average = GroupLayout.HASHES / cells;
        hashes = new int[cells];
        for (int group = 0; group < cellOfGroup.length; group++) {
            if (cellOfGroup[group] < cells) {
                hashes[cellOfGroup[group]] += layout.width(group);
            }
        }
    }

    /** Returns the shares after all moves that the {@link RebalancePlanner} makes regardless of load. */
    public static CellShares afterRebalancing(Placement placement) {
        return new CellShares(placement.layout(), RebalancePlanner.finalCells(placement), placement.cells());
    }

    int of(int cell) {
        return hashes[cell];
    }

    /** Counts the cells that own too much and those that own too little, and returns the greater number. */
    public int unevenCells() {
        return (int) Math.max(
                IntStream.of(hashes)
                        .filter(owned -> owned > SHARE_MAX * average + ROUNDING)
                        .count(),
                IntStream.of(hashes)
                        .filter(owned -> owned < SHARE_MIN * average - ROUNDING)
                        .count());
    }

    /**
     * Returns the split whose child is what the fullest cell should give to the emptiest; empty if the shares are even.
     */
    public Optional<Placement.PlannedSplit> nextSplit() {
        if (unevenCells() == 0) {
            return Optional.empty();
        }
        int most = IntStream.of(hashes).max().orElseThrow();
        int surplus =
                Math.min(most - average, average - IntStream.of(hashes).min().orElseThrow());
        return IntStream.range(0, cellOfGroup.length)
                .filter(group -> hashes[cellOfGroup[group]] == most && layout.width(group) > 1)
                .boxed()
                .max(Comparator.comparingInt(layout::width))
                .map(group -> new Placement.PlannedSplit(
                        group, layout.lastHash(group) + 1 - Math.clamp(surplus, 1, layout.width(group) / 2)));
    }
}
