package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Reads and changes the table definitions in the pool's catalogue. Non-blocking; stages fail like those of
 * {@code placement.Groups}.
 */
public interface Tables {
    /** A later attempt of the same request has begun. */
    final class SupersededException extends Groups.UnavailableException {
        SupersededException(String message) {
            super(message);
        }
    }

    /** Returns this node's copy of the catalogue, which may be slightly stale. Never null. */
    Catalogue current();

    /** Returns the catalogue with every change that was acknowledged before the call. */
    CompletionStage<Catalogue> latest();

    /** Like {@link #latest}, but waits until a condition holds or {@code maxMillis} have passed. */
    default CompletionStage<Catalogue> latestWhen(Predicate<Catalogue> condition, long maxMillis) {
        return latest();
    }

    /**
     * Returns the current table, or null if there is none. A retry sees the table as the first attempt did, so it is
     * not rejected because of its own earlier effect. Fails like {@link #raise} if the attempt has a fence.
     *
     * @param attemptOrNull null if retries cannot be recognised
     */
    default CompletionStage<Table> seenBy(Attempt attemptOrNull, String name) {
        return latest().thenApply(catalogue -> catalogue.get(name));
    }

    /**
     * Returns a view for a client that may retry: the change is applied once for all attempts, and each gets the reply
     * of the first. Valid for one change.
     *
     * @param attemptOrNull null if retries cannot be recognised
     */
    default Tables changedBy(Attempt attemptOrNull) {
        return this;
    }

    /**
     * Raises a fence, so that earlier attempts have no effect from now on. Fails with
     * {@code Groups.UnavailableException} if a later attempt has already raised it.
     *
     * @param fenceOrNull the fence; null does nothing
     */
    default CompletionStage<Void> raise(Fence fenceOrNull) {
        return fenceOrNull == null
                ? CompletableFuture.completedFuture(null)
                : seenBy(Attempt.fencedBy(fenceOrNull), "").thenAccept(none -> {});
    }

    /** A view that rejects a change or deletion with NOT_FOUND if the table has been recreated since it was read. */
    default Tables pinnedTo(Table table) {
        return this;
    }

    /**
     * Returns a view whose declaration also sets the table's autoscaling targets; see
     * {@code command.Command.DeclareScaledTable}. Valid for one declaration.
     *
     * @param wanted all autoscaling targets of the table; null if unspecified
     */
    default Tables scaledAs(SortedMap<ScalableDimension, ScalableTarget.Declared> wanted) {
        return this;
    }

    /**
     * Returns a view whose declaration also begins, changes or removes the table's live migration. Valid for one
     * declaration.
     *
     * @param changeOrNull null if unspecified
     */
    default Tables migratedAs(MigrationChange changeOrNull) {
        if (changeOrNull != null && changeOrNull.spec() != null) {
            throw new UnsupportedOperationException("these tables cannot be migrated");
        }
        return this;
    }

    /**
     * Creates a table or changes its options. Completes with {@code Reply.TableIs} or {@code Reply.Rejected}.
     * {@code resource} may be null.
     *
     * @param sinks the desired stream sinks; null if unspecified
     * @param source the source of a new table's initial items, or null for an empty table. Clients see the table as
     *     CREATING until the items are loaded. Ignored if the table already exists
     */
    CompletionStage<Reply> declare(
            TableDefinition definition, List<StreamSink> sinks, String resource, RestoreSource source);

    /** Declares a table that starts empty if it is new. */
    default CompletionStage<Reply> declare(TableDefinition definition, List<StreamSink> sinks, String resource) {
        return declare(definition, sinks, resource, (RestoreSource) null);
    }

    /** Declares a table without specifying its sinks. */
    default CompletionStage<Reply> declare(TableDefinition definition, String resource) {
        return declare(definition, null, resource);
    }

    /**
     * Adopts an existing table for another resource, which then owns it with all its items. Replies like
     * {@link #declare}; rejected if the table of that name has a different ID.
     *
     * @param sinks the desired stream sinks; null if unspecified
     */
    CompletionStage<Reply> takeOver(TableDefinition definition, List<StreamSink> sinks, String resource, String id);

    /**
     * Returns a rejection if a change of an existing table is known not to fit, otherwise null. For callers that
     * delegate the change to another component; {@link #change} and {@link #declare} run this check themselves.
     */
    default CompletionStage<Reply.Rejected> lackOfRoom(Table table, TableChange change) {
        return CompletableFuture.completedFuture(null);
    }

    /** Changes an existing table. Replies like {@link #declare}. */
    CompletionStage<Reply> change(String name, TableChange change);

    /**
     * Begins to replace the items of the table with that identifier, unless that is in progress with this source. Same
     * replies.
     */
    default CompletionStage<Reply> restoreInPlace(String name, String id, RestoreSource source) {
        return CompletableFuture.completedFuture(
                new Reply.Rejected(Reply.Rejected.Kind.BACKUPS_UNAVAILABLE, "These tables have no backups"));
    }

    /** Cancels a table's restore in place, unless the switch has happened. Same replies. */
    default CompletionStage<Reply> cancelRestoreInPlace(String name) {
        return CompletableFuture.completedFuture(
                new Reply.Rejected(Reply.Rejected.Kind.NOT_FOUND, "No restore is in progress: " + name));
    }

    /** Sets how the pool deletes expired items. Completes with {@code Reply.Done}. */
    CompletionStage<Reply> setSweeps(SweepSettings sweeps);

    /**
     * Sets the pool's capacity quotas, which apply whatever the tables specify. Completes with {@code Reply.Done} or a
     * rejection.
     */
    CompletionStage<Reply> setQuotas(Quotas quotas);

    /**
     * Sets the pool's members and the number of cells that hold groups. Completes with {@code Reply.Done} or a
     * rejection.
     */
    CompletionStage<Reply> place(MemberList members, int cells, int groups);

    /** Begins or reverses a change of zones, or the replacement of a member. Completes like {@link #place}. */
    CompletionStage<Reply> changeMembers(MemberList from, MemberList to);

    /**
     * Starts deleting a table; its items are removed and its name is released in the background. Replies like
     * {@link #declare}.
     */
    CompletionStage<Reply> delete(String name, String resource);

    /**
     * Returns the job that would restore a table from a source, as {@code Reply.JobIs}, or a rejection. Changes
     * nothing.
     */
    default CompletionStage<Reply> locate(TableDefinition target, RestoreSource source) {
        return CompletableFuture.completedFuture(
                new Reply.Rejected(Reply.Rejected.Kind.BACKUPS_UNAVAILABLE, "These tables have no backups"));
    }
}
