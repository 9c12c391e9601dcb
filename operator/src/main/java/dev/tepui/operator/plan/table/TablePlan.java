package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.definition.SpecInsights;
import dev.tepui.crd.v1alpha1.Autoscaling;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.desired.DefaultPool;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.SharingConsent;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.nodeclient.TableDeclaration;
import dev.tepui.operator.nodeclient.TableOwner;
import dev.tepui.operator.observe.DefaultSharedPool;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.RestoreOrigin;
import dev.tepui.operator.plan.pool.PoolHold;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** The plan for a Table resource. The resource is the source of truth, so any drift in the pool is corrected. */
public sealed interface TablePlan {
    /** A definition member that a pool accepts only with an object store. */
    String CONTINUOUS_BACKUPS = "PointInTimeRecoverySpecification";

    /** Create the default pool that the table needs. */
    record CreatePool(StoragePool pool) implements TablePlan {}

    /** Record on the Table that it uses a shared pool instead of the default pool. */
    record Bind(Table table, PoolNames pool) implements TablePlan {}

    /** Nothing can be done now. The status keeps the last state that the pool reported, if any. */
    record Wait(ConditionReason reason, String message) implements TablePlan {}

    /**
     * Declare the table to the pool.
     *
     * @param before the table's current state in the pool; empty if it does not exist
     */
    record Declare(PoolAccess access, TableDeclaration table, Optional<TableState> before) implements TablePlan {}

    /** The table matches the spec, or is converging to it. */
    record Keep(TableState state) implements TablePlan {}

    /** The name belongs to another resource. */
    record NameInUse(String message) implements TablePlan {}

    /** The table is not created, because the pool cannot provide the protection that the Table asks for. */
    record Unprotected(String message) implements TablePlan {}

    /**
     * The settings for creating a default pool.
     *
     * @param template its spec; empty if the operator must not create default pools
     * @param tablesUntil Tables created after this time wait, because their pool may be applied together with them
     * @param shared the pool to use instead of creating one
     */
    record DefaultPools(
            Optional<StoragePoolSpec> template, Instant tablesUntil, Optional<DefaultSharedPool.Offer> shared) {}

    static TablePlan of(ObservedTable observed, EffectiveDefinition effective, DefaultPools defaultPools) {
        Optional<Wait> obstacle =
                TenantAdmission.obstacle(Tenancy.of(observed.table()), observed.pool(), observed.access());
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        if (observed.pool().isEmpty()) {
            return withoutPool(observed, defaultPools);
        }
        if (observed.inPool().isEmpty() || observed.access().isEmpty()) {
            return new Wait(
                    ConditionReason.POOL_NOT_READY,
                    unavailable(observed.poolNames(), observed.pool().get()));
        }
        PoolAccess access = observed.access().get();
        return switch (observed.inPool().get()) {
            case NodeResponse.NotFound<TableState> none -> create(observed, access, effective);
            case NodeResponse.Ok<TableState> ok -> compare(observed, access, effective, ok.value());
            case NodeResponse.Unreachable<TableState> unreachable -> unreachable(observed.poolNames());
            case NodeResponse.Conflict<TableState> conflict -> new NameInUse(conflict.message());
            case NodeResponse.Invalid<TableState> invalid -> new Wait(ConditionReason.REJECTED, invalid.message());
        };
    }

    static Wait unreachable(PoolNames pool) {
        return new Wait(
                ConditionReason.POOL_UNREACHABLE,
                "The pool " + pool.name()
                        + " has no quorum, or is unreachable from the operator. See its Ready condition.");
    }

    /** Why a pool has reported nothing about a table or backup. */
    static String unavailable(PoolNames names, StoragePool pool) {
        if (Member.haveSupportedVersion(pool)) {
            return unreachable(names).message();
        }
        return "The pool " + names.name()
                + (Member.areBootstrapped(pool)
                        ? " is starting, or must be upgraded. See its conditions."
                        : " is starting.");
    }

