package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.table.ContinuousBackupsSpecification;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Removes a {@linkplain Takeover#placeholder placeholder} that has no items, so that its held table can be restored.
 * All groups seal the table first, so no write is acknowledged between the check and the deletion. Never blocks.
 */
public record PlaceholderRemoval(Tables tables, Groups groups) {
    /** An empty table needs neither protection nor a final backup. */
    private static final TableChange UNPROTECT = TableChange.builder()
            .simple(SimpleSettings.NONE.withDeletionProtection(false))
            .continuousBackups(new ContinuousBackupsSpecification(false, null))
            .build();

    /**
     * Begins the deletion. Rejects it as in use if the table has items; the table may then be sealed until
     * {@link #reopen}.
     */
    public CompletionStage<Reply> remove(String name, Attempt attemptOrNull) {
        AllGroups all = new AllGroups(groups);
        return with(
                name,
                table -> ifEmpty(
                        all,
                        table,
                        () -> seal(all, table)
                                .thenCompose(done -> ifEmpty(all, table, () -> delete(table, attemptOrNull)))));
    }

    /** Supersedes earlier attempts to remove a placeholder, and lets it serve again. */
    public CompletionStage<Reply> reopen(String name, Attempt attemptOrNull) {
        return tables.raise(attemptOrNull == null ? null : attemptOrNull.fence())
                .thenCompose(raised -> with(name, table -> {
                    AllGroups all = new AllGroups(groups);
                    return toAll(all, new Command.ReopenTable(table.number(), numbers(table), List.of()))
                            .thenApply(done -> new Reply.TableIs(table));
                }));
    }

    private CompletionStage<Reply> with(String name, Function<Table, CompletionStage<Reply>> action) {
        return tables.latest()
                .thenCompose(catalogue -> Takeover.of(catalogue)
                        .placeholder(name, catalogue)
                        .map(action)
                        .orElseGet(() -> rejected(Kind.NOT_FOUND, "Placeholder not found: " + name)));
    }

    private static CompletionStage<Reply> ifEmpty(AllGroups all, Table table, Supplier<CompletionStage<Reply>> next) {
        return all.migrationStates(table, null)
                .thenCompose(states -> states.stream().anyMatch(state -> state.hasItems() || state.hasLocks())
                        ? rejected(Kind.RESOURCE_IN_USE, "The table has items: " + table.name())
                        : next.get());
    }

    private static CompletionStage<Void> seal(AllGroups all, Table table) {
        return toAll(all, new Command.SealTable(table.number(), numbers(table)));
    }

    /** The empty command makes the catalogue confirm that no group was missed. */
    private static CompletionStage<Void> toAll(AllGroups all, Command command) {
        return all.apply(command)
                .thenCompose(done -> all.report(new Command.KeepBackups(List.of())))
                .thenAccept(isComplete -> {
                    if (!isComplete) {
                        throw new Groups.UnavailableException("A replication group is being split");
                    }
                });
    }

    private CompletionStage<Reply> delete(Table table, Attempt attemptOrNull) {
        Tables pinned = tables.pinnedTo(table);
        return pinned.change(table.name(), UNPROTECT).thenCompose(reply -> {
            if (reply instanceof Reply.Rejected(var kind, var message)) {
                throw new Groups.UnavailableException(message);
            }
            return pinned.changedBy(attemptOrNull).delete(table.name(), null);
        });
    }

    private static int numbers(Table table) {
        return Table.numbersTaken(table.definition());
    }

    private static CompletionStage<Reply> rejected(Kind kind, String message) {
        return CompletableFuture.completedFuture(new Reply.Rejected(kind, message));
    }
}
