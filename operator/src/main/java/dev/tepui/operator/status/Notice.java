package dev.tepui.operator.status;

import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A change that is reported to users as a Kubernetes Event. Notices are created only when a condition changes, so a
 * lasting state is reported once.
 *
 * @param warning whether the Event has the type Warning
 */
public record Notice(boolean warning, String reason, String message) {
    private static final Set<ConditionType> REPORTED = Set.of(
            ConditionType.READY,
            ConditionType.STALLED,
            ConditionType.QUORUM_LOST,
            ConditionType.POISON_ENTRY,
            ConditionType.STORAGE_FAILING,
            ConditionType.DATA_DAMAGED,
            ConditionType.REGIONS_REACHABLE,
            ConditionType.BACKUPS_READABLE,
            ConditionType.INDEXES_ACTIVE,
            ConditionType.INDEXES_BEHIND,
            ConditionType.QUOTA_EXCEEDED,
            ConditionType.STREAM_SINKS_DELIVERING,
            ConditionType.MIGRATION_SYNCED,
            ConditionType.RECOVERY_AVAILABLE,
            ConditionType.RESTORED_IN_PLACE,
            ConditionType.REPLICAS_SYNCED,
            ConditionType.BACKUPS_VERIFIED,
            ConditionType.TERMINAL,
            ConditionType.ADVISORY);

    /** The other reasons of their condition are no news. */
    private static final Set<String> NEWS = Set.of(
            ConditionReason.STRANGERS_PASS.value(),
            ConditionReason.NOBODY_LOOKS.value(),
            ConditionReason.UNSUPPORTED_RELEASE.value(),
            ConditionReason.RESTARTING_TOGETHER.value());

    private static final Set<String> WARNINGS = Set.of(
                    ConditionReason.STRANGERS_PASS,
                    ConditionReason.NOBODY_LOOKS,
                    ConditionReason.UNSUPPORTED_RELEASE,
                    ConditionReason.RESTARTING_TOGETHER,
                    ConditionReason.NAME_IN_USE,
                    ConditionReason.RESTORE_STALLED,
                    ConditionReason.REJECTED,
                    ConditionReason.DELETION_PROTECTED,
                    ConditionReason.UNKNOWN_DELETION_POLICY,
                    ConditionReason.UNDO_UNAVAILABLE,
                    ConditionReason.UNDO_BLOCKED,
                    ConditionReason.TABLES_REMAIN,
                    ConditionReason.POOL_NOT_FOUND,
                    ConditionReason.POOL_UNREACHABLE,
                    ConditionReason.DEGRADED,
                    ConditionReason.GROUPS_WITHOUT_LEADER,
                    ConditionReason.MEMBERS_NOT_READY,
                    ConditionReason.CONFIRMATION_REQUIRED,
                    ConditionReason.RECOVERY_CONFIRMED,
                    ConditionReason.RECOVERY_IMPOSSIBLE,
                    ConditionReason.ENTRY_NEEDS_DECISION,
                    ConditionReason.REJECTING_ENTRY,
                    ConditionReason.REBUILDING_REPLICAS,
                    ConditionReason.ENTRY_BLOCKED,
                    ConditionReason.REPEATED_DAMAGE,
                    ConditionReason.REPAIRING_DAMAGE,
                    ConditionReason.REPAIR_BLOCKED,
                    ConditionReason.NO_OTHER_COPY,
                    ConditionReason.DIVERGED_WITHOUT_MAJORITY,
                    ConditionReason.IDENTITY_MISMATCH,
                    ConditionReason.DATA_LOST,
                    ConditionReason.EARLIER_DATA_FOUND,
                    ConditionReason.ENCRYPTION_KEY_MISSING,
                    ConditionReason.PREDECESSOR_ACTIVE,
                    ConditionReason.HELD_FOR_RECOVERY,
                    ConditionReason.CREATED_BEFORE_RECOVERY,
                    ConditionReason.WRITTEN_BEFORE_RECOVERY,
                    ConditionReason.OBJECT_CONFLICT,
                    ConditionReason.OBJECT_REFUSED,
                    ConditionReason.PODS_IMPOSSIBLE,
                    ConditionReason.PEER_INCOMPLETE,
                    ConditionReason.REGION_UNREACHABLE,
                    ConditionReason.REPLICAS_SAID,
                    ConditionReason.REPLICA_REFUSED,
                    ConditionReason.REPLICA_BEHIND,
                    ConditionReason.REPLICA_UNEQUAL,
                    ConditionReason.INDEX_BEHIND,
                    ConditionReason.STORAGE_QUOTA_REACHED,
                    ConditionReason.SINK_FAILING,
                    ConditionReason.SINK_BEHIND,
                    ConditionReason.LATE_CHANGES_NOT_APPLIED,
                    ConditionReason.MIGRATION_BEHIND,
                    ConditionReason.MIGRATION_FAILING,
                    ConditionReason.MIGRATION_REMOVED,
                    ConditionReason.RECOVERY_NEEDS_DECISION,
                    ConditionReason.SOURCE_ACCESS_DENIED,
                    ConditionReason.SOURCE_CREDENTIALS_MISSING,
                    ConditionReason.SOURCE_STILL_WRITTEN,
                    ConditionReason.SOURCE_THROTTLED,
                    ConditionReason.SOURCE_UNREACHABLE,
                    ConditionReason.SOURCE_UNUSABLE,
                    ConditionReason.RESTORE_SOURCE_NOT_FOUND,
                    ConditionReason.CLONE_NOT_ALLOWED,
                    ConditionReason.RESTORE_FROM_IGNORED,
                    ConditionReason.TABLE_ID_MISMATCH,
                    ConditionReason.RECOVERY_BEHIND,
                    ConditionReason.TABLE_NOT_FOUND,
                    ConditionReason.BACKUP_FAILING,
                    ConditionReason.BACKUP_DELETED,
                    ConditionReason.BACKUP_DAMAGED,
                    ConditionReason.BACKUP_FAILED,
                    ConditionReason.INVALID_SCHEDULE,
                    ConditionReason.VERIFICATION_FAILED,
                    ConditionReason.RECONCILE_ERROR)
            .stream()
            .map(ConditionReason::value)
            .collect(Collectors.toUnmodifiableSet());

    /** The notices for the conditions that changed. The same reason in several conditions is reported once. */
    public static List<Notice> between(ResourceStatus beforeOrNull, ResourceStatus after) {
        List<Condition> before = ResourceStatus.conditionsOf(beforeOrNull);
        return after.conditions.stream()
                .filter(condition -> NEWS.contains(condition.getReason())
                        || REPORTED.stream().anyMatch(type -> type.value().equals(condition.getType())))
                .filter(condition -> hasChanged(before, condition))
                .map(condition -> new Notice(
                        WARNINGS.contains(condition.getReason()), condition.getReason(), condition.getMessage()))
                .distinct()
                .toList();
    }

    private static boolean hasChanged(List<Condition> before, Condition condition) {
        return before.stream()
                .noneMatch(previous -> Objects.equals(previous.getType(), condition.getType())
                        && Objects.equals(previous.getReason(), condition.getReason())
                        && Objects.equals(previous.getStatus(), condition.getStatus()));
    }
}
