package dev.tepui.operator.plan;

import dev.tepui.operator.observe.MemberPod;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.Map;

/**
 * Prevents Kubernetes from evicting members that are needed for quorum. A member that has lost quorum stays in the
 * Service for reads, so its pod is ready and the disruption budget counts it, although its groups depend on the other
 * members alone.
 */
final class EvictionGuard {
    private EvictionGuard() {}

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
