package dev.tepui.cli.view;

import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.ContinuousBackupsStatus;
import dev.tepui.crd.v1alpha1.Migration;
import dev.tepui.crd.v1alpha1.MigrationStatus;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.PoolRegionStatus;
import dev.tepui.crd.v1alpha1.PoolZoneStatus;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.crd.v1alpha1.TableStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The output of {@code status}. The component names are those of its JSON form, so they never change. A null component
 * is unknown or does not apply.
 *
 * @param incomplete why a part of the view is unknown
 */
public record PoolView(
        String namespace,
        String name,
        Summary pool,
        List<PoolZoneStatus> zones,
        List<PoolRegionStatus> regions,
        List<Member> members,
        List<TableRow> tables,
        List<MigrationRow> migrations,
        List<Problem> problems,
        List<String> incomplete) {

    /**
     * The pool as the operator reports it.
     *
     * @param state the reason of the condition {@code Ready}; {@code Unknown} if the status is stale
     * @param activity the message of the condition {@code Reconciling}
     * @param verificationPercent the progress of a requested verification that has not finished
     */
    public record Summary(
            String state,
            String activity,
            String endpoint,
            Integer poolVersion,
            Integer replicationGroups,
            Integer groupsWithLeader,
            Long rpoSeconds,
            String certificateExpiry,
            String verifiedAt,
            Integer verificationPercent) {}

    /**
     * A member as its pod and its own metrics report it.
     *
     * @param leaders the number of groups that it leads, including the catalogue
     * @param lagEntries the most Raft log entries that one of its replicas is behind the group's commit index; null
     *     while a replica is being rebuilt
     * @param dataBytes the size of its own files
     * @param diskUsedBytes the used space of its file system, which it may share with other data
     */
    public record Member(
            String name,
            String zone,
            String node,
            String state,
            int restarts,
            String version,
            Integer leaders,
            Long lagEntries,
            Long dataBytes,
            Long diskUsedBytes,
            Long diskTotalBytes) {}

    /**
     * A table with its sizes and its recovery window.
     *
     * @param retainedBytes the changes that one zone keeps on disk for the table's stream and other consumers
     * @param archiveBytes its archive for point-in-time recovery in the object store
     */
    public record TableRow(
            String name,
            String state,
            Long itemCount,
            Long sizeBytes,
            Long indexBytes,
            Long retainedBytes,
            Long archiveBytes,
            String earliestRestorableDateTime,
            String latestRestorableDateTime) {}

    /**
     * The live migration into a table.
     *
     * @param source the name of the source table; null if the spec no longer has the migration
     */
    public record MigrationRow(String table, String source, MigrationStatus status) {}

    /**
     * Something that needs attention.
     *
     * @param runbook a page of the manual
     */
    public record Problem(String resource, String reason, String message, String runbook) {}

    static final String READY = "Ready";

    public static PoolView of(ObservedPool observed) {
        StoragePoolStatus status = Objects.requireNonNullElseGet(observed.pool().getStatus(), StoragePoolStatus::new);
        Map<String, Long> committed = new HashMap<>();
        observed.metrics()
                .values()
                .forEach(metrics -> metrics.by("group", "tepui_raft_committed_index")
                        .forEach((group, index) -> committed.merge(group, index, Math::max)));
        List<Member> members = observed.pods().stream()
                .map(pod -> member(pod, Optional.ofNullable(observed.metrics().get(Names.of(pod))), committed))
                .toList();
        return new PoolView(
                observed.pool().getMetadata().getNamespace(),
                Names.of(observed.pool()),
                summary(status, observed),
                observed.isStale() ? List.of() : Objects.requireNonNullElse(status.zones, List.of()),
                Objects.requireNonNullElse(status.regions, List.of()),
                members,
                rows(observed),
                observed.tables().stream()
                        .filter(table -> table.getStatus() != null && table.getStatus().migration != null)
                        .map(PoolView::migration)
                        .toList(),
                PoolProblems.of(observed, members),
                observed.gaps().stream().distinct().toList());
    }

    private static Summary summary(StoragePoolStatus status, ObservedPool observed) {
        Conditions conditions = new Conditions(status.conditions);
        return new Summary(
                observed.isStale() ? "Unknown" : state(conditions),
                conditions
                        .find(ConditionType.RECONCILING)
                        .map(Condition::getMessage)
                        .orElse(null),
                status.endpoint,
                status.version == null ? null : status.version.current(),
                status.replicationGroups,
                observed.isStale() ? null : status.groupsWithLeader,
                observed.isStale() || status.archive == null ? null : status.archive.rpoSeconds(),
                certificateExpiry(observed).map(Instant::toString).orElse(null),
                status.integrity == null ? null : status.integrity.verifiedAt(),
                VerificationScreen.requestOf(observed.pool())
                        .filter(pass -> !pass.hasFinished())
                        .map(PoolIntegrity.Request::progressPercent)
                        .orElse(null));
    }

    /** When the first certificate of any member expires. */
    static Optional<Instant> certificateExpiry(ObservedPool observed) {
        return observed.metrics().values().stream()
                .flatMap(metrics -> metrics.min("tepui_certificate_expiry_seconds").stream())
                .min(Long::compare)
                .map(seconds -> observed.now().plusSeconds(seconds).truncatedTo(ChronoUnit.MINUTES));
    }

    private static Member member(Pod pod, Optional<MemberMetrics> metrics, Map<String, Long> committed) {
        Optional<ContainerStatus> container = pod.getStatus().getContainerStatuses().stream()
                .filter(status -> Names.MEMBER_CONTAINER.equals(status.getName()))
                .findFirst();
        Optional<Long> total = metrics.flatMap(known -> known.min("tepui_disk_total_bytes"));
        Optional<Long> free = metrics.flatMap(known -> known.min("tepui_disk_free_bytes"));
        return new Member(
                Names.of(pod),
                pod.getMetadata().getLabels().get(Names.ZONE_LABEL),
                pod.getSpec().getNodeName(),
                state(pod, container, metrics),
                container.map(ContainerStatus::getRestartCount).orElse(0),
                metrics.flatMap(known -> known.by("version", "tepui_build_info").keySet().stream()
                                .findFirst())
                        .orElse(null),
                metrics.map(known -> known.ledGroups().size()).orElse(null),
                metrics.flatMap(known -> lag(known, committed)).orElse(null),
                metrics.flatMap(known -> known.min("tepui_disk_own_bytes")).orElse(null),
                total.flatMap(bytes -> free.map(unused -> bytes - unused)).orElse(null),
                total.orElse(null));
    }

    /**
     * Compares with the other members, because a partitioned replica does not know what it lacks. A replica that is
     * empty, or that has missed a forced recovery, is rebuilt, and the difference of the indexes counts no entries.
     */
    private static Optional<Long> lag(MemberMetrics metrics, Map<String, Long> committed) {
        List<Long> lags = new ArrayList<>();
        for (Map.Entry<String, Long> replica :
                metrics.by("group", "tepui_raft_applied_index").entrySet()) {
            long applied = replica.getValue();
            long target = Math.max(applied, committed.getOrDefault(replica.getKey(), 0L));
            if (applied == 0 && target > 0 || RecoveryEpoch.of(applied) != RecoveryEpoch.of(target)) {
                return Optional.empty();
            }
            lags.add(target - applied);
        }
        return lags.stream().max(Long::compare);
    }

    /** A member's own readiness is stricter than its pod's, which requires only eventually consistent reads. */
    private static String state(Pod pod, Optional<ContainerStatus> container, Optional<MemberMetrics> metrics) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return "Terminating";
        }
        if (container.isEmpty()) {
            return Objects.requireNonNullElse(pod.getStatus().getPhase(), "Pending");
        }
        if (container.get().getState().getWaiting() != null) {
            return Objects.requireNonNullElse(
                    container.get().getState().getWaiting().getReason(), "Waiting");
        }
        boolean podReady = pod.getStatus().getConditions().stream()
                .anyMatch(condition -> READY.equals(condition.getType()) && "True".equals(condition.getStatus()));
        if (!podReady) {
            return "NotReady";
        }
        return metrics.flatMap(known -> known.min("tepui_ready"))
                .map(ready -> ready == 1 ? READY : "NotReady")
                .orElse("Running");
    }

    /** The leaders of the groups report the sizes, so they are unknown while a member's metrics are missing. */
    private static List<TableRow> rows(ObservedPool observed) {
        boolean isComplete = !observed.pods().isEmpty()
                && observed.metrics().size() == observed.pods().size();
        Collection<MemberMetrics> members = isComplete ? observed.metrics().values() : List.of();
        Map<String, Long> indexes = MemberMetrics.sumByTable(members, "tepui_index_bytes");
        Map<String, Long> retained = MemberMetrics.sumByTable(members, "tepui_table_retained_bytes");
        Map<String, Long> archives = MemberMetrics.sumByTable(members, "tepui_archive_bytes");
        return observed.tables().stream()
                .map(table -> {
                    String name = table.getSpec().tableName;
                    return row(table, indexes.get(name), retained.get(name), archives.get(name));
                })
                .toList();
    }

    private static TableRow row(Table table, Long indexBytes, Long retainedBytes, Long archiveBytes) {
        TableStatus status = Objects.requireNonNullElseGet(table.getStatus(), TableStatus::new);
        ContinuousBackupsStatus window = status.continuousBackups;
        return new TableRow(
                Names.of(table),
                state(new Conditions(status.conditions)),
                status.itemCount,
                status.tableSizeBytes,
                indexBytes,
                retainedBytes,
                archiveBytes,
                window == null ? null : window.earliestRestorableDateTime(),
                window == null ? null : window.latestRestorableDateTime());
    }

    private static MigrationRow migration(Table table) {
        Migration wanted = table.getSpec().migration;
        return new MigrationRow(
                Names.of(table), wanted == null ? null : wanted.source().tableName(), table.getStatus().migration);
    }

    private static String state(Conditions conditions) {
        return conditions.find(ConditionType.READY).map(Condition::getReason).orElse(null);
    }
}
