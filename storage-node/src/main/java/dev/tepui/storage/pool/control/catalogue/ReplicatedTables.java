package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.ScalableTarget.Declared;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.WarmThroughputFloor;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Implements {@link Tables} on the catalogue's Raft group. Changes go to the leader. Reads use this node's replica;
 * {@link #latest} first waits until the replica has caught up with the leader.
 */
public final class ReplicatedTables implements Tables {
    /**
     * This node's replica of the catalogue.
     *
     * @param catalogue the replica's state
     * @param appliedIndex the replica's applied index; the state is at least this recent
     */
    public record Follower(Supplier<Catalogue> catalogue, LongSupplier appliedIndex) {}

    /** A follower lags by at most one heartbeat, and polling this often is cheap. */
    private static final long POLL_MILLIS = 2;

    private static final long CONDITION_POLL_MILLIS = 50;

    /** Waiting longer than the router's deadline is pointless: the replica is partitioned or far behind. */
    private static final long CATCH_UP_MILLIS = 5_000;

    private final Groups groups;
    private final Supplier<CompletionStage<Long>> barrier;
    private final Follower follower;
    private final Scheduler scheduler;
    private final Identity identity;

    /** The attempt of the client that makes the change; null if there is none. */
    private final Attempt attempt;

    /** The autoscaling settings of a declared table; null if unspecified. */
    private final SortedMap<ScalableDimension, Declared> scaling;

    /** The migration of a declared table; null if unspecified. */
    private final MigrationChange migration;

    /** The only table that may be changed or deleted; null for any table of the given name. */
    private final Table pinned;

    /** Null if vector memory is not checked. */
    private final VectorMemoryCheck vectorMemoryCheck;

    /**
     * The sources of the values that identify a table.
     *
     * @param ids generates the IDs of new tables
     * @param pool the pool ID
     * @param region the region in table ARNs
     */
    public record Identity(Supplier<UUID> ids, PoolTime poolTime, Supplier<String> pool, String region) {}

    /**
     * Creates the view.
     *
     * @param barrier returns an index of the catalogue's log that covers every change acknowledged before the call
     */
    public ReplicatedTables(
            Groups groups,
            Supplier<CompletionStage<Long>> barrier,
            Follower follower,
            Scheduler scheduler,
            Identity identity) {
        this.groups = groups;
        this.barrier = barrier;
        this.follower = follower;
        this.scheduler = scheduler;
        this.identity = identity;
        this.attempt = null;
        this.scaling = null;
        this.vectorMemoryCheck = null;
        this.pinned = null;
        this.migration = null;
    }

    private ReplicatedTables(
            ReplicatedTables tables,
            Attempt attempt,
            SortedMap<ScalableDimension, Declared> scaling,
            VectorMemoryCheck room,
            Table pinned,
            MigrationChange migration) {
        this.groups = tables.groups;
        this.barrier = tables.barrier;
        this.follower = tables.follower;
        this.scheduler = tables.scheduler;
        this.identity = tables.identity;
        this.attempt = attempt;
        this.scaling = scaling;
        this.vectorMemoryCheck = room;
        this.pinned = pinned;
        this.migration = migration;
    }

    /** Returns a view that rejects new vector indexes that do not fit in memory. */
    public ReplicatedTables withVectorMemoryCheck(VectorMemoryCheck wanted) {
        return new ReplicatedTables(this, attempt, scaling, wanted, pinned, migration);
    }

    @Override
    public Tables changedBy(Attempt attemptOrNull) {
        return new ReplicatedTables(this, attemptOrNull, scaling, vectorMemoryCheck, pinned, migration);
    }

    @Override
    public Tables pinnedTo(Table table) {
        return new ReplicatedTables(this, attempt, scaling, vectorMemoryCheck, table, migration);
    }

    @Override
    public Tables scaledAs(SortedMap<ScalableDimension, Declared> wanted) {
        return new ReplicatedTables(this, attempt, wanted, vectorMemoryCheck, pinned, migration);
    }

    @Override
    public Tables migratedAs(MigrationChange changeOrNull) {
        return new ReplicatedTables(this, attempt, scaling, vectorMemoryCheck, pinned, changeOrNull);
    }

    @Override
    public CompletionStage<Table> seenBy(Attempt attemptOrNull, String name) {
        if (attemptOrNull == null) {
            return Tables.super.seenBy(null, name);
        }
        return groups.write(Replica.CATALOGUE, new Command.DescribeTable(name), attemptOrNull)
                .thenApply(reply -> switch (reply) {
                    case Reply.TableIs(var table) -> table;
                    case Reply.Rejected rejected
                    when rejected.kind() == Reply.Rejected.Kind.RESOURCE_IN_USE ->
                        throw new SupersededException(rejected.message());
                    default -> null;
                });
    }

    @Override
    public Catalogue current() {
        return follower.catalogue().get();
    }

    @Override
    public CompletionStage<Catalogue> latest() {
        return barrier.get().thenCompose(index -> {
            CompletableFuture<Catalogue> result = new CompletableFuture<>();
            awaitApplied(index, scheduler.nowMillis() + CATCH_UP_MILLIS, result);
            return result;
        });
    }

    @Override
    public CompletionStage<Catalogue> latestWhen(Predicate<Catalogue> condition, long maxMillis) {
        long deadline = scheduler.nowMillis() + maxMillis;
        return latest().thenCompose(first -> {
            CompletableFuture<Catalogue> result = new CompletableFuture<>();
            awaitCondition(condition, deadline, result);
            return result;
        });
    }

    private void awaitCondition(Predicate<Catalogue> condition, long deadline, CompletableFuture<Catalogue> result) {
        Catalogue catalogue = current();
        if (condition.test(catalogue) || scheduler.nowMillis() >= deadline) {
            result.complete(catalogue);
        } else {
            scheduler.schedule(() -> awaitCondition(condition, deadline, result), CONDITION_POLL_MILLIS);
        }
    }

    private void awaitApplied(long index, long deadline, CompletableFuture<Catalogue> result) {
        if (follower.appliedIndex().getAsLong() >= index) {
            result.complete(current());
        } else if (scheduler.nowMillis() >= deadline) {
            result.completeExceptionally(
                    new Groups.UnavailableException("the local catalogue has not reached index " + index));
        } else {
            scheduler.schedule(() -> awaitApplied(index, deadline, result), POLL_MILLIS);
        }
    }

    @Override
    public CompletionStage<Reply> declare(
            TableDefinition definition, List<StreamSink> sinks, String resource, RestoreSource source) {
        String id = identity.ids().get().toString();
        if (source == null) {
            return declare(definition, sinks, resource, id);
        }
        return groups.repeatAfterSplits(() -> latest().thenCompose(catalogue -> {
            if (catalogue.get(definition.name()) != null) {
                return declare(definition, sinks, resource, id);
            }
            Command.DeclareTable declaration = declaration(definition, sinks, resource, id);
            RestoreSources sources = new RestoreSources(groups, identity, definition, false);
            return sources.begin(source, catalogue, id, job -> {
                Reply rejection = resource == null ? null : sources.recentFailure(source, job, catalogue);
                return rejection == null
                        ? write(new Command.BeginJob(job, declaration))
                        : CompletableFuture.completedFuture(rejection);
            });
        }));
    }

    @Override
    public CompletionStage<Reply> takeOver(
            TableDefinition definition, List<StreamSink> sinks, String resource, String id) {
        return latest().thenCompose(catalogue -> {
            Table table = catalogue.get(definition.name());
            // Otherwise a table that was deleted in the meantime would be recreated under its old ID.
            return table != null && table.id().equals(id)
                    ? declare(definition, sinks, resource, id)
                    : CompletableFuture.completedFuture(new Reply.Rejected(
                            Reply.Rejected.Kind.RESOURCE_IN_USE,
                            "Table is not the one to be taken over: " + definition.name()));
        });
    }

    private CompletionStage<Reply> declare(
            TableDefinition definition, List<StreamSink> sinks, String resource, String id) {
        Command.DeclareTable declaration = declaration(definition, sinks, resource, id);
        Table present = current().get(definition.name());
        return writeUnless(
                lackOfRoom(present, definition)
                        .thenCompose(rejection -> rejection == null
                                ? rejectionOfItems(present)
                                : CompletableFuture.completedFuture(rejection)),
                scaling == null ? declaration : new Command.DeclareScaledTable(declaration, targets(declaration)));
    }

    /** A migration checks this again once the table is closed. Checking first avoids closing a table that is in use. */
    private CompletionStage<Reply.Rejected> rejectionOfItems(Table presentOrNull) {
        boolean begins = migration != null
                && migration.spec() != null
                && presentOrNull != null
                && presentOrNull.migration() == null;
        if (!begins) {
            return CompletableFuture.completedFuture(null);
        }
        return new AllGroups(groups)
                .migrationStates(presentOrNull, null)
                .thenApply(states -> states.stream().noneMatch(ReadReply.MigrationStateIs::hasItems)
                        ? null
                        : new Reply.Rejected(
                                Reply.Rejected.Kind.VALIDATION,
                                "A migration can begin only on a new or empty table. Remove spec.migration, or migrate"
                                        + " to another table: " + presentOrNull.name()));
    }

    private List<ScalableTarget> targets(Command.DeclareTable declaration) {
        return scaling.entrySet().stream()
                .map(wanted -> ScalableTarget.declared(
                        wanted.getKey(), wanted.getValue(), identity.ids().get().toString(), declaration.nowMillis()))
                .toList();
    }

    private Command.DeclareTable declaration(
            TableDefinition definition, List<StreamSink> sinks, String resource, String id) {
        Table present = current().get(definition.name());
        TableDefinition wanted = present == null || present.status() == Table.Status.DELETING
                ? definition
                : WarmThroughputFloor.keep(present.definition(), definition);
        return new Command.DeclareTable(
                wanted.withReplicas(otherRegions(definition)),
                sinks,
                resource,
                id,
                identity.poolTime().agreedMillis(),
                migration);
    }

    /**
     * Returns the regions of a definition except this one, since all regions use the same manifest; null if
     * unspecified.
     */
    private List<String> otherRegions(TableDefinition definition) {
        return definition.options().replicas() == null
                ? null
                : definition.replicas().stream()
                        .filter(region -> !region.equals(identity.region()))
                        .toList();
    }

    @Override
    public CompletionStage<Reply.Rejected> lackOfRoom(Table table, TableChange change) {
        // An invalid change is rejected anyway and yields no definition to check.
        return table == null || change.indexes().isEmpty() || change.rejection(table) != null
                ? CompletableFuture.completedFuture(null)
                : lackOfRoom(table, change.applyTo(table.definition()));
    }

    private CompletionStage<Reply.Rejected> lackOfRoom(Table presentOrNull, TableDefinition wanted) {
        return vectorMemoryCheck == null || presentOrNull == null
                ? CompletableFuture.completedFuture(null)
                : vectorMemoryCheck.rejection(presentOrNull, wanted);
    }

    @Override
    public CompletionStage<Reply> change(String name, TableChange change) {
        Table present = current().get(name);
        TableChange wanted = present == null || change.rejection(present) != null
                ? change
                : WarmThroughputFloor.keep(present.definition(), change);
        return writeUnless(
                lackOfRoom(present, change),
                new Command.ChangeTable(name, wanted, identity.poolTime().agreedMillis()));
    }

    private CompletionStage<Reply> writeUnless(CompletionStage<Reply.Rejected> rejection, CatalogueCommand command) {
        return rejection.thenCompose(
                found -> found == null ? write(command) : CompletableFuture.completedFuture(found));
    }

    private CompletionStage<Reply> write(CatalogueCommand command) {
        return groups.write(
                Replica.CATALOGUE,
                pinned != null ? new Command.IfTableIs(pinned.name(), pinned.id(), command) : command,
                attempt);
    }

    @Override
    public CompletionStage<Reply> restoreInPlace(String name, String id, RestoreSource source) {
        return new InPlaceRestores(groups, this, identity, this::write).begin(name, id, source);
    }

    @Override
    public CompletionStage<Reply> locate(TableDefinition target, RestoreSource source) {
        return latest().thenCompose(catalogue -> new RestoreSources(groups, identity, target, true)
                .begin(source, catalogue, "", job -> CompletableFuture.completedFuture(new Reply.JobIs(job))));
    }

    @Override
    public CompletionStage<Reply> cancelRestoreInPlace(String name) {
        return new InPlaceRestores(groups, this, identity, this::write).cancel(name);
    }

    @Override
    public CompletionStage<Reply> setSweeps(SweepSettings sweeps) {
        return write(new Command.SetSweeps(sweeps));
    }

    @Override
    public CompletionStage<Reply> setQuotas(Quotas quotas) {
        return write(new Command.SetQuotas(quotas));
    }

    @Override
    public CompletionStage<Reply> place(MemberList members, int cells, int groupCount) {
        return write(new Command.PlacePool(members, cells, groupCount));
    }

    @Override
    public CompletionStage<Reply> changeMembers(MemberList from, MemberList to) {
        return write(new Command.ChangeMembers(from, to));
    }

    @Override
    public CompletionStage<Reply> delete(String name, String resource) {
        return write(new Command.BeginDeleteTable(name, resource));
    }
}
