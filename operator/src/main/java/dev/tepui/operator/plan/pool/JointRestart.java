package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.crd.volume.VolumeLabels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.MemberPod;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The upgrade of a pool from a release before the previous one. Pure.
 *
 * <p>Members of this release do not become ready beside such members, so a {@link Rollout} would never end. All members
 * restart together instead, in three steps that are derived from the StatefulSets and pods:
 *
 * <ol>
 *   <li>Every StatefulSet gets the new template, and holds its pods back. A rejected template therefore stops no pod.
 *   <li>Every partition is lowered to 0, so that a recreated pod gets that template.
 *   <li>The operator deletes the outdated pods, because a StatefulSet would wait for each new pod to become ready.
 * </ol>
 *
 * <p>Only a member's report of its own release starts this, and only while no member reports a supported pool version.
 * The pool's status records the start, so that outdated members that do not respond are restarted too.
 */
public enum JointRestart {
    /** The pool has a supported version, or no member reports an unsupported release. */
    UNNECESSARY,
    /** The unsupported members already have the desired template, or the image that the spec pins. */
    LACKS_NEWER_IMAGE,
    /** The restart begins in the next maintenance window. */
    AWAITS_WINDOW,
    /** It lasts until the pool has raised its version. */
    IN_PROGRESS;

    /** @param windowOpen whether restarts may begin now */
    static JointRestart decide(ObservedPool observed, List<StatefulSet> desired, boolean windowOpen) {
        if (Member.areHibernated(observed.pool())
                || observed.statuses().stream().anyMatch(JointRestart::hasSupportedVersion)) {
            return UNNECESSARY;
        }
        boolean hasBegun = ResourceStatus.hasReason(
                observed.pool().getStatus(), ConditionType.RECONCILING, ConditionReason.RESTARTING_TOGETHER);
        List<String> unsupported = observed.statusesByHost().entrySet().stream()
                .filter(member -> ObservedPool.runsUnsupportedRelease(member.getValue()))
                .map(member -> Member.podOf(member.getKey()))
                .toList();
        if (unsupported.isEmpty()) {
            return hasBegun ? IN_PROGRESS : UNNECESSARY;
        }
        List<ZoneRollout> zones = zones(observed, desired);
        if (unsupported.stream().noneMatch(name -> mayGetAnotherRelease(name, zones, observed))) {
            return LACKS_NEWER_IMAGE;
        }
        return windowOpen
                        || hasBegun
                        || unsupported.size() < observed.statuses().size()
                ? IN_PROGRESS
                : AWAITS_WINDOW;
    }

    private static boolean hasSupportedVersion(NodeStatus member) {
        return member.poolVersion() != null && member.poolVersion().current() >= Member.OLDEST_SUPPORTED_VERSION;
    }

    /** Until a StatefulSet's controller has seen a write, its revision is unknown, and the last decision holds. */
    private static boolean mayGetAnotherRelease(String name, List<ZoneRollout> zones, ObservedPool observed) {
        MemberPod pod = observed.pods().get(name);
        String pinned = observed.pool().getSpec().image;
        if (pod != null && pinned != null && pod.images().contains(pinned)) {
            return false;
        }
        if (zones.stream().anyMatch(ZoneRollout::hasTemplateChange)) {
            return true;
        }
        return revisionFor(name, observed)
                .map(revision -> pod == null || !revision.equals(pod.revision()))
                .orElse(!ResourceStatus.hasReason(
                        observed.pool().getStatus(), ConditionType.STALLED, ConditionReason.UNSUPPORTED_RELEASE));
    }

    /** Whether the pods may be released. Ready pods of which none responds may be serving, whatever the status says. */
    static boolean mayRelease(ObservedPool observed, List<StatefulSet> desired) {
        return zones(observed, desired).stream()
                .allMatch(zone -> zone.isObserved()
                        && !zone.hasTemplateChange()
                        && (zone.readyPods() == 0 || !observed.statuses().isEmpty()));
    }

    /** The pods to delete once all StatefulSets have released them. */
    static List<StalledPod> outdatedPods(ObservedPool observed, List<StatefulSet> desired) {
        if (zones(observed, desired).stream().anyMatch(zone -> zone.partition() > 0)) {
            return List.of();
        }
        return observed.pods().entrySet().stream()
                .filter(pod -> !pod.getValue().leaves() && pod.getValue().revision() != null)
                .map(pod -> new StalledPod(pod.getKey(), pod.getValue().revision()))
                .filter(pod -> !revisionFor(pod.name(), observed)
                        .orElse(pod.revision())
                        .equals(pod.revision()))
                .toList();
    }

    private static Optional<String> revisionFor(String pod, ObservedPool observed) {
        return Optional.ofNullable(observed.statefulSets().get(VolumeLabels.statefulSetOf(pod)))
                .filter(set -> ZoneRollout.asFound(set).isObserved())
                .map(set -> set.getStatus().getUpdateRevision());
    }

    private static List<ZoneRollout> zones(ObservedPool observed, List<StatefulSet> desired) {
        return ZoneRollout.of(desired, observed.statefulSets(), Set.of());
    }
}
