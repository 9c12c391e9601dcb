package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolScalingStatus;
import dev.tepui.crd.v1alpha1.PoolStorageStatus;
import dev.tepui.crd.v1alpha1.PoolVersionStatus;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.PoolZoneStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.crd.volume.PoolRecord;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.InitialGroupCount;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.MissingVolumes;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.access.KeyProblem;
import dev.tepui.operator.plan.pool.BootstrapPlan;
import dev.tepui.operator.plan.pool.CellScalingPlan;
import dev.tepui.operator.plan.pool.DesiredCells;
import dev.tepui.operator.plan.pool.JointRestart;
import dev.tepui.operator.plan.pool.NameList;
import dev.tepui.operator.plan.pool.PoolHold;
import dev.tepui.operator.plan.pool.PoolPlan;
import dev.tepui.operator.plan.pool.VolumeSizePlan;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the status of a StoragePool from the observed state and the result of the plan. */
public final class PoolStatusOf {
    private PoolStatusOf() {}

    /** @param transferLeadership whether an election may be in progress, in which case a ready pool stays ready */
    public static StoragePoolStatus compute(
            ObservedPool observed, PoolPlan plan, PoolOutcome outcome, boolean transferLeadership, Instant now) {
        StoragePool pool = observed.pool();
        StoragePoolStatus status = new StoragePoolStatus();
        Optional<String> poolId =
                poolId(plan.formation(), outcome).or(() -> before(pool).map(reported -> reported.poolID));
        // Never reset: this flag prevents the members from being asked to bootstrap the pool again.
        status.formed = Member.areBootstrapped(pool)
                || poolId(plan.formation(), outcome).isPresent();
        poolId.ifPresent(value -> status.poolID = value);
        if (plan.formation() instanceof BootstrapPlan.Settle settle) {
            status.poolID = settle.poolId();
        }
        PoolNames names = PoolNames.of(pool);
        status.endpoint = plan.tls().hasPlainService(pool) ? names.endpoint() : names.tlsEndpoint();
        status.accelerator = AcceleratorStatusOf.compute(observed, plan.tls());
        status.access = AccessStatusOf.compute(observed, now);
        status.archive = ObjectStoreStatusOf.archive(
                observed.statuses(),
                pool.getSpec().objectStore,
                before(pool).map(reported -> reported.archive).orElse(null));
        status.autoscaling = AutoscalingStatusOf.compute(
                observed,
                plan,
                before(pool).map(reported -> reported.autoscaling).orElse(null));
        status.regions = RegionStatusOf.entries(observed, outcome.regions());
        status.cells = plan.scaling().cells();
        status.membership = plan.change().status();
        status.scaling = scalingProgress(pool, plan.scaling(), now);
        status.quorumLoss = plan.recovery()
                .loss()
                .map(loss -> QuorumLossStatusOf.compute(observed, loss))
                .orElse(null);
        status.poisonEntries = PoisonEntryStatusOf.compute(plan.poisonEntries());
        IntegrityReports integrity = IntegrityReports.of(observed);
        status.integrity = IntegrityStatusOf.compute(observed, integrity, status.poolID, now);
        status.recoveryEpoch =
                plan.recovery().epoch() == 0 ? null : plan.recovery().epoch();
        status.storage = storage(plan.volumes());
        // Keeps the last known value while no member responds.
        status.version = version(observed)
                .or(() -> before(pool).map(reported -> reported.version))
                .orElse(null);
        status.selector = selector(pool);
        status.members = Member.of(pool, plan.scaling().cells()).size();
        status.replicationGroups = observed.replicationGroups();
        status.initialReplicationGroups = status.poolID == null ? null : InitialGroupCount.of(pool);
        status.groupsWithLeader = observed.groupsWithLeader();
        PoolShape shape = PoolShape.of(pool);
        status.zoneNames = String.join(",", PoolShape.namesOf(shape.zones()));
        status.zones =
                shape.runningZones().stream().map(zone -> zone(observed, zone)).toList();
        status.lastHandledReconcileAt = Annotations.reconcileRequestedAt(pool);
        status.observedGeneration = pool.getMetadata().getGeneration();
        List<Fact> facts = facts(observed, plan, outcome, transferLeadership, now);
        new GrowthBlockedFact(observed, plan, conditionsBefore(pool), now)
                .compute(outcome)
                .ifPresent(facts::add);
        facts.addAll(AccessStatusOf.facts(pool, status.access, outcome.access()));
        RegionStatusOf.fact(pool, status.regions, outcome.regions()).ifPresent(facts::add);
        facts.addAll(IntegrityFacts.ofPool(observed, integrity, status, now));
        facts.replaceAll(fact -> AllMembersCondition.require(fact, observed, conditionsBefore(pool)));
        status.conditions = Conditions.merge(
                conditionsBefore(pool), facts, pool.getMetadata().getGeneration(), now);
        return status;
    }

