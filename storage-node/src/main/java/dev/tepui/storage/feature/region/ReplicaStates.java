package dev.tepui.storage.feature.region;

import dev.tepui.admin.TableState;
import dev.tepui.storage.admin.AdminJson;
import dev.tepui.storage.admin.TableStates;
import dev.tepui.storage.background.delivery.Backlog;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Builds the state of a global table's replication to one region for the admin API. */
public final class ReplicaStates {
    private ReplicaStates() {}

    public static TableStates.Section section(Groups groups) {
        return (states, table, catalogue, now) -> table.status() == Table.Status.DELETING
                ? CompletableFuture.completedFuture(null)
                : TableStates.all(table.consumers().replicas().all(), replica -> of(groups, table, replica))
                        .thenAccept(replicas -> states.replicas = replicas);
    }

    /** Queries the groups. Never fails. */
    static CompletionStage<TableState.Replica> of(Groups groups, Table table, TableReplica replica) {
        CompletionStage<Backlog> backlog = replica.isJoined()
                ? Backlog.of(groups, table.number(), ConsumerPropagationStep.captureOf(replica))
                : CompletableFuture.completedFuture(Backlog.NONE);
        long equalMillis = replica.isJoined()
                ? table.consumers().replicas().watermark().equalMillis().getOrDefault(replica.tableId(), 0L)
                : 0;
        return backlog.thenApply(known -> describe(replica, known, equalMillis));
    }

    /** {@code equalMillis} is the time before which the region is known to have all writes; 0 while unknown. */
    static TableState.Replica describe(TableReplica replica, Backlog backlog, long equalMillis) {
        return new TableState.Replica(
                replica.region(),
                replica.status().name(),
                replica.reason() == null ? backlog.failure() : replica.reason(),
                AdminJson.seconds(backlog.oldestAtMillis()),
                AdminJson.seconds(equalMillis));
    }
}
