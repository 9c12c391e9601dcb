package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.DeletionStage;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Begins the deletion of a table that is kept, or that has sinks or streams:
 *
 * <ol>
 *   <li>Every group seals the table, and finishes the transactions that it had prepared.
 *   <li>Each sink receives the table's last change, or a user removes it.
 *   <li>A table that is to be kept is hidden. {@link TableRemovalStep} drops the others, and those without items.
 * </ol>
 */
public record TableDrainStep(Supplier<Catalogue> catalogue, GenerationSealStep sealing) implements TableStep {
    /** The other regions had caught up when the deletion was accepted, so they lack only the writes since then. */
    private static final long REPLICATION_MILLIS = 2_000;

    @Override
    public boolean isNeeded(Table table) {
        DeletionStage stage = DeletionStage.of(catalogue.get(), table);
        return stage == DeletionStage.SEAL || stage == DeletionStage.DRAIN;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        Catalogue now = catalogue.get();
        DeletionReports reports = new DeletionReports(new AllGroups(sealing.groups()), table);
        return switch (DeletionStage.of(now, table)) {
            case SEAL -> seal(reports);
            case DRAIN -> drain(reports, now);
            case NONE, DROP -> CompletableFuture.completedFuture(false);
        };
    }

    private CompletionStage<Boolean> seal(DeletionReports reports) {
        FinalReplicationStep regions = new FinalReplicationStep(
                sealing.groups(), region -> true, this::nowMillis, sealing.scheduler(), REPLICATION_MILLIS);
        return reports.setOpen(false)
                .thenCompose(done -> sealing.awaitTransactions(reports.all()))
                .thenCompose(isQuiet -> isQuiet
                        ? regions.laggingRegion(reports.table().withStatus(Table.Status.ACTIVE))
                                .thenCompose(lagging -> reports.advance(Command.DeletionAction.DRAIN, nowMillis()))
                        : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Boolean> drain(DeletionReports reports, Catalogue now) {
        Table table = reports.table();
        Set<String> behind = now.sinksBehind(table);
        return new SinkBacklogs(reports.all(), table)
                .pending(Progress::isRecording)
                .thenCompose(pending -> {
                    if (!pending.isEmpty()
                            || Generations.sinks(table).stream()
                                    .map(StreamSink::name)
                                    .anyMatch(behind::contains)) {
                        return CompletableFuture.completedFuture(false);
                    }
                    return now.keeps(table)
                            ? keep(reports)
                            : reports.report(new Command.SetReplacedSinks(table.number(), List.of()));
                });
    }

    private CompletionStage<Boolean> keep(DeletionReports reports) {
        Table table = reports.table();
        return reports.all()
                .migrationStates(table, null)
                .thenCompose(states -> states.stream().anyMatch(state -> state.hasItems() || state.hasLocks())
                        ? reports.advance(Command.DeletionAction.KEEP, nowMillis())
                        : reports.report(new Command.Purge(table.id(), Command.PurgeCause.EMPTY, nowMillis())));
    }

    private long nowMillis() {
        return sealing.poolTime().timestampMillis();
    }
}
