package dev.tepui.operator.table;

import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.GlobalTable;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.apply.TableApplier;
import dev.tepui.operator.desired.DesiredRegions;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.TableNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ClaimedTables;
import dev.tepui.operator.observe.CredentialsObserver;
import dev.tepui.operator.observe.DefaultSharedPool;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.TableListings;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.observe.TenantObserver;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.plan.access.CredentialsPlan;
import dev.tepui.operator.plan.access.SecretProblem;
import dev.tepui.operator.plan.table.PlaceholderPlan;
import dev.tepui.operator.plan.table.RestorePlan;
import dev.tepui.operator.plan.table.SinkDraining;
import dev.tepui.operator.plan.table.TableDeletion;
import dev.tepui.operator.plan.table.TableHold;
import dev.tepui.operator.plan.table.TablePlan;
import dev.tepui.operator.plan.table.UndoPlan;
import dev.tepui.operator.status.ForeignFinalizers;
import dev.tepui.operator.status.MigrationStatusOf;
import dev.tepui.operator.status.Notice;
import dev.tepui.operator.status.PlaceholderStatusOf;
import dev.tepui.operator.status.RecoveryStatusOf;
import dev.tepui.operator.status.RestoreStatusOf;
import dev.tepui.operator.status.TableStatusOf;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Reconciles a Table: declares it to its pool and keeps the pool in line with the resource, which is the source of
 * truth.
 */
