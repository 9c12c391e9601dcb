package dev.tepui.operator.pool;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.apply.AccessApplier;
import dev.tepui.operator.apply.FunctionApplier;
import dev.tepui.operator.apply.PoolApplier;
import dev.tepui.operator.failure.ExplainedException;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.observe.AccessObserver;
import dev.tepui.operator.observe.ObservedCredentials;
import dev.tepui.operator.plan.AccessPlan;
import dev.tepui.operator.plan.CredentialsPlan;
import dev.tepui.operator.status.AccessOutcome;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.GroupVersionKind;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Optional;
import java.util.Set;

/**
 * Reconciles client authentication for a pool: the clients' access keys and the file that gives them to the members. It
 * also reconciles the tokens of functions and the credentials for external systems, which share that file's Secret.
 * Called by {@link PoolReconciler}.
 */
public final class ClientAccess {
    /** The API server silently drops unknown fields. */
    private static final String OLD_DEFINITIONS =
            "the installed CRDs are older than the operator and lack spec.authentication, which new pools require."
                    + " Apply the CRDs of the operator's chart";

    private final AccessObserver observer;
    private final AccessApplier applier;
    private final FunctionApplier functions;
    private final String defaultAuthentication;

    /** @param ofNewPools the default {@code spec.authentication} for new pools */
    public ClientAccess(AccessObserver observer, AccessApplier applier, FunctionApplier functions, String ofNewPools) {
        this.observer = observer;
        this.applier = applier;
        this.functions = functions;
        this.defaultAuthentication = ofNewPools;
    }

    /** Returns true if the default was applied to the spec of a new pool, which must then be reconciled again. */
    boolean tryApplyDefaultAuthentication(StoragePool pool, Context<StoragePool> context) {
        Optional<String> authentication = AccessPlan.initialAuthentication(pool, defaultAuthentication);
        authentication
                .filter(value -> PoolApplier.trySetAuthentication(pool, value, context.getClient()))
                .map(value -> context.getClient().resource(pool).get())
                .filter(written -> written.getSpec().getAuthentication() == null)
                .ifPresent(written -> {
                    throw new ExplainedException(OLD_DEFINITIONS);
                });
        return authentication.isPresent();
    }

    /** Must be called before members are started, because they mount the result as a file. */
    AccessOutcome settle(StoragePool pool, ObservedCredentials external, Context<StoragePool> context) {
        return applier.apply(observer.observe(pool, context), CredentialsPlan.of(external), context)
                .with(functions.apply(pool, external, context));
    }

    /** Called when a pool is deleted. */
    void retire(StoragePool pool) {
        applier.retire(pool);
    }

    /** Watches the Secrets with client access keys, regardless of their creator. A label names the pool. */
    static InformerEventSource<GenericKubernetesResource, StoragePool> credentials(
            EventSourceContext<StoragePool> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(new GroupVersionKind("", "v1", "Secret"), StoragePool.class)
                        .withLabelSelector(Labels.CREDENTIALS)
                        .withSecondaryToPrimaryMapper(secret -> Set.of(new ResourceID(
                                secret.getMetadata().getLabels().get(Labels.CREDENTIALS),
                                secret.getMetadata().getNamespace())))
                        .build(),
                context);
    }
}
