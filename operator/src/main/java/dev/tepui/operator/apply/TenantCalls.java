package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.TerminatingNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/** Keeps a tenant's namespace, with its quotas, webhooks and deletion, from failing the reconciliation of a pool. */
public final class TenantCalls {
    private static final Logger LOG = Logger.getLogger(TenantCalls.class);

    private TenantCalls() {}

    /** Runs a step for the pool's own namespace and for each active tenant. */
    public static void forEach(StoragePool pool, Consumer<Tenancy> step) {
        Tenancy.allOf(pool).forEach(tenancy -> attempt(tenancy, () -> step.accept(tenancy)));
    }

    /** Returns why the Kubernetes API has failed for a tenant. A failure in the pool's own namespace is thrown. */
    static Optional<String> attempt(Tenancy tenancy, Runnable calls) {
        try {
            calls.run();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (!tenancy.isTenant()) {
                throw e;
            }
            if (TerminatingNamespace.isReasonOf(e)) {
                return Optional.empty();
            }
            String reason = FailureText.ofRejection(e);
            LOG.warnf(
                    "cannot update the objects of a tenant namespace=%s pool=%s reason=%s",
                    tenancy.namespace(), tenancy.poolName(), reason);
            return Optional.of(reason);
        }
    }

    /** Like {@link PoolApplier#writeUnlessRejected}, for an object that may be a tenant's. */
    static Optional<String> writeUnlessRejected(PoolNames pool, HasMetadata object, Runnable write) {
        Tenancy tenancy = new Tenancy(pool, object.getMetadata().getNamespace());
        return tenancy.isTenant() ? attempt(tenancy, write) : PoolApplier.writeUnlessRejected(object, write);
    }
}
