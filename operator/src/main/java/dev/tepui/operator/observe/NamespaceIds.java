package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PodIds;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.Objects;

/** Reads the IDs that OpenShift has assigned to the namespace of a pool. */
public final class NamespaceIds {
    private NamespaceIds() {}

    /** Members that already run with the image's IDs keep them, and cause no request. */
    public static PodIds of(StoragePool pool, Collection<StatefulSet> existing, KubernetesClient client) {
        boolean runAsImage = existing.stream()
                .map(set -> set.getSpec().getTemplate().getSpec().getSecurityContext())
                .anyMatch(security ->
                        security != null && Objects.equals(security.getRunAsUser(), PodIds.OF_IMAGE.user()));
        return runAsImage
                ? PodIds.OF_IMAGE
                : PersistentVolumes.ifPermitted(() -> client.namespaces()
                                .withName(pool.getMetadata().getNamespace())
                                .get())
                        .map(namespace -> PodIds.of(namespace.getMetadata().getAnnotations()))
                        .orElse(PodIds.OF_IMAGE);
    }
}
