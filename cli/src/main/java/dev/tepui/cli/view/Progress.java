package dev.tepui.cli.view;

import static dev.tepui.crd.v1alpha1.condition.ConditionType.PAUSED;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.POISON_ENTRY;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.QUORUM_LOST;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.READY;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.RECONCILING;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.RESTORED_IN_PLACE;
import static dev.tepui.crd.v1alpha1.condition.ConditionType.STALLED;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.PoolPoisonEntry;
import dev.tepui.crd.v1alpha1.ProgressEstimate;
import dev.tepui.crd.v1alpha1.RestoreInPlace;
import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import dev.tepui.crd.v1alpha1.RestoreSummary;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import java.util.List;
import java.util.Objects;

/**
 * How far an operation has come, according to the status of its resource.
 *
 * @param percent null if the operation does not report it
 */
public record Progress(State state, Integer percent, String message) {
    static final String WAITING_FOR_OPERATOR = "Waiting for the operator.";

    private static final int BAR_CHARS = 20;
    private static final int ALL = 100;

    /** Only {@code RUNNING} can change. */
    public enum State {
        RUNNING,
        DONE,
        /** The operation has not taken effect, but its request is still in the resource. */
        REJECTED,
        FAILED
    }

    public static Progress ofBackup(Backup backup) {
        Conditions conditions = new Conditions(backup.getStatus() == null ? null : backup.getStatus().conditions);
        if (conditions.isTrue(READY)) {
            return new Progress(State.DONE, ALL, conditions.message(READY));
        }
        return conditions.isTrue(STALLED)
                ? new Progress(State.REJECTED, null, conditions.message(STALLED))
                : running(null, conditions.message(READY));
    }

    /** The restore into a new table. */
    public static Progress ofRestore(Table table) {
        TableStatus status = Objects.requireNonNullElseGet(table.getStatus(), TableStatus::new);
        Conditions conditions = new Conditions(status.conditions);
        if (conditions.isTrue(READY)) {
            return status.restoredFrom != null
                    ? new Progress(State.DONE, ALL, conditions.message(READY))
                    : new Progress(
                            State.FAILED,
                            null,
                            "Nothing was restored. The pool already had a table of that name, and the new Table has"
                                    + " adopted it. Deleting that Table would delete its items.");
        }
        if (conditions.isTrue(STALLED) || conditions.hasReason(READY, ConditionReason.RESTORE_SOURCE_NOT_FOUND)) {
            return new Progress(State.REJECTED, null, conditions.message(conditions.isTrue(STALLED) ? STALLED : READY));
        }
        RestoreSummary summary = status.restoreSummary;
        return summary == null
                ? running(null, conditions.message(READY))
                : running(summary.progressPercent(), withEstimate(conditions.message(READY), summary.estimate()));
    }

    private static String withEstimate(String message, ProgressEstimate estimateOrNull) {
        return estimateOrNull == null ? message : message + " (" + estimateOrNull.describe() + ")";
    }

    /** @param generation the generation of the Table that first had the request */
    public static Progress ofRestoreInPlace(Table table, RestoreInPlace request, long generation) {
        if (table.getMetadata().getGeneration() < generation) {
            return running(null, WAITING_FOR_OPERATOR);
        }
        if (!request.equals(table.getSpec().restoreInPlace)) {
            return new Progress(
                    State.FAILED,
                    null,
                    "Another client, such as a GitOps controller, has changed or removed spec.restoreInPlace. That"
                            + " cancels the restore unless it has already switched; check status.restoreInPlace.");
        }
        TableStatus status = table.getStatus();
        Conditions conditions = new Conditions(status.conditions);
        if (conditions.isTrue(PAUSED)) {
            return new Progress(State.REJECTED, null, conditions.message(PAUSED));
        }
        if (status.observedGeneration < generation) {
            return running(null, WAITING_FOR_OPERATOR);
        }
        // While the pool is unreachable, the operator keeps the condition of an earlier request.
        RestoreInPlaceStatus restore = status.restoreInPlace;
        boolean begun = restore != null && request.tableID().equals(restore.tableID());
        if (conditions.isTrue(RESTORED_IN_PLACE)) {
            // The backup of the replaced items appears a few seconds after the switch.
            if (begun && restore.replacedBackupARN() == null && conditions.isTrue(RECONCILING)) {
                return running(ALL, conditions.message(RECONCILING));
            }
            return begun
                    ? new Progress(State.DONE, ALL, conditions.message(RESTORED_IN_PLACE))
                    : running(null, conditions.message(READY));
        }
        boolean rejected = conditions.hasReason(
                RESTORED_IN_PLACE,
                ConditionReason.REJECTED,
                ConditionReason.RESTORE_SOURCE_NOT_FOUND,
                ConditionReason.TABLE_ID_MISMATCH);
        return new Progress(
                rejected ? State.REJECTED : State.RUNNING,
                begun ? restore.progressPercent() : null,
                withEstimate(conditions.message(RESTORED_IN_PLACE), begun ? restore.estimate() : null));
    }

