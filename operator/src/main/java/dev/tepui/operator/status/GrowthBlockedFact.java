package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.MissingVolumes;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.DesiredCells;
import dev.tepui.operator.plan.pool.PoolPlan;
import dev.tepui.operator.plan.pool.ZoneGrowth;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names what keeps a self-managed pool from growing. */
record GrowthBlockedFact(ObservedPool observed, PoolPlan plan, List<Condition> before, Instant now) {
    private static final Duration START_WITHIN = Duration.ofMinutes(2);
    private static final Duration EXPAND_WITHIN = Duration.ofMinutes(10);

    Optional<Fact> compute(PoolOutcome outcome) {
        if (!PoolAutoscaling.isSelfManaged(observed.pool())) {
            return Optional.empty();
        }
        return pendingCells()
                .or(() ->
                        DesiredCells.limitReached(observed).map(limit -> blocked(ConditionReason.LIMIT_REACHED, limit)))
                .or(() -> outcome.expansionRejected().isPresent() ? rejectedExpansion(outcome) : stuckExpansion())
                .or(() -> ZoneGrowth.obstacle(observed.pool(), now)
                        .map(text -> blocked(ConditionReason.MEMBERS_PENDING, text)));
    }

    /** Whether the rejection of an expansion is this condition's to report, because no user has asked for it. */
    static boolean ownsRejection(StoragePool pool, PoolPlan plan) {
        return PoolAutoscaling.isSelfManaged(pool)
                && plan.volumes().size().compareTo(pool.getSpec().storage.size()) > 0;
    }

    private Optional<Fact> pendingCells() {
        if (!observed.lacksCells() || !hasLasted(START_WITHIN)) {
            return Optional.empty();
        }
        int cells = observed.pool().getSpec().cells;
        String state = plan.scaling().cells() < cells
                ? " wait until a repair, a restart or a change has finished."
                : " have not started.";
        return Optional.of(blocked(
                ConditionReason.MEMBERS_PENDING,
                "The new members for " + cells + " cells" + state
                        + sentences(Stream.of(
                                        observed.troubles(),
                                        MissingVolumes.of(observed),
                                        observed.growth().warnings())
                                .flatMap(List::stream))));
    }

    /** A class that cannot expand is no obstacle, because the pool adds cells instead. */
    private static Optional<Fact> rejectedExpansion(PoolOutcome outcome) {
        return outcome.expansionRejected()
                .filter(message -> !message.contains("must support resize"))
                .map(message -> blocked(
                        ConditionReason.EXPANSION_REFUSED,
                        "The Kubernetes API rejected the volume expansion: " + message));
    }

    private Optional<Fact> stuckExpansion() {
        return plan.volumes().expanding().isEmpty() || !hasLasted(EXPAND_WITHIN)
                ? Optional.empty()
                : Optional.of(blocked(
                        ConditionReason.EXPANSION_STUCK,
                        "These volumes have not been expanded: "
                                + String.join(", ", plan.volumes().expanding()) + "."
                                + sentences(Stream.concat(
                                        plan.volumes().waitsFor().stream(), observed.growth().warnings().stream()))));
    }

    private boolean hasLasted(Duration duration) {
        return Conditions.find(before, ConditionType.RECONCILING)
                .or(() -> Conditions.find(before, ConditionType.STALLED))
                .filter(condition -> !Instant.parse(condition.getLastTransitionTime())
                        .plus(duration)
                        .isAfter(now))
                .isPresent();
    }

    private static String sentences(Stream<String> all) {
        return all.map(sentence -> " " + sentence).collect(Collectors.joining());
    }

    private static Fact blocked(ConditionReason reason, String message) {
        return Fact.isTrue(ConditionType.GROWTH_BLOCKED, reason, message);
    }
}
