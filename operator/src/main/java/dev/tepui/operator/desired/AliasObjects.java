package dev.tepui.operator.desired;

import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

/** Builds the objects through which a tenant's applications reach a shared pool as they would a pool of their own. */
public record AliasObjects(PoolNames pool, PoolNames alias) {
    public Service service() {
        return new ServiceBuilder()
                .withMetadata(metadata(alias.clientService()))
                .withNewSpec()
                .withType("ExternalName")
                .withExternalName(pool.clientService() + "." + pool.namespace() + ".svc" + PoolNames.CLUSTER_DOMAIN)
                .endSpec()
                .build();
    }

    /** A copy of the pool's CA bundle. */
    public ConfigMap authorities(ConfigMap original) {
        return new ConfigMapBuilder()
                .withMetadata(metadata(alias.cas()))
                .withData(original.getData())
                .build();
    }

    /** An owner in another namespace is not possible. The objects also outlive a pool that is lost and replaced. */
    private ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder()
                .withNamespace(alias.namespace())
                .withName(name)
                .withLabels(Labels.ofAlias(pool))
                .build();
    }
}
