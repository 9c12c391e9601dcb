package dev.tepui.operator.status;

import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.definition.UsedAttributes;
import dev.tepui.crd.v1alpha1.AckResourceMetadata;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.TimeToLiveStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.desired.TableFromCreateTable;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.plan.table.RequestedProtection;
import dev.tepui.operator.plan.table.TablePlan;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the status of a Table from the observed state and the result of the plan. */
public final class TableStatusOf {
    /** The account of a pool's own namespace. */
    static final String ACCOUNT = "000000000000";

    static final String PARTITION = "aws";
    private static final String GLOBAL_TABLE_VERSION = "2019.11.21";
    private static final String CREATING = "CREATING";
    private static final String BEING_CREATED = "The table is being created.";
    private static final Set<ConditionType> WITHHELD = Set.of(ConditionType.READY, ConditionType.RESOURCE_SYNCED);

    private TableStatusOf() {}

    /** @param declared the pool's response to the table's declaration; empty if nothing was declared */
    public static TableStatus compute(
            ObservedTable observed,
            TablePlan plan,
            Optional<NodeResponse<TableState>> declared,
            EffectiveDefinition effective,
            Instant now) {
        Table table = observed.table();
        Optional<TableState> state = state(plan, declared);
        TableStatus status = copy(table);
        Tenancy tenancy = Tenancy.of(table);
        if (observed.pool().isPresent() || status.tableID == null || status.pool == null) {
            status.pool = tenancy.poolName();
        }
        state.ifPresent(known -> {
            describe(status, known, observed);
            status.replicas = ReplicaStatusOf.entries(known, now);
            status.globalTableVersion = known.replicas().isEmpty() ? null : GLOBAL_TABLE_VERSION;
        });
        // The table may have been lost with its pool's volumes.
        boolean isMissing = state.isEmpty()
                && observed.inPool()
                        .filter(NodeResponse.NotFound.class::isInstance)
                        .isPresent();
        if (status.tableStatus == null || isMissing) {
            status.tableStatus = CREATING;
        }
        if (isMissing) {
            status.migration = null;
        }
        List<Fact> facts = new ArrayList<>(facts(observed, plan, declared));
        recoveryFact(table, state, now).ifPresent(facts::add);
        replicaFact(table, state, now).ifPresent(facts::add);
        for (Fact fact : sinkFacts(table, state)) {
            // Another change may be in progress too; the condition is reported only once.
            if (facts.stream().noneMatch(known -> known.type() == fact.type())) {
                facts.add(fact);
            }
        }
        MigrationStatusOf.addFacts(facts, table, state);
        state.ifPresent(known -> RequestedProtection.of(observed, effective)
                .missingFor(table, known)
                .ifPresent(missing -> addMissingProtection(facts, missing, known)));
        unusableSecrets(observed).ifPresent(facts::add);
        observed.pool()
                .flatMap(pool -> IntegrityFacts.ofTable(pool, tenancy.storedName(pool, observed.tableName())))
                .ifPresent(facts::add);
        observed.pool()
                .filter(tenancy::isAdmittedBy)
                .flatMap(HighAvailabilityFact::ofTable)
                .ifPresent(facts::add);
        List<Advice> all = applicable(effective.advice(), table, state);
        state.ifPresent(known -> all.addAll(0, IndexStatusOf.unlisted(table, known)));
        state.flatMap(known -> RestoreStatusOf.ignoredRestoreFrom(table, known)).ifPresent(all::add);
        SinkStatusOf.awaitingSecret(observed).ifPresent(all::add);
        EncryptionFact.advice(observed).ifPresent(all::add);
        state.map(TableStatusOf::policyAdvice).ifPresent(all::addAll);
        advisory(all).ifPresent(facts::add);
        status.lastHandledReconcileAt = Annotations.reconcileRequestedAt(table);
        return StatusCopy.complete(status, table, Conditions::merge, facts, now);
    }

    /** An index that the spec omits stays, so only the pool knows which attributes an existing table uses. */
    private static List<Advice> applicable(List<Advice> advice, Table table, Optional<TableState> state) {
        List<Advice> applicable = new ArrayList<>(advice);
        if (state.isPresent()) {
            UsedAttributes.of(state.get().definition())
                    .forEach(name -> applicable.remove(EffectiveDefinition.unusedAttribute(name)));
        } else if (table.getStatus() != null && table.getStatus().tableID != null) {
            applicable.removeIf(warning -> warning.reason() == ConditionReason.UNUSED_ATTRIBUTE_DEFINITION);
        }
        return applicable;
    }

