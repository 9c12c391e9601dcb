package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Takeover.LostTable;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Rejects the creation of an empty table in the place of one that a predecessor had. While a new pool has not read its
 * object store, it admits only tables that are explicitly empty. Never blocks.
 */
public record TableHoldGate(Tables tables, Groups groups, boolean hasObjectStore) {
    /** Admits every table, as in a pool without an object store. */
    public static final TableHoldGate OPEN = new TableHoldGate(null, null, false);

    /** A new pool needs about a second to read the store. Requests wait for that instead of failing. */
    private static final long SEARCH_MILLIS = 15_000;

    /**
     * Runs a declaration unless its table is held back. Fails as unavailable while the pool cannot determine that.
     *
     * @param source null if the caller has specified none; {@link RestoreSource#EMPTY} skips the recovery of the held
     *     data
     * @param declare receives the source, or null for an empty table
     */
    public CompletionStage<Reply> admit(
            TableDefinition definition, RestoreSource source, Function<RestoreSource, CompletionStage<Reply>> declare) {
        boolean isEmpty = RestoreSource.EMPTY.equals(source);
        if (!hasObjectStore) {
            return declare.apply(isEmpty ? null : source);
        }
        String name = definition.name();
        if (isEmpty) {
            return updater()
                    .update(takeover -> takeover.skipping(List.of(name)))
                    .thenCompose(done -> declare.apply(null));
        }
        return afterSearch(SEARCH_MILLIS, name).thenCompose(catalogue -> {
            Takeover takeover = Takeover.of(catalogue).following(catalogue);
            if (!takeover.isSearched() && catalogue.get(name) == null) {
                throw new Groups.UnavailableException("The pool cannot create tables until it has checked its object"
                        + " store for the tables of a predecessor"
                        + (takeover.problem() == null ? "" : ": " + takeover.problem()));
            }
            boolean isHeld = source == null
                    && isMissing(catalogue.get(name))
                    && takeover.held(name)
                            .filter(lost -> !isFilledByPeer(lost, definition))
                            .isPresent();
            return isHeld ? CompletableFuture.completedFuture(held(name)) : declare.apply(source);
        });
    }

    /** The latest catalogue. Waits up to {@code maxMillis} for the search, unless the named table exists. */
    public CompletionStage<Catalogue> afterSearch(long maxMillis, String table) {
        return tables.latestWhen(
                catalogue -> {
                    Takeover takeover = Takeover.of(catalogue);
                    return !hasObjectStore
                            || takeover.isSearched()
                            || takeover.problem() != null
                            || catalogue.get(table) != null;
                },
                maxMillis);
    }

    /** Changes the takeover state that this gate follows. */
    public TakeoverUpdater updater() {
        return new TakeoverUpdater(groups, tables::latest);
    }

    private static boolean isMissing(Table tableOrNull) {
        return tableOrNull == null || tableOrNull.status() == Table.Status.DELETING;
    }

    /** A new replica stays CREATING until the peer has filled it. */
    private static boolean isFilledByPeer(LostTable lost, TableDefinition definition) {
        return lost.peer() != null && definition.replicas().contains(lost.peer());
    }

    private static Reply held(String name) {
        return new Reply.Rejected(
                Reply.Rejected.Kind.RESOURCE_IN_USE,
                "Table is held back for disaster recovery, because a predecessor of this pool had it: " + name
                        + ". Restore it from a backup, or have an administrator skip its recovery");
    }
}