    /** The status of a pool whose members are recreated before it is bootstrapped. */
    public static StoragePoolStatus corrected(StoragePool pool, String message, Instant now) {
        return notStarted(pool, Fact.isTrue(ConditionType.RECONCILING, ConditionReason.STARTING, message), now);
    }

    /** The status of a new pool that would start without the data of an earlier pool. */
    public static StoragePoolStatus held(StoragePool pool, String message, Instant now) {
        return notStarted(pool, Fact.isTrue(ConditionType.STALLED, ConditionReason.EARLIER_DATA_FOUND, message), now);
    }

    /** The status of a pool that continues the change that its volumes have recorded. */
    public static StoragePoolStatus resumed(StoragePool pool, PoolRecord recorded, Instant now) {
        String message = "The volumes show a change of members in progress, which the pool continues.";
        StoragePoolStatus status =
                notStarted(pool, Fact.isTrue(ConditionType.RECONCILING, ConditionReason.STARTING, message), now);
        status.formed = true;
        status.poolID = recorded.poolID();
        status.cells = recorded.cells();
        status.membership = recorded.membership();
        return status;
    }

    private static StoragePoolStatus notStarted(StoragePool pool, Fact cause, Instant now) {
        StoragePoolStatus status = copy(pool);
        status.lastHandledReconcileAt = Annotations.reconcileRequestedAt(pool);
        List<Fact> facts = List.of(Fact.isFalse(ConditionType.READY, cause.reason(), cause.message()), cause);
        return StatusCopy.complete(status, pool, Conditions::merge, facts, now);
    }

    /** The status of a pool whose deletion is blocked. */
    public static StoragePoolStatus blocked(StoragePool pool, ConditionReason reason, String message, Instant now) {
        StoragePoolStatus status = copy(pool);
        List<Fact> facts = List.of(Fact.isTrue(ConditionType.STALLED, reason, message));
        status.conditions = Conditions.amend(
                conditionsBefore(pool), facts, pool.getMetadata().getGeneration(), now);
        return status;
    }

    /** The status of a paused pool: the last known values and the Paused condition. */
    public static StoragePoolStatus paused(StoragePool pool, Instant now) {
        return StatusCopy.paused(copy(pool), now);
    }

    /** The status of a pool after an unexpected error. */
    public static StoragePoolStatus failed(StoragePool pool, String message, Instant now) {
        StoragePoolStatus status = copy(pool);
        List<Fact> facts = List.of(
                Fact.isUnknown(ConditionType.READY, ConditionReason.RECONCILE_ERROR, message),
                Fact.isTrue(ConditionType.RECONCILING, ConditionReason.RECONCILE_ERROR, message));
        status.conditions = Conditions.amendAfterError(
                conditionsBefore(pool), facts, pool.getMetadata().getGeneration(), now);
        return status;
    }

    /** The events for the changes between the pool's current status and the new one. */
    public static List<Notice> notices(StoragePool pool, StoragePoolStatus after) {
        return Stream.of(
                        DamageStatusOf.notices(pool.getStatus(), after),
                        Notice.between(pool.getStatus(), after),
                        ChangeNotices.between(pool, after).stream().toList())
                .flatMap(List::stream)
                .toList();
    }

    /** The unusable client Secrets that have not been reported yet. */
    public static List<KeyProblem> newProblems(StoragePool pool, PoolOutcome outcome) {
        return AccessStatusOf.unreportedProblems(pool, conditionsBefore(pool), outcome.access());
    }

    /** The event for an unusable client Secret. */
    public static Notice unusable(KeyProblem problem) {
        return new Notice(true, ConditionReason.SECRET_UNUSABLE.value(), problem.message());
    }

    /** The event for a deleted PVC. */
    public static Optional<Notice> rebuilt(PoolOutcome outcome) {
        return outcome.rebuilt()
                .map(lost -> new Notice(
                        true,
                        "ClaimDeleted",
                        "The PVC " + lost.claim().getMetadata().getName() + " " + lost.what()
                                + ", and the remaining members are serving. The operator deleted it and its pod "
                                + lost.pod().getMetadata().getName()
                                + ". The member gets a new volume and receives its data from the other members."));
    }

    /** The event for a cell count that autoscaling wrote because of the load or its bounds. */
    public static Notice scaled(StoragePool pool, DesiredCells cells) {
        Fact fact = AutoscalingStatusOf.changed(pool, cells);
        return new Notice(false, fact.reason().value(), fact.message());
    }

