package dev.tepui.storage.pool.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.pool.placement.PoolTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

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

    /** The table that has the name now; null if it has been deleted. */
    private Table successor(Table replaced) {
        Table current = catalogue.get().get(replaced.name());
        return current != null && current.status() != Table.Status.DELETING && current.isGenerationOf(replaced)
                ? current
                : null;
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
        Catalogue now = catalogue.get();
        return now.systemBackupOf(table.id()) == null
                ? lastMoments.keep(table, now.poolVersion())
                : CompletableFuture.completedFuture(true);
    }

    /** Keeps the sinks that have a backlog, with the settings that the table has for them now. */
    private CompletionStage<Boolean> releaseSinks(Table table) {
        Table successor = successor(table);
        List<StreamSink> declared = successor == null ? List.of() : Generations.sinks(successor);
        CompletionStage<List<StreamSink>> remaining = CompletableFuture.completedFuture(List.of());
        for (TableSink sink : table.consumers().sinks().wanted()) {
            Stream<StreamSink> same =
                    declared.stream().filter(other -> other.name().equals(sink.name()));
            remaining = remaining.thenCombine(
                    hasBacklog(table, sink),
                    (before, pending) ->
                            pending ? Stream.concat(before.stream(), same).toList() : before);
        }
        return remaining.thenCompose(sinks -> sinks.equals(Generations.sinks(table))
                ? CompletableFuture.completedFuture(false)
                : new AllGroups(groups).report(new Command.SetReplacedSinks(table.number(), sinks)));
    }

    private CompletionStage<Boolean> hasBacklog(Table table, TableSink sink) {
        CompletionStage<Boolean> any = CompletableFuture.completedFuture(false);
        for (int group = 0; group < groups.count(); group++) {
            any = any.thenCombine(
                    hasBacklog(group, table.number(), ConsumerPropagationStep.captureOf(sink)), Boolean::logicalOr);
        }
        return any;
    }

    private CompletionStage<Boolean> hasBacklog(int group, int table, String name) {
        return groups.read(group, new Read.GetCaptures(table), true).thenCompose(reply -> {
            Capture capture = reply instanceof ReadReply.CapturesAre known
                    ? known.captures().find(name)
                    : null;
            return capture == null || !capture.isDelivered()
                    ? CompletableFuture.completedFuture(false)
                    : groups.read(
                                    group,
                                    new Read.GetChanges(
                                            table, capture.progress().passed(), 1, 1),
                                    true)
                            .thenApply(page -> page instanceof ReadReply.ChangesAre are
                                    && !are.changes().isEmpty());
        });
    }

    private CompletionStage<Boolean> advance(Table table, RestoreAction action) {
        return new AllGroups(groups)
                .report(new Command.AdvanceRestore(table.number(), action, poolTime.timestampMillis()));
    }
}
