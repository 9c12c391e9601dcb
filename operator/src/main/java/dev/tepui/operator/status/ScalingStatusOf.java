package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.PoolScalingStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.plan.pool.CellScalingPlan;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Computes a pool's progress in moving its replication groups between cells. */
final class ScalingStatusOf {
    private ScalingStatusOf() {}

    /**
     * Null if no group has to move. The estimate assumes that the remaining groups move as fast as the finished ones.
     */
    static PoolScalingStatus compute(StoragePool pool, CellScalingPlan scaling, Instant now) {
        int left = scaling.groupsLeft();
        if (left == 0) {
            return null;
        }
        PoolScalingStatus before =
                pool.getStatus() == null ? null : pool.getStatus().getScaling();
        if (before == null || before.groupsToMove() == null || before.groupsToMove() < left) {
            return new PoolScalingStatus(
                    left, left, now.truncatedTo(ChronoUnit.SECONDS).toString(), null);
        }
        int moved = before.groupsToMove() - left;
        if (before.groupsLeft() != null && before.groupsLeft() == left) {
            // Unchanged: an estimate that drifted on every reconciliation would cause a write each time.
            return before;
        }
        Duration soFar = Duration.between(Instant.parse(before.startTime()), now);
        String end = moved == 0
                ? null
                : now.plus(soFar.multipliedBy(left).dividedBy(moved))
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString();
        return new PoolScalingStatus(before.groupsToMove(), left, before.startTime(), end);
    }
}
