package dev.tepui.operator.apply;

import dev.tepui.operator.naming.Annotations;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Optional;

/**
 * Uses a server-side dry run to check whether the API server would admit a pod. A StatefulSet accepts any template,
 * which is validated only when a pod is created. By then the previous pod is deleted, and nothing replaces it.
 */
final class PodDryRun {
    private PodDryRun() {}

    /**
     * @return the reason why a pod from a new template would be rejected; empty if it would be admitted or this is
     *     unknown
     */
    static Optional<String> rejection(StatefulSet wanted, Optional<StatefulSet> existing, KubernetesClient client) {
        if (existing.filter(found ->
                        Objects.equals(Annotations.templateFingerprint(found), Annotations.templateFingerprint(wanted)))
                .isPresent()) {
            return Optional.empty();
        }
        Pod pod = pod(wanted);
        try {
            client.resource(pod).dryRun().create();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.ofNullable(e.getStatus())
                    .filter(status -> isRejectionOf(pod, status))
                    .map(Status::getMessage);
        }
    }

    /**
     * Whether the pod itself was rejected, as opposed to the request, for example for missing permissions. An exceeded
     * quota is ignored, because the real pod replaces an existing one.
     */
    private static boolean isRejectionOf(Pod pod, Status status) {
        boolean named = status.getDetails() != null
                && pod.getMetadata().getName().equals(status.getDetails().getName())
                && !Objects.equals(status.getCode(), HttpURLConnection.HTTP_CONFLICT);
        boolean deniedByWebhook = status.getMessage().contains("denied the request");
        return (named || deniedByWebhook) && !status.getMessage().contains("exceeded quota");
    }

    private static Pod pod(StatefulSet wanted) {
        String name = wanted.getMetadata().getName() + "-trial";
        PodBuilder pod = new PodBuilder()
                .withMetadata(
                        new ObjectMetaBuilder(wanted.getSpec().getTemplate().getMetadata())
                                .withName(name)
                                .withNamespace(wanted.getMetadata().getNamespace())
                                .withOwnerReferences(wanted.getMetadata().getOwnerReferences())
                                .build())
                .withSpec(wanted.getSpec().getTemplate().getSpec());
        wanted.getSpec()
                .getVolumeClaimTemplates()
                .forEach(claim -> pod.editSpec()
                        .addNewVolume()
                        .withName(claim.getMetadata().getName())
                        .withNewPersistentVolumeClaim(claim.getMetadata().getName() + "-" + name, false)
                        .endVolume()
                        .endSpec());
        return pod.build();
    }
}
