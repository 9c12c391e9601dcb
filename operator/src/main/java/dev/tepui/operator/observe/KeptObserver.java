package dev.tepui.operator.observe;

import dev.tepui.admin.KeptState;
import dev.tepui.admin.TableState;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.nodeclient.NodeResponse;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Observes the deleted tables and backups that pools keep. */
public record KeptObserver(NodeClient nodes, Duration undoPeriod, Clock clock) {
    /** Exceeds the longest backoff of a sink, so that a receiver that still exists gets another attempt. */
    private static final Duration DRAINING_IN_DELETED_NAMESPACE = Duration.ofMinutes(1);

    /** What one account keeps. */
    public NodeResponse<List<KeptState>> ofAccount(PoolAccess access) {
        return nodes.kept(access);
    }

    /** What all accounts keep; empty while the pool does not respond. */
    public Optional<List<KeptState>> ofPool(PoolAccess access) {
        return nodes.keptOfAllAccounts(access).result();
    }

    /** Observes a Table that is being deleted. */
    public ObservedTableDeletion observe(ObservedTable observed, KubernetesClient client) {
        Instant deletedAt = Instant.parse(observed.table().getMetadata().getDeletionTimestamp());
        if (observed.inPool().orElse(null) instanceof NodeResponse.Ok<TableState>(TableState state)
                && state.isDeleting()
                && deletedAt.plus(DRAINING_IN_DELETED_NAMESPACE).isBefore(clock.instant())
                && CascadingDeletion.includes(observed.table(), client)
                && ofAccount(observed.access().orElseThrow()) instanceof NodeResponse.Ok<List<KeptState>> kept) {
            return new ObservedTableDeletion(
                    undoPeriod,
                    true,
                    kept.value().stream().anyMatch(entry -> entry.id().equals(state.id())));
        }
        return new ObservedTableDeletion(undoPeriod, false, false);
    }
}
