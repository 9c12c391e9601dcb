package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Member;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds members whose volume is lost: the PVC is in phase Lost, or its volume is on a deleted node. It reads the
 * Kubernetes API, so it is used only for members that do not respond.
 */
final class LostVolumes {
    private static final String LOST = "Lost";
    private static final String PENDING = "Pending";
    private static final ListOptions SOME =
            new ListOptionsBuilder().withLimit(5L).build();

    private LostVolumes() {}

    /**
     * @param pods the pods of the members that were polled and did not respond, by host
     * @param claims the PVCs by name
     */
    static List<LostVolume> find(
            StoragePool pool,
            Map<String, Pod> pods,
            Map<String, PersistentVolumeClaim> claims,
            KubernetesClient client) {
        return Member.of(pool).stream()
                .filter(member -> pods.containsKey(member.host()) && waits(pods.get(member.host())))
                .flatMap(member -> Optional.ofNullable(claims.get(member.claim()))
                        .flatMap(claim -> find(member.host(), pods.get(member.host()), claim, client))
                        .stream())
                .toList();
    }

    private static boolean waits(Pod pod) {
        return pod.getStatus() != null
                && PENDING.equals(pod.getStatus().getPhase())
                && pod.getMetadata().getDeletionTimestamp() == null;
    }

    private static Optional<LostVolume> find(
            String host, Pod pod, PersistentVolumeClaim claim, KubernetesClient client) {
        return whatHappened(claim, client).map(what -> new LostVolume(host, pod, claim, what, waitingSince(pod)));
    }

    private static Optional<String> whatHappened(PersistentVolumeClaim claim, KubernetesClient client) {
        String name = claim.getSpec().getVolumeName();
        if (claim.getStatus() != null && LOST.equals(claim.getStatus().getPhase())) {
            return Optional.of("has lost its volume " + name);
        }
        if (name == null || name.isEmpty()) {
            return Optional.empty();
        }
        return deletedNodes(name, client)
                .map(gone -> "has its volume on " + String.join(", ", gone) + ", which no longer exists");
    }

    /** Volumes and nodes are cluster-scoped. An operator without permission to read them assumes that they exist. */
    private static Optional<List<String>> deletedNodes(String volume, KubernetesClient client) {
        return PersistentVolumes.ifPermitted(() -> Optional.ofNullable(
                        client.persistentVolumes().withName(volume).get())
                .flatMap(there -> LocalVolume.deletedNodes(there, nodes(client)))
                .orElse(null));
    }

    /** Never lists all nodes, which in a large cluster would transfer megabytes every few seconds. */
    private static LocalVolume.Nodes nodes(KubernetesClient client) {
        return new LocalVolume.Nodes() {
            @Override
            public boolean anyHas(String label, List<String> values) {
                return !client.nodes()
                        .withLabelIn(label, values.toArray(String[]::new))
                        .list(SOME)
                        .getItems()
                        .isEmpty();
            }

            @Override
            public List<Node> someWith(String label) {
                return client.nodes().withLabel(label).list(SOME).getItems();
            }
        };
    }

    private static Instant waitingSince(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> "PodScheduled".equals(condition.getType()))
                .map(condition -> condition.getLastTransitionTime())
                .filter(time -> time != null)
                .findFirst()
                .or(() -> Optional.ofNullable(pod.getMetadata().getCreationTimestamp()))
                .map(Instant::parse)
                .orElse(Instant.MAX);
    }
}
