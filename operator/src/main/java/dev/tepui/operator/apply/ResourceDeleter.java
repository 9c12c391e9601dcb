package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;

/** Deletes a resource with an annotation that its reconciler must see from the start of the deletion. */
final class ResourceDeleter {
    private ResourceDeleter() {}

    /** Returns false, and does not delete the resource, if it has changed or disappeared since it was read. */
    static <T extends HasMetadata> boolean tryDelete(
            T resource, String annotation, String value, KubernetesClient client) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata")
                .put("resourceVersion", resource.getMetadata().getResourceVersion());
        patch.withObject("/metadata/annotations").put(annotation, value);
        try {
            T annotated = client.resource(resource).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
            client.resource(annotated)
                    .lockResourceVersion(annotated.getMetadata().getResourceVersion())
                    .delete();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }
}
