package dev.tepui.operator.backup;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.apply.ApiWrites;
import dev.tepui.operator.apply.ScheduledBackups;
import dev.tepui.operator.apply.TenantCalls;
import dev.tepui.operator.desired.BackupResource;
import dev.tepui.operator.desired.ScheduleMembership;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.BackupNames;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.BackupObserver;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.TerminatingNamespace;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.plan.backup.UnclaimedBackups;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Creates Backup resources for backups that have none, so that Kubernetes and the DynamoDB API show the same backups
 * regardless of their origin. It polls each pool periodically and never modifies the pool.
 */
@ControllerConfiguration(
        name = "pool-backups",
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class PoolBackupsReconciler implements Reconciler<StoragePool> {
    private static final Logger LOG = Logger.getLogger(PoolBackupsReconciler.class);

    private final BackupObserver observer;

    public PoolBackupsReconciler(BackupObserver observer) {
        this.observer = observer;
    }

    @Override
    public List<EventSource<?, StoragePool>> prepareEventSources(EventSourceContext<StoragePool> context) {
        return List.of(new RecreatedResources<>(context));
    }

    @Override
    public UpdateControl<StoragePool> reconcile(StoragePool pool, Context<StoragePool> context) {
        boolean goes = pool.getMetadata().getDeletionTimestamp() != null;
        if (!goes && !observer.isManagedByAnotherOperator(pool) && !Annotations.isPaused(pool)) {
            TenantCalls.forEach(
                    pool,
                    tenancy -> observer.all(pool, tenancy)
                            .filter(backups -> !backups.isEmpty())
                            .ifPresent(backups -> createMissingResources(tenancy, backups, context.getClient())));
        }
        return UpdateControl.<StoragePool>noUpdate().rescheduleAfter(observer.refresh());
    }

    @Override
    public ErrorStatusUpdateControl<StoragePool> updateErrorStatus(
            StoragePool pool, Context<StoragePool> context, Exception failure) {
        if (TerminatingNamespace.isReasonOf(failure)) {
            return TerminatingNamespace.withoutRetry();
        }
        LOG.errorf(
                failure,
                "cannot reconcile the backups of a pool namespace=%s pool=%s",
                pool.getMetadata().getNamespace(),
                pool.getMetadata().getName());
        return ErrorStatusUpdateControl.noStatusUpdate();
    }

    /**
     * Lists the resources after the pool has responded, and bypasses the cache, because a resource exists before its
     * backup does.
     */
    private static void createMissingResources(Tenancy tenancy, List<BackupState> backups, KubernetesClient client) {
        List<Backup> resources = BackupObserver.resourcesOf(tenancy, client);
        for (BackupState backup : UnclaimedBackups.among(backups, resources)) {
            Optional<ScheduleMembership> membership = ScheduledBackups.find(tenancy, backup.id(), client);
            boolean created = BackupNames.ofResource(backup.name(), backup.id()).stream()
                    .map(name -> BackupResource.ofArn(tenancy, name, backup.arn(), backup.tableName(), backup.name()))
                    .anyMatch(resource -> {
                        membership.ifPresent(schedule -> schedule.applyTo(resource));
                        return ApiWrites.tryCreate(resource, client);
                    });
            if (created) {
                LOG.infof("created the resource of a backup namespace=%s backup=%s", tenancy.namespace(), backup.arn());
            } else {
                LOG.infof(
                        "cannot create the resource of a backup, because its names are taken namespace=%s backup=%s",
                        tenancy.namespace(), backup.arn());
            }
        }
    }
}
