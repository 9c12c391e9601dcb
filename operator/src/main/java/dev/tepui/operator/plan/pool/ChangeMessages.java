package dev.tepui.operator.plan.pool;

import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import java.util.List;

/** The message of a change in the status. {@link ChangeObstacles} describes the waits for members. Pure. */
record ChangeMessages(ChangeContext change) {
    static final String STARTING = "Starting the change.";
    static final String REQUESTING_MOVE = "Requesting the move of the replication groups.";
    static final String FINISHING = "Finishing the change.";
    static final String AWAITING_MEMBER = "Waiting for a member to be ready.";
    static final String AFTER_SCALING = "The members change after the pool has finished scaling.";
    static final String VOLUMES_AFTER_RESTART = "The volumes are replaced after the rolling restart.";
    static final String TEMPLATES_AFTER_RESTART = "The volume claim templates are updated after the rolling restart.";
    static final String RESERVED_ZONE = "To replace members, rename the zone " + PoolShape.STAND_IN + ".";

    static String awaitingDeletion(Member member) {
        return "Waiting for the deletion of the PVC " + member.claim() + ".";
    }

    static String awaitingCopies(Member member) {
        return "Waiting until the groups of " + member.pod() + " have all other copies.";
    }

    static String awaitingStatefulSet(PoolZone zone) {
        return "Waiting for the StatefulSet of the zone " + zone.name() + ".";
    }

    static String moving(List<Member> arriving, int groupsLeft) {
        String target = arriving.isEmpty() ? "" : " to " + ChangeObstacles.podsOf(arriving);
        return "Moving the replicas" + target + "; groups left: " + groupsLeft + ".";
    }

    /** Adds the subject of the change, and advice, to the message of its step. */
    String complete(PoolShape next, String message) {
        ChangeObstacles obstacles = change.obstacles();
        return subject(next) + message + obstacles.leavingZone(next) + obstacles.unconfirmedZones(message);
    }

    private String subject(PoolShape next) {
        if (next.replacing() != null) {
            long later = change.outdatedMembers().stream()
                    .filter(member -> !member.pod().equals(next.replacing()))
                    .count();
            return "Replacing " + next.replacing() + (later == 0 ? ". " : ", and then " + later + " more. ");
        }
        List<PoolZone> goal = change.hasZonesOfSpec(next.nextZones()) ? next.nextZones() : next.zones();
        return next.isChanging() ? "Changing to the zones " + String.join(", ", PoolShape.namesOf(goal)) + ". " : "";
    }
}
