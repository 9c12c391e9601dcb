package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.desired.SpecField;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.MemberRoom;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An autoscaling decision: a new number of cells for a pool. It is written into the spec, like {@code kubectl scale},
 * and {@link CellScalingPlan} carries it out. Moving data costs more than starting pods, so a pool scales out early,
 * rarely, and never during a rebalancing:
 *
 * <ol>
 *   <li>It scales out if one {@link LoadSignal} has been above its threshold for minutes, at most doubling.
 *   <li>It removes one cell if all signals show that the cell has been unnecessary for much longer.
 *   <li>After replication groups have moved, it does not scale out for {@value #COOLDOWN_MINUTES} minutes, because the
 *       load has not settled yet.
 * </ol>
 *
 * @param reason a human-readable reason
 */
public record DesiredCells(int cells, String reason) {
    /** The field manager with which the number is written. */
    public static final String MANAGER = "tepui-autoscaling";

    private static final SpecField CELLS = new SpecField(List.of("cells"));

    /** The API server's default for {@code spec.cells}. */
    private static final int DEFAULT_CELLS = 1;

    private static final int COOLDOWN_MINUTES = 5;

    /** Longer than a node autoscaler needs, so that a brief drop of the load does not waste its node. */
    private static final Duration WITHDRAW_AFTER = Duration.ofMinutes(15);

    /**
     * Returns the new number of cells of a pool that is neither changing nor scaling; empty if it should not change.
     */
    static Optional<DesiredCells> of(ObservedPool observed, boolean volumesGrow) {
        PoolAutoscaling bounds = observed.pool().getSpec().autoscaling;
        return of(observed.loads(), bounds, volumesGrow, cellsForNodes(observed));
    }

    /**
     * @param loads the pool's recent load samples, oldest first
     * @param volumesGrow whether full volumes are expanded automatically
     * @param cellsForNodes the most cells that bring more CPUs
     */
    static Optional<DesiredCells> of(
            List<PoolLoad> loads, PoolAutoscaling bounds, boolean volumesGrow, int cellsForNodes) {
        if (loads.isEmpty()) {
            return Optional.empty();
        }
        int present = loads.getLast().cells();
        int most = Math.min(2 * present, bounds.maxCells());
        List<SignalHistory> signals = histories(loads, bounds);
        Optional<DesiredCells> forData = more(signals.stream()
                        .filter(history -> history.signal() == LoadSignal.DATA_SIZE)
                        .toList())
                .flatMap(needed -> needed.within(present, most));
        if (forData.isPresent() || cooldownEnd(loads).isPresent()) {
            return forData;
        }
        return more(signals.stream()
                        .filter(history -> scalesOut(history.signal(), volumesGrow))
                        .toList())
                .flatMap(needed -> needed.within(present, Math.min(most, cellsForNodes)))
                .or(() -> fewer(present, signals, bounds));
    }

    private Optional<DesiredCells> within(int present, int most) {
        return Optional.of(new DesiredCells(Math.min(cells, most), reason)).filter(wanted -> wanted.cells() > present);
    }

    private static List<SignalHistory> histories(List<PoolLoad> loads, PoolAutoscaling bounds) {
        return LoadSignal.of(bounds).stream()
                .map(signal -> new SignalHistory(signal, loads))
                .toList();
    }

    /**
     * More members only cost if the present ones already use all of their nodes. Their measurements decide, because
     * admission may add a limit that the spec does not show.
     */
    private static int cellsForNodes(ObservedPool observed) {
        boolean gainsCpus = observed.pool().getSpec().resources.getLimits().containsKey("cpu")
                || observed.statuses().stream()
                        .filter(member -> member.load() != null)
                        .allMatch(member -> new MemberRoom(observed, member).leavesCpusIdle());
        return observed.growth()
                .steadyNodes()
                .filter(any -> !gainsCpus)
                .map(cluster ->
                        cluster.nodes() / PoolShape.of(observed.pool()).zones().size())
                .orElse(Integer.MAX_VALUE);
    }

    /** Withdraws the cells of a self-managed pool that have not started, when no signal has needed them for a while. */
    static Optional<DesiredCells> withdrawn(ObservedPool observed) {
        PoolAutoscaling bounds = observed.pool().getSpec().autoscaling;
        List<PoolLoad> loads = observed.loads();
        int cells = Math.max(loads.getLast().cells(), bounds.minCells());
        boolean isUnneeded = observed.lacksCells()
                && cells < observed.pool().getSpec().cells
                && histories(loads, bounds).stream().allMatch(history -> history.wasNeverAboveFor(WITHDRAW_AFTER));
        return isUnneeded
                ? Optional.of(new DesiredCells(cells, "the new members have not started, and are no longer needed"))
                : Optional.empty();
    }

    /** Explains why a self-managed pool does not add the cell that it needs now. */
    public static Optional<String> limitReached(ObservedPool observed) {
        StoragePool pool = observed.pool();
        PoolAutoscaling bounds = pool.getSpec().autoscaling;
        int present = pool.getSpec().cells;
        if (observed.loads().isEmpty() || observed.loads().getLast().cells() != present) {
            return Optional.empty();
        }
        List<SignalHistory> due = histories(observed.loads(), bounds).stream()
                .filter(SignalHistory::isScaleOutDue)
                .toList();
        boolean isForData = due.stream().anyMatch(history -> history.signal() == LoadSignal.DATA_SIZE);
        Optional<String> remedy = Optional.empty();
        if (appliedBy(pool).isPresent()) {
            remedy = Optional.of("Raise spec.cells, which autoscaling may not change.");
        } else if (present >= bounds.maxCells()) {
            remedy = Optional.of("Raise spec.autoscaling.maxCells.");
        } else if (!isForData && present >= cellsForNodes(observed)) {
            remedy = Optional.of("Add nodes, because more members on these nodes would get no more CPU.");
        }
        // The text has no measurement, which would cause a write in each reconciliation.
        return remedy.filter(any -> !due.isEmpty())
                .map(text -> "The signal " + due.getFirst().signal().statusName() + " needs more than " + present
                        + " cells. " + text);
    }

    /** Whether a signal can add cells. Volumes that can expand automatically need no further cell. */
    public static boolean scalesOut(LoadSignal signal, boolean volumesGrow) {
        return signal != LoadSignal.VOLUME_USAGE || !volumesGrow;
    }

    /** The end of the cooldown after replication groups have moved; empty if it is over at the latest sample. */
    public static Optional<Instant> cooldownEnd(List<PoolLoad> loads) {
        return loads.reversed().stream()
                .filter(PoolLoad::moving)
                .findFirst()
                .map(load -> load.at().plus(Duration.ofMinutes(COOLDOWN_MINUTES)))
                .filter(end -> !end.isBefore(loads.getLast().at()));
    }

    /**
     * The number of cells to write before any other step, so that it is within the bounds. A pool that has just enabled
     * autoscaling keeps its current cells, because removing the number from a manifest resets it. The same applies if
     * the resource is replaced, or recreated on its volumes.
     */
    public static Optional<DesiredCells> initialCells(StoragePool pool) {
        PoolAutoscaling bounds = pool.getSpec().autoscaling;
        if (bounds == null || appliedBy(pool).isPresent()) {
            return Optional.empty();
        }
        int reported = pool.getSpec().cells;
        boolean meant =
                isAutoscalingActive(pool) && (reported != DEFAULT_CELLS || FieldOwners.isChosen(pool, CELLS, MANAGER));
        int present = meant ? reported : Math.max(reported, Member.cells(pool));
        int cells = Math.clamp(present, bounds.minCells(), bounds.maxCells());
        String reason = cells == present
                ? "autoscaling starts from the current number of cells"
                : "spec.autoscaling allows " + bounds.minCells() + " to " + bounds.maxCells();
        return cells == reported ? Optional.empty() : Optional.of(new DesiredCells(cells, reason));
    }

    /**
     * The manager whose {@code spec.cells} takes precedence, if any. One that applies the field would revert a change.
     * A self-managed pool also keeps what a user or another autoscaler has written.
     */
    public static Optional<String> appliedBy(StoragePool pool) {
        return FieldOwners.of(pool, CELLS).or(() -> scaledBy(pool));
    }

    /** A client that writes a whole resource also writes the default of an omitted field. */
    public static Optional<String> scaledBy(StoragePool pool) {
        int cells = pool.getSpec().cells;
        return !PoolAutoscaling.isSelfManaged(pool) || Annotations.autoscalesFrom(pool, cells)
                ? Optional.empty()
                : FieldOwners.editors(pool, CELLS)
                        .filter(entry -> !MANAGER.equals(entry.getManager()))
                        .filter(entry -> "scale".equals(entry.getSubresource())
                                || cells != DEFAULT_CELLS
                                        && cells != pool.getSpec().autoscaling.minCells())
                        .map(entry -> entry.getManager())
                        .findFirst();
    }

    private static boolean isAutoscalingActive(StoragePool pool) {
        return ResourceStatus.conditionOf(pool.getStatus(), ConditionType.AUTOSCALING)
                .filter(condition -> !"False".equals(condition.getStatus()))
                .isPresent();
    }

    /** If clients are already throttled, the other signals determine the size without waiting for their timers. */
    private static Optional<DesiredCells> more(List<SignalHistory> signals) {
        Optional<DesiredCells> throttled = signals.stream()
                .filter(history -> history.signal() == LoadSignal.THROTTLING && history.isScaleOutDue())
                .map(SignalHistory::demand)
                .findFirst();
        return signals.stream()
                .filter(history -> throttled.isPresent() || history.isScaleOutDue())
                .map(SignalHistory::demand)
                .max(Comparator.comparingInt(DesiredCells::cells))
                .map(most ->
                        new DesiredCells(most.cells(), throttled.orElse(most).reason()));
    }

    private static Optional<DesiredCells> fewer(int present, List<SignalHistory> signals, PoolAutoscaling bounds) {
        return present > bounds.minCells() && signals.stream().allMatch(SignalHistory::isScaleInDue)
                ? Optional.of(new DesiredCells(
                        present - 1,
                        "one cell fewer would have been enough for the last " + LoadSignal.SCALE_IN_AFTER.toMinutes()
                                + " minutes"))
                : Optional.empty();
    }
}
