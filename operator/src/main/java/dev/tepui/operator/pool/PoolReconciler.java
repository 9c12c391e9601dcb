package dev.tepui.operator.pool;

import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.operator.apply.PoolApplier;
import dev.tepui.operator.apply.RegionApplier;
import dev.tepui.operator.apply.StatusApplier;
import dev.tepui.operator.apply.TlsApplier;
import dev.tepui.operator.apply.VolumeProtector;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.AccessObserver;
import dev.tepui.operator.observe.CredentialsObserver;
import dev.tepui.operator.observe.DataVolume;
import dev.tepui.operator.observe.KeySecret;
import dev.tepui.operator.observe.LeadershipTransfers;
import dev.tepui.operator.observe.NamespaceVolumes;
import dev.tepui.operator.observe.ObservedBootstrap;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.observe.ObservedPoolDeletion;
import dev.tepui.operator.observe.PoolObserver;
import dev.tepui.operator.observe.RecreatedResources;
import dev.tepui.operator.observe.UpdateFilter;
import dev.tepui.operator.plan.pool.BootstrapCorrection;
import dev.tepui.operator.plan.pool.DesiredCells;
import dev.tepui.operator.plan.pool.PoolDeletion;
import dev.tepui.operator.plan.pool.PoolHold;
import dev.tepui.operator.plan.pool.PoolPlan;
import dev.tepui.operator.plan.pool.VolumeReattachment;
import dev.tepui.operator.status.Conditions;
import dev.tepui.operator.status.Fact;
import dev.tepui.operator.status.IntegrityStatusOf;
import dev.tepui.operator.status.PoolOutcome;
import dev.tepui.operator.status.PoolStatusOf;
import dev.tepui.operator.status.VolumeProtectionFact;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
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
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Reconciles a StoragePool: creates its storage nodes and keeps them in line with the spec. */
@ControllerConfiguration(
        name = "storagepool",
        finalizerName = PoolNames.FINALIZER,
        fieldManager = Labels.OPERATOR,
        generationAwareEventProcessing = false,
        informer = @Informer(onUpdateFilter = UpdateFilter.class))
// Retries without limit. With a limit, a pool or table would stay broken after the cause is fixed.
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, intervalMultiplier = 2, maxInterval = 60_000)
@Singleton
public class PoolReconciler implements Reconciler<StoragePool>, Cleaner<StoragePool> {
    /** Members start within seconds, and only polling detects that they respond: no pod becomes ready before that. */
    private static final Duration WHILE_STARTING = Duration.ofSeconds(1);

    /** Members can bootstrap the pool as soon as its status contains the pool's identifier. */
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    private static final Duration WHILE_TROUBLED = Duration.ofSeconds(5);

    private final PoolObserver observer;
    private final PoolApplier applier;
    private final VolumeProtector protector;
    private final TlsApplier certificates;
    private final StatusApplier statusApplier;
    private final ClientAccess access;
    private final RegionApplier regions;
    private final Settings settings;
    private final Clock clock;
    private final LeadershipTransfers leadershipTransfers;

    /**
     * Settings of the pool reconciler.
     *
     * @param defaults default values for pools
     * @param refresh the interval at which the members of a serving pool are polled
     * @param lostVolumeAfter how long a member waits for a lost volume before it gets a new one
     */
    public record Settings(NodeDefaults defaults, Duration refresh, Duration lostVolumeAfter) {}

    public PoolReconciler(
            PoolObserver observer,
            PoolApplier applier,
            VolumeProtector protector,
            TlsApplier certificates,
            ClientAccess access,
            RegionApplier regions,
            Settings settings,
            Clock clock) {
        this.observer = observer;
        this.applier = applier;
        this.protector = protector;
        this.certificates = certificates;
        this.statusApplier = new StatusApplier(clock);
        this.access = access;
        this.regions = regions;
        this.settings = settings;
        this.clock = clock;
        this.leadershipTransfers = new LeadershipTransfers(clock);
    }

