package dev.tepui.operator.table;

import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.GlobalTableStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.desired.DesiredRegions;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.observe.ClaimedTables;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.status.GlobalTableStatusOf;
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
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reports the replication status of the regions that a GlobalTable lists. {@link TableReconciler} applies these regions
 * to the Table, so deleting a GlobalTable needs no cleanup here.
 */
@ControllerConfiguration(
        name = "global-table",
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class GlobalTableReconciler implements Reconciler<GlobalTable> {
    private static final Duration AT_ONCE = Duration.ofMillis(1);
    private static final Duration WHILE_WAITING = Duration.ofSeconds(5);

    private final TableObserver observer;
    private final ClaimedTables tables;
    private final StatusApplier statusApplier;
    private final TableReconciler.Settings settings;
    private final Clock clock;

    public GlobalTableReconciler(
            TableObserver observer, ClaimedTables tables, TableReconciler.Settings settings, Clock clock) {
        this.observer = observer;
        this.tables = tables;
        this.statusApplier = new StatusApplier(clock);
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, GlobalTable>> prepareEventSources(EventSourceContext<GlobalTable> context) {
        return List.of(new RecreatedResources<>(context));
    }

    @Override
    public UpdateControl<GlobalTable> reconcile(GlobalTable global, Context<GlobalTable> context) {
        if (observer.isManagedByAnotherOperator(global) || global.getMetadata().getDeletionTimestamp() != null) {
            return UpdateControl.<GlobalTable>noUpdate().rescheduleAfter(settings.refresh());
        }
        String namespace = global.getMetadata().getNamespace();
        String tableName = global.getSpec().globalTableName;
        Optional<Table> table = tables.find(namespace, tableName);
        Optional<GlobalTable> counts =
                DesiredRegions.of(tableName, context.getPrimaryCache().list(namespace));
        GlobalTableStatus status = GlobalTableStatusOf.compute(global, table, counts, clock.instant());
        if (statusApplier.write(global, status, context)) {
            return UpdateControl.<GlobalTable>noUpdate().rescheduleAfter(AT_ONCE);
        }
        return UpdateControl.<GlobalTable>noUpdate()
                .rescheduleAfter(
                        ResourceStatus.isTrue(status, ConditionType.READY) ? settings.refresh() : WHILE_WAITING);
    }
}
