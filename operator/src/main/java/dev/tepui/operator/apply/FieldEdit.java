package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;

/**
 * A merge patch of fields that no manager applies; see {@code plan.FieldOwners}. It is written as an update instead of
 * a server-side apply, so a manager that applies the fields later becomes their owner.
 *
 * @param manager the field manager that the API server records
 * @param part the part of the resource to change, such as {@code spec}
 * @param fields the merge patch for that part
 */
record FieldEdit(String manager, String part, ObjectNode fields) {
    /**
     * Writes the patch with optimistic locking.
     *
     * @param resource the version of the resource on which the change was based
     * @return false if the resource has been modified since, in which case nothing is changed
     */
    boolean tryWrite(HasMetadata resource, KubernetesClient client) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.set(part, fields.deepCopy());
        patch.withObject("/metadata")
                .put("resourceVersion", resource.getMetadata().getResourceVersion());
        PatchContext context = new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(manager)
                .build();
        return ApiWrites.attempt(
                () -> client.resource(resource).patch(context, patch.toString()), HttpURLConnection.HTTP_CONFLICT);
    }
}