    private static Optional<String> poolId(BootstrapPlan formation, PoolOutcome outcome) {
        return formation instanceof BootstrapPlan.Formed formed ? Optional.of(formed.poolId()) : outcome.formed();
    }

    private static List<Fact> facts(
            ObservedPool observed, PoolPlan plan, PoolOutcome outcome, boolean transferLeadership, Instant now) {
        List<Fact> facts = new ArrayList<>();
        Fact found = ServingFact.allowingFirstElection(ready(observed, plan), observed.pool(), now);
        Fact ready = Optional.of(found)
                .filter(fact -> transferLeadership && ServingFact.mayBeElection(fact))
                .flatMap(fact -> Conditions.factOf(conditionsBefore(observed.pool()), ConditionType.READY))
                .filter(before -> before.truth() == Fact.Truth.TRUE)
                .orElse(found);
        facts.add(ready);
        boolean skipsExpansion =
                outcome.expansionRejected().isPresent() && GrowthBlockedFact.ownsRejection(observed.pool(), plan);
        if (!outcome.conflicts().isEmpty()) {
            facts.add(Fact.isTrue(
                    ConditionType.STALLED,
                    ConditionReason.OBJECT_CONFLICT,
                    "These objects exist and are not owned by this pool: " + String.join(", ", outcome.conflicts())
                            + ". Rename or delete them, or give the pool another name."));
        } else if (needsAdministrator(plan.formation())) {
            facts.add(Fact.isTrue(ConditionType.STALLED, ready.reason(), ready.message()));
        } else if (!plan.problems().isEmpty()) {
            facts.add(Fact.isTrue(
                    ConditionType.STALLED, ConditionReason.PODS_IMPOSSIBLE, impossible(observed, plan.problems())));
        } else if (!outcome.refused().isEmpty()) {
            facts.add(Fact.isTrue(
                    ConditionType.STALLED,
                    ConditionReason.OBJECT_REFUSED,
                    "The Kubernetes API rejected objects of the pool. " + String.join("; ", outcome.refused())));
        } else if (plan.jointRestart() != JointRestart.UNNECESSARY) {
            facts.add(unsupportedRelease(observed, plan));
        } else if (outcome.expansionRejected().isPresent()
                && !skipsExpansion
                && plan.change().message().isEmpty()) {
            facts.add(Fact.isTrue(
                    ConditionType.STALLED,
                    ConditionReason.EXPANSION_REFUSED,
                    "The Kubernetes API rejected the volume expansion: "
                            + outcome.expansionRejected().get()));
        } else if (plan.change().message().isPresent()) {
            String message = plan.change().message().get();
            facts.add(
                    plan.change().isInProgress()
                            ? Fact.isTrue(ConditionType.RECONCILING, ConditionReason.CHANGING_MEMBERS, message)
                            : Fact.isTrue(ConditionType.STALLED, ConditionReason.CHANGE_BLOCKED, message));
        } else if (!plan.heldBack().isEmpty()) {
            facts.add(Fact.isTrue(ConditionType.RECONCILING, ConditionReason.UPDATING, heldBack(observed, plan)));
        } else if (!plan.volumes().expanding().isEmpty() && !skipsExpansion) {
            facts.add(Fact.isTrue(
                    ConditionType.RECONCILING, ConditionReason.EXPANDING_VOLUMES, expanding(plan.volumes())));
        } else if (!plan.scaling().isDone(observed.pool())) {
            facts.add(Fact.isTrue(ConditionType.RECONCILING, ConditionReason.SCALING, scaling(observed, plan)));
        } else if (ready.truth() != Fact.Truth.TRUE && ready.reason() != ConditionReason.HIBERNATED) {
            facts.add(Fact.isTrue(ConditionType.RECONCILING, ready.reason(), ready.message()));
        }
        QuorumLossStatusOf.fact(observed, plan.recovery()).ifPresent(facts::add);
        PoisonEntryStatusOf.fact(observed.pool(), plan.poisonEntries()).ifPresent(facts::add);
        ResourceFacts.storageLow(observed, conditionsBefore(observed.pool())).ifPresent(facts::add);
        ResourceFacts.diskFault(observed).ifPresent(facts::add);
        ResourceFacts.memoryLow(observed, conditionsBefore(observed.pool())).ifPresent(facts::add);
        HighAvailabilityFact.ofPool(observed, ready).ifPresent(facts::add);
        ObjectStoreStatusOf.reachable(observed).ifPresent(facts::add);
        facts.add(AwsAccessFact.of(observed.pool(), observed.statuses()));
        facts.addAll(RecoveryFacts.of(observed, conditionsBefore(observed.pool())));
        EncryptionFact.of(observed).ifPresent(facts::add);
        TlsFact.of(observed, plan.tls()).ifPresent(facts::add);
        AutoscalingStatusOf.fact(observed, outcome.scaled(), conditionsBefore(observed.pool()))
                .ifPresent(facts::add);
        return facts;
    }

