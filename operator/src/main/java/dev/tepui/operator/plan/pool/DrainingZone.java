package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Adjusts the PodDisruptionBudget for a zone with an unschedulable member, for example while the zone's only node is
 * drained. The normal budget allows one eviction, and the next only after that member is back. Here that would
 * deadlock: the member cannot return until the drain ends, and the drain cannot end until the zone's other members are
 * evicted. Each group has one replica per zone, so those members may be evicted while all members in the other zones
 * are serving, and none of the latter may then be evicted.
 *
 * <p>The operator evicts no pod itself: if the node is only cordoned, its members stay. The budget is a single object
 * that changes atomically, so members of two zones are never evictable at the same time.
 */
final class DrainingZone {
    private DrainingZone() {}

    /** The currently desired budget. */
    static PodDisruptionBudget budget(PodDisruptionBudget usual, ObservedPool observed, MemberStates members) {
        return find(observed, members)
                .map(zone -> excludingZone(usual, observed, zone))
                .orElse(usual);
    }

    private static Optional<String> find(ObservedPool observed, MemberStates members) {
        List<String> zones = PoolShape.of(observed.pool()).zones().stream()
                .map(PoolZone::name)
                .filter(zone -> anyOf(
                        observed, zone, pod -> isUnschedulable(observed.pods().get(pod))))
                .toList();
        int others = PoolShape.of(observed.pool()).zones().size() - 1;
        boolean othersAreMajority = others > (others + 1) / 2;
        return zones.size() == 1
                        && Member.cells(observed.pool()) > 1
                        && othersAreMajority
                        && members.formed()
                        && members.groupsStay()
                        && othersServe(observed, zones.getFirst(), members)
                ? Optional.of(zones.getFirst())
                : Optional.empty();
    }

    private static boolean isUnschedulable(MemberPod podOrNull) {
        return podOrNull != null && podOrNull.homeless();
    }

    private static boolean othersServe(ObservedPool observed, String emptying, MemberStates members) {
        return PoolShape.of(observed.pool()).zones().stream()
                .map(PoolZone::name)
                .filter(zone -> !zone.equals(emptying))
                .noneMatch(zone -> anyOf(observed, zone, pod -> !members.ready().contains(pod)));
    }

    private static boolean anyOf(ObservedPool observed, String zone, Predicate<String> which) {
        PoolNames names = PoolNames.of(observed.pool());
        return Member.of(observed.pool()).stream()
                .filter(member -> member.zone().equals(zone))
                .map(member -> names.pod(zone, member.cell()))
                .anyMatch(which);
    }

    /** A budget that covers only the pods of the other zones, and allows no eviction. */
    private static PodDisruptionBudget excludingZone(PodDisruptionBudget usual, ObservedPool observed, String zone) {
        int members = Member.of(observed.pool()).size();
        int zones = PoolShape.of(observed.pool()).zones().size();
        return new PodDisruptionBudgetBuilder(usual)
                .editSpec()
                .withMinAvailable(new IntOrString(members - members / zones))
                .editSelector()
                .addNewMatchExpression()
                .withKey(Labels.ZONE)
                .withOperator("NotIn")
                .withValues(zone)
                .endMatchExpression()
                .endSelector()
                .endSpec()
                .build();
    }
}
