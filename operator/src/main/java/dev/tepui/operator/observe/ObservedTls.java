package dev.tepui.operator.observe;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Optional;

/**
 * The existing certificate Secrets of a pool.
 *
 * @param members the Secret with the members' certificate
 * @param api the user's or the operator's Secret with the certificate that applications see
 */
public record ObservedTls(Optional<Secret> members, Optional<Secret> api) {

    /** Reads from the cache, and calls the Kubernetes API only for a user-provided Secret. */
    public static ObservedTls of(StoragePool pool, Context<StoragePool> context) {
        PoolNames names = PoolNames.of(pool);
        boolean users = PoolTls.isWanted(pool) && PoolTls.of(pool).secretRef() != null;
        return new ObservedTls(
                PoolObserver.cached(Secret.class, names.memberCertificate(), context),
                users
                        ? Optional.ofNullable(context.getClient()
                                .secrets()
                                .inNamespace(names.namespace())
                                .withName(PoolNames.apiCertificate(pool))
                                .get())
                        : PoolObserver.cached(Secret.class, names.apiCertificate(), context));
    }
}