    private static Optional<Fact> unusableSecrets(ObservedTable observed) {
        return observed.secretProblems().values().stream()
                .sorted()
                .reduce((first, second) -> first + " " + second)
                .map(message ->
                        Fact.isTrue(ConditionType.CREDENTIALS_INVALID, ConditionReason.SECRET_UNUSABLE, message));
    }

    /** Keeps the last known condition while the pool reports nothing. */
    private static Optional<Fact> recoveryFact(Table table, Optional<TableState> state, Instant now) {
        return state.isPresent()
                ? RecoveryStatusOf.available(table, state.get(), now)
                : Conditions.factOf(conditionsBefore(table), ConditionType.RECOVERY_AVAILABLE);
    }

    /** Keeps the last known condition while the pool reports nothing. */
    private static Optional<Fact> replicaFact(Table table, Optional<TableState> state, Instant now) {
        return state.isPresent()
                ? ReplicaStatusOf.fact(state.get(), now)
                : Conditions.factOf(conditionsBefore(table), ConditionType.REPLICAS_SYNCED);
    }

    /** Keeps the last known condition while the pool reports nothing. */
    private static List<Fact> sinkFacts(Table table, Optional<TableState> state) {
        return state.map(SinkStatusOf::facts)
                .orElseGet(() -> Conditions.factOf(conditionsBefore(table), ConditionType.STREAM_SINKS_DELIVERING)
                        .map(List::of)
                        .orElse(List.of()));
    }

    /** The status of a table whose deletion is blocked until the user acts. The table continues to serve. */
    public static TableStatus deletionBlocked(Table table, ConditionReason reason, String message, Instant now) {
        return StatusCopy.complete(copy(table), table, Conditions::amend, Fact.ofBlockedDeletion(reason, message), now);
    }

    /** The status of a paused table: the last known values and the Paused condition. */
    public static TableStatus paused(Table table, Instant now) {
        return StatusCopy.paused(copy(table), now);
    }

    /** The status of a table that is being deleted. */
    public static TableStatus deleting(Table table, ConditionReason reason, String message, Instant now) {
        TableStatus status = copy(table);
        status.tableStatus = TableState.DELETING;
        return StatusCopy.complete(
                status, table, Conditions::merge, Fact.ofProgress(Fact.Truth.FALSE, reason, message), now);
    }

    /** The status of a deleted table whose sinks have undelivered changes. */
    public static TableStatus draining(Table table, TableState state, Optional<String> rejection, Instant now) {
        TableStatus status =
                deleting(table, ConditionReason.DRAINING_SINKS, SinkStatusOf.draining(state, rejection), now);
        status.streamSinks = SinkStatusOf.entries(state);
        return status;
    }

    /** The status of a table after an unexpected error. */
    public static TableStatus failed(Table table, String message, Instant now) {
        List<Fact> facts = List.of(
                Fact.isUnknown(ConditionType.READY, ConditionReason.RECONCILE_ERROR, message),
                Fact.isTrue(ConditionType.RECONCILING, ConditionReason.RECONCILE_ERROR, message),
                Fact.isUnknown(ConditionType.RESOURCE_SYNCED, ConditionReason.RECONCILE_ERROR, message));
        return StatusCopy.complete(copy(table), table, Conditions::amendAfterError, facts, now);
    }

    /** The events for the changes between the table's current status and the new one. */
    public static List<Notice> notices(Table table, TableStatus after) {
        return Stream.concat(
                        MigrationStatusOf.rollback(table, after).stream(),
                        Notice.between(table.getStatus(), after).stream())
                .toList();
    }

    /** The event for an existing table without a resource that this resource has adopted. */
    public static Optional<Notice> adopted(TablePlan plan, Optional<NodeResponse<TableState>> declared) {
        return plan instanceof TablePlan.Declare declare
                        && declare.table().owner().takes().isPresent()
                        && declared.orElseThrow() instanceof NodeResponse.Ok<TableState> ok
                ? Optional.of(new Notice(
                        false,
                        "Adopted",
                        "This resource adopted the existing table "
                                + declare.table().name() + " with its "
                                + ok.value().itemCount() + " items."))
                : Optional.empty();
    }