    @Override
    public List<EventSource<?, StoragePool>> prepareEventSources(EventSourceContext<StoragePool> context) {
        CompletableFuture<Cache<Secret>> secrets = new CompletableFuture<>();
        observer.readTokensFrom(secrets, context.getPrimaryCache());
        return List.of(
                new InformerEventSource<>(ownedObjects(Secret.class), context) {
                    @Override
                    public synchronized void start() {
                        super.start();
                        secrets.complete(this);
                    }
                },
                AccessObserver.clientSecrets(context),
                CredentialsObserver.secretsOfPools(context),
                CredentialsObserver.tablesOfPools(context),
                owned(ConfigMap.class, context),
                owned(Service.class, context),
                owned(PodDisruptionBudget.class, context),
                owned(NetworkPolicy.class, context),
                owned(StatefulSet.class, context),
                claims(context),
                new RecreatedResources<>(context));
    }

    @Override
    public UpdateControl<StoragePool> reconcile(StoragePool pool, Context<StoragePool> context) {
        Optional<Duration> postponed = prepare(pool, context);
        if (postponed.isPresent()) {
            return UpdateControl.<StoragePool>noUpdate().rescheduleAfter(postponed.get());
        }
        ObservedPool observed = observer.observe(pool, context);
        // After the observation, so that every volume to which the plan moves replicas is protected.
        Optional<Fact> protection = protector.protect(pool, context);
        DesiredTls tls = certificates.apply(observed, context);
        DesiredPool objects = desiredObjects(pool, observed.statefulSets(), tls, context);
        ClientAccess.Settled clients = access.settle(pool, observed.access(), observed.statuses(), context);
        DesiredPool desired = clients.hasFunctionSinks() ? objects.withRuntimeApi(pool) : objects;
        PoolPlan plan = PoolPlan.of(observed, desired, clock.instant(), settings.lostVolumeAfter());
        PoolOutcome outcome = applier.perform(plan, observed, clients.access(), regions.apply(pool, context), context);
        boolean transferLeadership = leadershipTransfers.isInFlight(observed);
        StoragePoolStatus status = PoolStatusOf.compute(observed, plan, outcome, transferLeadership, clock.instant());
        status.tenants = clients.tenants();
        protection.ifPresent(fact -> VolumeProtectionFact.addTo(status, fact, pool, clock.instant()));
        boolean outdated = statusApplier.write(pool, status, context);
        recordEvents(pool, outcome, context);
        Duration next = outdated ? AT_ONCE : next(pool, status, tls, clients, transferLeadership);
        return UpdateControl.<StoragePool>noUpdate().rescheduleAfter(next);
    }

    /** Handles what precedes the observation. Returns when to reconcile again, unless the reconciliation continues. */
    private Optional<Duration> prepare(StoragePool pool, Context<StoragePool> context) {
        if (observer.isManagedByAnotherOperator(pool)) {
            return Optional.of(settings.refresh());
        }
        if (Annotations.isPaused(pool)) {
            protector.protect(pool, context);
            statusApplier.write(pool, PoolStatusOf.paused(pool, clock.instant()), context);
            return Optional.of(settings.refresh());
        }
        if (access.tryRecordOpenMode(pool, context) || ClientAccess.tryKeepAllowedAccess(pool, context)) {
            return Optional.of(WHILE_STARTING);
        }
        Optional<DesiredCells> cells = DesiredCells.initialCells(pool);
        if (cells.isPresent()) {
            if (PoolApplier.tryScale(pool, cells.get(), context.getClient())) {
                statusApplier.report(pool, PoolStatusOf.scaled(pool, cells.get()), context);
            }
            return Optional.of(WHILE_STARTING);
        }
        return Member.areBootstrapped(pool) ? Optional.empty() : prepareBootstrap(pool, context);
    }

