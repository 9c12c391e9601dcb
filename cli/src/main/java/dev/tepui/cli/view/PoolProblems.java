package dev.tepui.cli.view;

import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.PoolView.Member;
import dev.tepui.cli.view.PoolView.Problem;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what needs attention in a pool. It checks the pods and their metrics as well as the conditions, because those
 * are stale while the operator is down. The thresholds are those of the alerts.
 */
final class PoolProblems {
    private static final double DISK_USED_MAX = 0.85;
    private static final long LAG_MAX_ENTRIES = 10_000;
    private static final Duration CERTIFICATE_WARNING = Duration.ofDays(7);

    /** The conditions that report a problem when they are True. The others do so when they are not. */
    private static final Set<String> NEGATIVE = Stream.of(
                    ConditionType.STALLED,
                    ConditionType.PAUSED,
                    ConditionType.QUORUM_LOST,
                    ConditionType.POISON_ENTRY,
                    ConditionType.STORAGE_LOW,
                    ConditionType.MEMORY_LOW,
                    ConditionType.GROWTH_BLOCKED,
                    ConditionType.STORAGE_UNRESPONSIVE,
                    ConditionType.STORAGE_FAILING,
                    ConditionType.DATA_DAMAGED,
                    ConditionType.CREDENTIALS_INVALID,
                    ConditionType.INDEXES_BEHIND,
                    ConditionType.QUOTA_EXCEEDED,
                    ConditionType.TERMINAL)
            .map(ConditionType::value)
            .collect(Collectors.toSet());

    private static final Set<String> INFORMATIONAL = Stream.of(ConditionType.RECONCILING, ConditionType.ADVISORY)
            .map(ConditionType::value)
            .collect(Collectors.toSet());

    /** Chosen settings and ordinary work in progress. They are problems only if the resource is not Ready. */
    private static final Set<String> EXPECTED = Stream.of(
                    ConditionReason.STRANGERS_PASS,
                    ConditionReason.NOBODY_LOOKS,
                    ConditionReason.UNRESTRICTED,
                    ConditionReason.TABLE_ID_MISMATCH,
                    ConditionReason.CREATING,
                    ConditionReason.UPDATING,
                    ConditionReason.DELETING,
                    ConditionReason.BACKFILLING,
                    ConditionReason.RECOVERY_STARTING,
                    ConditionReason.ENCRYPTING_FILES,
                    ConditionReason.LOAD_UNKNOWN)
            .map(ConditionReason::value)
            .collect(Collectors.toSet());

    /** Healthy work during which a Table is not Ready, and which can take days. A failure has another reason. */
    private static final Set<String> IN_PROGRESS = Stream.of(
                    ConditionReason.RESTORING,
                    ConditionReason.WAITING_FOR_REPLICAS,
                    ConditionReason.COPYING,
                    ConditionReason.VERIFYING)
            .map(ConditionReason::value)
            .collect(Collectors.toSet());

    private PoolProblems() {}

    static List<Problem> of(ObservedPool observed, List<Member> members) {
        StoragePool pool = observed.pool();
        StoragePoolStatus status = Objects.requireNonNullElseGet(pool.getStatus(), StoragePoolStatus::new);
        String resource = "storagepool/" + Names.of(pool);
        List<Problem> problems = new ArrayList<>(ofConditions(resource, status.conditions));
        if (observed.isStale()) {
            problems.addFirst(
                    new Problem(resource, "StatusStale", observed.checked().doubt(), CheckedPool.RUNBOOK));
        } else if (!Objects.equals(status.observedGeneration, pool.getMetadata().getGeneration())) {
            problems.add(new Problem(
                    resource,
                    "StatusStale",
                    "The operator has not reconciled the current spec. If this persists, check that it runs.",
                    "docs/failures.md#first-steps"));
        }
        if (!members.isEmpty() && status.members != null && members.size() < status.members) {
            problems.add(alert(
                    resource,
                    "TepuiMemberGone",
                    "Only " + members.size() + " of " + status.members + " members have a pod."));
        }
        PoolView.certificateExpiry(observed)
                .filter(expiry -> expiry.isBefore(observed.now().plus(CERTIFICATE_WARNING)))
                .ifPresent(expiry -> problems.add(
                        alert(resource, "TepuiCertificateEnds", "A certificate is valid only until " + expiry + ".")));
        members.forEach(member -> addProblemsOf(member, observed.metrics().get(member.name()), problems));
        boolean poolReady = new Conditions(status.conditions).isTrue(ConditionType.READY);
        // Every table would repeat the failure of its pool.
        for (Table table : poolReady ? observed.tables() : List.<Table>of()) {
            if (table.getStatus() != null) {
                List<Condition> own = new Conditions(table.getStatus().conditions)
                        .all().stream()
                                .filter(condition ->
                                        !ConditionType.HIGHLY_AVAILABLE.value().equals(condition.getType()))
                                .toList();
                problems.addAll(ofConditions("table/" + Names.of(table), own));
            }
        }
        return problems;
    }

