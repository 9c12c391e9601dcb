package dev.tepui.storage.model.pool;

import dev.tepui.storage.model.pool.Placement.Place;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Plans the next group move of a rebalancing; an instance is one move. The goal is that all cells in use hold equally
 * many groups (within one) and the other cells none, unless a cell has much more load than the others. Pure: the same
 * placement and loads give the same result, and following the plan ends after the fewest possible moves.
 *
 * @param group the group to move
 * @param to the destination cell
 */
public record RebalancePlanner(int group, int to) {
    /** A cell with more load than this sheds groups. A pool scales out when its members have clearly more. */
    private static final double BUSY = 0.5;

    /** A cell with less load than this accepts groups to even out the group counts. */
    private static final double CALM = 0.4;

    /**
     * A group leaves a busy cell only for a cell that has clearly less load even with that group, because load
     * measurements are inexact.
     */
    private static final double MAX_DESTINATION_LOAD_RATIO = 0.85;

    /** Moving a group with less load than this brings no relief. */
    private static final double NEGLIGIBLE_LOAD = 0.02;

    /** Returns the next move, ignoring load. */
    static Optional<RebalancePlanner> next(Placement placement) {
        return new Cells(placement, GroupLoads.NONE).next();
    }

    /**
     * Returns the next move, keeping at most {@code atOnce} moves in progress; empty if every group is in its place or
     * moving there.
     *
     * <ol>
     *   <li>A group moving to a cell that is being drained is sent back, if its source cell is in use.
     *   <li>A group on a cell that is being drained moves to the cell with the fewest groups.
     *   <li>Otherwise a group moves from the fullest cell to the emptiest, if their counts differ by more than one. If
     *       they differ by one, a group moves only to even out the {@link CellShares}.
     *   <li>When no move is pending or in progress, a busy cell moves a group to the least loaded cell. A hot group
     *       therefore ends up alone on its cell.
     * </ol>
     *
     * <p>For rules 2 and 3, cells that would exceed the calm threshold with the group rank last, least loaded first.
     * Rule 3 makes none of them busier than the fullest cell, so rules 3 and 4 never undo each other's moves.
     *
     * <p>A group that is sent back is already moving and must not wait for its own arrival, which may never happen if
     * members of its destination cell are lost.
     */
    public static Optional<RebalancePlanner> next(Placement placement, GroupLoads loads, int atOnce) {
        if (placement.change() != null) {
            return Optional.empty();
        }
        int moving = placement.groupsMoving().size();
        Cells cells = new Cells(placement, loads);
        Optional<RebalancePlanner> next = cells.next();
        return next.isEmpty() && moving == 0 && placement.planned() == null
                ? cells.relieve()
                : next.filter(move -> placement.isMoving(move.group())
                        || moving < atOnce && !hasMovingRelative(placement, move.group()));
    }

    /**
     * A member acquires a group and its descendant sequentially, and each leader adds the members in an order of its
     * own. If both groups moved at once, two members could wait for each other's leader for ever.
     */
    private static boolean hasMovingRelative(Placement placement, int group) {
        GroupLayout layout = placement.layout();
        return placement.groupsMoving().stream()
                .anyMatch(other -> layout.ancestry(group).contains(other)
                        || layout.ancestry(other).contains(group));
    }

    /**
     * Returns the number of groups that are moving, or will move soon because cells are added or removed. Groups that
     * leave a busy cell count only once they are moving.
     */
    public static int remainingMoves(Placement placement, GroupLoads loads) {
        Cells cells = new Cells(placement, loads);
        int left = placement.groupsMoving().size();
        Optional<RebalancePlanner> next = cells.next();
        while (next.isPresent() || cells.arriveAll()) {
            left += next.isPresent() && !cells.isMoving(next.get().group()) ? 1 : 0;
            next.ifPresent(cells::move);
            next = cells.next();
        }
        return left;
    }

    /** Returns the cell of each group after all moves that even out the group counts have completed. */
    static int[] finalCells(Placement placement) {
        Cells cells = new Cells(placement, GroupLoads.NONE);
        Optional<RebalancePlanner> next = cells.next();
        while (next.isPresent() || cells.arriveAll()) {
            next.ifPresent(cells::move);
            next = cells.next();
        }
        return cells.of;
    }

    /**
     * The cell of each group and the totals of each cell: all that the next move depends on, for a pool of any size.
     */
    private static final class Cells {
        private final int used;
        private final int[] of;
        private final int[] from;
        private final int[] counts;

        /** The load of each cell. */
        private final double[] cellLoads;

        private final GroupLoads loads;
        private final GroupLayout layout;

        Cells(Placement placement, GroupLoads loads) {
            this.loads = loads;
            layout = placement.layout();
            used = placement.cells();
            of = placement.places().stream().mapToInt(Place::cell).toArray();
            from = placement.places().stream().mapToInt(Place::from).toArray();
            counts = new int[placement.members().cells()];
            cellLoads = new double[counts.length];
            for (int group = 0; group < of.length; group++) {
                counts[of[group]]++;
                cellLoads[of[group]] += loads.of(group);
            }
        }

        Optional<RebalancePlanner> next() {
            return IntStream.range(used, counts.length).allMatch(cell -> counts[cell] == 0) ? level() : leave();
        }

