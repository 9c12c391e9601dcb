package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The nodes that have accepted pods for some time, from one list for all pools. It polls on demand, because an informer
 * would receive every node's updates while no pool needs them. Thread-safe.
 */
final class SteadyNodes {
    /** An upgrade of nodes adds one shortly before it cordons another. */
    private static final Duration STEADY_AFTER = Duration.ofMinutes(2);

    /** More nodes than the largest pool has members. */
    private static final long LIST_MAX = 500;

    /** Short compared with the minutes for which a signal must be high. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final InstantSource clock;
    private Optional<ClusterTopology> latest = Optional.empty();
    private Instant expiry = Instant.MIN;

    SteadyNodes(InstantSource clock) {
        this.clock = clock;
    }

    /** Empty if the operator may not list nodes. */
    Optional<ClusterTopology> read(KubernetesClient client) {
        return from(() -> client.nodes()
                .list(new ListOptionsBuilder().withLimit(LIST_MAX).build())
                .getItems());
    }

    synchronized Optional<ClusterTopology> from(Supplier<List<Node>> list) {
        Instant now = clock.instant();
        if (!now.isBefore(expiry)) {
            latest = PersistentVolumes.ifPermitted(list)
                    .map(nodes -> ClusterTopology.ofReadySince(now.minus(STEADY_AFTER), nodes));
            expiry = now.plus(MAX_AGE);
        }
        return latest;
    }
}
