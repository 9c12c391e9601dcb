package dev.tepui.operator.plan.pool;

import dev.tepui.admin.PoolMembers;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.DataVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;

/**
 * The next step of a change of zones or of a member's replacement. See docs/decisions/membership.md.
 *
 * @param status null until the pool has bootstrapped
 */
public record MemberChangePlan(PoolMembership status, Step step) {
    static final MemberChangePlan NONE = new MemberChangePlan(null, new Wait());

    /** What the operator does, besides running the members that the status names. */
    public sealed interface Step {}

    /** Nothing. */
    public record Wait() implements Step {}

    /** Makes the pool move its groups to other members. */
    public record Move(PoolMembers members) implements Step {}

    /** Deletes a StatefulSet without its pods, because its volume claim template is immutable. */
    public record Recreate(StatefulSet statefulSet) implements Step {}

    /** Deletes a member's PVC and pod, which its StatefulSet then creates again. */
    public record Discard(Member member, PersistentVolumeClaim claim) implements Step {}

    /** Stops the pods of a StatefulSet whose members have left the pool. */
    public record Stop(StatefulSet statefulSet) implements Step {}

    /**
     * Deletes a stopped StatefulSet.
     *
     * @param stuckPods sentences about its pods that remain, because their node does not respond
     */
    public record Remove(StatefulSet statefulSet, List<String> stuckPods) implements Step {
        /** Whether a PVC goes with it. The used volumes of a zone are {@link SupersededClaims}. */
        public boolean includes(PersistentVolumeClaim claim) {
            String zone = statefulSet.getMetadata().getLabels().get(Labels.ZONE);
            return zone.equals(claim.getMetadata().getLabels().get(Labels.ZONE))
                    && (zone.equals(PoolShape.STAND_IN) || DataVolume.isEmpty(claim));
        }
    }

    /** Empty if the zones and volumes match the spec. */
    public Optional<String> message() {
        return Optional.ofNullable(status).map(PoolMembership::message);
    }

    public boolean isInProgress() {
        return message().isPresent() && status.phase() != Phase.Blocked;
    }
}
