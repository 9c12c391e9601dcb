package dev.tepui.operator.table;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.TableState;
import dev.tepui.operator.observe.RecreatedResources;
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
import java.util.List;

/** Reports the tables of a pool that have no Table resource, and that kubectl therefore does not list. */
@ControllerConfiguration(
        name = "unclaimed-tables",
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class UnclaimedTablesReconciler implements Reconciler<StoragePool> {
    private final TableObserver observer;
    private final StatusApplier statusApplier;
    private final TableReconciler.Settings settings;

    public UnclaimedTablesReconciler(TableObserver observer, TableReconciler.Settings settings, Clock clock) {
        this.observer = observer;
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
            // The resources are read second, because a resource exists before its table.
            List<TableState> tables = observer.tables(pool);
            List<Table> resources = tables.isEmpty()
                    ? List.of()
                    : context.getClient()
                            .resources(Table.class)
                            .inNamespace(pool.getMetadata().getNamespace())
                            .list()
                            .getItems();
            UnclaimedTables.notice(PoolNames.of(pool), tables, resources)
                    .ifPresent(notice -> statusApplier.report(pool, notice, context));
        }
        return UpdateControl.<StoragePool>noUpdate().rescheduleAfter(settings.refresh());
    }
}
