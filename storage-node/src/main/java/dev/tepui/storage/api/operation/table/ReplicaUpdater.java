package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.control.catalogue.FinalReplicationStep;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.control.provisioning.Provisioning.RejectedException;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.control.region.RegionLink.UnreachableException;
import dev.tepui.storage.pool.control.region.ReplicaErrors;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.ReplicaUpdate;
import dev.tepui.storage.wire.json.ReplicaUpdate.Action;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds or removes a global table's replica in another region. The other regions are changed first and the local table
 * last. After any failure, the client's retry starts over and finds the completed steps already done.
 *
 * @param encryption the pool's encryption settings
 * @param last ensures that other regions have a table's changes before it is deleted
 */
public record ReplicaUpdater(
        TableEncryption encryption,
        RegionLink link,
        Tables tables,
        Groups groups,
        Provisioning provisioning,
        FinalReplicationStep last) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaUpdater.class);

    /** The local region. */
    String here() {
        return encryption.region();
    }

    /** Applies a replica update to an active table, and completes with the updated table. */
    CompletionStage<Table> update(Table table, ReplicaUpdate update, Attempt attemptOrNull) {
        if (table.account().isTenant()) {
            throw ApiError.validation(Tenant.NO_GLOBAL_TABLES);
        }
        if (update.action() == Action.PROTECT) {
            return protect(
                    table, update.request().isTrue("DisassociationProtectionEnabled"), Attempt.fenceOf(attemptOrNull));
        }
        checkRegion(update, table.definition().replicas());
        if (table.consumers().replicas().all().stream().anyMatch(this::isInFlight)) {
            throw ApiError.resourceInUse("The resource which you are attempting to change is in use.");
        }
        String region = update.region();
        boolean isMember = table.definition().replicas().contains(region);
        return switch (update.action()) {
            case CREATE -> {
                TableReplica known = table.consumers().replicas().find(region);
                if (isMember && !TableReplica.missing(region).equals(known)) {
                    throw ApiError.validation(ReplicaErrors.exists(table.name()));
                }
                new ReplicaOverrides(table, encryption).check(update.request());
                checkCapacity(table);
                if (BulkPut.isRunningOn(tables.current(), table)) {
                    throw ApiError.resourceInUse("Table has ongoing bulk operations: " + table.name());
                }
                yield create(table, region, attemptOrNull);
            }
            case DELETE -> {
                checkMember(isMember);
                yield delete(table, region, attemptOrNull);
            }
            case UPDATE -> {
                checkMember(isMember);
                new ReplicaOverrides(table, encryption).check(update.request());
                yield CompletableFuture.completedFuture(table);
            }
            case DISASSOCIATE -> disassociate(table, Attempt.fenceOf(attemptOrNull));
            case PROTECT -> throw new IllegalStateException("PROTECT must be handled earlier");
        };
    }

    /** Nothing is in progress with a region that is no longer a peer of the pool. */
    private boolean isInFlight(TableReplica replica) {
        return link.others().contains(replica.region())
                && (replica.status() == TableReplica.Status.DELETING
                        || replica.status() == TableReplica.Status.CREATING && replica.isJoined());
    }

    /** A lost region is removed from the pool's peers first, and can still be removed from tables afterwards. */
    private void checkRegion(ReplicaUpdate update, List<String> members) {
        String region = update.region();
        boolean isHere = region.equals(here());
        if (update.action() == Action.DISASSOCIATE) {
            if (!isHere) {
                throw ApiError.validation("A table can be disassociated only in its own region: " + region);
            }
            return;
        }
        if (isHere) {
            throw ApiError.validation("Cannot add or delete the local region through ReplicaUpdates."
                    + " Use CreateTable, DeleteTable, or UpdateTable as required.");
        }
        boolean isGone = update.action() == Action.DELETE && members.contains(region);
        if (!link.others().contains(region) && !isGone) {
            List<String> all = Stream.concat(Stream.of(here()), link.others().stream())
                    .sorted()
                    .toList();
            throw ApiError.validation("Region " + region + " is not supported. The latest version of global tables are"
                    + " only supported in the following regions: " + all);
        }
    }

    private static void checkMember(boolean isMember) {
        if (!isMember) {
            throw ApiError.validation(ReplicaErrors.NOT_FOUND);
        }
    }

    /** Every region must have the capacity for all writes in the other regions. */
    private void checkCapacity(Table table) {
        TableDefinition definition = table.definition();
        if (definition.billingMode() != BillingMode.PROVISIONED) {
            return;
        }
        Catalogue catalogue = tables.current();
        if (!isScaled(catalogue, table.name(), null)) {
            throw ApiError.validation("Table write capacity should either be Pay-Per-Request or AutoScaled.");
        }
        for (GlobalIndex index : definition.globalIndexes()) {
            if (!isScaled(catalogue, table.name(), index.name())) {
                throw ApiError.validation("GSI write capacity should either be Pay-Per-Request or AutoScaled.");
            }
        }
    }

    private static boolean isScaled(Catalogue catalogue, String table, String indexOrNull) {
        return catalogue.scaling().containsKey(new ScalableDimension(table, indexOrNull, Units.WRITE).text());
    }

    private CompletionStage<Table> create(Table table, String region, Attempt attemptOrNull) {
        List<String> all = Stream.concat(table.definition().replicas().stream(), Stream.of(here(), region))
                .distinct()
                .toList();
        Fence fence = Attempt.fenceOf(attemptOrNull);
        return ask(
                        region,
                        new RegionRequest.Create(table.name(), definitionFor(table), all, table.id()).fencedBy(fence))
                .thenCompose(made -> announceMembership(table, region, true, fence))
                .thenCompose(named ->
                        provisioning.update(table, TableChange.of(new ReplicaChange(region, true)), attemptOrNull));
    }

    /** Omits the settings that are local to each region: tags, policies, protection and backups. */
    private static String definitionFor(Table table) {
        TableDefinition definition = table.definition();
        Options options = definition.options();
        Options shared = Options.NONE
                .withSimple(SimpleSettings.NONE.withTableClass(options.simple().tableClass()))
                .withOnDemandThroughput(options.onDemandThroughput())
                .withWarmThroughput(options.warmThroughput())
                .withStream(options.stream())
                .withTimeToLive(options.timeToLive())
                .withVectorIndexes(options.vectorIndexes());
        JsonText out = new JsonText();
        TableDefinitionJson.write(out, definition.withOptions(shared));
        return new String(out.toBytes(), StandardCharsets.UTF_8);
    }

    private CompletionStage<Table> delete(Table table, String region, Attempt attemptOrNull) {
        Fence fence = Attempt.fenceOf(attemptOrNull);
        CompletionStage<Void> gone = link.others().contains(region)
                ? ask(region, new RegionRequest.Delete(table.name()).fencedBy(fence))
                        .exceptionally(failure -> checkForeignPeer(region, failure))
                : CompletableFuture.completedFuture(null);
        return gone.thenCompose(deleted -> announceMembership(table, region, false, fence))
                .thenCompose(named ->
                        provisioning.update(table, TableChange.of(new ReplicaChange(region, false)), attemptOrNull));
    }

    /**
     * A remote table that does not list this region is left unchanged, but the local table can still drop the replica.
     */
    private static Void checkForeignPeer(String region, Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        if (cause instanceof RejectedException
                && ReplicaErrors.unknownPeers(region).equals(cause.getMessage())) {
            return null;
        }
        throw new CompletionException(cause);
    }

    /** Notifies all other regions that a region joins or leaves. */
    private CompletionStage<Void> announceMembership(Table table, String region, boolean joins, Fence fenceOrNull) {
        CompletionStage<Void> named = CompletableFuture.completedFuture(null);
        for (String other : table.definition().replicas()) {
            if (!other.equals(region) && link.others().contains(other)) {
                named = named.thenCompose(before ->
                        ask(other, new RegionRequest.Name(table.name(), region, joins).fencedBy(fenceOrNull)));
            }
        }
        return named;
    }

    private CompletionStage<Void> ask(String region, RegionRequest demand) {
        return link.ask(region, demand).handle((outcome, failure) -> {
            if (failure != null) {
                Throwable cause = Stages.unwrap(failure);
                throw cause instanceof UnreachableException
                        ? ApiError.internalServerError("Region " + region + " cannot be reached: " + cause.getMessage())
                        : new IllegalStateException(cause);
            }
            if (outcome.rejection() != null) {
                throw new RejectedException(Reply.Rejected.Kind.valueOf(outcome.kind()), outcome.rejection());
            }
            return null;
        });
    }

    /** Removes all other regions from the table. They receive the outstanding changes before it becomes standalone. */
    private CompletionStage<Table> disassociate(Table table, Fence fenceOrNull) {
        if (table.definition().replicas().isEmpty()) {
            throw ApiError.validation(ReplicaErrors.unknownPeers(here()));
        }
        if (table.consumers().replicas().isProtected()) {
            throw ApiError.validation("Cannot disassociate table " + table.name() + " in region "
                    + here()
                    + " because it has disassociation protection enabled. Disable disassociation protection first.");
        }
        CompletionStage<Table> alone = CompletableFuture.completedFuture(table);
        for (String region : table.definition().replicas()) {
            alone = alone.thenCompose(present -> provisioning.update(
                    present, TableChange.of(new ReplicaChange(region, false)), Attempt.fencedBy(fenceOrNull)));
        }
        return alone;
    }

    private CompletionStage<Table> protect(Table table, boolean wanted, Fence fenceOrNull) {
        TableReplicas present = table.consumers().replicas();
        if (present.versioning() == null) {
            throw ApiError.validation(ReplicaErrors.unknownPeers(here()));
        }
        if (present.isProtected() == wanted) {
            return CompletableFuture.completedFuture(table);
        }
        return groups.write(
                        Replica.CATALOGUE,
                        new Command.ReplaceReplicas(table.number(), present, present.withProtection(wanted)),
                        Attempt.fencedBy(fenceOrNull))
                .thenApply(reply -> {
                    if (reply instanceof Reply.TableIs(var changed)) {
                        return changed;
                    }
                    throw ApiErrorMapper.of(reply);
                });
    }

    /**
     * Rejects the deletion of a table that is still the source of another region's backfill, or that has unreplicated
     * changes. Waits briefly for those changes to replicate.
     */
    CompletionStage<Void> checkNotNeeded(Table table) {
        boolean isSource = table.consumers().replicas().receiving().stream()
                .anyMatch(replica ->
                        !replica.isCopied() && link.contact(replica.region()).reachable());
        if (isSource) {
            throw ApiError.validation(ReplicaErrors.SOURCE);
        }
        return last.laggingRegion(table).thenAccept(region -> {
            if (region != null) {
                throw ApiError.resourceInUse(ReplicaErrors.unreplicatedChanges(table.name(), here(), region));
            }
        });
    }

    /**
     * Notifies the other regions that the local table is deleted. A region that misses this detects it later, and lists
     * a replica without a table until a user removes it.
     */
    void announceDeletion(Table table, Fence fenceOrNull) {
        for (String region : table.definition().replicas()) {
            if (link.others().contains(region)) {
                ask(region, new RegionRequest.Name(table.name(), here(), false).fencedBy(fenceOrNull))
                        .exceptionally(failure -> {
                            LOG.info(
                                    "cannot notify a region that a table was deleted region={} table={} reason={}",
                                    region,
                                    table.name(),
                                    failure.toString());
                            return null;
                        });
            }
        }
    }
}