    private static TablePlan withoutPool(ObservedTable observed, DefaultPools defaultPools) {
        PoolNames names = observed.poolNames();
        if (!PoolNames.DEFAULT_POOL.equals(names.name())) {
            return new Wait(
                    ConditionReason.POOL_NOT_FOUND, "There is no StoragePool " + names.name() + " in this namespace.");
        }
        if (defaultPools.template().isEmpty() && defaultPools.shared().isEmpty()) {
            return new Wait(
                    ConditionReason.POOL_NOT_FOUND,
                    "There is no StoragePool " + names.name()
                            + " in this namespace, and the operator is configured not to create one. Apply it.");
        }
        Optional<StoragePoolSpec> earlier = observed.earlierData().spec();
        if (observed.earlierData().exists() && earlier.isEmpty()) {
            return new Wait(ConditionReason.EARLIER_DATA_FOUND, PoolHold.ofDefaultPool(names, observed.earlierData()));
        }
        Instant created = Instant.parse(observed.table().getMetadata().getCreationTimestamp());
        if (defaultPools.shared().isPresent() && earlier.isEmpty()) {
            return useSharedPool(
                    observed.table(), defaultPools.shared().get(), created.isAfter(defaultPools.tablesUntil()));
        }
        if (created.isAfter(defaultPools.tablesUntil())) {
            return new Wait(
                    ConditionReason.POOL_NOT_READY,
                    "There is no StoragePool " + names.name()
                            + " in this namespace; the operator creates one in a few seconds.");
        }
        return new CreatePool(earlier.map(spec -> DefaultPool.withSpec(names.namespace(), spec))
                .orElseGet(() -> DefaultPool.of(
                        names.namespace(),
                        defaultPools.template().get(),
                        observed.topology().zones(),
                        observed.topology().nodes())));
    }

    private static TablePlan useSharedPool(Table table, DefaultSharedPool.Offer offer, boolean mayGetOwnPool) {
        if (!offer.hasConsent()) {
            return new Wait(
                    ConditionReason.POOL_NOT_SHARED,
                    SharingConsent.missing(offer.tenancy())
                            + " To use a pool of your own, apply a StoragePool named default.");
        }
        return mayGetOwnPool
                ? new Wait(
                        ConditionReason.CREATING,
                        "The table will use the shared pool " + offer.tenancy().poolName() + ".")
                : new Bind(table, offer.tenancy().pool());
    }

    private static TablePlan create(ObservedTable observed, PoolAccess access, EffectiveDefinition effective) {
        if (observed.origin().orElse(null) instanceof RestoreOrigin.Unknown unknown) {
            return new Wait(unknown.reason(), unknown.message());
        }
        Optional<RequestedProtection.Missing> missing =
                RequestedProtection.of(observed, effective).missingForNewTable();
        if (missing.isPresent()) {
            String message = "The table is not created without the protection that it asks for. "
                    + missing.get().message();
            return missing.get().needsAction()
                    ? new Unprotected(message)
                    : new Wait(ConditionReason.PROTECTION_PENDING, message);
        }
        List<String> withoutSecret = DeclaredSinks.withUnusableRuntimeSecret(observed);
        if (!withoutSecret.isEmpty()) {
            return new Wait(
                    ConditionReason.SECRET_UNUSABLE,
                    "The table is created when the Secret of its sink " + String.join(", ", withoutSecret)
                            + " is usable; see the condition CredentialsInvalid.");
        }
        TableDeclaration table = new TableDeclaration(
                observed.tableName(),
                TableOwner.of(observed.uid()),
                definition(observed, effective.definition()),
                effective.streamSinks().map(sinks -> DeclaredSinks.of(observed, sinks, List.of())),
                Optional.of(effective.autoscaling()),
                observed.origin().map(origin -> ((RestoreOrigin.Known) origin).source()),
                MigrationChange.declaration(observed.table(), null));
        return new Declare(access, table, Optional.empty());
    }

    /**
     * Omits the settings that the pool would reject: replicas without peers, and point-in-time recovery without an
     * object store. An existing table still serves without them.
     */
    static ObjectNode definition(ObservedTable observed, ObjectNode wanted) {
        ObjectNode known = OtherRegions.supportedDefinition(observed, withPendingInsights(observed, wanted));
        return RequestedProtection.hasPitr(wanted)
                        && !Member.haveObjectStore(observed.pool().orElseThrow())
                ? known.deepCopy().without(CONTINUOUS_BACKUPS)
                : known;
    }

