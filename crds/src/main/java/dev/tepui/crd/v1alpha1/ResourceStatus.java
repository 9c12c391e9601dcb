package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/** The status fields that all kinds have. */
public abstract class ResourceStatus {
    @JsonPropertyDescription("The current conditions, starting with `Ready`.")
    public List<Condition> conditions;

    @JsonPropertyDescription(
            "The value of the annotation `tepui.dev/reconcile-requested-at` that the operator handled last.")
    public String lastHandledReconcileAt;

    @JsonPropertyDescription(
            "The `metadata.generation` that this status describes. It is -1 until the first reconciliation.")
    public Long observedGeneration;

    /** The conditions of a status; never null. */
    public static List<Condition> conditionsOf(ResourceStatus statusOrNull) {
        return statusOrNull == null || statusOrNull.conditions == null ? List.of() : statusOrNull.conditions;
    }

    /** The condition of a type in a status. */
    public static Optional<Condition> conditionOf(ResourceStatus statusOrNull, ConditionType type) {
        return conditionsOf(statusOrNull).stream()
                .filter(condition -> type.value().equals(condition.getType()))
                .findFirst();
    }

    /** Whether a status has a condition with the value True. */
    public static boolean isTrue(ResourceStatus statusOrNull, ConditionType type) {
        return conditionOf(statusOrNull, type)
                .filter(condition -> "True".equals(condition.getStatus()))
                .isPresent();
    }

    /** Whether a status has a condition with a reason. */
    public static boolean hasReason(ResourceStatus statusOrNull, ConditionType type, ConditionReason reason) {
        return conditionOf(statusOrNull, type)
                .filter(condition -> reason.value().equals(condition.getReason()))
                .isPresent();
    }
}
