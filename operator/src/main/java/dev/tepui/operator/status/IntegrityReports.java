package dev.tepui.operator.status;

import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.IntegrityState.Comparison;
import dev.tepui.admin.NodeStatus;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.pool.NameList;
import dev.tepui.operator.plan.pool.QuorumLoss;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the members of a pool currently report about their data.
 *
 * @param members by pod name; without the unreachable members and those of unsupported releases
 * @param comparisons by group; without the groups whose leader reports none
 * @param silent the other members of the pool
 */
record IntegrityReports(
        SortedMap<String, IntegrityState> members, SortedMap<Integer, Comparison> comparisons, List<String> silent) {

    static IntegrityReports of(ObservedPool observed) {
        boolean hasOneCopy = PoolShape.of(observed.pool()).zones().size() == 1;
        SortedMap<String, IntegrityState> members = new TreeMap<>();
        SortedMap<Integer, Comparison> comparisons = new TreeMap<>();
        observed.statusesByHost().forEach((host, node) -> {
            if (node.integrity() != null) {
                members.put(Member.podOf(host), node.integrity());
                List<Comparison> led =
                        hasOneCopy ? scrubbedGroups(node) : node.integrity().comparisons();
                led.forEach(comparison -> comparisons.put(comparison.group(), comparison));
            }
        });
        List<String> silent = Member.hosts(observed.pool()).stream()
                .map(Member::podOf)
                .filter(pod -> !members.containsKey(pod))
                .toList();
        return new IntegrityReports(members, comparisons, silent);
    }

    /** The scrub alone verifies a group that has one replica. */
    private static List<Comparison> scrubbedGroups(NodeStatus node) {
        IntegrityState.Scrub scrub = node.integrity().scrub();
        return ObservedPool.groupsLedBy(List.of(node)).stream()
                .map(group -> new Comparison(
                        group, scrub.verifiedAtMillis(), scrub.startedAtMillis(), progress(scrub), null, false))
                .toList();
    }

    /** Why the verification cannot finish now, as a sentence. */
    Optional<String> obstacle() {
        if (!silent.isEmpty()) {
            return Optional.of(
                    "These members are unreachable or run an unsupported release: " + NameList.of(silent) + ".");
        }
        return comparisons.values().stream()
                .filter(comparison -> comparison.obstacle() != null)
                .findFirst()
                .map(comparison -> "The comparison of " + QuorumLoss.describe(List.of(comparison.group()))
                        + " is waiting. " + comparison.obstacle());
    }

    /** The share of the data that has been verified since a time, 0 to 1. Scrubs and comparisons each count half. */
    double progressSince(Instant since, int groups) {
        double scrubbed = members.values().stream()
                .map(IntegrityState::scrub)
                .mapToDouble(scrub -> share(since, scrub.verifiedAtMillis(), scrub.startedAtMillis(), progress(scrub)))
                .sum();
        double compared = comparisons.values().stream()
                .mapToDouble(group -> share(since, group.verifiedAtMillis(), group.startedAtMillis(), group.progress()))
                .sum();
        return (scrubbed / (members.size() + silent.size()) + compared / groups) / 2;
    }

    private static double share(Instant since, Long verifiedAtMillis, Long startedAtMillis, double progress) {
        if (verifiedAtMillis != null && verifiedAtMillis >= since.toEpochMilli()) {
            return 1;
        }
        return startedAtMillis != null && startedAtMillis >= since.toEpochMilli() ? progress : 0;
    }

    private static double progress(IntegrityState.Scrub scrub) {
        return Math.min(1, (double) scrub.bytesDone() / Math.max(1, scrub.bytesTotal()));
    }
}