    private static Optional<TableState> state(TablePlan plan, Optional<NodeResponse<TableState>> declared) {
        if (declared.isPresent() && declared.get() instanceof NodeResponse.Ok<TableState> ok) {
            return Optional.of(ok.value());
        }
        return switch (plan) {
            case TablePlan.Keep keep -> Optional.of(keep.state());
            case TablePlan.Declare declare -> declare.before();
            default -> Optional.empty();
        };
    }

    private static List<Fact> facts(
            ObservedTable observed, TablePlan plan, Optional<NodeResponse<TableState>> declared) {
        return switch (plan) {
            case TablePlan.CreatePool create ->
                waiting(
                        observed,
                        ConditionReason.POOL_NOT_READY,
                        "A default pool is being created for this namespace.");
            case TablePlan.Bind bind -> waiting(observed, ConditionReason.CREATING, BEING_CREATED);
            case TablePlan.Wait wait -> waiting(observed, wait.reason(), wait.message());
            case TablePlan.NameInUse taken -> rejected(observed, ConditionReason.NAME_IN_USE, taken.message());
            case TablePlan.Unprotected unprotected ->
                rejected(observed, ConditionReason.PROTECTION_UNAVAILABLE, unprotected.message());
            case TablePlan.Keep keep -> serving(observed, keep.state());
            case TablePlan.Declare declare ->
                RecoveryStatusOf.notRestored(declare.table(), declared.orElseThrow())
                        .map(why -> waiting(observed, why.reason(), why.message()))
                        .orElseGet(() -> declared(observed, declared.orElseThrow(), declare.before()));
        };
    }

    private static List<Fact> declared(
            ObservedTable observed, NodeResponse<TableState> response, Optional<TableState> before) {
        return switch (response) {
            case NodeResponse.Ok<TableState> ok -> serving(observed, ok.value());
            case NodeResponse.Conflict<TableState> conflict ->
                before.filter(state -> observed.uid().equals(state.resource()))
                        .map(state -> changing(
                                observed,
                                state,
                                "The pool is still applying the previous change, and the operator retries: "
                                        + conflict.message()))
                        .orElseGet(() -> rejected(observed, ConditionReason.NAME_IN_USE, conflict.message()));
            case NodeResponse.Invalid<TableState> invalid -> {
                String kept = before.filter(state -> !observed.uid().equals(state.resource()))
                        .map(state -> ". The table existed before this resource and has " + state.itemCount()
                                + " items. A Table resource with the same key schema can adopt it.")
                        .orElse("");
                yield rejected(observed, ConditionReason.REJECTED, invalid.message() + kept);
            }
            case NodeResponse.NotFound<TableState> none -> waiting(observed, ConditionReason.CREATING, BEING_CREATED);
            case NodeResponse.Unreachable<TableState> unreachable -> {
                String message = "The pool did not confirm the table; the operator retries.";
                yield before.filter(state -> observed.uid().equals(state.resource()))
                        .map(state -> changing(observed, state, message))
                        .orElseGet(() -> waiting(observed, ConditionReason.CREATING, message));
            }
        };
    }

    private static List<Fact> serving(ObservedTable observed, TableState state) {
        Optional<Fact> reconciling = state.isActive()
                ? IndexStatusOf.reconciling(observed.table(), state)
                : Optional.of(notYetActive(ConditionType.RECONCILING, Fact.Truth.TRUE, state));
        return serving(observed, state, reconciling);
    }

    /** The table belongs to this resource and keeps serving while the pool applies a slow change. */
    private static List<Fact> changing(ObservedTable observed, TableState state, String message) {
        Fact reconciling = Fact.isTrue(ConditionType.RECONCILING, ConditionReason.UPDATING, message);
        return serving(observed, state, Optional.of(reconciling));
    }

