package dev.tepui.operator.backup;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.crd.v1alpha1.BackupScheduleStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.operator.apply.ScheduleApplier;
import dev.tepui.operator.apply.SharedPoolBinder;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.desired.VerificationTable;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.BackupObserver;
import dev.tepui.operator.observe.ClaimedTables;
import dev.tepui.operator.observe.ClusterTime;
import dev.tepui.operator.observe.ObservedSchedule;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.plan.backup.SchedulePlan;
import dev.tepui.operator.status.ScheduleStatusOf;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reconciles BackupSchedule resources: creates Backups on schedule, deletes old ones, and verifies new ones. Backups
 * outlive their schedule.
 */
@ControllerConfiguration(
        name = "backup-schedule",
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class BackupScheduleReconciler implements Reconciler<BackupSchedule> {
    private static final Duration IMMEDIATELY = Duration.ofMillis(1);
    /** Caps the requeue delay, because timers may fire early and clocks may jump. */
    private static final Duration REQUEUE_DELAY_MAX = Duration.ofMinutes(10);

    private final BackupObserver observer;
    private final ClaimedTables tables;
    private final StatusApplier statusApplier;
    private final Clock clock;

    public BackupScheduleReconciler(BackupObserver observer, ClaimedTables tables, Clock clock) {
        this.observer = observer;
        this.tables = tables;
        this.statusApplier = new StatusApplier(clock);
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, BackupSchedule>> prepareEventSources(EventSourceContext<BackupSchedule> context) {
        return List.of(
                scheduledResources(Backup.class, context),
                scheduledResources(Table.class, context),
                new RecreatedResources<>(context));
    }

    private static <T extends HasMetadata> EventSource<?, BackupSchedule> scheduledResources(
            Class<T> type, EventSourceContext<BackupSchedule> context) {
        InformerEventSourceConfiguration<T> configuration = InformerEventSourceConfiguration.from(
                        type, BackupSchedule.class)
                .withLabelSelector(Labels.SCHEDULE)
                .withSecondaryToPrimaryMapper(made -> Set.of(new ResourceID(
                        made.getMetadata().getLabels().get(Labels.SCHEDULE),
                        made.getMetadata().getNamespace())))
                .build();
        return new InformerEventSource<>(configuration, context);
    }

    @Override
    public UpdateControl<BackupSchedule> reconcile(BackupSchedule schedule, Context<BackupSchedule> context) {
        if (observer.isManagedByAnotherOperator(schedule)
                || schedule.getMetadata().getDeletionTimestamp() != null) {
            return UpdateControl.<BackupSchedule>noUpdate().rescheduleAfter(REQUEUE_DELAY_MAX);
        }
        ObservedSchedule observed = observe(schedule, context);
        Instant now = clock.instant();
        if (Annotations.isPaused(schedule)) {
            statusApplier.write(schedule, ScheduleStatusOf.paused(observed, now), context);
            return UpdateControl.noUpdate();
        }
        Optional<Table> table = tables.find(schedule.getMetadata().getNamespace(), schedule.getSpec().tableName);
        if (SharedPoolBinder.tryFollow(schedule, Tenancy.of(schedule), table, context.getClient())) {
            return UpdateControl.<BackupSchedule>noUpdate().rescheduleAfter(IMMEDIATELY);
        }
        SchedulePlan plan;
        try {
            plan = SchedulePlan.of(observed, now);
        } catch (IllegalArgumentException invalid) {
            statusApplier.write(schedule, ScheduleStatusOf.invalid(observed, invalid.getMessage(), now), context);
            return UpdateControl.noUpdate();
        }
        if (plan.changesBackups()) {
            now = ClusterTime.limit(now, context.getClient());
            plan = SchedulePlan.of(observed, now);
        }
        SchedulePlan performed = ScheduleApplier.perform(plan, observed, context.getClient());
        BackupScheduleStatus status = ScheduleStatusOf.compute(observed, performed, now);
        if (statusApplier.write(schedule, status, context)) {
            return UpdateControl.<BackupSchedule>noUpdate().rescheduleAfter(IMMEDIATELY);
        }
        Instant plannedAt = now;
        Duration untilNext = plan.next()
                .map(next -> Duration.between(plannedAt, next).plusMillis(1))
                .filter(duration -> duration.compareTo(REQUEUE_DELAY_MAX) < 0)
                .orElse(REQUEUE_DELAY_MAX);
        return UpdateControl.<BackupSchedule>noUpdate()
                .rescheduleAfter(untilNext.isPositive() ? untilNext : IMMEDIATELY);
    }

    @Override
    public ErrorStatusUpdateControl<BackupSchedule> updateErrorStatus(
            BackupSchedule schedule, Context<BackupSchedule> context, Exception failure) {
        return statusApplier.writeFailure(
                schedule, failure, message -> ScheduleStatusOf.failed(schedule, message, clock.instant()), context);
    }

    private static ObservedSchedule observe(BackupSchedule schedule, Context<BackupSchedule> context) {
        // Backup names end with a timestamp, so this sorts them by time.
        List<Backup> backups = context.getSecondaryResourcesAsStream(Backup.class)
                .sorted(Comparator.comparing(backup -> backup.getMetadata().getName()))
                .toList();
        return new ObservedSchedule(
                schedule,
                backups,
                context.getSecondaryResourcesAsStream(Table.class)
                        .filter(table -> VerificationTable.isOf(schedule, table))
                        .findFirst());
    }
}
