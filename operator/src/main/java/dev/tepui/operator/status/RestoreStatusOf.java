package dev.tepui.operator.status;

import dev.tepui.admin.InPlaceRestoreState;
import dev.tepui.admin.InPlaceRestoreState.Last;
import dev.tepui.admin.InPlaceRestoreState.Staged;
import dev.tepui.admin.TableState;
import dev.tepui.crd.definition.EffectiveDefinition.Advice;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.RestoreInPlace;
import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import dev.tepui.crd.v1alpha1.RestoreSource;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.observe.ObservedTable;
import dev.tepui.operator.observe.RestoreOrigin;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports what became of a Table's {@code restoreInPlace} and {@code restoreFrom}. */
public final class RestoreStatusOf {

    private static final ConditionType TYPE = ConditionType.RESTORED_IN_PLACE;
    private static final int DONE_PERCENT = 100;

    private RestoreStatusOf() {}

    /**
     * Adds the restore in place to a status that is otherwise complete. {@code Ready} is left alone: the table serves.
     *
     * @param response to beginning or cancelling the restore; empty if the operator did neither
     */
    public static void add(
            TableStatus status, ObservedTable observed, Optional<NodeResponse<TableState>> response, Instant now) {
        Table table = observed.table();
        List<Condition> before = ResourceStatus.conditionsOf(table.getStatus());
        Optional<TableState> state = response.flatMap(NodeResponse::result).or(observed::state);
        List<Fact> facts = new ArrayList<>();
        if (state.isEmpty()) {
            Conditions.factOf(before, TYPE).ifPresent(facts::add);
        } else {
            boolean accepted = observed.origin().orElse(null) instanceof RestoreOrigin.Known
                    && response.orElse(null) instanceof NodeResponse.Ok;
            status.restoreInPlace = describe(table, state.get().restoreInPlace(), accepted);
            Optional<Fact> restored = restored(observed, state.get(), status.restoreInPlace, response);
            restored.ifPresent(facts::add);
            if (ResourceStatus.conditionOf(status, ConditionType.RECONCILING).isEmpty()) {
                reconciling(restored, state.get().restoreInPlace().last()).ifPresent(facts::add);
            }
        }
        status.conditions = Conditions.add(
                status.conditions, before, facts, table.getMetadata().getGeneration(), now);
    }

    /** @param accepted whether the pool has just confirmed that it restores from the source in the spec */
    private static RestoreInPlaceStatus describe(Table table, InPlaceRestoreState state, boolean accepted) {
        Staged staged = state.staged();
        if (staged != null) {
            String tableId = staged.requestedFor();
            Optional<RestoreSource> from = accepted ? requestedSource(table, tableId) : recordedSource(table, tableId);
            Integer percent = staged.restore() == null ? null : staged.restore().percent();
            return new RestoreInPlaceStatus(
                    from.orElse(null),
                    percent,
                    null,
                    null,
                    tableId,
                    staged.restore() == null
                            ? null
                            : IndexDescriptions.estimate(staged.restore().estimate()));
        }
        Last last = state.last();
        return last == null
                ? null
                : new RestoreInPlaceStatus(
                        recordedSource(table, last.requestedFor())
                                .or(() -> requestedSource(table, last.requestedFor()))
                                .orElse(null),
                        DONE_PERCENT,
                        last.replacedBackupArn(),
                        StatusTimes.text(last.switchedAt()),
                        last.requestedFor(),
                        null);
    }

    private static Optional<RestoreSource> requestedSource(Table table, String tableId) {
        return Optional.ofNullable(table.getSpec().restoreInPlace)
                .filter(request -> tableId.equals(request.tableID()))
                .map(RestoreInPlace::from);
    }

    private static Optional<RestoreSource> recordedSource(Table table, String tableId) {
        return Optional.ofNullable(table.getStatus())
                .map(status -> status.restoreInPlace)
                .filter(recorded -> tableId.equals(recorded.tableID()))
                .map(RestoreInPlaceStatus::from);
    }

