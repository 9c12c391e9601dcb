package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the tables of a request. This node's catalogue may be slightly stale. If it lacks a table or index, or a
 * replica has dropped one, the lookup is retried once with the latest catalogue before the client gets a not-found
 * error.
 */
public final class TableLookup {
    /** Signals that this node's catalogue may be stale, because it or a replica lacks the requested table or index. */
    public static final class OutdatedException extends RuntimeException {
        private final transient ApiError response;

        /** @param response the error for the client if the latest catalogue gives the same result */
        public OutdatedException(ApiError response) {
            super(response.getMessage(), null, false, false);
            this.response = response;
        }
    }

    private static final String IN_USE = "Attempt to change a resource which is still in use: ";

    /** How long a request waits for the switch of a restore in place. It then fails with a retryable error. */
    private static final long SWITCH_MAX_MILLIS = 5_000;

    private record Known(Catalogue catalogue, Map<String, TableAccess> tables) {}

    private final Tables tables;
    private final long collectionMaxBytes;
    private final Function<Table, CapacityAdmission> admissions;
    private volatile Known known;

    /**
     * @param collectionMaxBytes the maximum size of an item collection
     * @param admissions creates the admission control for a table
     */
    public TableLookup(Tables tables, long collectionMaxBytes, Function<Table, CapacityAdmission> admissions) {
        this.tables = tables;
        this.collectionMaxBytes = collectionMaxBytes;
        this.admissions = admissions;
    }

    /** Runs {@code work} on the request's table, which must be active. May run it twice if the catalogue was stale. */
    public <T> CompletionStage<T> withTable(Call call, Function<TableAccess, CompletionStage<T>> work) {
        return withTables(call, List.of(call.request().string("TableName")), found -> work.apply(found.get(0)));
    }

    /**
     * Like {@link #withTable}, for several tables as the client has specified them. {@code work} gets them in the same
     * order.
     */
    public <T> CompletionStage<T> withTables(
            Call call, List<String> namesOrArns, Function<List<TableAccess>, CompletionStage<T>> work) {
        List<String> names = new ArrayList<>(namesOrArns);
        names.replaceAll(call.scope()::table);
        List<TableAccess> found = access(tables.current(), names);
        if (found == null) {
            return withLatest(call, names, work);
        }
        label(call, names);
        CompletableFuture<T> attempt = attempt(work, found);
        if (attempt.isDone() && !attempt.isCompletedExceptionally()) {
            return attempt;
        }
        return attempt.exceptionallyCompose(failure -> Stages.unwrap(failure) instanceof OutdatedException
                ? withLatest(call, names, work)
                : CompletableFuture.failedFuture(Stages.unwrap(failure)));
    }

    private <T> CompletionStage<T> withLatest(
            Call call, List<String> names, Function<List<TableAccess>, CompletionStage<T>> work) {
        return tables.latestWhen(catalogue -> !isSwitching(catalogue, names), SWITCH_MAX_MILLIS)
                .thenCompose(catalogue -> {
                    if (isSwitching(catalogue, names)) {
                        throw new Groups.UnavailableException(
                                "the table is being opened after a restore or a deletion");
                    }
                    List<TableAccess> found = access(catalogue, names);
                    if (found == null) {
                        throw ApiError.tableNotFound();
                    }
                    label(call, names);
                    return attempt(work, found).exceptionallyCompose(failure -> {
                        if (!(Stages.unwrap(failure) instanceof OutdatedException outdated)) {
                            return CompletableFuture.failedFuture(Stages.unwrap(failure));
                        }
                        return wasReplaced(found, outdated)
                                .thenCompose(replaced -> replaced
                                        ? withLatest(call, names, work)
                                        : CompletableFuture.failedFuture(outdated.response));
                    });
                });
    }

    private static boolean isSwitching(Catalogue catalogue, List<String> names) {
        return names.stream().map(catalogue::get).anyMatch(table -> table != null && isOpening(table));
    }

    private static boolean isOpening(Table table) {
        return table.generation().isOpening();
    }

