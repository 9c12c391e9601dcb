package dev.tepui.e2e.bench.control;

import dev.tepui.e2e.kube.loop.ObjectKey;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Applies, changes and deletes resources of Tepui. */
record Resources(KubernetesClient client) {
    static final String API_VERSION = "tepui.dev/v1alpha1";

    void apply(ResourceAwaiter awaited, ObjectKey key, String yaml) {
        apply(awaited, key, yaml, System.nanoTime());
    }

    /** Applies a new resource, whose time until it is Ready counts from {@code sinceNanos}. */
    void apply(ResourceAwaiter awaited, ObjectKey key, String yaml, long sinceNanos) {
        awaited.expectReady(key, 1, sinceNanos);
        client.resource(Serialization.unmarshal(
                        yaml.formatted(key.namespace(), key.name()), GenericKubernetesResource.class))
                .serverSideApply();
    }

    void delete(ResourceAwaiter awaited, ObjectKey key) {
        awaited.expectDeleted(key, System.nanoTime());
        resource(ControlPlane.TABLE, key).delete();
    }

    /** Patches a resource and returns its new generation. */
    long change(String kind, ObjectKey key, String mergePatch) {
        return resource(kind, key)
                .patch(PatchContext.of(PatchType.JSON_MERGE), mergePatch)
                .getMetadata()
                .getGeneration();
    }

    Resource<GenericKubernetesResource> resource(String kind, ObjectKey key) {
        return client.genericKubernetesResources(API_VERSION, kind)
                .inNamespace(key.namespace())
                .withName(key.name());
    }
}
