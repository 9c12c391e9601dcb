package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Phase;
import dev.tepui.operator.naming.PoolShape;
import java.util.Objects;

/**
 * What {@link MemberChangePlanner} has decided in one reconciliation.
 *
 * @param shape the members that run from the next reconciliation on
 * @param phase null if the pool equals its spec
 * @param groupsLeft null unless groups are moving
 */
record ChangeDecision(PoolShape shape, Phase phase, MemberChangePlan.Step step, String message, Integer groupsLeft) {
    /** Whether the change has advanced since it had this status. Waiting for something else is no progress. */
    boolean advances(PoolMembership before) {
        return phase != before.phase()
                || !Objects.equals(groupsLeft, before.groupsLeft())
                || !Objects.equals(shape.replacing(), before.replacing())
                || before.lastProgressTime() == null;
    }
}
