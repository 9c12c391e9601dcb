package dev.tepui.operator.status;

import dev.tepui.admin.text.Printable;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts facts to Kubernetes conditions. No other class does this. */
public final class Conditions {
    private static final Set<ConditionType> ACTIVITY =
            Set.of(ConditionType.RECONCILING, ConditionType.STALLED, ConditionType.PAUSED);

    private Conditions() {}

    /**
     * Returns the conditions in the order of {@link ConditionType}. A condition without a fact is removed. The
     * transition time changes only if the value changes.
     */
    static List<Condition> merge(List<Condition> before, List<Fact> facts, Long generation, Instant now) {
        return facts.stream()
                .sorted(Comparator.comparing(Fact::type))
                .map(fact -> condition(find(before, fact.type()), fact, generation, now))
                .toList();
    }

    /**
     * Conditions after a reconciliation that observed nothing, such as of a paused resource. A condition without a fact
     * keeps its last value and generation, except those that report what the operator is doing.
     */
    static List<Condition> amend(List<Condition> before, List<Fact> facts, Long generation, Instant now) {
        return keep(before, merge(before, facts, generation, now), ACTIVITY);
    }

    /** Conditions after a reconcile error. The error resolves nothing, so {@code Stalled} keeps its value too. */
    static List<Condition> amendAfterError(List<Condition> before, List<Fact> facts, Long generation, Instant now) {
        return keep(before, merge(before, facts, generation, now), Set.of(ConditionType.PAUSED));
    }

    /** The conditions {@code computed} with further facts. Their times of transition follow {@code before}. */
    static List<Condition> add(
            List<Condition> computed, List<Condition> before, List<Fact> facts, Long generation, Instant now) {
        return keep(computed, merge(before, facts, generation, now), Set.of());
    }

    private static List<Condition> keep(List<Condition> before, List<Condition> updated, Set<ConditionType> dropped) {
        return Arrays.stream(ConditionType.values())
                .flatMap(
                        type -> find(updated, type)
                                .or(() -> dropped.contains(type) ? Optional.empty() : find(before, type))
                                .stream())
                .toList();
    }

    /** The condition of this type, if present. */
    public static Optional<Condition> find(List<Condition> conditions, ConditionType type) {
        return conditions == null
                ? Optional.empty()
                : conditions.stream()
                        .filter(condition -> type.value().equals(condition.getType()))
                        .findFirst();
    }

    /** Whether the condition of this type is present and True. */
    public static boolean isTrue(List<Condition> conditions, ConditionType type) {
        return find(conditions, type)
                .filter(condition -> Fact.Truth.TRUE.value().equals(condition.getStatus()))
                .isPresent();
    }

    /** Whether the condition of this type is present and False. */
    public static boolean isFalse(List<Condition> conditions, ConditionType type) {
        return find(conditions, type)
                .filter(condition -> Fact.Truth.FALSE.value().equals(condition.getStatus()))
                .isPresent();
    }

    /**
     * Converts a condition back to a fact, in order to keep it. Empty if the condition is absent or unknown to this
     * release.
     */
    static Optional<Fact> factOf(List<Condition> conditions, ConditionType type) {
        return find(conditions, type).flatMap(condition -> {
            Optional<ConditionReason> reason = Arrays.stream(ConditionReason.values())
                    .filter(candidate -> candidate.value().equals(condition.getReason()))
                    .findFirst();
            Optional<Fact.Truth> truth = Arrays.stream(Fact.Truth.values())
                    .filter(candidate -> candidate.value().equals(condition.getStatus()))
                    .findFirst();
            return reason.flatMap(why -> truth.map(value -> new Fact(type, value, why, condition.getMessage())));
        });
    }

    private static Condition condition(Optional<Condition> before, Fact fact, Long generation, Instant now) {
        String since = before.filter(condition -> fact.truth().value().equals(condition.getStatus()))
                .map(Condition::getLastTransitionTime)
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
        return new ConditionBuilder()
                .withType(fact.type().value())
                .withStatus(fact.truth().value())
                .withReason(fact.reason().value())
                .withMessage(Printable.of(fact.message()))
                .withObservedGeneration(generation)
                .withLastTransitionTime(since)
                .build();
    }
}
