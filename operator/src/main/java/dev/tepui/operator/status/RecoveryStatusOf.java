package dev.tepui.operator.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.admin.TableState;
import dev.tepui.crd.v1alpha1.ContinuousBackupsStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.RestoreInPlaceStatus;
import dev.tepui.crd.v1alpha1.RestoreSummary;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.TableDeclaration;
import dev.tepui.operator.observe.RestoreOrigin;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes a Table's point-in-time recovery (PITR) status, and the source that the table was restored from. */
public final class RecoveryStatusOf {
    /** A new recovery point appears every minute. Publishing each one would cost one write per table. */
    private static final Duration REFRESH = Duration.ofMinutes(5);

    /** A table whose latest recovery point is older than this is behind, even if the pool reports no failure. */
    private static final Duration BEHIND = Duration.ofMinutes(15);

    /** The number of gaps that a condition lists. */
    private static final int GAPS_MAX = 5;

    private static final Duration WINDOW_CHANGES_WITHIN = Duration.ofMinutes(3);

    private RecoveryStatusOf() {}

    /** Null if PITR is disabled. The times in the status are kept until they are a few minutes out of date. */
    static ContinuousBackupsStatus continuousBackups(Table table, TableState state) {
        TableState.ContinuousBackups known = state.continuousBackups();
        if (known == null || !known.enabled()) {
            return null;
        }
        ContinuousBackupsStatus now = new ContinuousBackupsStatus(
                StatusTimes.text(known.earliest()), StatusTimes.text(known.latest()), known.recoveryPeriodInDays());
        return Optional.ofNullable(table.getStatus())
                .map(status -> status.continuousBackups)
                .filter(before -> isClose(before, now))
                .orElse(now);
    }

    private static boolean isClose(ContinuousBackupsStatus before, ContinuousBackupsStatus now) {
        return before.recoveryPeriodInDays() != null
                && before.recoveryPeriodInDays().equals(now.recoveryPeriodInDays())
                && isClose(before.latestRestorableDateTime(), now.latestRestorableDateTime())
                && (Objects.equals(before.earliestRestorableDateTime(), now.earliestRestorableDateTime())
                        || isFull(now)
                                && isClose(before.earliestRestorableDateTime(), now.earliestRestorableDateTime()));
    }

    /** The start of a full window moves all the time. That of a shorter one moves only if recovery points are lost. */
    private static boolean isFull(ContinuousBackupsStatus window) {
        return window.earliestRestorableDateTime() != null
                && Instant.parse(window.earliestRestorableDateTime())
                        .plus(Duration.ofDays(window.recoveryPeriodInDays()).minus(BEHIND))
                        .isBefore(Instant.parse(window.latestRestorableDateTime()));
    }

    private static boolean isClose(String before, String now) {
        if (before == null || now == null) {
            return before == null && now == null;
        }
        Duration moved = Duration.between(Instant.parse(before), Instant.parse(now));
        return !moved.isNegative() && moved.compareTo(REFRESH) < 0;
    }

    /** Whether the table can be restored to within the last few minutes; empty if PITR is not requested. */
    static Optional<Fact> available(Table table, TableState state, Instant now) {
        TableState.ContinuousBackups known = state.continuousBackups();
        if (known == null || !known.enabled()) {
            return Optional.ofNullable(table.getSpec().continuousBackups)
                    .filter(wanted -> Boolean.TRUE.equals(wanted.pointInTimeRecoveryEnabled()))
                    .map(wanted -> Fact.isFalse(
                            ConditionType.RECOVERY_AVAILABLE,
                            ConditionReason.RECOVERY_STARTING,
                            "Point-in-time recovery has not started; see the condition Ready."));
        }
        if (known.failure() != null) {
            return Optional.of(
                    Fact.isFalse(ConditionType.RECOVERY_AVAILABLE, ConditionReason.RECOVERY_BEHIND, known.failure()));
        }
        if (known.latest() == null) {
            return Optional.of(Fact.isFalse(
                    ConditionType.RECOVERY_AVAILABLE,
                    ConditionReason.RECOVERY_STARTING,
                    "The items of the table are being copied for the first time."));
        }
        boolean behind =
                now.minus(BEHIND).isAfter(Instant.ofEpochSecond(known.latest().longValue()));
        return Optional.of(
                behind
                        ? Fact.isFalse(
                                ConditionType.RECOVERY_AVAILABLE,
                                ConditionReason.RECOVERY_BEHIND,
                                "Changes since " + StatusTimes.text(known.latest()) + " are not archived yet.")
                        : Fact.isTrue(
                                ConditionType.RECOVERY_AVAILABLE,
                                ConditionReason.RECOVERABLE,
                                "The table can be restored to any second of its recovery period"
                                        + exceptions(known.gaps()) + "."));
    }

