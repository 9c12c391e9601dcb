package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Releases the generation that a restore in place has replaced. {@link TableRemovalStep} deletes it after these are
 * done:
 *
 * <ul>
 *   <li>a system backup holds its recovery window;
 *   <li>each sink has received its last change, or has been removed from the table;
 *   <li>its streams have expired, or the table has been deleted.
 * </ul>
 *
 * @param hasObjectStore false if the pool cannot keep a backup
 */
public record ReplacedTableReleaseStep(
        Groups groups,
        Supplier<Catalogue> catalogue,
        FinalBackupStep lastMoments,
        PoolTime poolTime,
        boolean hasObjectStore)
        implements TableStep {

    @Override
    public boolean isNeeded(Table table) {
        // Groups must know that the table is archived, and other steps have their turn first.
        return table.generation().phase() == Generation.Phase.REPLACED
                && table.status() != Table.Status.DELETING
                && table.consumers().areSettled()
                && (table.continuousBackups().enabled()
                        || !Generations.sinks(table).isEmpty()
                        || table.streams().all().isEmpty()
                        || successor(table) == null);
    }

    /** The table that has the name now; null if its deletion has freed the name. */
    private Table successor(Table replaced) {
        Table current = catalogue.get().get(replaced.name());
        return current != null && current.isGenerationOf(replaced) ? current : null;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        if (!table.continuousBackups().enabled() && Generations.sinks(table).isEmpty()) {
            return advance(table, RestoreAction.DISCARD);
        }
        return releaseSinks(table).thenCombine(releaseArchive(table), Boolean::logicalOr);
    }

    private CompletionStage<Boolean> releaseArchive(Table table) {
        if (!table.continuousBackups().enabled()) {
            return CompletableFuture.completedFuture(false);
        }
        CompletionStage<Boolean> released =
                hasObjectStore ? keepBackup(table) : CompletableFuture.completedFuture(true);
        return released.thenCompose(
                done -> done ? advance(table, RestoreAction.END_ARCHIVE) : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Boolean> keepBackup(Table table) {
        return catalogue.get().systemBackupOf(table.id()) == null
                ? lastMoments.keep(table)
                : CompletableFuture.completedFuture(true);
    }

    /** Keeps the sinks that have a backlog, with the settings that the table has for them now. */
    private CompletionStage<Boolean> releaseSinks(Table table) {
        Table successor = successor(table);
        List<StreamSink> declared = successor == null ? List.of() : Generations.sinks(successor);
        AllGroups all = new AllGroups(groups);
        return new SinkBacklogs(all, table).pending(progress -> false).thenCompose(pending -> {
            List<StreamSink> sinks = pending.stream()
                    .flatMap(sink ->
                            declared.stream().filter(other -> other.name().equals(sink.name())))
                    .toList();
            return sinks.equals(Generations.sinks(table))
                    ? CompletableFuture.completedFuture(false)
                    : all.report(new Command.SetReplacedSinks(table.number(), sinks));
        });
    }

    private CompletionStage<Boolean> advance(Table table, RestoreAction action) {
        return new AllGroups(groups)
                .report(new Command.AdvanceRestore(table.number(), action, poolTime.timestampMillis()));
    }
}