        private Optional<RebalancePlanner> leave() {
            int last = -1;
            for (int group = 0; group < of.length; group++) {
                if (of[group] >= used) {
                    if (isMoving(group) && from[group] < used) {
                        return Optional.of(new RebalancePlanner(group, from[group]));
                    }
                    last = isMoving(group) ? last : group;
                }
            }
            return last >= 0 ? Optional.of(new RebalancePlanner(last, bestDestination(loads.of(last)))) : level();
        }

        private Optional<RebalancePlanner> level() {
            int fullest = 0;
            int fewest = counts[0];
            for (int cell = 1; cell < used; cell++) {
                fullest = counts[cell] > counts[fullest] ? cell : fullest;
                fewest = Math.min(fewest, counts[cell]);
            }
            if (counts[fullest] - fewest <= 1) {
                return evenOutShares();
            }
            for (int group = of.length - 1; group >= 0; group--) {
                if (of[group] == fullest && !isMoving(group)) {
                    int to = bestDestination(loads.of(group));
                    if (wouldStay(group, to) && counts[fullest] - counts[to] > 1) {
                        return Optional.of(new RebalancePlanner(group, to));
                    }
                }
            }
            return Optional.empty();
        }

        /** Whether the load of the destination would not send a group back. */
        private boolean wouldStay(int group, int to) {
            return cellLoads[to] + loads.of(group) <= Math.max(CALM, MAX_DESTINATION_LOAD_RATIO * cellLoads[of[group]]);
        }

        /** The counts stay within one, so a release that balances only counts does not undo the move. */
        private Optional<RebalancePlanner> evenOutShares() {
            CellShares shares = new CellShares(layout, of, used);
            if (shares.unevenCells() == 0) {
                return Optional.empty();
            }
            int to = IntStream.range(0, used)
                    .boxed()
                    .min(Comparator.<Integer>comparingInt(cell -> counts[cell]).thenComparingInt(shares::of))
                    .orElseThrow();
            IntUnaryOperator room =
                    group -> shares.of(of[group]) - shares.of(to) - layout.width(group) - CellShares.ROUNDING;
            // The product is proportional to the decrease in the variance of the shares.
            return IntStream.range(0, of.length)
                    .filter(group -> !isMoving(group) && counts[of[group]] > counts[to])
                    .filter(group -> room.applyAsInt(group) > 0 && wouldStay(group, to))
                    .boxed()
                    .max(Comparator.comparingLong(group -> (long) layout.width(group) * room.applyAsInt(group)))
                    .map(group -> new RebalancePlanner(group, to));
        }

        /**
         * Returns the best cell for one more group: the emptiest of those that stay calm, otherwise the least loaded.
         */
        private int bestDestination(double load) {
            int best = 0;
            for (int cell = 1; cell < used; cell++) {
                int compared = Double.compare(heat(cell, load), heat(best, load));
                best = compared < 0 || compared == 0 && counts[cell] < counts[best] ? cell : best;
            }
            return best;
        }

        private double heat(int cell, double more) {
            return cellLoads[cell] + more <= CALM ? 0 : cellLoads[cell];
        }

        /** Returns a move that relieves a busy cell, trying the busiest first. */
        Optional<RebalancePlanner> relieve() {
            Optional<Integer> idlest = IntStream.range(0, used)
                    .filter(cell -> !loads.fullCells().contains(cell))
                    .boxed()
                    .min(Comparator.comparingDouble(cell -> cellLoads[cell]));
            List<Integer> busy = IntStream.range(0, used)
                    .filter(cell -> cellLoads[cell] > BUSY && counts[cell] > 1)
                    .boxed()
                    .sorted(Comparator.comparingDouble(cell -> -cellLoads[cell]))
                    .toList();
            return idlest.flatMap(to ->
                    busy.stream().flatMap(cell -> bestMove(cell, to).stream()).findFirst());
        }

        /** Selects the group whose move minimizes the load of the busier of the two cells. */
        private Optional<RebalancePlanner> bestMove(int cell, int to) {
            return IntStream.range(0, of.length)
                    .filter(group -> of[group] == cell && loads.of(group) >= NEGLIGIBLE_LOAD)
                    .filter(group -> cellLoads[to] + loads.of(group) <= MAX_DESTINATION_LOAD_RATIO * cellLoads[cell])
                    .boxed()
                    .min(Comparator.comparingDouble(
                            group -> Math.max(cellLoads[cell] - loads.of(group), cellLoads[to] + loads.of(group))))
                    .map(group -> new RebalancePlanner(group, to));
        }

        private boolean isMoving(int group) {
            return of[group] != from[group];
        }

        /** Applies a move as if it completed instantly. */
        void move(RebalancePlanner move) {
            counts[of[move.group()]]--;
            cellLoads[of[move.group()]] -= loads.of(move.group());
            counts[move.to()]++;
            cellLoads[move.to()] += loads.of(move.group());
            of[move.group()] = move.to();
            from[move.group()] = move.to();
        }

        /** Completes all moves and returns whether any was in progress. */
        boolean arriveAll() {
            boolean all = Arrays.equals(of, from);
            System.arraycopy(of, 0, from, 0, of.length);
            return !all;
        }
    }
}
