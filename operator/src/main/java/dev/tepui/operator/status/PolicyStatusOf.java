package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.v1alpha1.StreamSpecification;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.ObservedTable;
import java.util.List;
import java.util.stream.Stream;

/** Computes the advice and conditions for the resource policies of a table and its stream. */
final class PolicyStatusOf {
    private PolicyStatusOf() {}

    static List<Advice> advice(ObservedTable observed, TableState state) {
        TableSpec spec = observed.table().getSpec();
        StreamSpecification stream = spec.getStreamSpecification();
        boolean isWanted = spec.getResourcePolicy() != null || stream != null && stream.resourcePolicy() != null;
        if (isWanted && observed.pool().filter(Member::supportPolicies).isEmpty()) {
            return List.of(new Advice(
                    ConditionReason.FIELD_WITHOUT_EFFECT,
                    "resourcePolicy: takes effect when all members of the pool run a release that supports it."));
        }
        if (state.policies() == null) {
            return List.of();
        }
        Stream<String> rejection = Stream.ofNullable(state.policies().refusal()).map(PolicyStatusOf::rejected);
        return Stream.concat(
                        rejection, state.policies().warnings().stream().map(warning -> "resourcePolicy: " + warning))
                .map(message -> new Advice(ConditionReason.RESOURCE_POLICY, message))
                .toList();
    }

    /** Marks the table as not synced if it serves with policies other than those in the spec. */
    static Fact withPolicyRejection(Fact fact, TableState state) {
        boolean isWrong = fact.type() == ConditionType.RESOURCE_SYNCED
                && fact.truth() == Fact.Truth.TRUE
                && state.policies() != null
                && state.policies().refusal() != null;
        return isWrong
                ? Fact.isFalse(
                        ConditionType.RESOURCE_SYNCED,
                        ConditionReason.RESOURCE_POLICY,
                        rejected(state.policies().refusal()))
                : fact;
    }

    private static String rejected(String rejection) {
        return "resourcePolicy: " + rejection + ". The table keeps its previous policies.";
    }
}