    /** @param reconciling the remaining work; empty if the table matches the spec */
    private static List<Fact> serving(ObservedTable observed, TableState state, Optional<Fact> reconciling) {
        List<Fact> facts = new ArrayList<>();
        facts.add(ready(observed, state));
        IndexStatusOf.active(observed.table(), state).ifPresent(facts::add);
        IndexStatusOf.behind(state).ifPresent(facts::add);
        QuotaStatusOf.exceeded(state).ifPresent(facts::add);
        reconciling.ifPresent(facts::add);
        facts.add(reconciling
                .map(why -> Fact.isFalse(ConditionType.RESOURCE_SYNCED, why.reason(), why.message()))
                .orElseGet(() -> Fact.isTrue(
                        ConditionType.RESOURCE_SYNCED, ConditionReason.ACTIVE, "The table matches its spec.")));
        return facts;
    }

    private static Fact notYetActive(ConditionType type, Fact.Truth truth, TableState state) {
        return RecoveryStatusOf.restoring(state)
                .map(message -> new Fact(type, truth, RecoveryStatusOf.reasonOf(state.restore()), message))
                .or(() -> ReplicaStatusOf.awaited(state)
                        .map(message -> new Fact(type, truth, ConditionReason.WAITING_FOR_REPLICAS, message)))
                .orElseGet(() -> new Fact(type, truth, ConditionReason.CREATING, BEING_CREATED));
    }

    private static Fact ready(ObservedTable observed, TableState state) {
        if (!state.isActive()) {
            return notYetActive(ConditionType.READY, Fact.Truth.FALSE, state);
        }
        Optional<Condition> poolProblem = observed.pool()
                .flatMap(pool -> ResourceStatus.conditionOf(pool.getStatus(), ConditionType.READY))
                .filter(ready -> Fact.Truth.FALSE.value().equals(ready.getStatus()));
        return poolProblem
                .map(problem -> Fact.isFalse(
                        ConditionType.READY,
                        ConditionReason.POOL_NOT_READY,
                        notReady(Tenancy.of(observed.table()), problem)))
                .orElseGet(() -> Fact.isTrue(
                        ConditionType.READY,
                        ConditionReason.ACTIVE,
                        QuotaStatusOf.exceeded(state).isPresent()
                                ? "The table serves reads and deletions, but "
                                        + "the namespace has reached its storage quota."
                                : "The table serves requests."));
    }

    /** The pool's message can name the tables of other tenants. */
    private static String notReady(Tenancy tenancy, Condition problem) {
        return "The pool " + tenancy.poolName() + " is not ready: "
                + (tenancy.isTenant() ? problem.getReason() + "." : problem.getMessage());
    }

    static AckResourceMetadata metadata(String arn, String region) {
        String[] parts = arn.split(":");
        return new AckResourceMetadata(arn, parts.length > 4 ? parts[4] : ACCOUNT, PARTITION, region);
    }

    private static List<Fact> waiting(ObservedTable observed, ConditionReason reason, String message) {
        boolean served = ResourceStatus.conditionOf(observed.table().getStatus(), ConditionType.READY)
                .filter(ready -> !Fact.Truth.FALSE.value().equals(ready.getStatus()))
                .isPresent();
        // The pool may be serving while the operator cannot reach it, so Ready is Unknown rather than False.
        Fact ready = served && reason == ConditionReason.POOL_UNREACHABLE
                ? Fact.isUnknown(ConditionType.READY, reason, message)
                : Fact.isFalse(ConditionType.READY, reason, message);
        List<Fact> facts = new ArrayList<>(List.of(
                ready,
                Fact.isTrue(ConditionType.RECONCILING, reason, message),
                Fact.isUnknown(ConditionType.RESOURCE_SYNCED, reason, message)));
        IndexStatusOf.unknown(observed.table(), reason, message).ifPresent(facts::add);
        return facts;
    }

    private static List<Fact> rejected(ObservedTable observed, ConditionReason reason, String message) {
        List<Fact> facts = new ArrayList<>(Fact.ofRejection(reason, message));
        IndexStatusOf.unknown(observed.table(), reason, message).ifPresent(facts::add);
        return facts;
    }

    private static Optional<Fact> advisory(List<Advice> advice) {
        if (advice.isEmpty()) {
            return Optional.empty();
        }
        String messages = advice.stream().map(Advice::message).collect(Collectors.joining(" "));
        return Optional.of(Fact.isTrue(ConditionType.ADVISORY, advice.get(0).reason(), messages));
    }

