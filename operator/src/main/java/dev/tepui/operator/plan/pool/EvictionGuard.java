package dev.tepui.operator.plan.pool;

import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Prevents Kubernetes from evicting members that are needed for quorum. A member that has lost quorum stays in the
 * Service for reads, so its pod is ready and the disruption budget counts it, although its groups depend on the other
 * members alone.
 */
final class EvictionGuard {
    private EvictionGuard() {}

    /**
     * Returns the budget without the members that hold nothing and do not run, which would block all evictions. The
     * operator gives a member replicas only when it responds, and applies the budget first.
     */
    static PodDisruptionBudget without(List<Member> absent, PodDisruptionBudget usual, ObservedPool observed) {
        List<String> names = absent.stream().map(Member::pod).toList();
        int otherPods = observed.statefulSets().values().stream()
                        .filter(set -> set.getStatus() != null)
                        .mapToInt(set ->
                                Objects.requireNonNullElse(set.getStatus().getReplicas(), 0))
                        .sum()
                - (int) names.stream().filter(observed.pods()::containsKey).count();
        int members = Math.max(Member.of(observed.pool()).size() - absent.size(), otherPods);
        return new PodDisruptionBudgetBuilder(usual)
                .editSpec()
                .withMinAvailable(new IntOrString(members - 1))
                .editSelector()
                .withMatchExpressions(new LabelSelectorRequirement(Labels.POD_NAME, "NotIn", names))
                .endSelector()
                .endSpec()
                .build();
    }

    /** Returns the budget, or one that allows no eviction while a ready pod's member is unready or damaged. */
    static PodDisruptionBudget allowed(PodDisruptionBudget wanted, Map<String, MemberPod> pods, MemberStates members) {
        boolean countsTooMany = members.responding().stream()
                .filter(pod -> !members.ready().contains(pod))
                .map(pods::get)
                .anyMatch(pod -> pod != null && pod.ready() && !pod.leaves());
        if (!countsTooMany) {
            return wanted;
        }
        int all = wanted.getSpec().getMinAvailable().getIntVal() + 1;
        return new PodDisruptionBudgetBuilder(wanted)
                .editSpec()
                .withMinAvailable(new IntOrString(all))
                .endSpec()
                .build();
    }
}
