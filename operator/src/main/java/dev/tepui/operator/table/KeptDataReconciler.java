package dev.tepui.operator.table;

import dev.tepui.admin.KeptState;
import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.kept.PurgeRequest;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.apply.KeptApplier;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.apply.TenantCalls;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.observe.TenantObserver;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.status.KeptStatusOf;
import dev.tepui.operator.status.Notice;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.SecondaryToPrimaryMapper;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Publishes the tables and backups that a pool keeps in each of its namespaces, reports evictions, and executes
 * requests to purge. It never modifies the StoragePool.
 */
@ControllerConfiguration(
        name = "kept-data",
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class KeptDataReconciler implements Reconciler<StoragePool> {
    private final TableObserver pools;
    private final UndoSteps undo;
    private final KeptApplier applier;
    private final StatusApplier statusApplier;
    private final TableReconciler.Settings settings;

    public KeptDataReconciler(
            TableObserver pools, UndoSteps undo, KeptApplier applier, TableReconciler.Settings settings, Clock clock) {
        this.pools = pools;
        this.undo = undo;
        this.applier = applier;
        this.statusApplier = new StatusApplier(clock);
        this.settings = settings;
    }

    @Override
    public List<EventSource<?, StoragePool>> prepareEventSources(EventSourceContext<StoragePool> context) {
        return List.of(
                labelled(Secret.class, PurgeRequest.LABEL, secret -> TenantObserver.poolsFor(secret, context), context),
                labelled(ConfigMap.class, KeptList.LABEL, list -> Set.of(), context),
                undo.changes(),
                new RecreatedResources<>(context));
    }

    private static <T extends HasMetadata> InformerEventSource<T, StoragePool> labelled(
            Class<T> type,
            String label,
            SecondaryToPrimaryMapper<T> triggered,
            EventSourceContext<StoragePool> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(type, StoragePool.class)
                        .withLabelSelector(label + "=true")
                        .withSecondaryToPrimaryMapper(triggered)
                        .withPrimaryToSecondaryMapper((StoragePool pool) -> Set.of())
                        .build(),
                context);
    }

    @Override
    public UpdateControl<StoragePool> reconcile(StoragePool pool, Context<StoragePool> context) {
        if (Member.supportUndo(pool) && !pools.isManagedByAnotherOperator(pool) && !Annotations.isPaused(pool)) {
            List<Secret> executed = Tenancy.allOf(pool).stream()
                    .flatMap(tenancy -> purge(pool, tenancy, context).stream())
                    .toList();
            pools.access(pool, Tenancy.ofOwner(PoolNames.of(pool)))
                    .flatMap(undo.observer()::ofPool)
                    .ifPresent(kept -> TenantCalls.forEach(pool, tenancy -> publish(pool, tenancy, kept, context)));
            // The plugin returns when its Secret is deleted, and the next command reads the lists.
            TenantCalls.forEach(
                    pool,
                    tenancy -> executed.stream()
                            .filter(secret -> tenancy.namespace()
                                    .equals(secret.getMetadata().getNamespace()))
                            .forEach(secret -> applier.confirm(secret, context.getClient())));
        }
        return UpdateControl.<StoragePool>noUpdate().rescheduleAfter(settings.refresh());
    }

    /** Returns the Secrets of the namespace whose requests have been executed. */
    private List<Secret> purge(StoragePool pool, Tenancy tenancy, Context<StoragePool> context) {
        List<Secret> executed = new ArrayList<>();
        for (Secret secret : TenantObserver.cache(Secret.class, context)
                .list(tenancy.namespace())
                .toList()) {
            PurgeRequest request = PurgeRequest.in(secret);
            Optional<PoolAccess> access = pools.access(pool, tenancy, secret, context.getClient())
                    .filter(found -> request.pool().equals(tenancy.poolName()));
            if (access.isPresent() && applier.tryPurge(access.get(), request)) {
                executed.add(secret);
            }
        }
        return executed;
    }

    private void publish(StoragePool pool, Tenancy tenancy, List<KeptState> kept, Context<StoragePool> context) {
        KeptList list = KeptStatusOf.list(pool, tenancy, kept);
        Optional<KeptList> published = TenantObserver.cache(ConfigMap.class, context)
                .get(ResourceID.fromResource(list.toConfigMap(tenancy.namespace())))
                .flatMap(KeptList::in);
        if (published.map(list::equals).orElse(list.entries().isEmpty())) {
            return;
        }
        Optional<ConfigMap> written = applier.publish(pool, tenancy, list, context.getClient());
        for (Notice eviction : KeptStatusOf.evictions(published, list)) {
            written.ifPresent(map -> statusApplier.report(tenancy.isTenant() ? map : pool, eviction, context));
        }
    }
}
