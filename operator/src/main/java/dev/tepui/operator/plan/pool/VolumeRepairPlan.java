package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.operator.observe.LostVolume;
import dev.tepui.operator.observe.ObservedPool;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The plan for members whose volume is lost. A member is rebuilt on a new volume only after a delay, because nodes
 * often return, and only while all other members are serving, which ensures that they hold all its data. Two lost
 * volumes are never touched, because they may hold the only copies of some data. A forced recovery lifts both limits
 * for the members that it has removed from every group.
 *
 * @param rebuild the lost volume whose PVC and pod are to be deleted now
 * @param waiting status messages about the lost volumes
 */
public record VolumeRepairPlan(Optional<LostVolume> rebuild, List<String> waiting) {
    /** @param after how long a member must have been waiting for its volume */
    static VolumeRepairPlan decide(ObservedPool observed, BootstrapPlan formation, Instant now, Duration after) {
        List<LostVolume> lost = observed.lostVolumes();
        if (lost.isEmpty()) {
            return new VolumeRepairPlan(Optional.empty(), List.of());
        }
        PoolStorage storage = observed.pool().getSpec().storage;
        LostVolume first = lost.getFirst();
        List<String> others = observed.members().keySet().stream()
                .filter(host -> !host.equals(first.host()) && !observed.isUnplaced(host))
                .toList();
        boolean othersServe = formation instanceof BootstrapPlan.Formed
                && !others.isEmpty()
                && others.stream().allMatch(observed::isReady);
        if (!PoolStorage.REBUILD.equals(storage.whenLost())) {
            return new VolumeRepairPlan(
                    Optional.empty(),
                    sentences(lost, "is not replaced automatically because spec.storage.whenLost is Wait"));
        }
        Optional<LostVolume> discarded =
                lost.stream().filter(volume -> isDiscarded(volume, observed)).findFirst();
        if (discarded.isPresent()) {
            return new VolumeRepairPlan(discarded, sentences(List.of(discarded.get()), "is being replaced"));
        }
        if (!othersServe) {
            return new VolumeRepairPlan(
                    Optional.empty(), sentences(lost, "is not replaced until all other members are serving"));
        }
        Instant due = first.since().plus(after);
        return now.isBefore(due)
                ? new VolumeRepairPlan(Optional.empty(), sentences(lost, "will be replaced after " + due))
                : new VolumeRepairPlan(Optional.of(first), sentences(lost, "is being replaced"));
    }

    private static boolean isDiscarded(LostVolume volume, ObservedPool observed) {
        List<NodeStatus> responses = observed.statuses();
        return responses.stream()
                        .anyMatch(node -> node.quorum() != null && node.quorum().epoch() > 0)
                && observed.hasAllLeaders()
                && observed.votersOfGroups().stream().noneMatch(voters -> voters.contains(volume.host()));
    }

    private static List<String> sentences(List<LostVolume> lost, String then) {
        return lost.stream()
                .map(volume ->
                        "PVC " + volume.claim().getMetadata().getName() + " " + volume.what() + "; it " + then + ".")
                .toList();
    }
}
