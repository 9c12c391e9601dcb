package dev.tepui.operator.desired;

import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Tenancy;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;

/** The ConfigMap that lists what a pool keeps for a namespace. */
public final class KeptConfigMap {
    private KeptConfigMap() {}

    /** In the pool's own namespace, it is deleted with the pool. An owner reference cannot cross namespaces. */
    public static ConfigMap of(StoragePool pool, Tenancy tenancy, KeptList list) {
        ConfigMap map = list.toConfigMap(tenancy.namespace());
        if (!tenancy.isTenant()) {
            map.getMetadata().setOwnerReferences(List.of(PoolObject.owner(pool)));
        }
        return map;
    }
}
