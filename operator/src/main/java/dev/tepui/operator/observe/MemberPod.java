package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of a member's pod, as Kubernetes reports it.
 *
 * @param revision the revision of its StatefulSet's template; null if it is not labelled
 * @param ready whether Kubernetes considers it ready
 * @param leaves whether it is being deleted
 * @param homeless whether it is unschedulable
 * @param broken whether it cannot run as configured: a dependency is missing, or the process exits on its own. A member
 *     that is stalled, was killed for being stalled, or has lost its node is not broken
 * @param crashing whether its process has crashed, as it does on a poison entry, and has not been ready since
 * @param trouble a sentence that explains why it does not serve; empty if it may just be starting
 * @param node the name of its node; null until it is scheduled
 * @param adopted when it was created, or when it got its present owner; null if that is unknown
 * @param deadline the end of its grace period; null unless it is being deleted
 * @param images the images of its containers
 */
public record MemberPod(
        String revision,
        boolean ready,
        boolean leaves,
        boolean homeless,
        boolean broken,
        boolean crashing,
        Optional<String> trouble,
        String node,
        Instant adopted,
        Instant deadline,
        List<String> images) {
    private static final String REVISION = "controller-revision-hash";
    /** The waiting reasons of a container that is starting normally. */
    private static final Set<String> STARTING_REASONS = Set.of("ContainerCreating", "PodInitializing");

    private static final String RESTARTS = "CrashLoopBackOff";
    private static final String OUT_OF_MEMORY = "OOMKilled";
    /** The exit codes of a member that was stopped or killed. */
    private static final Set<Integer> TERMINATED_EXIT_CODES = Set.of(0, 137, 143);

    /** The exit codes of a member that cannot use its data directory, its ports or its configuration. */
    private static final Set<Integer> STARTUP_EXIT_CODES = Set.of(65, 69, 73, 75, 78);

    /** Whether it is still terminating after its grace period, which means that its node does not respond. */
    public boolean isStuck(Instant now) {
        return deadline != null && now.isAfter(deadline);
    }

    public static MemberPod of(Pod pod) {
        List<ContainerStatus> containers =
                pod.getStatus() == null ? List.of() : pod.getStatus().getContainerStatuses();
        return new MemberPod(
                pod.getMetadata().getLabels() == null
                        ? null
                        : pod.getMetadata().getLabels().get(REVISION),
                is(pod, "Ready", "True"),
                pod.getMetadata().getDeletionTimestamp() != null,
                is(pod, "PodScheduled", "False"),
                containers.stream().anyMatch(MemberPod::isBroken),
                containers.stream().anyMatch(MemberPod::isCrashing),
                PodDiagnosis.of(pod).map(what -> sentence(pod.getMetadata().getName() + " " + what)),
                pod.getSpec() == null ? null : pod.getSpec().getNodeName(),
                adoptionOf(pod),
                parse(pod.getMetadata().getDeletionTimestamp()),
                pod.getSpec() == null
                        ? List.of()
                        : pod.getSpec().getContainers().stream()
                                .map(Container::getImage)
                                .toList());
    }

    /** The API server records the time of the last change by each manager of the owner references. */
    private static Instant adoptionOf(Pod pod) {
        return pod.getMetadata().getManagedFields().stream()
                .filter(entry -> entry.getFieldsV1() != null && entry.getTime() != null)
                .filter(entry ->
                        entry.getFieldsV1().getAdditionalProperties().get("f:metadata") instanceof Map<?, ?> fields
                                && fields.containsKey("f:ownerReferences"))
                .map(entry -> Instant.parse(entry.getTime()))
                .max(Comparator.naturalOrder())
                .orElse(parse(pod.getMetadata().getCreationTimestamp()));
    }

    private static Instant parse(String timeOrNull) {
        return timeOrNull == null ? null : Instant.parse(timeOrNull);
    }

    /** Messages from Kubernetes may already end with a full stop. */
    private static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    private static boolean is(Pod pod, String condition, String status) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(found -> condition.equals(found.getType()) && status.equals(found.getStatus()));
    }

    private static boolean isBroken(ContainerStatus container) {
        ContainerState now = container.getState();
        if (now == null) {
            return false;
        }
        if (now.getTerminated() != null) {
            return crashed(now.getTerminated());
        }
        String waitsFor = now.getWaiting() == null ? null : now.getWaiting().getReason();
        if (RESTARTS.equals(waitsFor)) {
            ContainerState last = container.getLastState();
            return last != null && last.getTerminated() != null && crashed(last.getTerminated());
        }
        return waitsFor != null && !STARTING_REASONS.contains(waitsFor);
    }

    /** The container of a lost node stays ready, so a crash from long before does not count. */
    private static boolean isCrashing(ContainerStatus container) {
        return !Boolean.TRUE.equals(container.getReady())
                && Stream.of(container.getState(), container.getLastState())
                        .filter(state -> state != null && state.getTerminated() != null)
                        .map(ContainerState::getTerminated)
                        .findFirst()
                        .filter(end -> crashed(end) && !STARTUP_EXIT_CODES.contains(end.getExitCode()))
                        .isPresent();
    }

    private static boolean crashed(ContainerStateTerminated end) {
        return OUT_OF_MEMORY.equals(end.getReason()) || !TERMINATED_EXIT_CODES.contains(end.getExitCode());
    }
}