    /** Omits the Contributor Insights settings that the pool has already. It keeps those that a declaration omits. */
    private static ObjectNode withPendingInsights(ObservedTable observed, ObjectNode wanted) {
        if (!wanted.has(SpecInsights.MEMBER)) {
            return wanted;
        }
        JsonNode present = observed.state()
                .map(state -> state.definition().path(SpecInsights.MEMBER))
                .orElseGet(wanted::arrayNode);
        ObjectNode known = wanted.deepCopy();
        ArrayNode pending = known.withArrayProperty(SpecInsights.MEMBER)
                .removeIf(setting -> SpecInsights.isSatisfied(setting, present));
        return pending.isEmpty() ? known.without(SpecInsights.MEMBER) : known;
    }

    /** Adds an empty value for each existing policy that the definition omits. Removing a grant must revoke it. */
    private static ObjectNode withRevokedPolicies(ObjectNode wanted, ObjectNode actual) {
        ObjectNode complete = wanted.deepCopy();
        for (String member : List.of("ResourcePolicy", "StreamResourcePolicy")) {
            if (actual.has(member) && !wanted.has(member)) {
                complete.put(member, "");
            }
        }
        return complete;
    }

    private static TablePlan compare(
            ObservedTable observed, PoolAccess access, EffectiveDefinition effective, TableState state) {
        boolean owned = observed.uid().equals(state.resource());
        if (!owned && observed.conflicts().owner().isPresent()) {
            return ownedByAnother(observed.conflicts().owner().get(), observed);
        }
        if (SinkDraining.isDraining(observed, state)) {
            return new Wait(
                    ConditionReason.CREATING,
                    "The table is created when the sinks of its deleted predecessor have drained. To discard their"
                            + " changes, set spec.streamSinks to [] in the predecessor's Table, or in this one if"
                            + " that no longer exists.");
        }
        if (state.isDeleting()) {
            return new Wait(
                    ConditionReason.CREATING,
                    "The table is being deleted in the pool; the operator then creates it again.");
        }
        ObjectNode reported =
                OtherRegions.withoutDisabledStream(definition(observed, effective.definition()), state.definition());
        ObjectNode wanted = withRevokedPolicies(reported, state.definition());
        ObjectNode definition =
                UnmanagedSettings.preserveScaledCapacity(UnmanagedSettings.preserve(wanted, state.definition()), state);
        Optional<ArrayNode> streamSinks =
                effective.streamSinks().map(sinks -> DeclaredSinks.of(observed, sinks, state.streamSinks()));
        boolean asWanted = DefinitionDifference.none(definition, state.definition())
                && streamSinks.map(sinks -> sameSinks(sinks, state)).orElse(true)
                && MigrationChange.isNone(observed.table(), state.migration())
                && isScaledAs(effective.autoscaling(), state);
        return owned && asWanted
                ? new Keep(state)
                : new Declare(
                        access,
                        new TableDeclaration(
                                observed.tableName(),
                                new TableOwner(observed.uid(), owned ? Optional.empty() : Optional.of(state.id())),
                                definition,
                                streamSinks,
                                Optional.of(effective.autoscaling()),
                                Optional.empty(),
                                MigrationChange.declaration(observed.table(), state.migration())),
                        Optional.of(state));
    }

    /** The owner may be about to be deleted as part of a rename, which is not an error. */
    private static TablePlan ownedByAnother(String owner, ObservedTable observed) {
        String message = "Table already exists: " + observed.tableName() + ". It belongs to the Table resource " + owner
                + ". When that resource is deleted, this one adopts the table with all its items.";
        return observed.conflicts().renamePossible()
                ? new Wait(ConditionReason.CREATING, message)
                : new NameInUse(message);
    }

    /**
     * A table that is being restored gets its bounds only once it is active. Before that, a declaration without the
     * source could replace a table whose restore has just failed with an empty one.
     */
    private static boolean isScaledAs(Autoscaling wanted, TableState state) {
        return !state.isActive() || wanted.equals(AdminCodec.convert(state.autoscaling(), Autoscaling.class));
    }

    private static boolean sameSinks(ArrayNode wanted, TableState state) {
        List<ObjectNode> present =
                state.streamSinks().stream().map(TableState.Sink::definition).toList();
        return wanted.size() == present.size()
                && StreamSupport.stream(wanted.spliterator(), false).allMatch(present::contains);
    }
}
