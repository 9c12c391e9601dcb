package dev.tepui.operator.apply;

import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.kept.PurgeRequest;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.desired.KeptConfigMap;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.plan.table.UndoPlan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Brings back and purges kept tables and backups, and publishes their lists. */
public record KeptApplier(NodeClient nodes) {
    private static final Logger LOG = Logger.getLogger(KeptApplier.class);

    /** Executes the plan. Returns it if the pool has confirmed it, and otherwise the reason to wait. */
    public UndoPlan perform(UndoPlan plan) {
        if (!(plan instanceof UndoPlan.Undo(var access, var kept, var resource))) {
            return plan;
        }
        LOG.infof(
                "undoing a deletion pool=%s kind=%s name=%s id=%s", access.pool(), kept.kind(), kept.name(), kept.id());
        NodeResponse<Void> response = nodes.undo(access, kept.id(), resource);
        if (response instanceof NodeResponse.Ok) {
            return plan;
        }
        return new UndoPlan.Wait(
                response instanceof NodeResponse.Unreachable ? ConditionReason.CREATING : ConditionReason.UNDO_BLOCKED,
                "The pool has not brought back the deleted " + kept.name() + ", and the operator retries: "
                        + response.describe());
    }

    /** Returns whether the pool has confirmed that it keeps none of the request's entries. */
    public boolean tryPurge(PoolAccess access, PurgeRequest request) {
        for (String id : request.ids()) {
            NodeResponse<Void> response = nodes.purge(access, id);
            LOG.infof("purging kept data pool=%s id=%s result=%s", access.pool(), id, response.describe());
            if (response instanceof NodeResponse.Unreachable || response instanceof NodeResponse.Conflict) {
                return false;
            }
        }
        return true;
    }

    /** Deletes the Secret of a request that has been executed. */
    public void confirm(Secret request, KubernetesClient client) {
        client.resource(request).delete();
    }

    /** Writes a list that has changed, or deletes an empty one. Returns the ConfigMap if it has been written. */
    public Optional<ConfigMap> publish(StoragePool pool, Tenancy tenancy, KeptList list, KubernetesClient client) {
        ConfigMap wanted = KeptConfigMap.of(pool, tenancy, list);
        ConfigMap present = client.resource(wanted).get();
        if (present != null && !present.getMetadata().getLabels().containsKey(KeptList.LABEL)) {
            LOG.warnf(
                    "cannot list kept data, because another ConfigMap has the name namespace=%s name=%s",
                    tenancy.namespace(), wanted.getMetadata().getName());
            return Optional.empty();
        }
        if (list.entries().isEmpty()) {
            client.resource(wanted).delete();
            return Optional.empty();
        }
        return Optional.of(
                present == null
                        ? client.resource(wanted).create()
                        : client.resource(present.edit()
                                        .withData(wanted.getData())
                                        .build())
                                .update());
    }
}
