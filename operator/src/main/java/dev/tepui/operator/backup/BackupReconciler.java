package dev.tepui.operator.backup;

import dev.tepui.admin.BackupState;
import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.apply.BackupApplier;
import dev.tepui.operator.apply.ScheduledBackups;
import dev.tepui.operator.apply.SharedPoolBinder;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.BackupNames;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.BackupObserver;
import dev.tepui.operator.observe.ClaimedTables;
import dev.tepui.operator.observe.ObservedBackup;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.TenantObserver;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.plan.backup.BackupDeletion;
import dev.tepui.operator.plan.backup.BackupPlan;
import dev.tepui.operator.plan.table.UndoPlan;
import dev.tepui.operator.status.BackupStatusOf;
import dev.tepui.operator.status.ForeignFinalizers;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.table.PoolUpdateFilter;
import dev.tepui.operator.table.UndoSteps;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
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

/** Reconciles Backup resources: creates each backup in its pool, and deletes it together with its resource. */
@ControllerConfiguration(
        name = "backup",
        finalizerName = BackupNames.FINALIZER,
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class BackupReconciler implements Reconciler<Backup>, Cleaner<Backup> {
    /** The requeue delay if the spec changed during the reconcile. */
    private static final Duration IMMEDIATELY = Duration.ofMillis(1);

    /** The recovery point of a backup is at least one second after its request. */
    private static final Duration WHILE_CREATING = Duration.ofSeconds(1);

    private static final Duration WHILE_WAITING = Duration.ofSeconds(5);

    private final BackupObserver observer;
    private final ClaimedTables tables;
    private final BackupApplier applier;
    private final UndoSteps undo;
    private final StatusApplier statusApplier;
    private final ScheduledBackups scheduled = new ScheduledBackups();
    private final Clock clock;

    public BackupReconciler(
            BackupObserver observer, ClaimedTables tables, BackupApplier applier, UndoSteps undo, Clock clock) {
        this.observer = observer;
        this.tables = tables;
        this.applier = applier;
        this.undo = undo;
        this.statusApplier = new StatusApplier(clock);
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, Backup>> prepareEventSources(EventSourceContext<Backup> context) {
        return List.of(
                TenantObserver.pools(Backup.class, BackupObserver::poolOf, new PoolUpdateFilter(), context),
                new RecreatedResources<>(context));
    }

    @Override
    public UpdateControl<Backup> reconcile(Backup backup, Context<Backup> context) {
        if (observer.isManagedByAnotherOperator(backup)) {
            return UpdateControl.<Backup>noUpdate().rescheduleAfter(observer.refresh());
        }
        scheduled.save(backup, context.getClient());
        if (Annotations.isPaused(backup)) {
            statusApplier.write(backup, BackupStatusOf.paused(backup, clock.instant()), context);
            return UpdateControl.noUpdate();
        }
        Optional<Table> table = tables.find(backup.getMetadata().getNamespace(), backup.getSpec().tableName)
                .filter(found -> ObservedBackup.arnOf(backup).isEmpty());
        if (SharedPoolBinder.tryFollow(backup, Tenancy.of(backup), table, context.getClient())) {
            return UpdateControl.<Backup>noUpdate().rescheduleAfter(IMMEDIATELY);
        }
        ObservedBackup observed = observer.observe(backup, context);
        if (observed.isAvailableInUnreachablePool()) {
            return UpdateControl.<Backup>noUpdate().rescheduleAfter(observer.refresh());
        }
        UndoPlan undone =
                undo.perform(UndoPlan.of(observed, undo.observer()::ofAccount), observed.poolNames(), context);
        if (undone instanceof UndoPlan.Undo) {
            return UpdateControl.<Backup>noUpdate().rescheduleAfter(IMMEDIATELY);
        }
        BackupPlan plan = undone instanceof UndoPlan.Wait(var reason, var message)
                ? new BackupPlan.Wait(reason, message)
                : BackupPlan.of(observed);
        Optional<NodeResponse<BackupState>> begun = applier.perform(plan, backup, context.getClient());
        BackupStatus status = BackupStatusOf.compute(observed, plan, begun, clock.instant());
        boolean outdated = statusApplier.write(backup, status, context);
        return UpdateControl.<Backup>noUpdate().rescheduleAfter(outdated ? IMMEDIATELY : next(status));
    }

    @Override
    public DeleteControl cleanup(Backup backup, Context<Backup> context) {
        if (observer.isManagedByAnotherOperator(backup)) {
            return wait(observer.refresh());
        }
        ObservedBackup observed = observer.observe(backup, context);
        BackupDeletion deletion = BackupDeletion.of(observed, undo.observer().undoPeriod());
        boolean backupRemains =
                observed.cascading() || observed.pool().isEmpty() || deletion instanceof BackupDeletion.Retain;
        scheduled.release(backup, backupRemains, context.getClient());
        return switch (deletion) {
            case BackupDeletion.Gone gone -> removeFinalizer(backup, context);
            case BackupDeletion.Retain retain -> {
                statusApplier.report(backup, new Notice(false, "Retained", retain.message()), context);
                yield removeFinalizer(backup, context);
            }
            case BackupDeletion.Blocked(var reason, var message) -> {
                statusApplier.write(
                        backup, BackupStatusOf.deletionBlocked(backup, reason, message, clock.instant()), context);
                yield wait(WHILE_WAITING);
            }
            case BackupDeletion.Wait wait -> waiting(backup, wait.reason(), wait.message(), context);
            case BackupDeletion.Delete delete -> delete(backup, delete, context);
        };
    }

    @Override
    public ErrorStatusUpdateControl<Backup> updateErrorStatus(
            Backup backup, Context<Backup> context, Exception failure) {
        return statusApplier.writeFailure(
                backup, failure, message -> BackupStatusOf.failed(backup, message, clock.instant()), context);
    }

    /** The operator does not see the resource again, so this is its last status. */
    private DeleteControl removeFinalizer(Backup backup, Context<Backup> context) {
        ForeignFinalizers.describe(backup, BackupNames.FINALIZER)
                .ifPresent(message -> statusApplier.write(
                        backup,
                        BackupStatusOf.deleting(backup, ConditionReason.DELETING, message, clock.instant()),
                        context));
        return DeleteControl.defaultDelete();
    }

    private DeleteControl delete(Backup backup, BackupDeletion.Delete delete, Context<Backup> context) {
        return switch (applier.perform(delete)) {
            case NodeResponse.Ok<Void> ok -> {
                delete.keep().ifPresent(request -> undo.reportKept(request, BackupObserver.poolOf(backup), context));
                yield removeFinalizer(backup, context);
            }
            case NodeResponse.NotFound<Void> gone -> removeFinalizer(backup, context);
            case NodeResponse.Unreachable<Void> unreachable ->
                waiting(backup, ConditionReason.DELETING, "The pool has not confirmed the deletion yet.", context);
            // The backup is being created, or a table is being restored from it.
            case NodeResponse.Conflict<Void> busy -> waiting(backup, ConditionReason.DELETING, busy.message(), context);
            case NodeResponse.Invalid<Void> rejected ->
                waiting(backup, ConditionReason.REJECTED, rejected.message(), context);
        };
    }

    private DeleteControl waiting(Backup backup, ConditionReason reason, String message, Context<Backup> context) {
        statusApplier.write(backup, BackupStatusOf.deleting(backup, reason, message, clock.instant()), context);
        return wait(WHILE_WAITING);
    }

    private static DeleteControl wait(Duration duration) {
        return DeleteControl.noFinalizerRemoval().rescheduleAfter(duration.toMillis());
    }

    private Duration next(BackupStatus status) {
        return ResourceStatus.conditionOf(status, ConditionType.RECONCILING)
                .map(why -> ConditionReason.CREATING.value().equals(why.getReason()) ? WHILE_CREATING : WHILE_WAITING)
                .orElse(observer.refresh());
    }
}
