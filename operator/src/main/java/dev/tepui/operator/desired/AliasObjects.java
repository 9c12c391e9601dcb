package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.util.Map;
import java.util.Optional;

/** Builds the objects through which a tenant's applications reach a shared pool as they would a pool of their own. */
public record AliasObjects(PoolNames pool, PoolNames alias) {
    /**
     * Builds the Service. Its annotations let {@code kubectl tepui connect} reach the pool with permissions only in the
     * tenant's namespace.
     *
     * @param image that of the pool's members; empty while they have none
     */
    public Service service(StoragePool shared, Optional<String> image) {
        Map<String, String> relay = image.map(name -> Map.of(
                        "tepui.dev/relay-image",
                        name,
                        "tepui.dev/endpoint",
                        PoolTls.isRequired(shared) ? pool.tlsEndpoint() : pool.endpoint(),
                        "tepui.dev/region",
                        shared.getSpec().region))
                .orElse(Map.of());
        return new ServiceBuilder()
                .withMetadata(metadata(alias.clientService()))
                .editMetadata()
                .withAnnotations(relay)
                .endMetadata()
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
