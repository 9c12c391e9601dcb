package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.feature.region.link.RegionHost;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.control.catalogue.FinalReplicationStep;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.control.provisioning.Provisioning.RejectedException;
import dev.tepui.storage.pool.control.region.ReplicaErrors;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Handles requests from other regions, on any node. It reports the local tables, and creates, updates and deletes
 * tables as if a local client had requested it.
 */
public final class RegionRequestHandler implements RegionHost {
    private static final RegionRequest.Outcome DONE = new RegionRequest.Outcome(null, null);

    private final String here;
    private final Tables tables;
    private final Provisioning provisioning;
    private final TableDefinitionJson definitions;
    private final PoolTime poolTime;
    private final AntiEntropyResponder comparisons;
    private final FinalReplicationStep last;

    /**
     * @param here this region
     * @param definitions parses table definitions from other regions
     * @param last ensures that other regions have a table's changes before it is deleted
     */
    public RegionRequestHandler(
            String here,
            Tables tables,
            Provisioning provisioning,
            TableDefinitionJson definitions,
            PoolTime poolTime,
            AntiEntropyResponder comparisons,
            FinalReplicationStep last) {
        this.here = here;
        this.tables = tables;
        this.provisioning = provisioning;
        this.definitions = definitions;
        this.poolTime = poolTime;
        this.comparisons = comparisons;
        this.last = last;
    }

    /** Uses the latest catalogue, because a table that this node does not know yet would appear deleted. */
    @Override
    public CompletionStage<RegionHandshake> handleHandshake(RegionHandshake handshake) {
        return tables.latest()
                .thenApply(catalogue -> new LocalTableAdvertiser(here, catalogue)
                        .handshake(
                                handshake.tables().stream()
                                        .map(SharedTable::name)
                                        .collect(Collectors.toSet()),
                                poolTime.timestampMillis()));
    }

    @Override
    public CompletionStage<RegionRequest.Outcome> handleRequest(String region, RegionRequest demand) {
        return asked(region, demand, null).exceptionally(RegionRequestHandler::rejection);
    }

    private CompletionStage<RegionRequest.Outcome> asked(String region, RegionRequest demand, Attempt attemptOrNull) {
        return tables.latest().thenCompose(catalogue -> {
            Table table = catalogue.get(demand.table());
            return switch (demand) {
                case RegionRequest.Create create -> create(region, create, table, attemptOrNull);
                case RegionRequest.Name name -> nameAfterReplication(region, name, table, attemptOrNull);
                case RegionRequest.Delete ignored -> delete(region, table, attemptOrNull);
                case RegionRequest.Fenced(var fenced, var fence) ->
                    tables.raise(fence).thenCompose(raised -> asked(region, fenced, Attempt.fencedBy(fence)));
            };
        });
    }

    @Override
    public CompletionStage<AntiEntropyQuery.Response> handleAntiEntropyQuery(String region, AntiEntropyQuery question) {
        return comparisons.respond(region, question);
    }

    /** Converts a rejection into an outcome, and rethrows every other failure. */
    private static RegionRequest.Outcome rejection(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        if (cause instanceof RejectedException rejected) {
            return new RegionRequest.Outcome(rejected.kind().name(), rejected.getMessage());
        }
        if (cause instanceof ApiError wrong) {
            return new RegionRequest.Outcome(Kind.VALIDATION.name(), wrong.getMessage());
        }
        throw cause instanceof RuntimeException other ? other : new CompletionException(cause);
    }

    private CompletionStage<RegionRequest.Outcome> create(
            String region, RegionRequest.Create create, Table present, Attempt attemptOrNull) {
        if (present != null) {
            return wasCreatedFor(region, create.sourceId(), present)
                    ? CompletableFuture.completedFuture(DONE)
                    : rejected(Kind.VALIDATION, ReplicaErrors.exists(create.table()));
        }
        TableDefinition definition = definitions
                .read(create.definition().getBytes(StandardCharsets.UTF_8))
                .withReplicas(create.regions().stream()
                        .filter(other -> !other.equals(here))
                        .toList());
        JsonText request = new JsonText();
        TableDefinitionJson.write(request, definition);
        return provisioning.create(definition, request.toBytes(), attemptOrNull).thenApply(made -> DONE);
    }

    /** Recognizes a retry after a lost response: the existing table is already set up for the sender's table. */
    private static boolean wasCreatedFor(String region, String sourceId, Table table) {
        TableReplica replica = table.consumers().replicas().find(region);
        return table.status() != Table.Status.DELETING
                && table.definition().replicas().contains(region)
                && (replica == null || !replica.isJoined() || replica.tableId().equals(sourceId));
    }

    /**
     * A region that has left rejects this region's writes, so it must receive them first. Two regions that leave each
     * other cannot deadlock: each waits only for replication, which continues in both directions until one has left.
     */
    private CompletionStage<RegionRequest.Outcome> nameAfterReplication(
            String region, RegionRequest.Name name, Table table, Attempt attemptOrNull) {
        if (table == null || !name.awaitsWrites()) {
            return name(region, name, table, attemptOrNull);
        }
        return last.laggingRegion(table, region::equals)
                .thenCompose(lagging -> lagging == null
                        ? name(region, name, table, attemptOrNull)
                        : rejected(
                                Kind.RESOURCE_IN_USE, ReplicaErrors.unreplicatedChanges(table.name(), here, lagging)));
    }

    private CompletionStage<RegionRequest.Outcome> name(
            String region, RegionRequest.Name name, Table table, Attempt attemptOrNull) {
        boolean isGone = table == null || table.status() == Table.Status.DELETING;
        if (isGone && !name.joins()
                || !isGone
                        && (name.region().equals(here)
                                || table.definition().replicas().contains(name.region()) == name.joins())) {
            return CompletableFuture.completedFuture(DONE);
        }
        if (isGone || !table.definition().replicas().contains(region)) {
            return rejected(Kind.VALIDATION, ReplicaErrors.unknownPeers(here));
        }
        return provisioning
                .update(table, TableChange.of(new ReplicaChange(name.region(), name.joins())), attemptOrNull)
                .thenApply(changed -> DONE);
    }

    private CompletionStage<RegionRequest.Outcome> delete(String region, Table table, Attempt attemptOrNull) {
        if (table == null || table.status() == Table.Status.DELETING) {
            return CompletableFuture.completedFuture(DONE);
        }
        if (!table.definition().replicas().contains(region)) {
            return rejected(Kind.VALIDATION, ReplicaErrors.unknownPeers(here));
        }
        if (table.definition().options().simple().deletionProtection()) {
            return rejected(Kind.VALIDATION, ReplicaErrors.deletionProtected(table.name(), here));
        }
        return last.laggingRegion(table)
                .thenCompose(other -> other == null
                        ? provisioning.delete(table, attemptOrNull).thenApply(deleted -> DONE)
                        : rejected(Kind.RESOURCE_IN_USE, ReplicaErrors.unreplicatedChanges(table.name(), here, other)));
    }

    private static CompletionStage<RegionRequest.Outcome> rejected(Kind kind, String message) {
        return CompletableFuture.completedFuture(new RegionRequest.Outcome(kind.name(), message));
    }
}
