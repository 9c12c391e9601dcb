package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolAutoscalingSignal;
import dev.tepui.crd.v1alpha1.PoolAutoscalingStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolLoad;
import dev.tepui.operator.plan.pool.DesiredCells;
import dev.tepui.operator.plan.pool.LoadSignal;
import dev.tepui.operator.plan.pool.PoolPlan;
import dev.tepui.operator.plan.pool.SignalHistory;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Computes {@code status.autoscaling} from the timers that {@link DesiredCells} uses. Each change is a write to the API
 * server, so values have hysteresis, short-lived timers are omitted, and times are absolute.
 */
final class AutoscalingStatusOf {
    private static final int HYSTERESIS_PERCENT = 10;
    private static final Duration ABOVE_REPORTED_AFTER = Duration.ofMinutes(1);
    private static final Duration BELOW_REPORTED_AFTER = Duration.ofMinutes(5);

    private final List<PoolLoad> loads;
    private final PoolAutoscaling bounds;
    private final boolean volumesGrow;

    /**
     * @param loads the pool's load samples, oldest first; not empty
     * @param volumesGrow whether full volumes are expanded automatically
     */
    AutoscalingStatusOf(List<PoolLoad> loads, PoolAutoscaling bounds, boolean volumesGrow) {
        this.loads = loads;
        this.bounds = bounds;
        this.volumesGrow = volumesGrow;
    }

    /** Null if the spec does not enable autoscaling. */
    static PoolAutoscalingStatus compute(ObservedPool observed, PoolPlan plan, PoolAutoscalingStatus beforeOrNull) {
        StoragePool pool = observed.pool();
        PoolAutoscaling bounds = pool.getSpec().autoscaling;
        if (bounds == null || observed.loads().isEmpty()) {
            return null;
        }
        boolean volumesGrow = plan.volumes().canGrow(pool.getSpec().storage.growth());
        Optional<String> limit =
                PoolAutoscaling.isSelfManaged(pool) ? DesiredCells.limitReached(observed) : Optional.empty();
        return new AutoscalingStatusOf(observed.loads(), bounds, volumesGrow)
                .compute(obstacle(pool, plan).or(() -> limit), beforeOrNull);
    }

    /** @param obstacle a reason why the pool does not scale, whatever its load */
    PoolAutoscalingStatus compute(Optional<String> obstacle, PoolAutoscalingStatus beforeOrNull) {
        List<PoolAutoscalingSignal> before =
                beforeOrNull == null || beforeOrNull.signals() == null ? List.of() : beforeOrNull.signals();
        List<PoolAutoscalingSignal> signals = LoadSignal.of(bounds).stream()
                .map(signal -> signal(
                        new SignalHistory(signal, loads),
                        before.stream()
                                .filter(entry -> signal.statusName().equals(entry.name()))
                                .findFirst()))
                .toList();
        return new PoolAutoscalingStatus(obstacle.orElseGet(() -> message(signals)), signals);
    }

    private static Optional<String> obstacle(StoragePool pool, PoolPlan plan) {
        if (DesiredCells.appliedBy(pool).isPresent()) {
            return Optional.of("Autoscaling is inactive because "
                    + (DesiredCells.scaledBy(pool).isPresent() ? "a user has set" : "a manifest sets")
                    + " spec.cells.");
        }
        if (plan.change().isInProgress() || PoolShape.of(pool).isChanging()) {
            return Optional.of("Autoscaling waits until the change of zones or volumes has finished.");
        }
        if (!plan.volumes().expanding().isEmpty() && !PoolAutoscaling.isSelfManaged(pool)) {
            return Optional.of("Autoscaling waits until the volumes are expanded.");
        }
        return plan.scaling().isDone(pool) && plan.cells().isEmpty()
                ? Optional.empty()
                : Optional.of("Autoscaling waits until the pool has finished scaling or rebalancing.");
    }