    private static List<Problem> ofConditions(String resource, List<Condition> conditions) {
        Set<String> reported = new HashSet<>();
        return new Conditions(conditions)
                .all().stream()
                        .filter(PoolProblems::isProblem)
                        .filter(condition -> reported.add(condition.getReason()))
                        .map(condition -> new Problem(
                                resource,
                                condition.getReason(),
                                condition.getMessage(),
                                "docs/reference/conditions.md#"
                                        + condition.getReason().toLowerCase(Locale.ROOT)))
                        .toList();
    }

    private static boolean isProblem(Condition condition) {
        if (IN_PROGRESS.contains(condition.getReason())) {
            return false;
        }
        if (ConditionType.READY.value().equals(condition.getType())) {
            return !Conditions.isTrue(condition)
                    || ConditionReason.DEGRADED.value().equals(condition.getReason());
        }
        return !INFORMATIONAL.contains(condition.getType())
                && !EXPECTED.contains(condition.getReason())
                && Conditions.isTrue(condition) == NEGATIVE.contains(condition.getType());
    }

    /** @param metrics null if they could not be read */
    private static void addProblemsOf(Member member, MemberMetrics metrics, List<Problem> problems) {
        String resource = "pod/" + member.name();
        if (!Set.of(PoolView.READY, "Running").contains(member.state())) {
            problems.add(alert(resource, "TepuiMemberNotReady", "The member's state is " + member.state() + "."));
        }
        if (metrics == null) {
            return;
        }
        metrics.by("state", "tepui_disk_fault").forEach((state, value) -> {
            if (value == 1) {
                problems.add(alert(resource, "TepuiDiskUnresponsive", "The disk is " + state + "."));
            }
        });
        if (metrics.isPositive("tepui_damage_unrepaired")) {
            problems.add(alert(resource, "TepuiDamageFound", "The member has damage that is not repaired yet."));
        }
        if (metrics.isPositive("tepui_group_diverged")) {
            problems.add(
                    alert(resource, "TepuiReplicasDiverged", "The replicas of a group differ without a majority."));
        }
        if (metrics.isPositive("tepui_disk_failing")) {
            problems.add(alert(resource, "TepuiDiskFailing", "The volume has been damaged repeatedly."));
        }
        if (member.diskUsedBytes() != null && member.diskUsedBytes() > DISK_USED_MAX * member.diskTotalBytes()) {
            problems.add(alert(
                    resource, "TepuiDiskFillsUp", "The volume has less than 15% free space." + otherData(member)));
        }
        if (metrics.by("group", "tepui_raft_lag_entries").values().stream().anyMatch(lag -> lag > LAG_MAX_ENTRIES)) {
            problems.add(alert(resource, "TepuiReplicaLags", "A replica has more than 10,000 entries to apply."));
        }
    }

    /** A sentence after a space, if most of the used space is not the member's. */
    private static String otherData(Member member) {
        return member.dataBytes() == null || 2 * member.dataBytes() >= member.diskUsedBytes()
                ? ""
                : " Other data takes " + TextTable.bytes(member.diskUsedBytes() - member.dataBytes())
                        + " of its disk, so free space there.";
    }

    private static Problem alert(String resource, String alert, String message) {
        return new Problem(resource, alert, message, "docs/monitoring.md#" + alert.toLowerCase(Locale.ROOT));
    }
}