    /** Handles what a pool finds before its bootstrap. Returns when to reconcile again, unless its members may run. */
    private Optional<Duration> prepareBootstrap(StoragePool pool, Context<StoragePool> context) {
        NamespaceVolumes found = observer.observeEarlierVolumes(pool, context);
        Optional<VolumeReattachment> reattachment = VolumeReattachment.decide(pool, found);
        if (reattachment.isPresent() && protector.tryReattach(pool, reattachment.get())) {
            statusApplier.report(pool, VolumeProtectionFact.reattached(reattachment.get()), context);
            return Optional.of(WHILE_STARTING);
        }
        List<DataVolume> volumes =
                found.of(PoolNames.of(pool), Instant.parse(pool.getMetadata().getCreationTimestamp()));
        Optional<String> hold = PoolHold.of(pool, volumes);
        Optional<PoolRecord> interrupted = PoolHold.interruptedChange(pool, volumes);
        if (hold.isEmpty() && interrupted.isPresent()) {
            statusApplier.write(pool, PoolStatusOf.resumed(pool, interrupted.get(), clock.instant()), context);
            return Optional.of(AT_ONCE);
        }
        // A correction would delete the StatefulSets of the members that a change has added.
        Optional<String> correction =
                hold.isPresent() && PoolHold.isChanging(volumes) ? Optional.empty() : correct(pool, context);
        if (correction.isPresent()) {
            statusApplier.write(pool, PoolStatusOf.corrected(pool, correction.get(), clock.instant()), context);
            return Optional.of(WHILE_STARTING);
        }
        return hold.map(message -> statusApplier.write(pool, PoolStatusOf.held(pool, message, clock.instant()), context)
                ? AT_ONCE
                : settings.refresh());
    }

    /** @return a message about what is being recreated; empty if everything matches the spec */
    private Optional<String> correct(StoragePool pool, Context<StoragePool> context) {
        ObservedBootstrap observed =
                observer.observeBootstrap(pool, context, set -> BootstrapCorrection.matchesSpec(set, pool));
        return switch (BootstrapCorrection.decide(observed)) {
            case BootstrapCorrection.None none -> Optional.empty();
            case BootstrapCorrection.Waiting waiting -> Optional.of(waiting.message());
            case BootstrapCorrection.Remake remake -> {
                PoolApplier.perform(remake, context.getClient());
                yield Optional.of(BootstrapCorrection.REMADE);
            }
        };
    }

    private DesiredPool desiredObjects(
            StoragePool pool, Map<String, StatefulSet> sets, DesiredTls tls, Context<StoragePool> context) {
        List<String> missing = KeySecret.problems(pool, sets.values(), context.getClient());
        NodeDefaults defaults =
                settings.defaults().with(PoolObserver.namespaceIds(pool, sets.values(), context.getClient()));
        return DesiredPool.of(pool, defaults, tls, sets, missing);
    }

    private void recordEvents(StoragePool pool, PoolOutcome outcome, Context<StoragePool> context) {
        PoolStatusOf.newProblems(pool, outcome)
                .forEach(problem -> statusApplier.report(problem.secret(), PoolStatusOf.unusable(problem), context));
        outcome.notices().forEach(notice -> statusApplier.report(pool, notice, context));
        PoolStatusOf.rebuilt(outcome).ifPresent(notice -> statusApplier.report(pool, notice, context));
        outcome.scaled().ifPresent(scaled -> statusApplier.report(pool, PoolStatusOf.scaled(pool, scaled), context));
    }

