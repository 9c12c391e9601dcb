package dev.tepui.operator.plan.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedGrowth;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.PoolVolumes;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests when the other members of a zone with an unschedulable member may be evicted. Members of a second zone never
 * may.
 */
class DrainingZoneTest {
    private static final PodDisruptionBudget USUAL = new PodDisruptionBudgetBuilder()
            .withNewSpec()
            .withNewMinAvailable(5)
            .withNewSelector()
            .addToMatchLabels("pool", "default")
            .endSelector()
            .endSpec()
            .build();

    private List<String> zones = List.of("a", "b", "c");
    private Set<String> homeless = Set.of("default-a-1");
    private Set<String> unready = Set.of();
    private int cells = 2;
    private boolean groupsStay = true;

    private PodDisruptionBudget budget() {
        StoragePool pool = new StoragePool();
        pool.getMetadata().setName("default");
        pool.getMetadata().setNamespace("shop");
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.zones = zones.stream().map(name -> new PoolZone(name, null)).toList();
        spec.cells = cells;
        pool.setSpec(spec);
        Map<String, MemberPod> pods = homeless.stream()
                .collect(Collectors.toMap(
                        pod -> pod,
                        pod -> new MemberPod(
                                null,
                                false,
                                false,
                                true,
                                false,
                                false,
                                Optional.empty(),
                                null,
                                null,
                                null,
                                List.of())));
        Set<String> ready = zones.stream()
                .flatMap(zone -> Stream.of("default-" + zone + "-0", "default-" + zone + "-1"))
                .collect(Collectors.toCollection(HashSet::new));
        ready.removeAll(homeless);
        ready.removeAll(unready);
        MemberStates members = new MemberStates(ready, ready, ready, homeless, Set.of(), Set.of(), true, groupsStay);
        return DrainingZone.budget(
                USUAL,
                new ObservedPool(
                        pool,
                        Map.of(),
                        Map.of(),
                        true,
                        Optional.empty(),
                        Map.of(),
                        List.of(),
                        pods,
                        PoolVolumes.NONE,
                        List.of(),
                        ObservedGrowth.NONE),
                members);
    }

    @Test
    void shouldKeepEveryMemberOfTheOtherZones() {
        assertThat(budget().getSpec().getMinAvailable().getIntVal()).isEqualTo(4);
        assertThat(budget().getSpec().getSelector().getMatchExpressions())
                .singleElement()
                .satisfies(others -> {
                    assertThat(others.getOperator()).isEqualTo("NotIn");
                    assertThat(others.getValues()).containsExactly("a");
                });
    }

    @Test
    void shouldAllowNoMoreEvictionsWhenTheOtherZonesAreNotEnough() {
        unready = Set.of("default-b-0");
        assertThat(budget()).isEqualTo(USUAL);
        unready = Set.of();
        homeless = Set.of("default-a-1", "default-b-1");
        assertThat(budget()).isEqualTo(USUAL);
        homeless = Set.of("default-a-1");
        zones = List.of("a", "b");
        assertThat(budget()).isEqualTo(USUAL);
    }

    /** During a move, a group may have two voters in one zone. */
    @Test
    void shouldAllowNoMoreEvictionsWhileGroupsMove() {
        groupsStay = false;
        assertThat(budget()).isEqualTo(USUAL);
    }

    @Test
    void shouldChangeNothingWhenNoOtherMemberCouldBeEvicted() {
        cells = 1;
        homeless = Set.of("default-a-0");
        assertThat(budget()).isEqualTo(USUAL);
        homeless = Set.of();
        cells = 2;
        assertThat(budget()).isEqualTo(USUAL);
    }
}
