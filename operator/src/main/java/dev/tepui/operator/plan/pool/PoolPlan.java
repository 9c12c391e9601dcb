package dev.tepui.operator.plan.pool;

import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.Quotas;
import dev.tepui.admin.SweepSettings;
import dev.tepui.crd.v1alpha1.CapacityQuota;
import dev.tepui.crd.v1alpha1.MaintenanceWindow;
import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.PoolQuotas;
import dev.tepui.crd.v1alpha1.PoolTimeToLive;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.desired.DesiredPool;
import dev.tepui.operator.desired.DesiredTls;
import dev.tepui.operator.desired.StandIn;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The actions that the operator takes for a pool in one reconciliation.
 *
 * @param newAdminSecret the Secret to create, whose token is yet to be generated; empty if it exists
 * @param apply the objects to apply, in this order; applying an up-to-date object writes nothing
 * @param delete the objects to delete
 * @param stalledPods outdated pods to delete, because their StatefulSet does not delete them
 * @param tls the pool's certificates
 * @param problems the reasons why the pods could not run as specified; if there are any, the pods are left unchanged
 * @param heldBack the StatefulSets with pods that wait for their turn in a rolling restart
 * @param jointRestart the upgrade from an unsupported release
 * @param nextWindow the start of the next maintenance window; empty if one is open or none will ever open
 * @param sweepSettings the TTL sweep settings to send to the pool; empty if it already has them
 * @param quotas the quotas to send to the pool; empty if it already has them
 * @param formation whether to bootstrap the pool
 * @param volumes the target size of the volumes
 * @param repair the plan for lost volumes
 * @param recovery the plan for quorum loss
 * @param poisonEntries the log entries that have stopped groups
 * @param scaling the number of members to run, and the member list to send to the pool
 * @param change the plan for other zones and for the replacement of members
 * @param marks the labels to write to volumes, before anything else
 * @param superseded the PVCs of removed members to delete
 * @param cells a new, load-based number of cells for the spec; empty if it is unchanged
 * @param zones the edit with which a pool of one member gains zones
 */
