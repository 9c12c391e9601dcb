package dev.tepui.operator.apply;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.stream.IntStream;

/** Writes to the Kubernetes API that may conflict with those of other clients. */
public final class ApiWrites {
    private ApiWrites() {}

    /** Returns false if the API server responds with one of the expected status codes, and throws any other failure. */
    static boolean attempt(Runnable write, int... expectedCodes) {
        try {
            write.run();
            return true;
        } catch (KubernetesClientException e) {
            if (IntStream.of(expectedCodes).noneMatch(code -> code == e.getCode())) {
                throw e;
            }
            return false;
        }
    }

    /** Returns false if a resource with that name already exists. That resource is not modified. */
    public static boolean tryCreate(HasMetadata resource, KubernetesClient client) {
        return attempt(() -> client.resource(resource).create(), HTTP_CONFLICT);
    }

    /**
     * Deletes a resource with an annotation that its reconciler must see from the start of the deletion. Returns false,
     * and does not delete the resource, if it has changed or disappeared since it was read.
     */
    static boolean tryDelete(HasMetadata resource, String annotation, String value, KubernetesClient client) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata")
                .put("resourceVersion", resource.getMetadata().getResourceVersion());
        patch.withObject("/metadata/annotations").put(annotation, value);
        Runnable deletion = () -> {
            HasMetadata annotated =
                    client.resource(resource).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
            client.resource(annotated)
                    .lockResourceVersion(annotated.getMetadata().getResourceVersion())
                    .delete();
        };
        return attempt(deletion, HTTP_CONFLICT, HTTP_NOT_FOUND);
    }
}