@ControllerConfiguration(
        name = "table",
        finalizerName = TableNames.FINALIZER,
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
// Retries without limit. With a limit, a pool or table would stay broken after the cause is fixed.
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class TableReconciler implements Reconciler<Table>, Cleaner<Table> {
    private static final Logger LOG = Logger.getLogger(TableReconciler.class);
    /** Creating and deleting take a few commits in the catalogue: well under a second. Backfilling takes longer. */
    private static final Duration WHILE_CHANGING = Duration.ofMillis(500);

    private static final Duration WHILE_WAITING = Duration.ofSeconds(5);

    /** Transient states of the time to live. */
    private static final Set<String> UNSETTLED = Set.of("ENABLING", "DISABLING");

    private static final Duration JOINING_WITHIN = Duration.ofMinutes(10);

    /** Lets a StoragePool from the same directory of manifests arrive first. */
    private static final Duration SHARED_POOL_AFTER = Duration.ofSeconds(2);

    private static final Duration AT_ONCE = Duration.ofMillis(1);

    private final TableObserver observer;
    private final ClaimedTables claimed;
    private final TableListings listings;
    private final TableApplier applier;
    private final UndoSteps undo;
    private final StatusApplier statusApplier;
    private final Settings settings;
    private final Clock clock;

    /**
     * Settings of the table reconciler.
     *
     * @param defaultPool the template of a pool that is created because a Table needs one; empty to create none
     * @param defaultPoolAfter the age that a Table must reach before such a pool is created
     * @param refresh the interval at which item counts are updated and a table that is missing from the pool is
     *     detected
     */
    public record Settings(
            Optional<StoragePoolSpec> defaultPool,
            Duration defaultPoolAfter,
            DefaultSharedPool sharedPool,
            Duration refresh) {}

    public TableReconciler(
            TableObserver observer,
            ClaimedTables claimed,
            TableListings listings,
            TableApplier applier,
            UndoSteps undo,
            Settings settings,
            Clock clock) {
        this.observer = observer;
        this.claimed = claimed;
        this.listings = listings;
        this.applier = applier;
        this.undo = undo;
        this.statusApplier = new StatusApplier(clock);
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public List<EventSource<?, Table>> prepareEventSources(EventSourceContext<Table> context) {
        claimed.readFrom(context.getPrimaryCache());
        InformerEventSourceConfiguration<GlobalTable> globalTables = InformerEventSourceConfiguration.from(
                        GlobalTable.class, Table.class)
                .withSecondaryToPrimaryMapper(global -> tablesOf(global, context))
                .withPrimaryToSecondaryMapper((Table table) -> Set.of())
                .withOnUpdateFilter((now, before) -> !now.getMetadata()
                        .getGeneration()
                        .equals(before.getMetadata().getGeneration()))
                .build();
        return List.of(
                TenantObserver.pools(Table.class, TableObserver::poolOf, new PoolUpdateFilter(), context),
                new InformerEventSource<>(globalTables, context),
                CredentialsObserver.secretsOfTables(context),
                new RecreatedResources<>(context));
    }

    @Override
    public UpdateControl<Table> reconcile(Table table, Context<Table> context) {
        if (observer.isManagedByAnotherOperator(table)) {
            return UpdateControl.<Table>noUpdate().rescheduleAfter(settings.refresh());
        }
        if (Annotations.isPaused(table)) {
            statusApplier.write(table, TableStatusOf.paused(table, clock.instant()), context);
            return UpdateControl.noUpdate();
        }
        Optional<TableListings.Listed> listed = listings.take(table);
        ObservedTable observed = observer.observe(table, listed.map(TableListings.Listed::state), context)
                .withSecretProblems(secretProblems(table, context));
        if (observed.isPoolBrieflyUnreachable()) {
            return UpdateControl.<Table>noUpdate().rescheduleAfter(WHILE_WAITING);
        }
        UndoPlan undone =
                undo.perform(UndoPlan.of(observed, undo.observer()::ofAccount), observed.poolNames(), context);
        if (undone instanceof UndoPlan.Undo) {
            return UpdateControl.<Table>noUpdate().rescheduleAfter(AT_ONCE);
        }
        TableSpec spec = DesiredRegions.in(table, globalTables(table, context));
        EffectiveDefinition effective = EffectiveDefinition.of(spec);
        TablePlan plan = undone instanceof UndoPlan.Wait(var reason, var message)
                ? new TablePlan.Wait(reason, message)
                : TablePlan.of(withHold(observed, spec), effective, defaultPools(observed, context));
        if (listed.isPresent() && !(plan instanceof TablePlan.Keep)) {
            // A change needs the current state.
            return UpdateControl.<Table>noUpdate().rescheduleAfter(AT_ONCE);
        }
        SinkDraining.ofOrphan(observed, effective, uid -> exists(uid, context))
                .flatMap(applier::perform)
                .ifPresent(reason -> LOG.warnf(
                        "cannot update the sinks of a deleted table table=%s reason=%s", observed.tableName(), reason));
        if (applier.tryDiscard(table, plan, context.getClient())) {
            return UpdateControl.<Table>noUpdate().rescheduleAfter(WHILE_CHANGING);
        }
        Optional<NodeResponse<TableState>> declared = applier.perform(plan, context.getClient());
        TableStatus status = TableStatusOf.compute(observed, plan, declared, effective, clock.instant());
        RestoreStatusOf.add(status, observed, applier.perform(RestorePlan.of(observed)), clock.instant());
        PlaceholderPlan placeholder = applier.perform(
                PlaceholderPlan.of(observed, observer.placeholder(observed), PlaceholderStatusOf.wasWritten(table)),
                observed);
        PlaceholderStatusOf.add(status, table, placeholder, clock.instant());
        boolean outdated = statusApplier.write(table, status, context);
        TableStatusOf.adopted(plan, declared).ifPresent(notice -> statusApplier.report(table, notice, context));
        Duration next = outdated ? AT_ONCE : next(status, observed, placeholder);
        if (plan instanceof TablePlan.Keep && next.equals(settings.refresh())) {
            listings.settle(table, listed.map(TableListings.Listed::at).orElseGet(clock::instant));
        }
        return UpdateControl.<Table>noUpdate().rescheduleAfter(next);
    }

    private static boolean exists(String uid, Context<Table> context) {
        return context.getPrimaryCache()
                .list()
                .anyMatch(table -> uid.equals(table.getMetadata().getUid()));
    }

    private TablePlan.DefaultPools defaultPools(ObservedTable observed, Context<Table> context) {
        Optional<DefaultSharedPool.Offer> shared = settings.sharedPool().offerFor(observed, context);
        return new TablePlan.DefaultPools(
                settings.defaultPool(),
                clock.instant().minus(shared.isPresent() ? SHARED_POOL_AFTER : settings.defaultPoolAfter()),
                shared);
    }

    private static Map<String, String> secretProblems(Table table, Context<Table> context) {
        Map<String, String> inPool = context.getSecondaryResourcesAsStream(StoragePool.class)
                .findFirst()
                .flatMap(Tenancy.of(table)::statusIn)
                .map(PoolTenantStatus::unusableSecrets)
                .orElse(Map.of());
        return CredentialsPlan.problemsOf(table, CredentialsObserver.observe(table, context), inPool).stream()
                .collect(Collectors.toMap(
                        SecretProblem::secret, SecretProblem::message, (one, other) -> one, TreeMap::new));
    }

    private ObservedTable withHold(ObservedTable observed, TableSpec spec) {
        return observer.recovery(observed)
                .map(recovery -> observed.with(new TableHold(observed, spec).origin(recovery)))
                .orElse(observed);
    }

    @Override
    public DeleteControl cleanup(Table table, Context<Table> context) {
        if (observer.isManagedByAnotherOperator(table)) {
            return wait(settings.refresh());
        }
        ObservedTable observed = observer.observe(table, Optional.empty(), context);
        EffectiveDefinition effective = EffectiveDefinition.of(table.getSpec());
        return switch (TableDeletion.of(observed, effective, undo.observer().observe(observed, context.getClient()))) {
            case TableDeletion.Gone gone -> {
                // The pool has discarded the table by now if it was empty.
                undo.refreshLists(observed.poolNames());
                yield removeFinalizer(table, context);
            }
            case TableDeletion.Retain retain -> {
                statusApplier.report(table, new Notice(false, "Retained", retain.message()), context);
                yield removeFinalizer(table, context);
            }
            case TableDeletion.Blocked blocked -> {
                statusApplier.write(
                        table,
                        TableStatusOf.deletionBlocked(table, blocked.reason(), blocked.message(), clock.instant()),
                        context);
                yield wait(WHILE_WAITING);
            }
            case TableDeletion.Wait wait -> {
                deleting(table, wait.reason(), wait.message(), context);
                yield wait(wait.reason() == ConditionReason.DELETING ? WHILE_CHANGING : WHILE_WAITING);
            }
            case TableDeletion.Drain drain -> {
                statusApplier.write(
                        table,
                        TableStatusOf.draining(table, drain.state(), applier.perform(drain), clock.instant()),
                        context);
                boolean isStalled = drain.state().streamSinks().stream().anyMatch(sink -> sink.lastFailure() != null);
                yield wait(isStalled ? WHILE_WAITING : WHILE_CHANGING);
            }
            case TableDeletion.Delete delete -> delete(table, delete, context);
        };
    }

    @Override
    public ErrorStatusUpdateControl<Table> updateErrorStatus(Table table, Context<Table> context, Exception failure) {
        return statusApplier.writeFailure(
                table, failure, message -> TableStatusOf.failed(table, message, clock.instant()), context);
    }

    /** The operator does not see the resource again, so this is its last status. */
    private DeleteControl removeFinalizer(Table table, Context<Table> context) {
        ForeignFinalizers.describe(table, TableNames.FINALIZER)
                .ifPresent(message -> deleting(table, ConditionReason.DELETING, message, context));
        return DeleteControl.defaultDelete();
    }

    private DeleteControl delete(Table table, TableDeletion.Delete delete, Context<Table> context) {
        return switch (applier.perform(delete)) {
            case NodeResponse.NotFound<?> gone -> removeFinalizer(table, context);
            case NodeResponse.Ok<?> ok -> {
                delete.keep().ifPresent(request -> undo.reportKept(request, TableObserver.poolOf(table), context));
                deleting(table, ConditionReason.DELETING, "The pool is deleting the table.", context);
                yield wait(WHILE_CHANGING);
            }
            case NodeResponse.Unreachable<?> unreachable -> {
                deleting(table, ConditionReason.DELETING, "The pool has not confirmed the deletion yet.", context);
                yield wait(WHILE_WAITING);
            }
            case NodeResponse.Conflict<?> conflict -> rejected(table, conflict.message(), context);
            case NodeResponse.Invalid<?> invalid -> rejected(table, invalid.message(), context);
        };
    }

    private DeleteControl rejected(Table table, String message, Context<Table> context) {
        TableStatus status = TableStatusOf.deletionBlocked(table, ConditionReason.REJECTED, message, clock.instant());
        statusApplier.write(table, status, context);
        return wait(WHILE_WAITING);
    }

    private void deleting(Table table, ConditionReason reason, String message, Context<Table> context) {
        statusApplier.write(table, TableStatusOf.deleting(table, reason, message, clock.instant()), context);
    }

    private static DeleteControl wait(Duration duration) {
        return DeleteControl.noFinalizerRemoval().rescheduleAfter(duration.toMillis());
    }

    private Duration next(TableStatus status, ObservedTable observed, PlaceholderPlan placeholder) {
        Instant created = Instant.parse(observed.table().getMetadata().getCreationTimestamp());
        if (observed.pool().isEmpty() && clock.instant().isBefore(created.plus(settings.defaultPoolAfter()))) {
            return WHILE_CHANGING;
        }
        if (placeholder instanceof PlaceholderPlan.Remove || placeholder instanceof PlaceholderPlan.Skip) {
            return WHILE_CHANGING;
        }
        if (placeholder instanceof PlaceholderPlan.Keep keep
                && keep.reason() == ConditionReason.CREATED_BEFORE_RECOVERY) {
            return WHILE_WAITING;
        }
        Duration usual = RecoveryStatusOf.isWindowChangeLikely(status, observed.pool(), clock.instant())
                ? Collections.min(List.of(WHILE_WAITING, usualInterval(status)))
                : usualInterval(status);
        return MigrationStatusOf.pollInterval(status, clock.instant())
                .filter(interval -> interval.compareTo(usual) < 0)
                .orElse(usual);
    }

    private Duration usualInterval(TableStatus status) {
        if (ResourceStatus.hasReason(status, ConditionType.STALLED, ConditionReason.NAME_IN_USE)) {
            // If the other resource is being deleted, it also waits, until this one has adopted the table.
            return WHILE_WAITING;
        }
        if (ResourceStatus.conditionOf(status, ConditionType.RECONCILING).isEmpty()) {
            boolean changing = Optional.ofNullable(status.timeToLive)
                    .filter(timeToLive -> UNSETTLED.contains(timeToLive.status()))
                    .isPresent();
            return changing || isJoining(status) ? WHILE_WAITING : settings.refresh();
        }
        return ResourceStatus.hasReason(status, ConditionType.RECONCILING, ConditionReason.CREATING)
                ? WHILE_CHANGING
                : WHILE_WAITING;
    }

    private static Stream<GlobalTable> globalTables(Table table, Context<Table> context) {
        return TenantObserver.cache(GlobalTable.class, context)
                .list(table.getMetadata().getNamespace());
    }

    /** Whether replicas in other regions started joining recently. A region that takes longer may not exist yet. */
    private boolean isJoining(TableStatus status) {
        Instant lately = clock.instant().minus(JOINING_WITHIN);
        return ResourceStatus.conditionOf(status, ConditionType.REPLICAS_SYNCED)
                .filter(condition -> ConditionReason.UPDATING.value().equals(condition.getReason()))
                .filter(condition ->
                        Instant.parse(condition.getLastTransitionTime()).isAfter(lately))
                .isPresent();
    }

    private static Set<ResourceID> tablesOf(GlobalTable global, EventSourceContext<Table> context) {
        return context.getPrimaryCache()
                .list(
                        global.getMetadata().getNamespace(),
                        table -> global.getSpec().globalTableName.equals(table.getSpec().tableName))
                .map(ResourceID::fromResource)
                .collect(Collectors.toSet());
    }
}
