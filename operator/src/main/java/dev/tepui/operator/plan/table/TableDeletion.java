package dev.tepui.operator.plan.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.KeptState;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.operator.desired.DeletionNote;
import dev.tepui.operator.desired.VerificationTable;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.DeletionPolicy;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import dev.tepui.operator.nodeclient.TableDeclaration;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.ObservedTableDeletion;
import java.util.Optional;

/** The plan for a Table resource that is being deleted. */
public sealed interface TableDeletion {
    String PROTECTION = "DeletionProtectionEnabled";

    /** Release the resource: its table is not in the pool, or the deletion is cascading. */
    record Gone() implements TableDeletion {}

    /** Release the resource and keep the table, as its deletion policy specifies. */
    record Retain(String message) implements TableDeletion {}

    /** The deletion is blocked until the user changes something. */
    record Blocked(ConditionReason reason, String message) implements TableDeletion {}

    /** Wait, for example because the pool is deleting the table or is unreachable. */
    record Wait(ConditionReason reason, String message) implements TableDeletion {}

    /**
     * Request that the pool delete the table.
     *
     * @param unprotect the definition to declare first if, contrary to the spec, the pool still protects the table or
     *     waits for a backup of its last recovery point
     * @param discardsWrites whether writes that other regions have not received may be lost
     * @param keep the request that lets the pool keep the table; empty to delete it permanently
     */
    record Delete(
            PoolAccess access,
            String tableName,
            String resource,
            Optional<ObjectNode> unprotect,
            boolean discardsWrites,
            Optional<KeptState.Request> keep)
            implements TableDeletion {}

    /**
     * Wait until the sinks of the deleted table have delivered its changes.
     *
     * @param change the declaration that removes or changes sinks; empty if they match the spec
     */
    record Drain(PoolAccess access, TableState state, Optional<TableDeclaration> change) implements TableDeletion {}

    static TableDeletion of(ObservedTable observed, EffectiveDefinition effective, ObservedTableDeletion deletion) {
        if (observed.cascading()) {
            // The data stays, so deletion protection does not apply. The members may be stopping, and waiting for them
            // would block the deletion of the namespace or CRD forever.
            return new Gone();
        }
        Optional<TableState> state = observed.state();
        if (state.filter(found -> belongsToAnother(found, observed)).isPresent()) {
            return new Gone();
        }
        boolean retains = Annotations.retains(observed.table().getMetadata().getAnnotations());
        Optional<String> heir = observed.conflicts().heir();
        if (heir.isPresent()
                && !retains
                && state.filter(found -> !found.isDeleting()).isPresent()) {
            return waitForAdoption(observed.tableName(), heir.get());
        }
        Optional<String> problem = DeletionPolicy.problem(observed.table());
        if (problem.isPresent()) {
            return new Blocked(ConditionReason.UNKNOWN_DELETION_POLICY, problem.get());
        }
        if (Boolean.TRUE.equals(observed.table().getSpec().deletionProtectionEnabled)) {
            return deletionProtected();
        }
        if (retains) {
            return state.filter(TableState::isDeleting).isPresent()
                    ? new Gone()
                    : new Retain("The table " + observed.tableName()
                            + " remains in the pool because deletion-policy is retain.");
        }
        if (observed.pool().isEmpty()) {
            return new Gone();
        }
        if (TenantAdmission.isDenied(Tenancy.of(observed.table()), observed.pool())) {
            return new Retain("The pool is not shared with this namespace, so it keeps the table if it has one.");
        }
        if (observed.inPool().isEmpty()) {
            return withoutResponse(observed);
        }
        return switch (observed.inPool().get()) {
            case NodeResponse.NotFound<TableState> none -> new Gone();
            case NodeResponse.Ok<TableState> ok -> fromState(observed, effective, ok.value(), deletion);
            case NodeResponse.Unreachable<TableState> unreachable -> unreachable(observed);
            case NodeResponse.Conflict<TableState> conflict -> new Gone();
            case NodeResponse.Invalid<TableState> invalid -> new Gone();
        };
    }

    /** A pool that was never bootstrapped holds no table. A bootstrapped pool that is unreachable may. */
    private static TableDeletion withoutResponse(ObservedTable observed) {
        return observed.pool().filter(Member::areBootstrapped).isPresent() ? unreachable(observed) : new Gone();
    }

    private static TableDeletion unreachable(ObservedTable observed) {
        return new Wait(
                ConditionReason.POOL_UNREACHABLE,
                TablePlan.unavailable(observed.poolNames(), observed.pool().orElseThrow())
                        + " The table is deleted when a member responds. To delete only the resource and keep the"
                        + " table, annotate the resource with tepui.dev/deletion-policy: retain.");
    }