public record PoolPlan(
        Optional<Secret> newAdminSecret,
        List<HasMetadata> apply,
        List<HasMetadata> delete,
        List<StalledPod> stalledPods,
        DesiredTls tls,
        List<String> problems,
        List<String> heldBack,
        JointRestart jointRestart,
        Optional<Instant> nextWindow,
        Optional<SweepSettings> sweepSettings,
        Optional<Quotas> quotas,
        BootstrapPlan formation,
        VolumeSizePlan volumes,
        VolumeRepairPlan repair,
        ForcedRecovery recovery,
        List<PoisonEntry> poisonEntries,
        CellScalingPlan scaling,
        MemberChangePlan change,
        List<VolumeMark> marks,
        List<PersistentVolumeClaim> superseded,
        Optional<DesiredCells> cells,
        Optional<ZoneGrowth> zones) {
    private static final PoolQuotas NO_QUOTAS = new PoolQuotas(null, null);

    /** @param lostVolumeAfter how long a member waits for a lost volume before it gets a new one */
    public static PoolPlan of(ObservedPool observed, DesiredPool desired, Instant now, Duration lostVolumeAfter) {
        List<MaintenanceWindow> windows = observed.pool().getSpec().maintenanceWindows;
        GroupOutages outages = GroupOutages.of(observed.statuses());
        // The change may be the repair of a stopped group.
        boolean open =
                MaintenanceWindows.isOpen(windows, now) || !outages.stopped().isEmpty();
        BootstrapPlan formation = BootstrapPlan.decide(observed);
        JointRestart joint = JointRestart.decide(observed, desired.statefulSets(), open);
        boolean isSupported = joint == JointRestart.UNNECESSARY;
        // An unsupported pool keeps its members, volumes and settings, like one whose members have not started.
        BootstrapPlan usable = isSupported ? formation : new BootstrapPlan.Waiting();
        CellScalingPlan scaling = CellScalingPlan.decide(observed, usable, open);
        MemberStates members = MemberStates.of(observed, formation, scaling, outages);
        VolumeSizePlan volumes = VolumeSizePlan.decide(observed);
        MemberChangePlan change = new MemberChangePlanner(observed, scaling, volumes.size(), now).decide(usable);
        ChangeSafety safety = new ChangeSafety(observed);
        boolean releasesAll =
                joint == JointRestart.IN_PROGRESS && JointRestart.mayRelease(observed, desired.statefulSets());
        boolean mayRestart =
                open && safety.allowsRestarts(change) || !outages.stopped().isEmpty();
        // A member that is about to receive replicas must not restart outside a rollout.
        boolean moves = change.step() instanceof MemberChangePlan.Move;
        Rollout rollout = isSupported
                ? rollout(observed, desired, members, mayRestart, moves)
                : Rollout.together(desired.statefulSets(), observed.statefulSets(), releasesAll);
        List<HasMetadata> apply = new ArrayList<>(desired.shared());
        desired.disruptionBudget()
                .map(budget -> safety.absentMembers().isEmpty()
                        ? DrainingZone.budget(budget, observed, members)
                        : EvictionGuard.without(safety.absentMembers(), budget, observed))
                .map(budget -> EvictionGuard.allowed(budget, observed.pods(), members))
                .ifPresent(apply::add);
        apply.addAll(rollout.statefulSets());
        boolean updatesStandIn = isSupported ? !moves && safety.mayUpdateStandIn() : releasesAll;
        StandIn.of(observed.pool(), desired.statefulSets(), observed.statefulSets(), updatesStandIn)
                .ifPresent(apply::add);
        boolean superfluousBudget = desired.disruptionBudget().isEmpty() && observed.disruptionBudgetExists();
        boolean settled = isSupported
                && !change.isInProgress()
                && !PoolShape.of(observed.pool()).isChanging()
                && scaling.isDone(observed.pool());
        Optional<DesiredCells> cells = cells(observed, volumes, settled);
        Optional<Secret> secret = observed.access().isPresent() ? Optional.empty() : Optional.of(desired.adminSecret());
        return new PoolPlan(
                secret,
                List.copyOf(apply),
                superfluousBudget ? List.of(disruptionBudget(observed)) : List.of(),
                releasesAll
                        ? JointRestart.outdatedPods(observed, desired.statefulSets())
                        : StalledPod.find(rollout.statefulSets(), observed.statefulSets(), observed.pods()),
                desired.tls(),
                desired.problems(),
                rollout.later(),
                joint,
                open ? Optional.empty() : MaintenanceWindows.next(windows, now),
                sweepSettings(observed).filter(any -> isSupported),
                quotas(observed).filter(any -> isSupported),
                formation,
                volumes,
                VolumeRepairPlan.decide(observed, usable, now, lostVolumeAfter),
                ForcedRecovery.decide(observed, usable),
                PoisonEntry.find(observed),
                scaling,
                change,
                usable instanceof BootstrapPlan.Formed ? VolumeMark.find(observed, change, now) : List.of(),
                usable instanceof BootstrapPlan.Formed
                        ? SupersededClaims.toDelete(observed, scaling, change)
                        : List.of(),
                cells,
                ZoneGrowth.decide(observed, settled && cells.isEmpty(), now));
    }

    private static Rollout rollout(
            ObservedPool observed, DesiredPool desired, MemberStates members, boolean mayRestart, boolean moves) {
        Set<String> unused = new ChangeSafety(observed).unusedZones();
        Map<Boolean, List<StatefulSet>> byUse = desired.statefulSets().stream()
                .collect(Collectors.partitioningBy(
                        set -> !unused.contains(set.getMetadata().getName())));
        return Rollout.of(byUse.get(true), observed.statefulSets(), mayRestart, members)
                .andUnused(byUse.get(false), !moves);
    }

    /** A self-managed pool does not wait for an expansion, which may never finish. */
    private static Optional<DesiredCells> cells(ObservedPool observed, VolumeSizePlan volumes, boolean isSettled) {
        StoragePoolSpec spec = observed.pool().getSpec();
        boolean isSelfManaged = PoolAutoscaling.isSelfManaged(observed.pool());
        if (observed.loads().isEmpty()
                || DesiredCells.appliedBy(observed.pool()).isPresent()) {
            return Optional.empty();
        }
        if (isSettled && (isSelfManaged || volumes.expanding().isEmpty())) {
            return DesiredCells.of(observed, volumes.canGrow(spec.storage.growth()));
        }
        return isSelfManaged ? DesiredCells.withdrawn(observed) : Optional.empty();
    }

    /**
     * Members propagate the settings to each other, so one member with different settings triggers a pool-wide update.
     */
    private static Optional<SweepSettings> sweepSettings(ObservedPool observed) {
        PoolTimeToLive spec = observed.pool().getSpec().timeToLive;
        SweepSettings wanted = new SweepSettings(spec.sweepRate(), spec.paused());
        boolean known = observed.statuses().stream()
                .filter(NodeStatus::ready)
                .map(NodeStatus::timeToLive)
                .allMatch(settings -> settings == null || settings.equals(wanted));
        return known ? Optional.empty() : Optional.of(wanted);
    }

    /** Works like {@link #sweepSettings(ObservedPool)}. */
    private static Optional<Quotas> quotas(ObservedPool observed) {
        PoolQuotas spec = Objects.requireNonNullElse(observed.pool().getSpec().quotas, NO_QUOTAS);
        Quotas wanted = new Quotas(
                units(spec.table(), CapacityQuota::readCapacityUnits),
                units(spec.table(), CapacityQuota::writeCapacityUnits),
                units(spec.pool(), CapacityQuota::readCapacityUnits),
                units(spec.pool(), CapacityQuota::writeCapacityUnits));
        boolean known = observed.statuses().stream()
                .filter(NodeStatus::ready)
                .map(NodeStatus::quotas)
                .allMatch(quotas -> quotas == null || quotas.equals(wanted));
        return known ? Optional.empty() : Optional.of(wanted);
    }

    private static long units(CapacityQuota quotaOrNull, Function<CapacityQuota, Long> of) {
        return Optional.ofNullable(quotaOrNull).map(of).orElse(0L);
    }

    private static PodDisruptionBudget disruptionBudget(ObservedPool observed) {
        return new PodDisruptionBudgetBuilder()
                .withMetadata(new ObjectMetaBuilder()
                        .withNamespace(observed.pool().getMetadata().getNamespace())
                        .withName(observed.pool().getMetadata().getName())
                        .build())
                .build();
    }
}