    private PoolAutoscalingSignal signal(SignalHistory history, Optional<PoolAutoscalingSignal> before) {
        LoadSignal signal = history.signal();
        boolean scalesOut = DesiredCells.scalesOut(signal, volumesGrow);
        boolean scalesIn = cells() > bounds.minCells();
        Optional<Instant> above = history.aboveSince()
                .filter(since -> scalesOut && history.hasLasted(since, ABOVE_REPORTED_AFTER))
                .map(since -> steadyStart(
                        history, since, signal.scaleOutAfter(), before.map(PoolAutoscalingSignal::aboveSince)));
        Optional<Instant> below = history.belowSince()
                .filter(since -> scalesIn && history.hasLasted(since, BELOW_REPORTED_AFTER))
                .map(since -> steadyStart(
                        history, since, LoadSignal.SCALE_IN_AFTER, before.map(PoolAutoscalingSignal::belowSince)));
        Optional<Double> value = history.averageSince(above.orElse(Instant.MIN));
        boolean numeric = signal != LoadSignal.THROTTLING;
        PoolAutoscalingSignal current = new PoolAutoscalingSignal(
                signal.statusName(),
                numeric ? value.map(LoadSignal::percent).orElse(null) : null,
                numeric ? null : value.map(share -> share > 0).orElse(null),
                numeric && scalesOut ? LoadSignal.percent(signal.scaleOutThreshold()) : null,
                numeric && scalesIn ? LoadSignal.percent(signal.scaleInThreshold(cells())) : null,
                time(above, Duration.ZERO),
                time(above, signal.scaleOutAfter()),
                time(below, Duration.ZERO),
                time(below, LoadSignal.SCALE_IN_AFTER));
        return before.filter(reported -> isStillAccurate(reported, current)).orElse(current);
    }

    /** An expired timer keeps its reported start, which would otherwise advance as old samples are discarded. */
    private static Instant steadyStart(SignalHistory history, Instant since, Duration hold, Optional<String> reported) {
        return reported.map(Instant::parse)
                .filter(earlier -> earlier.isBefore(since) && history.hasLasted(since, hold))
                .orElse(since);
    }

    private static boolean isStillAccurate(PoolAutoscalingSignal reported, PoolAutoscalingSignal current) {
        Integer was = reported.currentPercent();
        Integer now = current.currentPercent();
        Integer high = current.scaleOutAbovePercent();
        Integer low = current.scaleInBelowPercent();
        if (was == null || now == null) {
            return false;
        }
        // A value beyond a threshold and without a timer would suggest that autoscaling ignores it.
        boolean misleading = (high != null && current.aboveSince() == null && was > high && now <= high)
                || (low != null && current.belowSince() == null && was < low && now >= low);
        return !misleading
                && Math.abs(now - was) < HYSTERESIS_PERCENT
                && Objects.equals(reported.scaleOutAbovePercent(), high)
                && Objects.equals(reported.scaleInBelowPercent(), low)
                && Objects.equals(reported.aboveSince(), current.aboveSince())
                && Objects.equals(reported.belowSince(), current.belowSince());
    }

    private String message(List<PoolAutoscalingSignal> signals) {
        if (loads.getLast().shares() == null) {
            return "Autoscaling waits until all members are ready and report their load.";
        }
        if (loads.getLast().moving()) {
            return "Autoscaling waits until the replication groups have moved.";
        }
        Optional<Instant> cooldown = DesiredCells.cooldownEnd(loads);
        if (cooldown.isPresent()) {
            return "Replication groups have moved, so autoscaling waits until " + time(cooldown, Duration.ZERO)
                    + " for the load to settle.";
        }
        return signals.stream()
                .filter(signal -> signal.scaleOutTime() != null)
                .min(Comparator.comparing(PoolAutoscalingSignal::scaleOutTime))
                .map(this::scaleOutMessage)
                .orElseGet(() -> scaleInMessage(signals));
    }

    private String scaleOutMessage(PoolAutoscalingSignal signal) {
        return signal.name() + " is above its scale-out threshold"
                + (cells() >= bounds.maxCells()
                        ? ", but the pool has reached maxCells. Raise spec.autoscaling.maxCells to allow more cells."
                        : ". The pool scales out if it is still above at " + signal.scaleOutTime() + " or later.");
    }

