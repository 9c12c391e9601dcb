package dev.tepui.operator.table;

import dev.tepui.admin.RecoveryState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.apply.TableApplier;
import dev.tepui.operator.apply.TenantCalls;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.RecoverySettings;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.plan.pool.TakeoverPlan;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * Applies {@code spec.objectStore.recovery} to a pool while its condition TablesRecovered is False. It does not change
 * the StoragePool, and runs on status updates too, because it follows that condition.
 */
@ControllerConfiguration(name = "pool-recovery", fieldManager = Labels.OPERATOR, generationAwareEventProcessing = false)
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class PoolRecoveryReconciler implements Reconciler<StoragePool> {
    private static final Duration WHILE_RECOVERING = Duration.ofSeconds(5);

    private final TableObserver observer;
    private final TableApplier applier;
    private final Clock clock;

    public PoolRecoveryReconciler(TableObserver observer, TableApplier applier, Clock clock) {
        this.observer = observer;
        this.applier = applier;
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, StoragePool>> prepareEventSources(EventSourceContext<StoragePool> context) {
        return List.of(new RecreatedResources<>(context));
    }

    @Override
    public UpdateControl<StoragePool> reconcile(StoragePool pool, Context<StoragePool> context) {
        if (!RecoverySettings.isRecovering(pool) || pool.isMarkedForDeletion()) {
            return UpdateControl.noUpdate();
        }
        if (Member.haveSupportedVersion(pool)
                && !observer.isManagedByAnotherOperator(pool)
                && !Annotations.isPaused(pool)) {
            TenantCalls.forEach(
                    pool,
                    tenancy -> observer.access(pool, tenancy)
                            .ifPresent(access -> recover(pool, tenancy, access, context)));
        }
        return UpdateControl.<StoragePool>noUpdate().rescheduleAfter(WHILE_RECOVERING);
    }

    /** The pool reconciler reports a pool that does not respond. */
    private void recover(StoragePool pool, Tenancy tenancy, PoolAccess access, Context<StoragePool> context) {
        if (observer.recovery(access) instanceof NodeResponse.Ok<RecoveryState>(RecoveryState state)
                && (!tenancy.isTenant() || state.heldCount() > 0)) {
            List<Table> resources = context.getClient()
                    .resources(Table.class)
                    .inNamespace(tenancy.namespace())
                    .list()
                    .getItems();
            TakeoverPlan plan = TakeoverPlan.of(pool, state, resources, clock.instant());
            if (plan.changes(state)) {
                applier.putRecovery(access, plan);
            }
            plan.create().forEach(spec -> TableApplier.createResource(tenancy, spec, context.getClient()));
        }
    }
}
