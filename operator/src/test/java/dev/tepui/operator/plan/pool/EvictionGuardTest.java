package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.operator.observe.MemberPod;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the disruption budget of three members, which normally allows one eviction. */
class EvictionGuardTest {
    private static final Set<String> ALL = Set.of("default-a-0", "default-b-0", "default-c-0");
    private static final PodDisruptionBudget BUDGET = new PodDisruptionBudgetBuilder()
            .withNewSpec()
            .withMinAvailable(new IntOrString(2))
            .endSpec()
            .build();

    private static MemberPod pod(boolean ready) {
        return new MemberPod("1", ready, false, false, false, false, Optional.empty(), null, null, null, List.of());
    }

    private static int available(Set<String> responding, Set<String> ready, boolean thirdIsReadyForKubernetes) {
        MemberStates members = new MemberStates(responding, ready, ready, Set.of(), Set.of(), Set.of(), true, true);
        Map<String, MemberPod> pods = Map.of(
                "default-a-0", pod(true), "default-b-0", pod(true), "default-c-0", pod(thirdIsReadyForKubernetes));
        return EvictionGuard.allowed(BUDGET, pods, members)
                .getSpec()
                .getMinAvailable()
                .getIntVal();
    }

    @Test
    void shouldAllowNoEvictionWhileAReadyPodHasLostQuorum() {
        assertThat(available(ALL, Set.of("default-a-0", "default-b-0"), true)).isEqualTo(3);
    }

    @Test
    void shouldKeepTheBudgetWhenKubernetesCountsCorrectly() {
        assertThat(available(ALL, ALL, true)).isEqualTo(2);
        assertThat(available(ALL, Set.of("default-a-0", "default-b-0"), false)).isEqualTo(2);
        // A member that does not respond may only be unreachable for the operator.
        assertThat(available(Set.of("default-a-0"), Set.of("default-a-0"), true))
                .isEqualTo(2);
    }
}