    /** Whether a group did not find one of the tables because a restore in place has replaced it meanwhile. */
    private CompletionStage<Boolean> wasReplaced(List<TableAccess> found, OutdatedException outdated) {
        if (outdated.response.type() != ApiError.Type.RESOURCE_NOT_FOUND) {
            return CompletableFuture.completedFuture(false);
        }
        return tables.latest()
                .thenApply(catalogue -> found.stream().map(TableAccess::table).anyMatch(table -> {
                    Table now = catalogue.get(table.name());
                    return now != null && table.id().equals(now.generation().replaces());
                }));
    }

    private static <T> CompletableFuture<T> attempt(
            Function<List<TableAccess>, CompletionStage<T>> work, List<TableAccess> found) {
        try {
            return work.apply(found).toCompletableFuture();
        } catch (OutdatedException outdated) {
            return CompletableFuture.failedFuture(outdated);
        }
    }

    /** A multi-table request gets no table label. */
    private static void label(Call call, List<String> names) {
        if (names.size() == 1) {
            call.table(names.get(0));
        }
    }

    /** The table from this node's catalogue or, failing that, from the latest one; null if it does not exist. */
    public CompletionStage<Table> find(Call call, String name) {
        Table table = tables.current().get(name);
        CompletionStage<Table> found = table != null
                ? CompletableFuture.completedFuture(table)
                : tables.latest().thenApply(catalogue -> catalogue.get(name));
        return found.thenApply(result -> {
            if (result != null) {
                call.table(name);
            }
            return result;
        });
    }

    /** The table from the latest catalogue; null if it does not exist. */
    public CompletionStage<Table> findLatest(Call call, String name) {
        return tables.latest().thenApply(catalogue -> {
            Table table = catalogue.get(name);
            if (table != null) {
                call.table(name);
            }
            return table;
        });
    }

    /** The table that a request will change, as returned by {@link Tables#seenBy}; null if it does not exist. */
    public CompletionStage<Table> findForChange(Call call, String name) {
        return tables.seenBy(call.attempt("look"), name).thenApply(table -> {
            if (table != null) {
                call.table(name);
            }
            return table;
        });
    }

    /** Waits until a table meets a condition or no longer exists, but at most for {@code maxMillis}. */
    public CompletionStage<?> await(String name, Predicate<Table> condition, long maxMillis) {
        return tables.latestWhen(
                catalogue -> catalogue.get(name) == null || condition.test(catalogue.get(name)), maxMillis);
    }

    /** This node's current version of a table; null if it is no longer active, or another one has its name. */
    public TableAccess current(Table earlier) {
        TableAccess access = access(tables.current(), earlier.name());
        return access != null && access.table().number() == earlier.number() ? access : null;
    }

    /** The source of a table that is being restored; null for any other table. */
    public RestoreSummary restoreOf(Table table) {
        return RestoreSummary.of(tables.current(), table);
    }

    /** Rejects a change to a table that is not active. */
    public static void checkActive(Table table) {
        if (table.status() == Table.Status.CREATING || table.status() == Table.Status.LOADING) {
            throw ApiError.resourceInUse(IN_USE + "Table is being created: " + table.name());
        }
        if (table.status() == Table.Status.DELETING) {
            throw ApiError.resourceInUse(IN_USE + "Table is being deleted: " + table.name());
        }
    }

    /** Rejects a stream change while the previous one has not reached all groups. */
    public static void checkStreamsSettled(Table table) {
        if (!table.streams().areSettled()) {
            throw ApiError.resourceInUse(IN_USE + "Table is being updated: " + table.name());
        }
    }

    /** Null if one of the tables is missing. */
    private List<TableAccess> access(Catalogue catalogue, List<String> names) {
        List<TableAccess> found = new ArrayList<>(names.size());
        for (String name : names) {
            TableAccess access = access(catalogue, name);
            if (access == null) {
                return null;
            }
            found.add(access);
        }
        return found;
    }

    private TableAccess access(Catalogue catalogue, String name) {
        Known cached = known;
        if (cached == null || cached.catalogue() != catalogue) {
            cached = new Known(catalogue, new ConcurrentHashMap<>());
            known = cached;
        }
        TableAccess access = cached.tables().get(name);
        if (access == null) {
            Table table = catalogue.get(name);
            if (table == null || table.status() != Table.Status.ACTIVE || isOpening(table)) {
                return null;
            }
            access = new TableAccess(table, collectionMaxBytes, admissions.apply(table));
            cached.tables().put(name, access);
        }
        return access;
    }
}