    private static String impossible(ObservedPool observed, List<String> problems) {
        return String.join(" ", problems)
                + (observed.statefulSets().isEmpty()
                        ? " No member is started until you correct this."
                        : " The members keep their current pods until you correct this.");
    }

    private static Fact unsupportedRelease(ObservedPool observed, PoolPlan plan) {
        if (plan.jointRestart() == JointRestart.IN_PROGRESS) {
            return Fact.isTrue(
                    ConditionType.RECONCILING,
                    ConditionReason.RESTARTING_TOGETHER,
                    "All members restart together, because their release is too old for a rolling upgrade. The pool"
                            + " serves again when they have replayed their logs." + troubles(observed));
        }
        String problem = "The operator does not support the release that the members run, and changes neither the"
                + " pool's members nor its tables. ";
        return plan.jointRestart() == JointRestart.AWAITS_WINDOW
                ? Fact.isTrue(
                        ConditionType.RECONCILING,
                        ConditionReason.UNSUPPORTED_RELEASE,
                        problem + "All members restart together in the next maintenance window"
                                + plan.nextWindow()
                                        .map(start -> ", at " + start)
                                        .orElse("") + ".")
                : Fact.isTrue(
                        ConditionType.STALLED,
                        ConditionReason.UNSUPPORTED_RELEASE,
                        problem + "Set spec.image to the image of the operator's release, or remove that field if the"
                                + " chart's default is that image. All members then restart together, and keep"
                                + " their data.");
    }

    private static String heldBack(ObservedPool observed, PoolPlan plan) {
        String why = plan.nextWindow()
                .map(window -> "Restarts wait for the maintenance window at " + window + ": ")
                .orElse("A rolling restart is in progress. Waiting to restart: ");
        return why + String.join(", ", plan.heldBack()) + "." + awaitedRepairs(observed) + troubles(observed);
    }

    /** Sentences about the pods and PVCs that cannot start, each after a space. */
    private static String troubles(ObservedPool observed) {
        return Stream.concat(observed.troubles().stream(), MissingVolumes.of(observed).stream())
                .map(sentence -> " " + sentence)
                .collect(Collectors.joining());
    }

    private static String awaitedRepairs(ObservedPool observed) {
        List<String> damaged = observed.damagedMembers();
        return damaged.isEmpty()
                ? ""
                : " Healthy members keep running until the repair of " + NameList.of(damaged) + " has finished.";
    }

    private static String expanding(VolumeSizePlan volumes) {
        return "Volumes are being expanded to " + volumes.size() + ". Pending: "
                + String.join(", ", volumes.expanding()) + "."
                + volumes.waitsFor()
                        .map(message -> " Kubernetes reports: " + message)
                        .orElse("");
    }

    /** Takes the maximum, because members learn the version at slightly different times and it never decreases. */
    private static Optional<PoolVersionStatus> version(ObservedPool observed) {
        List<NodeStatus.PoolVersion> reported = observed.statuses().stream()
                .map(NodeStatus::poolVersion)
                .filter(Objects::nonNull)
                .toList();
        List<String> keptBackBy = reported.stream()
                .flatMap(version -> version.keptBackBy().stream())
                .distinct()
                .sorted()
                .toList();
        return reported.stream()
                .map(NodeStatus.PoolVersion::current)
                .max(Integer::compare)
                .map(current -> new PoolVersionStatus(current, keptBackBy.isEmpty() ? null : keptBackBy));
    }

    private static PoolStorageStatus storage(VolumeSizePlan volumes) {
        List<String> expanding = volumes.expanding();
        return new PoolStorageStatus(volumes.size(), expanding.isEmpty() ? null : expanding);
    }

    private static String scaling(ObservedPool observed, PoolPlan plan) {
        int wanted = observed.pool().getSpec().cells;
        if (wanted < plan.scaling().cells() && !observed.damagedMembers().isEmpty()) {
            return "The pool is scaling in." + awaitedRepairs(observed);
        }
        int left = plan.scaling().groupsLeft();
        String cells = wanted == 1 ? "1 cell" : wanted + " cells";
        return left > 0
                ? "Replication groups are being rebalanced across " + cells + "; " + left + " left."
                : "Members are starting or stopping to scale the pool to " + cells + "." + troubles(observed);
    }

