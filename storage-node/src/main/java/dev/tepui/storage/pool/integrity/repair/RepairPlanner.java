package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Damage.Extent;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.integrity.damage.Incident;
import dev.tepui.storage.pool.member.membership.Readiness;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Decides the next step of a repair. Pure.
 *
 * @param replicas this member's running replicas
 * @param verified the groups of which another member has read its whole replica, and has room to send it
 * @param hasRoom whether this volume has room for the replacement of what is discarded
 */
record RepairPlanner(
        Placement placement, List<Replica.Status> replicas, PoolHealth health, Set<Integer> verified, boolean hasRoom) {

    sealed interface Step {}

    /** @param isForQuorum whether the repair could begin, if the groups could spare this member */
    record Wait(String reason, boolean isForQuorum) implements Step {
        static final Wait FOR_ROOM =
                new Wait("The volume has too little free space for the new replicas. Expand it.", false);

        static Wait forCopyOf(int group) {
            return new Wait(
                    "No other member has a verified copy of " + Replica.nameOf(group)
                            + " and the free space to send it.",
                    false);
        }
    }

    /** The steps that cannot be undone, or that interrupt the member. */
    enum Act implements Step {
        DISCARD_REPLICAS,
        RESTART_TO_REPLACE_STORE,
        RESTART_TO_SALVAGE_LOG,
        RESTART_TO_BRING_BACK,
        DELETE_SET_ASIDE
    }

    /** The log is repaired first, because it determines which entries another copy must have. */
    static List<Incident> nextToRepair(List<Incident> confirmed) {
        List<Incident> inLog = confirmed.stream().filter(Incident::isInLog).toList();
        return inLog.isEmpty() ? confirmed : inLog;
    }

    /** @param groups the replicas that the repair of the incidents discards */
    Step forConfirmed(List<Incident> incidents, Set<Integer> groups) {
        Act act = incidents.stream().anyMatch(Incident::isInLog)
                ? Act.RESTART_TO_SALVAGE_LOG
                : incidents.stream().anyMatch(incident -> incident.damage().extent() == Extent.STORE)
                        ? Act.RESTART_TO_REPLACE_STORE
                        : Act.DISCARD_REPLICAS;
        List<Replica.Status> stopping = replicas.stream()
                .filter(replica -> act != Act.DISCARD_REPLICAS || groups.contains(replica.group()))
                .toList();
        return unverified(groups)
                .or(() -> hasRoom ? Optional.empty() : Optional.of(Wait.FOR_ROOM))
                .or(() -> indispensable(stopping))
                .orElse(act);
    }

    /**
     * @param missing the replicas that belong here and do not run
     * @param isReadableAgain whether a restart can use files that were set aside
     */
    Step forSetAside(Set<Integer> missing, BooleanSupplier isReadableAgain) {
        // Only the catalogue lists the groups.
        Optional<Step> wait =
                placement.version() == 0 ? Optional.of(Wait.forCopyOf(Replica.CATALOGUE)) : unverified(missing);
        if (wait.isEmpty()) {
            return Act.DELETE_SET_ASIDE;
        }
        boolean isCatalogueComing = placement.version() == 0 && verified.contains(Replica.CATALOGUE);
        return !isCatalogueComing && isReadableAgain.getAsBoolean() ? Act.RESTART_TO_BRING_BACK : wait.get();
    }

    private Optional<Step> unverified(Set<Integer> groups) {
        return groups.stream()
                .filter(group -> !verified.contains(group))
                .findFirst()
                .map(Wait::forCopyOf);
    }

    /** A member with a failed replica does not wait, because the others may be waiting for that replica. */
    private Optional<Step> indispensable(List<Replica.Status> stopping) {
        return stopping.stream().anyMatch(Readiness::isFailed)
                ? Optional.empty()
                : stopping.stream()
                        .filter(replica -> !health.canSpare(replica) && !isLastChance(replica))
                        .findFirst()
                        .map(replica -> new Wait(
                                "The quorum of " + Replica.nameOf(replica.group())
                                        + " needs this member until the others are healthy.",
                                true));
    }

    /** Two voters can never spare one, and a group that shrinks to one voter gets no third. */
    private boolean isLastChance(Replica.Status replica) {
        return replica.peers().size() == 2
                && placement.knows(replica.group())
                && placement.voters(replica.group()).size() == 1;
    }
}
