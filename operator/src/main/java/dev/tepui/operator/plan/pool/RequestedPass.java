package dev.tepui.operator.plan.pool;

import dev.tepui.admin.IntegrityState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolIntegrity;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.observe.ObservedPool;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A requested verification of a pool's data that has not finished. It is sent only after the status has recorded its
 * start, and then in every reconciliation, because members forget it in a restart or a failover.
 *
 * @param hosts the members that still have something to verify
 */
public record RequestedPass(Instant since, List<String> hosts) {

    public static Optional<RequestedPass> of(ObservedPool observed) {
        return recorded(observed.pool())
                .filter(request -> !request.hasFinished())
                .map(request -> {
                    Instant since = Instant.parse(request.startedAt());
                    Map<String, NodeStatus> members = observed.statusesByHost();
                    members.values().removeIf(node -> node.integrity() == null || isVerified(node.integrity(), since));
                    return new RequestedPass(since, List.copyOf(members.keySet()));
                });
    }

    /** The request in the pool's status, unless the annotation has changed since. */
    public static Optional<PoolIntegrity.Request> recorded(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.integrity)
                .map(PoolIntegrity::request)
                .filter(request ->
                        Annotations.verificationRequestedAt(pool).equals(Optional.of(request.requestedAt())));
    }

    private static boolean isVerified(IntegrityState member, Instant since) {
        return Stream.concat(
                        Stream.of(member.scrub().verifiedAtMillis()),
                        member.comparisons().stream().map(IntegrityState.Comparison::verifiedAtMillis))
                .allMatch(millis -> millis != null && millis >= since.toEpochMilli());
    }
}