    /**
     * The selector of the scale subresource, which counts cells. It matches one pod per cell, those of the first zone.
     * An autoscaler treats the pod count as the replica count, and would otherwise scale one half-idle cell to three.
     */
    private static String selector(StoragePool pool) {
        String zone = PoolShape.of(pool).zones().getFirst().name();
        return Labels.selectorOfZone(PoolNames.of(pool), zone).entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    private static boolean needsAdministrator(BootstrapPlan formation) {
        return formation instanceof BootstrapPlan.DataLost || formation instanceof BootstrapPlan.Mismatch;
    }

    private static Fact ready(ObservedPool observed, PoolPlan plan) {
        if (Member.areHibernated(observed.pool())) {
            return Fact.isFalse(
                    ConditionType.READY,
                    ConditionReason.HIBERNATED,
                    "The members are stopped because spec.hibernated is true; their volumes are kept.");
        }
        if (!plan.problems().isEmpty() && observed.statefulSets().isEmpty()) {
            return Fact.isFalse(
                    ConditionType.READY, ConditionReason.PODS_IMPOSSIBLE, impossible(observed, plan.problems()));
        }
        return switch (plan.formation()) {
            case BootstrapPlan.Waiting waiting -> ServingFact.starting(observed);
            case BootstrapPlan.Restart restart -> ServingFact.starting(observed);
            case BootstrapPlan.Settle settle -> forming();
            case BootstrapPlan.Form form -> forming();
            case BootstrapPlan.DataLost lost ->
                Fact.isFalse(
                        ConditionType.READY,
                        ConditionReason.DATA_LOST,
                        "All members of this pool are empty, but it held data, so it is not bootstrapped again."
                                + (observed.volumes().detached().isEmpty()
                                        ? " Restore the volumes."
                                        : PoolHold.reattachment(PoolNames.of(observed.pool())))
                                + " To recover from the object store instead, add status.poolID to"
                                + " spec.objectStore.recovery.lostPools; if this reason remains, delete all PVCs and"
                                + " pods of the pool together. To start from scratch, delete the pool and its PVCs.");
            case BootstrapPlan.Mismatch mismatch ->
                Fact.isFalse(ConditionType.READY, ConditionReason.IDENTITY_MISMATCH, mismatch.message());
            case BootstrapPlan.Formed formed ->
                plan.recovery().isInProgress() ? QuorumLossStatusOf.notReady() : ServingFact.of(observed, plan);
        };
    }

    private static Fact forming() {
        return Fact.isFalse(
                ConditionType.READY, ConditionReason.FORMING, "All members respond, and the pool is bootstrapping.");
    }

    private static PoolZoneStatus zone(ObservedPool observed, PoolZone zone) {
        int ready = (int) observed.statuses().stream()
                .filter(node -> zone.name().equals(node.zone()) && node.ready())
                .count();
        int members = (int) Member.of(observed.pool()).stream()
                .filter(member -> member.zone().equals(zone.name()))
                .count();
        return new PoolZoneStatus(zone.name(), ready, members);
    }

    private static StoragePoolStatus copy(StoragePool pool) {
        return StatusCopy.of(pool.getStatus(), StoragePoolStatus.class);
    }

    private static Optional<StoragePoolStatus> before(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus());
    }

    private static List<Condition> conditionsBefore(StoragePool pool) {
        return ResourceStatus.conditionsOf(pool.getStatus());
    }

    /**
     * Computes a pool's progress in moving its replication groups between cells. Null if no group has to move. The
     * estimate assumes that the remaining groups move as fast as the finished ones.
     */
    private static PoolScalingStatus scalingProgress(StoragePool pool, CellScalingPlan scaling, Instant now) {
        int left = scaling.groupsLeft();
        if (left == 0) {
            return null;
        }
        PoolScalingStatus before = pool.getStatus() == null ? null : pool.getStatus().scaling;
        if (before == null || before.groupsToMove() == null || before.groupsToMove() < left) {
            return new PoolScalingStatus(
                    left, left, now.truncatedTo(ChronoUnit.SECONDS).toString(), null);
        }
        int moved = before.groupsToMove() - left;
        if (before.groupsLeft() != null && before.groupsLeft() == left) {
            // Unchanged: an estimate that drifted on every reconciliation would cause a write each time.
            return before;
        }
        Duration soFar = Duration.between(Instant.parse(before.startTime()), now);
        String end = moved == 0
                ? null
                : now.plus(soFar.multipliedBy(left).dividedBy(moved))
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString();
        return new PoolScalingStatus(before.groupsToMove(), left, before.startTime(), end);
    }
}
