package dev.tepui.operator.plan.pool;

import dev.tepui.admin.StoppedGroup;
import dev.tepui.crd.v1alpha1.PoolPoisonEntry;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.observe.ObservedPool;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A log entry at which members have stopped a group. They report it until it is resolved, so the operator stores
 * nothing to resume a rejection.
 *
 * @param status the combined reports of those members
 * @param host one of them, which can receive the rejection
 * @param confirmed whether the pool's annotation has the entry's token
 */
public record PoisonEntry(PoolPoisonEntry status, String host, boolean confirmed) {

    /** The entries that the responding members report, in the order of their tokens. */
    static List<PoisonEntry> find(ObservedPool observed) {
        SortedMap<String, SortedMap<String, StoppedGroup>> byToken = new TreeMap<>();
        observed.statusesByHost().forEach((host, node) -> {
            for (StoppedGroup stop : node.stoppedGroups()) {
                byToken.computeIfAbsent(stop.token(), token -> new TreeMap<>()).put(host, stop);
            }
        });
        List<String> confirmed = Annotations.rejectedEntries(observed.pool());
        return byToken.entrySet().stream()
                .map(entry -> new PoisonEntry(
                        combine(entry.getValue()), entry.getValue().firstKey(), confirmed.contains(entry.getKey())))
                .toList();
    }

    /** Whether the operator requests the rejection now. */
    public boolean shouldBeRejected() {
        return confirmed && status.canBeRejected();
    }

    private static PoolPoisonEntry combine(SortedMap<String, StoppedGroup> byHost) {
        Collection<StoppedGroup> reports = byHost.values();
        StoppedGroup first = byHost.firstEntry().getValue();
        return new PoolPoisonEntry(
                first.group(),
                first.index(),
                first.operation(),
                reports.stream()
                        .flatMap(stop -> stop.tables().stream())
                        .distinct()
                        .toList(),
                byHost.keySet().stream().map(Member::podOf).toList(),
                first.token(),
                reports.stream()
                        .map(StoppedGroup::rebuildingFrom)
                        .filter(Objects::nonNull)
                        .map(Member::podOf)
                        .findFirst()
                        .orElse(null),
                reports.stream()
                        .map(StoppedGroup::obstacle)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null));
    }
}
