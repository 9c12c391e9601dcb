package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolArchiveStatus;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Computes what a pool's status reports about its object store: the RPO, and whether members can reach it. */
final class ObjectStoreStatusOf {
    private static final long STEP_SECONDS = 10;
    private static final int TABLES_MAX = 20;

    /** The RPO can grow unnoticed until the members are polled again, which is after this time by default. */
    private static final long POLL_SECONDS = 30;

    private static final int DEFAULT_INTERVAL_SECONDS = 60;

    /** A pool records its recovery points once per archive interval, and at least this often. */
    private static final int RECORDING_MAX_SECONDS = 60;

    private ObjectStoreStatusOf() {}

    /** Null if no member reports an RPO: an earlier value would understate it. */
    static PoolArchiveStatus archive(
            Collection<NodeStatus> members, PoolObjectStore storeOrNull, PoolArchiveStatus beforeOrNull) {
        Long before = beforeOrNull == null ? null : beforeOrNull.rpoSeconds();
        return members.stream()
                .map(NodeStatus::objectStore)
                .filter(Objects::nonNull)
                .map(NodeStatus.ObjectStore::rpo)
                .filter(Objects::nonNull)
                // Two members report during a failover.
                .max(Comparator.comparing(NodeStatus.Rpo::seconds, Comparator.nullsLast(Comparator.naturalOrder())))
                .map(rpo -> new PoolArchiveStatus(
                        rpo.seconds() == null ? null : steady(upperBound(rpo.seconds(), storeOrNull), before),
                        listed(rpo.unprotectedTables())))
                .orElse(null);
    }

    /** A table that was just copied measures less than the RPO that it reaches within its first intervals. */
    private static long upperBound(long measuredSeconds, PoolObjectStore storeOrNull) {
        int interval = Optional.ofNullable(storeOrNull)
                .map(PoolObjectStore::archiveIntervalSeconds)
                .orElse(DEFAULT_INTERVAL_SECONDS);
        return Math.max(measuredSeconds, interval + Math.min(interval, RECORDING_MAX_SECONDS)) + POLL_SECONDS;
    }

    /** A rounded value that survives small fluctuations, because each change is a write to the API server. */
    private static Long steady(long measured, Long beforeOrNull) {
        long rounded = Math.ceilDiv(measured, STEP_SECONDS) * STEP_SECONDS;
        boolean isStillClose =
                beforeOrNull != null && rounded <= beforeOrNull && beforeOrNull <= rounded + STEP_SECONDS;
        return isStillClose ? beforeOrNull : Long.valueOf(rounded);
    }

    private static List<String> listed(List<String> tables) {
        return tables.isEmpty() ? null : tables.stream().limit(TABLES_MAX).toList();
    }

    /**
     * Computes the condition that reports whether the members can reach the pool's object store. Empty if the pool has
     * no object store, or no member reports on it.
     */
    static Optional<Fact> reachable(ObservedPool observed) {
        List<NodeStatus> reporting = observed.statuses().stream()
                .filter(node -> node.objectStore() != null && node.objectStore().configured())
                .sorted(Comparator.comparing(NodeStatus::node))
                .toList();
        if (observed.pool().getSpec().objectStore == null || reporting.isEmpty()) {
            return Optional.empty();
        }
        List<NodeStatus> failing = reporting.stream()
                .filter(node -> node.objectStore().failure() != null)
                .toList();
        if (failing.isEmpty() && reporting.size() < observed.statuses().size()) {
            return Optional.of(Fact.isFalse(
                    ConditionType.OBJECT_STORE_REACHABLE,
                    ConditionReason.UPDATING,
                    "Some members have not been restarted with the object store yet."));
        }
        if (failing.isEmpty()) {
            return Optional.of(Fact.isTrue(
                    ConditionType.OBJECT_STORE_REACHABLE,
                    ConditionReason.REACHABLE,
                    "All members can reach the object store."));
        }
        return Optional.of(Fact.isFalse(
                ConditionType.OBJECT_STORE_REACHABLE,
                ConditionReason.OBJECT_STORE_FAILING,
                "Backups cannot be written by "
                        + String.join(
                                ", ", failing.stream().map(NodeStatus::node).toList())
                        + ": " + failing.getFirst().objectStore().failure()));
    }
}
