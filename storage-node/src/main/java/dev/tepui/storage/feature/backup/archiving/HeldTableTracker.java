package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Takeover.LostTable;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.task.PeriodicWorker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * On the catalogue's leader, ends the hold of each table that has been restored, and records which region can fill a
 * held global table. It does not use the object store, so an outage of the store does not delay it.
 */
final class HeldTableTracker extends PeriodicWorker {
    private static final long PERIOD_MILLIS = 1_000;

    private final ArchiveContext parts;
    private final RegionLink link;

    HeldTableTracker(ArchiveContext parts, RegionLink link) {
        super("held-table-tracking", PERIOD_MILLIS, parts.scheduler());
        this.parts = parts;
        this.link = link;
    }

    @Override
    protected CompletionStage<Void> round() {
        Catalogue catalogue = parts.catalogue().current().get();
        Takeover takeover = catalogue.takeover();
        if (takeover.tables().isEmpty() || !parts.leads().test(Replica.CATALOGUE)) {
            return CompletableFuture.completedFuture(null);
        }
        Takeover following = takeover.following(catalogue);
        if (!following.equals(takeover)) {
            return parts.takeover().update(UnaryOperator.identity());
        }
        return peers(takeover.held())
                .thenCompose(peers -> takeover.withPeers(peers).equals(takeover)
                        ? CompletableFuture.completedFuture(null)
                        : parts.takeover().update(latest -> latest.withPeers(peers)));
    }

    /** For each table name, a region that serves that table and has this region as a replica. */
    private CompletionStage<Map<String, String>> peers(List<LostTable> held) {
        Map<String, String> peers = new ConcurrentHashMap<>();
        CompletableFuture<?>[] handshakes = link.others().stream()
                .filter(region -> held.stream()
                        .anyMatch(table -> table.lineage().regions().contains(region)))
                .map(region -> served(region)
                        .thenAccept(names -> names.forEach(name ->
                                peers.merge(name, region, (one, other) -> one.compareTo(other) < 0 ? one : other)))
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(handshakes).thenApply(done -> peers);
    }

    /** An unreachable region serves nothing. The pool's status already reports why it is unreachable. */
    private CompletionStage<List<String>> served(String region) {
        long now = parts.catalogue().poolTime().millis().orElse(0);
        return link.exchangeHandshake(region, new RegionHandshake(link.here(), now, List.of(), PoolVersion.PREVIOUS))
                .handle((handshake, unreachable) -> handshake == null
                        ? List.of()
                        : handshake.tables().stream()
                                .filter(table ->
                                        table.isFilled() && table.links().containsKey(link.here()))
                                .map(RegionHandshake.SharedTable::name)
                                .toList());
    }
}
