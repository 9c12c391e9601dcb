package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.Authentication;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.SseSpecification;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.AuthenticationMode;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.ObservedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the protection that a Table asks for with what its pool provides: point-in-time recovery (PITR), replicas,
 * encryption and policies. An outage of the object store or of a region is no missing protection, and has conditions of
 * its own.
 */
public final class RequestedProtection {
    /**
     * The protection that a table lacks.
     *
     * @param needsAction false if the pool provides it automatically
     * @param message the causes, and their remedies
     */
    public record Missing(boolean needsAction, String message) {}

    private static final String FALSE = "False";

    private static final String AWAITED_PITR =
            "Point-in-time recovery starts when all members use the pool's object store.";

    private final StoragePool pool;
    private final Tenancy tenancy;
    private final boolean pitr;
    private final List<String> otherRegions;
    private final boolean encryption;
    private final boolean policy;

    /** @param effective the effective form of the spec, with the regions that a GlobalTable adds */
    public RequestedProtection(TableSpec spec, EffectiveDefinition effective, StoragePool pool, Tenancy tenancy) {
        this.pool = pool;
        this.tenancy = tenancy;
        pitr = hasPitr(effective.definition());
        otherRegions = OtherRegions.of(effective.definition(), pool);
        SseSpecification sse = spec.sseSpecification;
        encryption = sse != null && Boolean.TRUE.equals(sse.enabled());
        policy = effective.hasPolicy();
    }

    /** The protection of a Table whose pool exists. */
    public static RequestedProtection of(ObservedTable observed, EffectiveDefinition effective) {
        Table table = observed.table();
        return new RequestedProtection(
                table.getSpec(), effective, observed.pool().orElseThrow(), Tenancy.of(table));
    }

    /** What keeps the table from being created. It may be created before another region has it. */
    Optional<Missing> missingForNewTable() {
        List<String> pending = new ArrayList<>(unconfirmedByMembers());
        if (pitr && !Member.haveObjectStore(pool)) {
            pending.add(AWAITED_PITR);
        }
        return missing(unavailableInPool(), pending);
    }

    /** What an existing table lacks. */
    public Optional<Missing> missingFor(Table table, TableState state) {
        List<String> unavailable = new ArrayList<>(unavailableInPool());
        if (state.policies() != null && state.policies().refusal() != null) {
            unavailable.add("The pool has rejected the policy, and the table keeps its previous one: "
                    + state.policies().refusal() + ". Correct the policy.");
        }
        // A member that has just restarted reports its protection only after a few seconds.
        List<String> pending = new ArrayList<>(wasReady(table) ? List.of() : unconfirmedByMembers());
        if (pitr && !hasPitr(state.definition())) {
            pending.add(AWAITED_PITR);
        }
        for (String region : otherRegions) {
            Optional<TableState.Replica> replica = state.replicas().stream()
                    .filter(known -> known.region().equals(region))
                    .findFirst();
            String cause = replica.map(TableState.Replica::reason)
                    .map(reason -> ": " + reason + ".")
                    .orElse(".");
            // A replica also fails until the members have loaded a new peer.
            if (replica.filter(TableState.Replica::hasFailed).isPresent() && OtherRegions.isReachable(pool, region)) {
                unavailable.add("The table cannot be replicated to " + region + cause);
            } else if (replica.filter(TableState.Replica::isActive).isEmpty()) {
                pending.add("The replica in " + region + " is not active yet" + cause);
            }
        }
        return missing(unavailable, pending);
    }

    /** One message for each protection that the pool's spec does not provide. */
    public List<String> unavailableInPool() {
        List<String> causes = new ArrayList<>();
        if (pitr && pool.getSpec().objectStore == null) {
            causes.add("Point-in-time recovery needs an object store. " + remedy("set spec.objectStore")
                    + ", or disable it in spec.continuousBackups.");
        }
        List<String> withoutPeer = otherRegions.stream()
                .filter(region ->
                        PoolPeer.others(pool).stream().map(PoolPeer::region).noneMatch(region::equals))
                .toList();
        if (!otherRegions.isEmpty() && tenancy.isTenant()) {
            causes.add("The tenants of a shared pool cannot have global tables. Use a pool of your own, or remove the"
                    + " other regions from spec.tableReplicas or the GlobalTable.");
        } else if (!withoutPeer.isEmpty()) {
            causes.add("The pool has no peer for the replica in " + String.join(", ", withoutPeer) + ". "
                    + remedy("add the region to spec.peers")
                    + ", or remove it from spec.tableReplicas or the GlobalTable.");
        }
        if (encryption && pool.getSpec().encryption == null) {
            causes.add("The pool does not encrypt its files. " + remedy("set spec.encryption")
                    + ", or remove spec.sseSpecification.");
        }
        if (policy && !Authentication.REQUIRED.equals(AuthenticationMode.of(pool))) {
            causes.add("The pool does not enforce policies. " + remedy("set spec.authentication: Required")
                    + ", or remove the resource policy.");
        }
        return causes;
    }

    private String remedy(String change) {
        String inPool = change + " in the StoragePool " + tenancy.poolName();
        return tenancy.isTenant()
                ? "Ask the pool's owner to " + inPool
                : Character.toUpperCase(inPool.charAt(0)) + inPool.substring(1);
    }

    /** An unreachable member delays nothing, because it starts with the pool's current settings. */
    private List<String> unconfirmedByMembers() {
        List<String> pending = new ArrayList<>();
        if (encryption && !hasEncryptedFiles()) {
            pending.add("The members have not encrypted all their files yet.");
        }
        if (policy && !enforcesPolicies()) {
            pending.add("Policies are enforced when all members have applied spec.authentication: Required.");
        }
        return pending;
    }

    private boolean hasEncryptedFiles() {
        return ResourceStatus.conditionOf(pool.getStatus(), ConditionType.ENCRYPTED_AT_REST)
                .filter(condition -> !ConditionReason.ENCRYPTING_FILES.value().equals(condition.getReason()))
                .isPresent();
    }

    private boolean enforcesPolicies() {
        return pool.getStatus().access != null
                && Authentication.REQUIRED.equals(pool.getStatus().access.authentication());
    }

    /** Whether the Table has been Ready with its current spec. An unreachable pool changes only True to Unknown. */
    private static boolean wasReady(Table table) {
        return ResourceStatus.conditionOf(table.getStatus(), ConditionType.READY)
                .filter(ready -> !FALSE.equals(ready.getStatus()))
                .filter(ready -> !ConditionReason.RECONCILE_ERROR.value().equals(ready.getReason()))
                .filter(ready -> table.getMetadata().getGeneration().equals(ready.getObservedGeneration()))
                .isPresent();
    }

    private static Optional<Missing> missing(List<String> unavailable, List<String> pending) {
        if (!unavailable.isEmpty()) {
            return Optional.of(new Missing(true, String.join(" ", unavailable)));
        }
        return pending.isEmpty() ? Optional.empty() : Optional.of(new Missing(false, String.join(" ", pending)));
    }

    /** Whether a definition enables PITR. */
    static boolean hasPitr(ObjectNode definition) {
        return definition
                .path(TablePlan.CONTINUOUS_BACKUPS)
                .path("PointInTimeRecoveryEnabled")
                .asBoolean();
    }
}
