package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolPeer;
import dev.tepui.crd.v1alpha1.PoolRegionStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.ObservedPool;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes a pool's status for its peers in other regions. */
final class RegionStatusOf {
    /** Items from a clock that is a minute ahead are held back, so clock skew is reported earlier than that. */
    private static final long CLOCKS_DIFFER_MILLIS = 20_000;

    private RegionStatusOf() {}

    /** One entry per peer region, in the order of the spec; null if there are none. */
    static List<PoolRegionStatus> entries(ObservedPool observed, RegionOutcome outcome) {
        List<PoolRegionStatus> entries = PoolPeer.others(observed.pool()).stream()
                .map(peer -> entry(peer.region(), reported(observed, peer.region()), outcome))
                .toList();
        return entries.isEmpty() ? null : entries;
    }

    private static PoolRegionStatus entry(String region, Optional<NodeStatus.Region> reported, RegionOutcome outcome) {
        Boolean reachable = reported.map(NodeStatus.Region::reachable).orElse(null);
        String last = reported.filter(contact -> !contact.reachable())
                .map(contact -> StatusTimes.text(contact.lastContactAt()))
                .orElse(null);
        String reason = Stream.of(
                        Optional.ofNullable(outcome.problems().get(region)),
                        reported.map(NodeStatus.Region::failure),
                        reported.flatMap(RegionStatusOf::clocks))
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(null);
        return new PoolRegionStatus(region, reachable, last, reason);
    }

    /**
     * Prefers the catalogue's leader, which polls all regions continuously. Other members contact a region only when
     * they have something to send.
     */
    private static Optional<NodeStatus.Region> reported(ObservedPool observed, String region) {
        return observed.statuses().stream()
                .sorted((one, other) -> Boolean.compare(other.leadsCatalogue(), one.leadsCatalogue()))
                .map(NodeStatus::regions)
                .filter(Objects::nonNull)
                .findFirst()
                .flatMap(regions -> regions.stream()
                        .filter(known -> region.equals(known.region()))
                        .findFirst());
    }

    /** Omits the measured skew, which changes constantly. */
    private static Optional<String> clocks(NodeStatus.Region contact) {
        return Optional.ofNullable(contact.clockAheadMillis())
                .filter(ahead -> Math.abs(ahead) > CLOCKS_DIFFER_MILLIS)
                .map(ahead -> "Its clocks are more than " + CLOCKS_DIFFER_MILLIS / 1000 + " seconds "
                        + (ahead > 0 ? "ahead of" : "behind") + " those of this pool: synchronise them.");
    }

    /** Whether all regions are fully configured and reachable; empty if the spec has no peers. */
    static Optional<Fact> fact(StoragePool pool, List<PoolRegionStatus> entriesOrNull, RegionOutcome outcome) {
        if (!PoolPeer.areWanted(pool)) {
            return Optional.empty();
        }
        List<PoolRegionStatus> entries = Objects.requireNonNullElse(entriesOrNull, List.of());
        List<PoolRegionStatus> troubled =
                entries.stream().filter(entry -> entry.reason() != null).toList();
        if (!troubled.isEmpty()) {
            boolean incomplete =
                    troubled.stream().anyMatch(entry -> outcome.problems().containsKey(entry.region()));
            return Optional.of(Fact.isFalse(
                    ConditionType.REGIONS_REACHABLE,
                    incomplete ? ConditionReason.PEER_INCOMPLETE : ConditionReason.REGION_UNREACHABLE,
                    troubled.stream()
                            .map(entry -> entry.region() + ": " + entry.reason()
                                    + (entry.reason().endsWith(".") ? "" : "."))
                            .collect(Collectors.joining(" "))));
        }
        if (entries.stream().anyMatch(entry -> entry.reachable() == null)) {
            return Optional.of(Fact.isUnknown(
                    ConditionType.REGIONS_REACHABLE,
                    ConditionReason.UPDATING,
                    "No member has reported yet whether it can reach the other regions."));
        }
        String response =
                entries.isEmpty() ? "spec.peers names no other region." : "The pools of all other regions respond.";
        return Optional.of(Fact.isTrue(
                ConditionType.REGIONS_REACHABLE,
                ConditionReason.REACHABLE,
                outcome.renewal() == null ? response : response + " " + outcome.renewal()));
    }
}
