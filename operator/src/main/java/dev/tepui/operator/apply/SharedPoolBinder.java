package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.PoolReference;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** Records on a resource that it uses a shared pool instead of its namespace's default pool. */
public final class SharedPoolBinder {
    private SharedPoolBinder() {}

    /** A concurrent change of the resource prevents the write, and triggers another reconciliation. */
    static void bind(HasMetadata resource, PoolNames pool, KubernetesClient client) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.putObject("annotations").put(PoolReference.SHARED_POOL, pool.namespace() + "/" + pool.name());
        // The operator's own manager would lose the annotation when it applies the finalizer.
        new FieldEdit("tepui-sharing", "metadata", metadata).tryWrite(resource, client);
    }

    /** Binds a Backup or BackupSchedule like its Table. Returns whether it must be reconciled again. */
    public static boolean tryFollow(
            HasMetadata resource, Tenancy present, Optional<Table> table, KubernetesClient client) {
        Optional<Tenancy> shared = table.map(Tenancy::of)
                .filter(Tenancy::isTenant)
                .filter(found -> present.reference() == null
                        && !Annotations.ofOperator(resource).containsKey(PoolReference.SHARED_POOL))
                .filter(found -> client.resources(StoragePool.class)
                                .inNamespace(present.namespace())
                                .withName(present.pool().name())
                                .get()
                        == null);
        shared.ifPresent(found -> bind(resource, found.pool(), client));
        return shared.isPresent();
    }
}
