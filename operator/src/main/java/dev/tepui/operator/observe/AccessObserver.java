package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.ResourceCache;
import io.javaoperatorsdk.operator.processing.GroupVersionKind;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a pool's client credentials and access settings. Credential Secrets are watched as generic resources, because
 * the typed Secret informer covers only the operator's own objects.
 */
public final class AccessObserver {
    private static final String CLIENT_SECRETS = "client-credentials";

    private final TokenIssuer issuer;

    public AccessObserver(TokenIssuer issuer) {
        this.issuer = issuer;
    }

    /** Watches the Secrets with client access keys, regardless of their creator. A label names the pool. */
    public static InformerEventSource<GenericKubernetesResource, StoragePool> clientSecrets(
            EventSourceContext<StoragePool> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(new GroupVersionKind("", "v1", "Secret"), StoragePool.class)
                        .withName(CLIENT_SECRETS)
                        .withLabelSelector(Labels.CREDENTIALS)
                        .withSecondaryToPrimaryMapper(secret -> TenantObserver.poolsFor(secret, context))
                        .withPrimaryToSecondaryMapper((StoragePool pool) -> Set.of())
                        .build(),
                context);
    }

    /** Whether the Secret with the key of an account exists. */
    public static boolean hasAccountKey(PoolNames names, Context<StoragePool> context) {
        return cache(context)
                .get(new ResourceID(names.credentialsSecret(), names.namespace()))
                .isPresent();
    }

    @SuppressWarnings("unchecked") // an informer is a cache of its type
    private static ResourceCache<GenericKubernetesResource> cache(Context<StoragePool> context) {
        return (ResourceCache<GenericKubernetesResource>)
                context.eventSourceRetriever().getEventSourceFor(GenericKubernetesResource.class, CLIENT_SECRETS);
    }

    private static List<Secret> secrets(String namespace, Set<String> pools, Context<StoragePool> context) {
        KubernetesSerialization serialization = context.getClient().getKubernetesSerialization();
        return cache(context)
                .list(
                        namespace,
                        secret ->
                                pools.contains(secret.getMetadata().getLabels().get(Labels.CREDENTIALS)))
                .map(resource -> serialization.convertValue(resource, Secret.class))
                .toList();
    }

    /** The Secret that the members mount. */
    public static Optional<Secret> settings(StoragePool pool, Context<StoragePool> context) {
        return PoolObserver.cached(Secret.class, PoolNames.of(pool).accessSecret(), context);
    }

    public ObservedAccess observe(StoragePool pool, List<ActiveTenant> tenants, Context<StoragePool> context) {
        PoolNames names = PoolNames.of(pool);
        Optional<Secret> existing = settings(pool, context);
        List<Secret> credentials = new ArrayList<>(secrets(names.namespace(), Set.of(names.name()), context));
        for (ActiveTenant tenant : tenants) {
            credentials.addAll(secrets(tenant.tenancy().namespace(), tenant.aliases(), context));
        }
        return new ObservedAccess(pool, existing, credentials, issuer.get(context.getClient()), tenants);
    }
}