    /** Whether a restore in place has been requested and can still take effect. */
    public static boolean hasPendingRestoreInPlace(Table table) {
        RestoreInPlace request = table.getSpec().restoreInPlace;
        return request != null && request.tableID().equals(table.getStatus().tableID);
    }

    /** @param confirmed the pool as the user saw it when confirming the forced recovery */
    public static Progress ofRecovery(StoragePool pool, StoragePool confirmed) {
        StoragePoolStatus status = pool.getStatus();
        Conditions conditions = new Conditions(status.conditions);
        boolean forced = !Objects.equals(status.recoveryEpoch, confirmed.getStatus().recoveryEpoch);
        if (conditions.isTrue(READY) && !conditions.isTrue(QUORUM_LOST)) {
            return forced
                    ? new Progress(State.DONE, ALL, conditions.message(READY))
                    : new Progress(State.REJECTED, null, "The pool has regained quorum, so no recovery was forced.");
        }
        boolean changed = conditions.hasReason(
                        QUORUM_LOST, ConditionReason.CONFIRMATION_REQUIRED, ConditionReason.RECOVERY_IMPOSSIBLE)
                && status.quorumLoss != null
                && !confirmed.getStatus().quorumLoss.token().equals(status.quorumLoss.token());
        if (changed) {
            return forced
                    ? new Progress(State.FAILED, null, "Quorum was lost again. Run the command again to assess it.")
                    : new Progress(
                            State.REJECTED,
                            null,
                            "The loss has changed, so the confirmation does not apply. Run the command again.");
        }
        return running(
                null,
                conditions.hasReason(QUORUM_LOST, ConditionReason.CONFIRMATION_REQUIRED)
                        ? WAITING_FOR_OPERATOR
                        : conditions.message(conditions.isTrue(QUORUM_LOST) ? QUORUM_LOST : READY));
    }

    /** @param tokens those of the poison entries whose rejection the user has confirmed */
    public static Progress ofRejection(StoragePool pool, List<String> tokens) {
        Conditions conditions = new Conditions(pool.getStatus().conditions);
        List<PoolPoisonEntry> entries = PoisonEntryScreen.entries(pool);
        if (entries.stream().anyMatch(entry -> tokens.contains(entry.token()))) {
            return running(
                    null,
                    conditions.hasReason(POISON_ENTRY, ConditionReason.ENTRY_NEEDS_DECISION)
                            ? WAITING_FOR_OPERATOR
                            : conditions.message(POISON_ENTRY));
        }
        if (!entries.isEmpty()) {
            return new Progress(State.FAILED, null, "Another entry has stopped a group. Run the command again.");
        }
        // An entry also leaves the status while the members that report it are unreachable.
        return conditions.isTrue(READY)
                ? new Progress(State.DONE, ALL, conditions.message(READY))
                : running(null, conditions.message(READY));
    }

    static Progress running(Integer percent, String message) {
        return new Progress(State.RUNNING, percent, message);
    }

    /** The message with a full stop, which the error texts of DynamoDB lack. */
    public String sentence() {
        return message.endsWith(".") ? message : message + ".";
    }

    /** The message, after a progress bar if the percentage is known. */
    public String line() {
        if (percent == null) {
            return message;
        }
        int filled = Math.clamp(percent, 0, ALL) * BAR_CHARS / ALL;
        return "[" + "#".repeat(filled) + "-".repeat(BAR_CHARS - filled) + "] " + percent + "% " + message;
    }
}
