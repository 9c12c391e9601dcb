package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Begins and cancels restores in place. A request names the identifier of the table that it replaces, and the switch
 * changes that identifier, so a request takes effect once at most. Both methods are idempotent, and complete with
 * {@code Reply.TableIs} or {@code Reply.Rejected}.
 *
 * @param write applies a command to the catalogue
 */
record InPlaceRestores(
        Groups groups,
        Tables tables,
        ReplicatedTables.Identity identity,
        Function<CatalogueCommand, CompletionStage<Reply>> write) {

    /** Stages a restore from {@code source}. A staged restore from another source is discarded. */
    CompletionStage<Reply> begin(String name, String tableId, RestoreSource source) {
        return tables.latest().thenCompose(catalogue -> {
            Table table = catalogue.get(name);
            Reply rejection = rejection(catalogue, name, tableId, source);
            if (rejection != null) {
                return CompletableFuture.completedFuture(rejection);
            }
            Table staged = catalogue.stagedFor(table);
            if (staged == null) {
                return stage(catalogue, table, source);
            }
            if (!staged.generation().isRequestedHere()) {
                return rejected(Kind.RESOURCE_IN_USE, "Another region is restoring the table: " + name);
            }
            return staged.generation().restore().source().equals(key(source))
                    ? CompletableFuture.completedFuture(new Reply.TableIs(table))
                    : discard(staged)
                            .thenCompose(discarded -> rejected(
                                    Kind.RESOURCE_IN_USE, "The restore from the previous source is being discarded"));
        });
    }

    private static Reply rejection(Catalogue catalogue, String name, String tableId, RestoreSource source) {
        Table table = catalogue.get(name);
        if (source.importArn() != null) {
            return new Reply.Rejected(Kind.VALIDATION, "A table cannot be restored in place from an import");
        }
        if (table == null || !table.id().equals(tableId)) {
            return new Reply.Rejected(Kind.RESOURCE_IN_USE, "Table " + name + " does not have the ID " + tableId);
        }
        return table.status() == Table.Status.ACTIVE
                ? null
                : new Reply.Rejected(
                        Kind.RESOURCE_IN_USE,
                        "Table " + name + " is " + table.status().shown());
    }

    private CompletionStage<Reply> stage(Catalogue catalogue, Table table, RestoreSource source) {
        String id = identity.ids().get().toString();
        Generation.Restore restore = new Generation.Restore(id, table.id(), key(source));
        RestoreSources sources = new RestoreSources(groups, identity, table.definition(), true);
        return sources.begin(source, catalogue, id, job -> {
                    Reply rejection = sources.recentFailure(source, job, catalogue);
                    return rejection == null
                            ? write.apply(new Command.StageRestore(table.number(), id, restore, job, now()))
                            : CompletableFuture.completedFuture(rejection);
                })
                .thenApply(reply -> reply instanceof Reply.Moved
                        ? new Reply.Rejected(Kind.RESOURCE_IN_USE, "A replication group is being split")
                        : reply);
    }

    /** Discards the restore that was requested in this region, unless the switch has happened. */
    CompletionStage<Reply> cancel(String name) {
        return tables.latest().thenCompose(catalogue -> {
            Table table = catalogue.get(name);
            if (table == null) {
                return rejected(Kind.NOT_FOUND, "Table not found: " + name);
            }
            Table staged = catalogue.stagedFor(table);
            return staged == null || !staged.generation().isRequestedHere()
                    ? CompletableFuture.completedFuture(new Reply.TableIs(table))
                    : discard(staged)
                            .thenApply(reply -> reply instanceof Reply.Done ? new Reply.TableIs(table) : reply);
        });
    }

    private CompletionStage<Reply> discard(Table staged) {
        return write.apply(new Command.AdvanceRestore(staged.number(), RestoreAction.DISCARD, now()));
    }

    private static String key(RestoreSource source) {
        return source.backupArn() == null ? source.tableName() + "@" + source.atMillis() : source.backupArn();
    }

    private long now() {
        return identity.poolTime().agreedMillis();
    }

    private static CompletionStage<Reply> rejected(Kind kind, String message) {
        return CompletableFuture.completedFuture(new Reply.Rejected(kind, message));
    }
}
