package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * A broken member may be given a template that has failed elsewhere, so a healthy member must never count as broken.
 */
class MemberPodTest {
    private static boolean isBroken(UnaryOperator<ContainerStatusBuilder> container) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("default-a-0")
                .endMetadata()
                .withNewStatus()
                .withContainerStatuses(
                        container.apply(new ContainerStatusBuilder()).build())
                .endStatus()
                .build();
        return MemberPod.of(pod).broken();
    }

    private static UnaryOperator<ContainerStatusBuilder> waits(String reason) {
        return container -> container
                .withNewState()
                .withNewWaiting()
                .withReason(reason)
                .endWaiting()
                .endState();
    }

    private static UnaryOperator<ContainerStatusBuilder> restarts(int exitCode, String reason) {
        return container -> waits("CrashLoopBackOff").apply(endedOnce(container, exitCode, reason));
    }

    private static ContainerStatusBuilder endedOnce(ContainerStatusBuilder container, int exitCode, String reason) {
        ContainerStateTerminated end = new ContainerStateTerminated();
        end.setExitCode(exitCode);
        end.setReason(reason);
        return container.withNewLastState().withTerminated(end).endLastState();
    }

    private static ContainerStatusBuilder runs(ContainerStatusBuilder container) {
        return container.withNewState().withNewRunning().endRunning().endState();
    }

    @Test
    void shouldTakeTheTimeOfTheAdoptionFromTheManagerOfTheOwners() {
        Pod pod = new KubernetesSerialization().unmarshal("""
                metadata:
                  name: default-a-0
                  creationTimestamp: "2027-01-01T10:00:00Z"
                  managedFields:
                  - {time: "2027-01-01T11:00:00Z", fieldsV1: {"f:metadata": {"f:ownerReferences": {}}}}
                  - {time: "2027-01-01T12:00:00Z", fieldsV1: {"f:metadata": {"f:labels": {}}}}
                """, Pod.class);

        assertThat(MemberPod.of(pod).adopted()).isEqualTo("2027-01-01T11:00:00Z");
    }

    @Test
    void shouldTreatAMemberAsBrokenIfItCannotStartOrCrashes() {
        assertThat(isBroken(waits("ImagePullBackOff"))).isTrue();
        assertThat(isBroken(waits("CreateContainerConfigError"))).isTrue();
        assertThat(isBroken(restarts(78, "Error"))).isTrue();
        assertThat(isBroken(restarts(137, "OOMKilled"))).isTrue();
    }

    /** A node does not report its own power failure, so the container still appears to be running. */
    @Test
    void shouldNotTreatARunningOrStartingMemberAsBroken() {
        assertThat(isBroken(waits("ContainerCreating"))).isFalse();
        assertThat(isBroken(MemberPodTest::runs)).isFalse();
        assertThat(isBroken(container -> runs(endedOnce(container, 78, "Error"))))
                .as("once, maybe long ago")
                .isFalse();
    }

    /** Its liveness probe killed it, because it was stalled or slow. */
    @Test
    void shouldNotTreatAKilledMemberAsBroken() {
        assertThat(isBroken(restarts(137, "Error"))).isFalse();
        assertThat(isBroken(restarts(143, "Error"))).isFalse();
    }

    @Test
    void shouldReportThatAMemberIsDrained() {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("default-a-0")
                .withDeletionTimestamp("2026-11-23T12:00:00Z")
                .endMetadata()
                .withNewSpec()
                .withNodeName("node-a")
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("DisruptionTarget")
                .withStatus("True")
                .withReason("EvictionByEvictionAPI")
                .endCondition()
                .endStatus()
                .build();
        assertThat(MemberPod.of(pod).leaves()).isTrue();
        assertThat(MemberPod.of(pod).trouble())
                .contains("default-a-0 is being evicted from node-a, which is being drained.");
    }
}
