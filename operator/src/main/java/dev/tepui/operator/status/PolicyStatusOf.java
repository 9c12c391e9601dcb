package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import java.util.List;
import java.util.stream.Stream;

/** Computes the advice for the resource policies of a table and its stream. */
final class PolicyStatusOf {
    private PolicyStatusOf() {}

    static List<Advice> advice(TableState state) {
        return Stream.ofNullable(state.policies())
                .flatMap(policies -> policies.warnings().stream())
                .map(warning -> new Advice(ConditionReason.RESOURCE_POLICY, "resourcePolicy: " + warning))
                .toList();
    }
}