    private String scaleInMessage(List<PoolAutoscalingSignal> signals) {
        String notAbove = "No signal has stayed above its scale-out threshold";
        if (cells() <= bounds.minCells()) {
            return notAbove + ", and the pool is at minCells.";
        }
        if (LoadSignal.of(bounds).stream().anyMatch(signal -> new SignalHistory(signal, loads).isHeldByKeptTables())) {
            return notAbove + ". The pool keeps its cells, because deleted tables need their space until their undo"
                    + " period ends. `kubectl tepui purge` ends it early.";
        }
        String notBelow = signals.stream()
                .filter(signal -> signal.scaleInTime() == null)
                .map(PoolAutoscalingSignal::name)
                .collect(Collectors.joining(", "));
        if (!notBelow.isEmpty()) {
            return notAbove + ". These signals have not stayed below their scale-in thresholds: " + notBelow + ".";
        }
        String last = signals.stream()
                .map(PoolAutoscalingSignal::scaleInTime)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return "The pool removes a cell if all signals stay below their scale-in thresholds until " + last + ".";
    }

    private int cells() {
        return loads.getLast().cells();
    }

    private static String time(Optional<Instant> start, Duration later) {
        return start.map(at -> at.plus(later).truncatedTo(ChronoUnit.SECONDS).toString())
                .orElse(null);
    }

    /**
     * Computes the condition that reports whether a pool's cell count is autoscaled, and why it last changed. Empty if
     * the spec does not enable autoscaling.
     *
     * @param scaled the cell count that has just been written; empty if it is unchanged
     * @param before the previous conditions
     */
    static Optional<Fact> fact(ObservedPool observed, Optional<DesiredCells> scaled, List<Condition> before) {
        StoragePool pool = observed.pool();
        if (pool.getSpec().autoscaling == null) {
            return Optional.empty();
        }
        Optional<String> editor = DesiredCells.scaledBy(pool);
        if (editor.isPresent()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.AUTOSCALING,
                    ConditionReason.CELLS_APPLIED,
                    "spec.cells was set by " + editor.get() + ". To resume autoscaling, annotate this StoragePool with "
                            + Annotations.AUTOSCALE_FROM + "=" + pool.getSpec().cells + "."));
        }
        Optional<String> owner = DesiredCells.appliedBy(pool);
        if (owner.isPresent()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.AUTOSCALING,
                    ConditionReason.CELLS_APPLIED,
                    "spec.cells is applied by " + owner.get()
                            + ". Remove it from the manifest so that autoscaling can change it."));
        }
        return Optional.of(scaled.map(cells -> changed(pool, cells)).orElseGet(() -> unchanged(observed, before)));
    }

    /** The fact that reports a new cell count. */
    static Fact changed(StoragePool pool, DesiredCells scaled) {
        int cells = pool.getSpec().cells;
        return Fact.isTrue(
                ConditionType.AUTOSCALING,
                scaled.cells() > cells ? ConditionReason.SCALED_OUT : ConditionReason.SCALED_IN,
                "Autoscaling changed the number of cells from " + cells + " to " + scaled.cells() + ": "
                        + scaled.reason() + ".");
    }

    private static Fact unchanged(ObservedPool observed, List<Condition> before) {
        List<NodeStatus> members = observed.statuses();
        if (!members.isEmpty() && members.stream().allMatch(member -> member.load() == null)) {
            return Fact.isUnknown(
                    ConditionType.AUTOSCALING,
                    ConditionReason.LOAD_UNKNOWN,
                    "The members do not report their load, because they have just started.");
        }
        return Conditions.factOf(before, ConditionType.AUTOSCALING)
                .filter(fact -> fact.truth() == Fact.Truth.TRUE)
                .orElseGet(() -> Fact.isTrue(
                        ConditionType.AUTOSCALING,
                        ConditionReason.FOLLOWING_LOAD,
                        "The number of cells follows the load."));
    }
}