    private static TableDeletion fromState(
            ObservedTable observed, EffectiveDefinition effective, TableState state, ObservedTableDeletion deletion) {
        ObjectNode definition = effective.definition();
        if (state.isDeleting()) {
            return SinkDraining.isDraining(observed, state)
                    ? SinkDraining.of(observed, effective, state, deletion)
                    : whileDeleting(observed, definition, state);
        }
        boolean protectedInPool = state.definition() != null
                && state.definition().path(PROTECTION).asBoolean();
        // A field that is absent from the spec is unmanaged, so the protection in the pool applies.
        if (protectedInPool && !definition.has(PROTECTION)) {
            return deletionProtected();
        }
        if (observed.conflicts().renamePossible() && !Annotations.isDeletedBySdk(observed.table())) {
            return new Wait(
                    ConditionReason.DELETION_PENDING,
                    "The table stops serving in a few seconds, unless another Table resource with this tableName is"
                            + " created first and adopts it.");
        }
        boolean keeps = state.isActive() && deletion.undoPeriod().isPositive() && isUndoable(observed.table());
        if (keeps && observed.pool().filter(Member::supportUndo).isEmpty()) {
            return new Blocked(ConditionReason.UNDO_UNAVAILABLE, undoUnavailable(observed.poolNames()));
        }
        Optional<TableDeletion> obstacle = OtherRegions.obstacleToDeletion(observed, state);
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        boolean discardsWrites = Annotations.discardsUnreplicatedWrites(observed.table());
        KeptState.Request request = new KeptState.Request(
                KeptState.Kind.TABLE,
                observed.tableName(),
                observed.uid(),
                deletion.undoPeriod().toSeconds(),
                DeletionNote.of(observed.table()).text(),
                discardsWrites);
        return new Delete(
                observed.access().orElseThrow(),
                observed.tableName(),
                observed.uid(),
                protectedInPool ? Optional.of(TablePlan.definition(observed, definition)) : Optional.empty(),
                discardsWrites,
                keeps ? Optional.of(request) : Optional.empty());
    }

    private static boolean isUndoable(Table table) {
        return DeletionPolicy.of(table) == DeletionPolicy.DEFAULT
                && !Annotations.isDeletedBySdk(table)
                && !VerificationTable.isOfAnySchedule(table);
    }

    /** Why the deletion of a Table or Backup waits in a pool of an earlier version. */
    static String undoUnavailable(PoolNames pool) {
        return "The deletion waits until all members of the pool " + pool.name() + " run a release that can undo it."
                + " To delete the data permanently now, annotate this resource with "
                + Annotations.OWN_DELETION_POLICY + "=delete.";
    }

    /** A table with point-in-time recovery is deleted once its last recovery point is in the object store. */
    private static TableDeletion whileDeleting(ObservedTable observed, ObjectNode definition, TableState state) {
        TableState.ContinuousBackups recovery = state.continuousBackups();
        if (recovery == null || !recovery.enabled()) {
            return new Wait(ConditionReason.DELETING, "The pool is deleting the table.");
        }
        JsonNode wanted = definition.path(TablePlan.CONTINUOUS_BACKUPS).path("PointInTimeRecoveryEnabled");
        if (wanted.isBoolean() && !wanted.asBoolean()) {
            return new Delete(
                    observed.access().orElseThrow(),
                    observed.tableName(),
                    observed.uid(),
                    Optional.of(OtherRegions.supportedDefinition(observed, definition)),
                    false,
                    Optional.empty());
        }
        return new Wait(
                ConditionReason.DELETING,
                recovery.failure() == null
                        ? "The pool deletes the table as soon as its last changes are in the object store."
                        : "The table is deleted when its last changes are in the object store. To delete it without a"
                                + " final backup, set spec.continuousBackups.pointInTimeRecoveryEnabled to false."
                                + " Archiving is failing: " + recovery.failure());
    }

    private static boolean belongsToAnother(TableState state, ObservedTable observed) {
        return state.resource() != null && !state.resource().equals(observed.uid());
    }

    /** The resource stays until the other one has adopted the table, so that the table always has an owner. */
    private static Wait waitForAdoption(String tableName, String heir) {
        return new Wait(
                ConditionReason.DELETION_PENDING,
                "The table " + tableName + " is not deleted: the Table resource " + heir
                        + " has the same tableName and adopts it with all its items. To delete the table, delete"
                        + " that resource, too.");
    }

    private static Blocked deletionProtected() {
        return new Blocked(
                ConditionReason.DELETION_PROTECTED,
                "The table is protected against deletion. To delete it, set spec.deletionProtectionEnabled to"
                        + " false; the deletion then continues automatically. To keep the table, first annotate this"
                        + " resource with tepui.dev/deletion-policy=retain, then set that field to false, and apply"
                        + " the original manifest after the resource has disappeared.");
    }
}
