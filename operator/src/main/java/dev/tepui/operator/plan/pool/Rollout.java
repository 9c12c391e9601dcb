package dev.tepui.operator.plan.pool;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the rolling restart of a pool: which pod may restart now. Pure.
 *
 * <p>A changed pod template restarts a StatefulSet's pods one by one, but StatefulSets are unaware of each other and of
 * replication groups. Three that change together would take down one member in every zone at once, and with them the
 * quorum of every group. One that proceeds automatically ignores the state of the other zones. Each StatefulSet
 * therefore gets a new template immediately, but with a partition equal to its number of pods, which holds all of them
 * back. The operator lowers the partition of one StatefulSet at a time: first in zones with a broken or missing member,
 * because the change may be the repair, then in zone order. {@link MemberAvailability} decides which members may
 * restart.
 *
 * <p>Outside maintenance windows, the partition is lowered only where no service is left to disrupt, and for a
 * rolled-back template, so that the rollback completes.
 *
 * <p>Template changes from other sources, such as {@code kubectl rollout restart} or a reverted edit, are treated the
 * same way, because only the revision that the StatefulSet controller computes matters.
 *
 * @param statefulSets the StatefulSets to apply, with their partitions
 * @param later the names of the StatefulSets with pods that are waiting for their turn
 */
public record Rollout(List<StatefulSet> statefulSets, List<String> later) {
    /**
     * @param existing the existing StatefulSets, by name
     * @param windowOpen whether restarts may begin now
     * @param members the known state of the members
     */
    static Rollout of(
            List<StatefulSet> desired, Map<String, StatefulSet> existing, boolean windowOpen, MemberStates members) {
        List<ZoneRollout> zones = ZoneRollout.of(desired, existing, members.strays());
        MemberAvailability presence = new MemberAvailability(zones, members);
        Optional<String> turn = zones.stream()
                .filter(zone -> zone.holdsPodsOfAnotherRevision() && !zone.isScaled())
                .filter(zone -> presence.canRestartNextOf(zone)
                        && (windowOpen || zone.isRolledBack() || presence.hasNothingToLoseInNextOf(zone)))
                .min(Comparator.comparing(presence::urgency))
                .map(ZoneRollout::name);
        List<StatefulSet> apply = new ArrayList<>();
        List<String> later = new ArrayList<>();
        for (ZoneRollout zone : zones) {
            boolean goes = turn.filter(zone.name()::equals).isPresent();
            apply.add(zone.withPartition(goes ? zone.next() : zone.holdingPartition()));
            if (!goes && zone.waits()) {
                later.add(zone.name());
            }
        }
        return new Rollout(List.copyOf(apply), List.copyOf(later));
    }

    /** The partitions during a {@link JointRestart}, which releases all pods or none. */
    static Rollout together(List<StatefulSet> desired, Map<String, StatefulSet> existing, boolean releases) {
        return new Rollout(
                ZoneRollout.of(desired, existing, Set.of()).stream()
                        .map(zone -> zone.withPartition(releases ? 0 : zone.holdingPartition()))
                        .toList(),
                List.of());
    }

    /** Adds StatefulSets whose pods hold nothing, and so need not wait for a turn. */
    Rollout andUnused(List<StatefulSet> others, boolean mayRestart) {
        Stream<StatefulSet> released = others.stream()
                .map(set -> new ZoneRollout(set, Optional.empty(), Set.of())
                        .withPartition(mayRestart ? 0 : set.getSpec().getReplicas()));
        return new Rollout(Stream.concat(statefulSets.stream(), released).toList(), later);
    }
}