    private static Optional<Fact> restored(
            ObservedTable observed,
            TableState state,
            RestoreInPlaceStatus described,
            Optional<NodeResponse<TableState>> response) {
        RestoreInPlace request = observed.table().getSpec().restoreInPlace;
        Staged staged = state.restoreInPlace().staged();
        Last last = state.restoreInPlace().last();
        if (staged != null) {
            return Optional.of(Fact.isFalse(TYPE, RecoveryStatusOf.reasonOf(staged.restore()), progress(staged)));
        }
        if (last != null && !last.serving()) {
            return Optional.of(Fact.isFalse(
                    TYPE,
                    ConditionReason.RESTORING,
                    "The pool is switching to the restored items. Requests wait until every replication"
                            + " group has confirmed."));
        }
        if (request == null) {
            return Optional.empty();
        }
        if (last != null && last.requestedFor().equals(request.tableID())) {
            if (!request.from().equals(described.from())) {
                return Optional.of(Fact.isFalse(
                        TYPE,
                        ConditionReason.TABLE_ID_MISMATCH,
                        "The change of restoreInPlace.from has no effect, because the table was already restored from"
                                + " status.restoreInPlace.from. To restore it again, set restoreInPlace.tableID to "
                                + state.id() + "."));
            }
            return Optional.of(Fact.isTrue(
                    TYPE,
                    ConditionReason.RESTORED,
                    "The table has served the restored items since " + StatusTimes.text(last.switchedAt()) + "."));
        }
        return Optional.of(
                request.tableID().equals(state.id())
                        ? notBegun(observed, response)
                        : Fact.isFalse(
                                TYPE,
                                ConditionReason.TABLE_ID_MISMATCH,
                                "restoreInPlace has no effect, because it names the table ID " + request.tableID()
                                        + " and the table has the ID " + state.id()
                                        + ". Remove it, or set that ID to restore this table."));
    }

    private static String progress(Staged staged) {
        if (staged.restore() != null && staged.restore().failure() != null) {
            return "The pool cannot load the restored items, and retries: "
                    + staged.restore().failure();
        }
        if (staged.restore() != null) {
            return staged.indexing()
                    ? "The pool is loading the restored items and their indexes beside the table."
                    : "The pool is loading the restored items beside the table.";
        }
        if (!staged.awaitedRegions().isEmpty()) {
            return "The restored items are being replicated with " + String.join(", ", staged.awaitedRegions())
                    + ". The switch waits until every region is reachable, upgraded and filled.";
        }
        return staged.indexing()
                ? "The pool is building the indexes of the restored items."
                : "The pool is preparing the switch.";
    }

    private static Fact notBegun(ObservedTable observed, Optional<NodeResponse<TableState>> response) {
        // With a record pattern in this condition, javac 21 generates invalid code for the switch below.
        if (observed.origin().orElse(null) instanceof RestoreOrigin.Unknown unknown) {
            return Fact.isFalse(TYPE, unknown.reason(), unknown.message());
        }
        return switch (response.orElse(null)) {
            case NodeResponse.NotFound<TableState> missing ->
                Fact.isFalse(
                        TYPE,
                        ConditionReason.RESTORE_SOURCE_NOT_FOUND,
                        "The pool does not have the source in restoreInPlace.from.");
            case NodeResponse.Invalid<TableState>(String message) ->
                Fact.isFalse(TYPE, ConditionReason.REJECTED, message);
            case NodeResponse.Conflict<TableState>(String message) -> retrying(message);
            case NodeResponse.Unreachable<TableState>(String message) -> retrying(message);
            case null, default -> retrying("the table is not active");
        };
    }

    private static Fact retrying(String reason) {
        return Fact.isFalse(
                TYPE,
                ConditionReason.RESTORE_SOURCE_NOT_READY,
                "The restore has not begun, and the operator retries: " + reason);
    }

    /** A request that can never take effect is not in progress: it may stay in Git. */
    private static Optional<Fact> reconciling(Optional<Fact> restored, Last last) {
        return restored.filter(
                        fact -> fact.truth() == Fact.Truth.FALSE && fact.reason() != ConditionReason.TABLE_ID_MISMATCH)
                .map(fact -> Fact.isTrue(ConditionType.RECONCILING, fact.reason(), fact.message()))
                .or(() -> last != null && last.archiving()
                        ? Optional.of(Fact.isTrue(
                                ConditionType.RECONCILING,
                                ConditionReason.RESTORING,
                                "The pool is writing the backup of the replaced items."))
                        : Optional.empty());
    }

    /** The {@code restoreFrom} that was in the spec when the operator first saw the table being loaded; or null. */
    static RestoreSource restoredFrom(Table table, TableState state) {
        return Optional.ofNullable(table.getStatus())
                .filter(status -> status.tableID != null && state.hasOrReplaces(status.tableID))
                .map(status -> status.restoredFrom)
                .orElse(state.restore() == null ? null : table.getSpec().restoreFrom);
    }

    /** Warns of a {@code restoreFrom} other than the one that the table was created with. */
    static Optional<Advice> ignoredRestoreFrom(Table table, TableState state) {
        return Optional.ofNullable(table.getSpec().restoreFrom)
                .filter(source -> !source.equals(restoredFrom(table, state)))
                .map(source -> new Advice(
                        ConditionReason.RESTORE_FROM_IGNORED,
                        "restoreFrom: has no effect, because the table exists. To replace its items, use"
                                + " restoreInPlace."));
    }
}