    @Override
    public DeleteControl cleanup(StoragePool pool, Context<StoragePool> context) {
        if (observer.isManagedByAnotherOperator(pool)) {
            return DeleteControl.noFinalizerRemoval()
                    .rescheduleAfter(settings.refresh().toMillis());
        }
        ObservedPoolDeletion observed = observer.observeDeletion(pool, context, context.getClient());
        if (!observed.cascading()) {
            protector.protect(pool, context);
        }
        return switch (PoolDeletion.decide(observed)) {
            case PoolDeletion.Go go -> {
                access.retire(pool);
                certificates.forget(pool);
                yield DeleteControl.defaultDelete();
            }
            case PoolDeletion.Blocked blocked -> {
                StoragePoolStatus status =
                        PoolStatusOf.blocked(pool, blocked.reason(), blocked.message(), clock.instant());
                status.tenants = access.settleTenants(pool, observer.access(pool), context);
                statusApplier.write(pool, status, context);
                yield DeleteControl.noFinalizerRemoval().rescheduleAfter(WHILE_TROUBLED.toMillis());
            }
        };
    }

    @Override
    public ErrorStatusUpdateControl<StoragePool> updateErrorStatus(
            StoragePool pool, Context<StoragePool> context, Exception failure) {
        return statusApplier.writeFailure(
                pool, failure, message -> PoolStatusOf.failed(pool, message, clock.instant()), context);
    }

    private Duration next(
            StoragePool pool,
            StoragePoolStatus status,
            DesiredTls tls,
            ClientAccess.Settled clients,
            boolean transferLeadership) {
        if (transferLeadership || hasAdvanced(pool, status) || clients.hasPendingTenants()) {
            return WHILE_STARTING;
        }
        if (Member.areHibernated(pool)) {
            return settings.refresh();
        }
        boolean formed = Boolean.TRUE.equals(status.formed);
        if (!formed && ResourceStatus.isTrue(status, ConditionType.STALLED)) {
            return WHILE_TROUBLED;
        }
        boolean scaled = Objects.equals(status.cells, Member.cells(pool)) && status.scaling == null;
        if (!formed && status.poolID != null && !settled(pool)) {
            return AT_ONCE;
        }
        if (!formed || !scaled) {
            return WHILE_STARTING;
        }
        boolean serving = !tls.changing()
                && clients.areTenantsConfirmed()
                && !IntegrityStatusOf.isChanging(status.integrity)
                && !Conditions.isFalse(status.conditions, ConditionType.TABLES_RECOVERED)
                && ResourceStatus.isTrue(status, ConditionType.READY)
                && ResourceStatus.conditionOf(status, ConditionType.RECONCILING).isEmpty();
        boolean justFormed = status.groupsWithLeader == 0;
        return serving ? settings.refresh() : justFormed ? WHILE_STARTING : WHILE_TROUBLED;
    }

    /** Whether a change of members has made progress, so that its next step may be due. */
    private static boolean hasAdvanced(StoragePool pool, StoragePoolStatus status) {
        return PoolShape.recorded(pool)
                .filter(before -> !before.equals(status.membership))
                .isPresent();
    }

    private static boolean settled(StoragePool pool) {
        return pool.getStatus() != null && pool.getStatus().poolID != null;
    }

    /** PVCs have no owner reference, so that data outlives the pool and its StatefulSets. A label names the pool. */
    private static InformerEventSource<PersistentVolumeClaim, StoragePool> claims(
            EventSourceContext<StoragePool> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(PersistentVolumeClaim.class, StoragePool.class)
                        .withLabelSelector(Labels.OWN_OBJECTS_SELECTOR)
                        .withSecondaryToPrimaryMapper(claim -> Set.of(new ResourceID(
                                claim.getMetadata().getLabels().get(Labels.POOL),
                                claim.getMetadata().getNamespace())))
                        .build(),
                context);
    }

    private static <T extends HasMetadata> InformerEventSource<T, StoragePool> owned(
            Class<T> type, EventSourceContext<StoragePool> context) {
        return new InformerEventSource<>(ownedObjects(type), context);
    }

    private static <T extends HasMetadata> InformerEventSourceConfiguration<T> ownedObjects(Class<T> type) {
        return InformerEventSourceConfiguration.from(type, StoragePool.class)
                .withLabelSelector(Labels.OWN_OBJECTS_SELECTOR)
                .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(StoragePool.class))
                .build();
    }
}
