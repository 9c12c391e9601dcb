package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.nodeclient.NodeResponse;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Keeps a delayed CreateTable from recreating a table. Kubernetes has no precondition for creating a resource, so the
 * resource carries the fence of its attempt, which is checked before the table is created. A retry that finds the
 * resource replaces that fence with its own.
 */
final class SdkCreation {
    private static final Logger LOG = Logger.getLogger(SdkCreation.class);

    private SdkCreation() {}

    /** The fence of a resource that has never had a table. */
    private static Optional<String> pendingFence(Table table) {
        boolean hasHadTable = table.getStatus() != null && table.getStatus().tableID != null;
        return Optional.ofNullable(table.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(Annotations.CREATION_FENCE))
                .filter(fence -> !hasHadTable);
    }

    /** Lets a retry rely on the resource of an earlier attempt. Returns false if that has been discarded. */
    static boolean tryAdopt(Table table, ProvisioningRequest retry, KubernetesClient client) {
        if (pendingFence(table).isEmpty() || !retry.attempt().orElseThrow().follows(table)) {
            return true;
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata").put("uid", table.getMetadata().getUid());
        patch.withObject("/metadata/annotations")
                .put(Annotations.CREATION_FENCE, retry.fence().orElse(null));
        try {
            return !client.resource(table)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString())
                    .isMarkedForDeletion();
        } catch (KubernetesClientException e) {
            if (TableResources.GONE_OR_RECREATED.contains(e.getCode())) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Deletes the resource if a later attempt has superseded the one that created it.
     *
     * @param check has the pool check a fence
     * @return whether the fence is superseded, so that the table must not be created now
     */
    static boolean tryDiscard(Table table, Function<String, NodeResponse<TableState>> check, KubernetesClient client) {
        if (!(pendingFence(table).map(check).orElse(null) instanceof NodeResponse.Conflict<TableState>)) {
            return false;
        }
        String version = table.getMetadata().getResourceVersion();
        // After a conflict, the changed resource is reconciled again.
        if (ApiWrites.attempt(
                () -> client.resource(table).lockResourceVersion(version).delete(), HttpURLConnection.HTTP_CONFLICT)) {
            LOG.infof(
                    "deleted the Table of a superseded CreateTable request namespace=%s name=%s",
                    table.getMetadata().getNamespace(), table.getMetadata().getName());
        }
        return true;
    }
}