    private static String exceptions(List<TableState.RecoveryGap> gapsOrNull) {
        if (gapsOrNull == null || gapsOrNull.isEmpty()) {
            return "";
        }
        int earlier = Math.max(0, gapsOrNull.size() - GAPS_MAX);
        return gapsOrNull.stream()
                .skip(earlier)
                .map(gap -> "from " + StatusTimes.text(gap.from()) + " until " + StatusTimes.text(gap.until()))
                .collect(Collectors.joining(", ", ", except ", earlier == 0 ? "" : ", and in earlier gaps"));
    }

    /** The source of the restore. The pool reports it during the restore; afterwards the last known value is kept. */
    static RestoreSummary restoreSummary(Table table, TableState state) {
        TableState.Restore restore = state.restore();
        if (restore != null) {
            return new RestoreSummary(
                    restore.percent(),
                    StatusTimes.text(restore.time()),
                    true,
                    restore.sourceBackupArn(),
                    restore.sourceTableArn(),
                    IndexDescriptions.estimate(restore.estimate()));
        }
        return Optional.ofNullable(table.getStatus())
                .filter(status -> state.id().equals(status.tableID))
                .map(status -> status.restoreSummary)
                .map(before -> new RestoreSummary(
                        100, before.restoreDateTime(), false, before.sourceBackupARN(), before.sourceTableARN(), null))
                .orElse(null);
    }

    /**
     * The reason why the pool does not create a table that is to be restored; empty if it does, or no restore is
     * requested.
     */
    static Optional<RestoreOrigin.Unknown> notRestored(TableDeclaration table, NodeResponse<TableState> response) {
        if (table.restoreFrom().isEmpty()) {
            return Optional.empty();
        }
        return switch (response) {
            case NodeResponse.NotFound<TableState> none ->
                Optional.of(new RestoreOrigin.Unknown(
                        ConditionReason.RESTORE_SOURCE_NOT_FOUND,
                        "The pool does not have the restore source: "
                                + describe(table.restoreFrom().get()) + "."));
            case NodeResponse.Unreachable<TableState> unable ->
                Optional.of(new RestoreOrigin.Unknown(
                        ConditionReason.RESTORE_SOURCE_NOT_READY,
                        "The pool cannot restore the table now, and the operator retries: " + unable.message()));
            default -> Optional.empty();
        };
    }

    /** The message for a table that is unusable because it is still being restored; empty otherwise. */
    static Optional<String> restoring(TableState state) {
        return Optional.ofNullable(state.restore())
                .map(restore -> restore.failure() == null
                        ? "The table is being restored; status.restoreSummary reports the progress."
                        : "The table is being restored, but the restore is stalled: " + restore.failure());
    }

    static ConditionReason reasonOf(TableState.Restore restoreOrNull) {
        return restoreOrNull == null || restoreOrNull.failure() == null
                ? ConditionReason.RESTORING
                : ConditionReason.RESTORE_STALLED;
    }

    private static String describe(JsonNode source) {
        if (source.has("tableName")) {
            String time = source.has("time")
                    ? " at " + Instant.ofEpochSecond(source.get("time").asLong())
                    : "";
            return "table " + source.get("tableName").asText() + time;
        }
        if (source.has("backupArn")) {
            return "backup " + source.get("backupArn").asText();
        }
        return source.has("importArn") ? "import " + source.get("importArn").asText() : "an empty table";
    }

    /**
     * Whether the table was just restored in place, or its pool has just become ready after a forced recovery. It then
     * gets a new recovery window, so its status is polled more often.
     */
    public static boolean isWindowChangeLikely(TableStatus status, Optional<StoragePool> pool, Instant now) {
        Optional<String> switched =
                Optional.ofNullable(status.restoreInPlace).map(RestoreInPlaceStatus::switchDateTime);
        Optional<String> recovered = pool.map(found -> found.getStatus())
                .filter(known -> known.recoveryEpoch != null)
                .flatMap(known -> ResourceStatus.conditionOf(known, ConditionType.READY))
                .map(Condition::getLastTransitionTime);
        return Stream.concat(switched.stream(), recovered.stream())
                .anyMatch(
                        time -> Instant.parse(time).plus(WINDOW_CHANGES_WITHIN).isAfter(now));
    }
}