    private static void describe(TableStatus status, TableState state, ObservedTable observed) {
        status.tableStatus = state.status();
        status.resourcePolicy = TableFromCreateTable.spec(state.definition()).resourcePolicy;
        status.restoreSummary = RecoveryStatusOf.restoreSummary(observed.table(), state);
        status.continuousBackups = RecoveryStatusOf.continuousBackups(observed.table(), state);
        status.restoredFrom = RestoreStatusOf.restoredFrom(observed.table(), state);
        status.tableID = state.id();
        status.poolID = observed.pool().orElseThrow().getStatus().poolID;
        status.itemCount = state.itemCount();
        status.tableSizeBytes = state.sizeBytes();
        status.tenant = QuotaStatusOf.usage(state);
        status.latestStreamARN = state.latestStreamArn();
        status.latestStreamLabel = state.latestStreamLabel();
        IndexDescriptions indexes = new IndexDescriptions(observed.table(), state);
        status.provisionedThroughput =
                IndexDescriptions.capacity(TableFromCreateTable.spec(state.definition()).provisionedThroughput);
        status.globalSecondaryIndexesDescriptions = indexes.global();
        status.vectorIndexesDescriptions = indexes.vectors();
        status.timeToLive = timeToLive(state.timeToLive());
        status.streamSinks = SinkStatusOf.entries(state);
        status.migration = MigrationStatusOf.describe(state);
        status.creationDateTime =
                Instant.ofEpochSecond((long) state.createdAt()).toString();
        String region = observed.pool().map(pool -> pool.getSpec().region).orElse("");
        status.ackResourceMetadata = metadata(state.arn(), region);
    }

    private static TimeToLiveStatus timeToLive(TableState.TimeToLive stateOrNull) {
        return stateOrNull == null
                ? null
                : new TimeToLiveStatus(
                        stateOrNull.status(),
                        stateOrNull.attributeName(),
                        stateOrNull.lastSweepAt() == null
                                ? null
                                : Instant.ofEpochSecond(stateOrNull.lastSweepAt())
                                        .toString(),
                        stateOrNull.deletedItems(),
                        stateOrNull.lagSeconds());
    }

    /** Copies the last known values, which remain if the pool reports nothing. */
    private static TableStatus copy(Table table) {
        return StatusCopy.of(table.getStatus(), TableStatus.class);
    }

    private static List<Condition> conditionsBefore(Table table) {
        return ResourceStatus.conditionsOf(table.getStatus());
    }

    /** Computes the advice for the resource policies of a table and its stream. */
    private static List<Advice> policyAdvice(TableState state) {
        return Stream.ofNullable(state.policies())
                .flatMap(policies -> policies.warnings().stream())
                .map(warning -> new Advice(ConditionReason.RESOURCE_POLICY, "resourcePolicy: " + warning))
                .toList();
    }

    /**
     * Adds the protection that an existing table lacks to the other facts about it. A fact that already reports a
     * problem stays.
     */
    private static void addMissingProtection(List<Fact> facts, RequestedProtection.Missing missing, TableState state) {
        if (has(facts, ConditionType.STALLED) || !missing.needsAction() && !state.isActive()) {
            return;
        }
        ConditionReason reason =
                missing.needsAction() ? ConditionReason.PROTECTION_UNAVAILABLE : ConditionReason.PROTECTION_PENDING;
        String message = (state.isActive() ? "The table serves requests, but" : "The table")
                + " lacks protection that it asks for. " + missing.message();
        facts.replaceAll(fact -> WITHHELD.contains(fact.type()) && fact.truth() == Fact.Truth.TRUE
                ? Fact.isFalse(fact.type(), reason, message)
                : fact);
        if (missing.needsAction()) {
            facts.removeIf(fact -> fact.type() == ConditionType.RECONCILING);
            facts.add(Fact.isTrue(ConditionType.STALLED, reason, message));
        } else if (!has(facts, ConditionType.RECONCILING)) {
            facts.add(Fact.isTrue(ConditionType.RECONCILING, reason, message));
        }
    }

    private static boolean has(List<Fact> facts, ConditionType type) {
        return facts.stream().anyMatch(fact -> fact.type() == type);
    }
}
