package dev.tepui.operator.table;

import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.apply.TenantCalls;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ClaimedTables;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.TableListings;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.status.UnclaimedTables;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * Lists the tables of a pool for {@link TableListings}, and reports those without a resource, which kubectl does not
 * list.
 */
@ControllerConfiguration(
        name = "unclaimed-tables",
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class UnclaimedTablesReconciler implements Reconciler<StoragePool> {
    private final TableObserver observer;
    private final ClaimedTables claimed;
    private final TableListings listings;
    private final Clock clock;
    private final StatusApplier statusApplier;
    private final TableReconciler.Settings settings;

    public UnclaimedTablesReconciler(
            TableObserver observer,
            ClaimedTables claimed,
            TableListings listings,
            TableReconciler.Settings settings,
            Clock clock) {
        this.observer = observer;
        this.claimed = claimed;
        this.listings = listings;
        this.clock = clock;
        this.statusApplier = new StatusApplier(clock);
        this.settings = settings;
    }

    @Override
    public List<EventSource<?, StoragePool>> prepareEventSources(EventSourceContext<StoragePool> context) {
        return List.of(new RecreatedResources<>(context));
    }

    @Override
    public UpdateControl<StoragePool> reconcile(StoragePool pool, Context<StoragePool> context) {
        if (!pool.isMarkedForDeletion() && !observer.isManagedByAnotherOperator(pool) && !Annotations.isPaused(pool)) {
            TenantCalls.forEach(pool, tenancy -> list(pool, tenancy, context));
        }
        return UpdateControl.<StoragePool>noUpdate().rescheduleAfter(settings.refresh());
    }

    private void list(StoragePool pool, Tenancy tenancy, Context<StoragePool> context) {
        Instant requested = clock.instant();
        List<TableState> listed = observer.tables(pool, tenancy);
        listings.put(tenancy, requested, listed);
        List<TableState> tables = listed.stream()
                .filter(table -> !claimed.isClaimed(tenancy, table.name()))
                .toList();
        // The cache may lag. The resources are read second, because a resource exists before its table.
        List<Table> resources = tables.isEmpty()
                ? List.of()
                : context.getClient()
                        .resources(Table.class)
                        .inNamespace(tenancy.namespace())
                        .list()
                        .getItems();
        UnclaimedTables.notice(tenancy, tables, resources)
                .ifPresent(notice -> statusApplier.report(pool, notice, context));
    }
}
