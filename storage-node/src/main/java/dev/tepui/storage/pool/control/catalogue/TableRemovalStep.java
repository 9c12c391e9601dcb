package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.DeletionStage;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Completes the deletion of a table, after {@link TableDrainStep}:
 *
 * <ol>
 *   <li>A job that is loading the table is ended.
 *   <li>Backups in progress complete. If the table has continuous backups, a final backup of its last recovery point is
 *       retained.
 *   <li>Every group drops the table's items and rejects further writes to it.
 *   <li>Only after all groups have confirmed does the catalogue remove the table, or hide it if it has streams.
 * </ol>
 *
 * <p>To avoid waiting for the object store, a user can delete the backups and disable continuous backups.
 */
public record TableRemovalStep(Groups groups, Supplier<Catalogue> catalogue, FinalBackupStep finalBackups)
        implements TableStep {
    /** The failure of a job whose table has been deleted. */
    static final Job.Failure DELETED = new Job.Failure("TableDeleted", "The table has been deleted");

    @Override
    public boolean isNeeded(Table table) {
        return DeletionStage.of(catalogue.get(), table) == DeletionStage.DROP;
    }

    @Override
    public boolean takesDeletedTables() {
        return true;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        Job job = catalogue.get().loadingJob(table);
        if (job != null && job.status() == Job.Status.RUNNING) {
            long now = finalBackups.poolMillis().orElse(job.beganAtMillis());
            // The step runs again once the catalogue shows that the job has ended.
            return groups.write(Replica.CATALOGUE, new Command.FinishJob(job.id(), DELETED, now))
                    .thenApply(ended -> false);
        }
        boolean hadAllItems = job == null || job.isDone();
        boolean keepsStreams = !table.streams().all().isEmpty() && DeletionStage.outlivesItems(catalogue.get(), table);
        return ensureArchived(table, hadAllItems).thenCompose(archived -> {
            if (!archived) {
                return CompletableFuture.completedFuture(false);
            }
            return keepsStreams ? end(table) : remove(table);
        });
    }

    private CompletionStage<Boolean> ensureArchived(Table table, boolean hadAllItems) {
        List<Backup> backups = catalogue.get().backups().values().stream()
                .filter(backup -> backup.table().id().equals(table.id()))
                .toList();
        boolean backedUp = backups.stream().noneMatch(backup -> backup.status() == Backup.Status.CREATING);
        // A group that has dropped the table can no longer report its archiving progress, so an interrupted step must
        // resume without asking.
        boolean isKept = backups.stream().anyMatch(backup -> backup.type() == Backup.Type.SYSTEM);
        return backedUp && hadAllItems && !isKept && table.continuousBackups().enabled()
                ? finalBackups.keep(table)
                : CompletableFuture.completedFuture(backedUp);
    }

    /** Drops a table except for the change log of its streams, which stay readable until they expire. */
    private CompletionStage<Boolean> end(Table table) {
        OptionalLong now = finalBackups.poolMillis();
        if (now.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        return drop(
                table,
                new Command.DropItems(table.number(), Table.numbersTaken(table.definition())),
                new Command.AdvanceDeletion(table.number(), Command.DeletionAction.END, now.getAsLong()));
    }

    /** Drops a DELETING table from all groups and from the catalogue, without waiting for its backups or streams. */
    public CompletionStage<Boolean> remove(Table table) {
        return drop(
                table,
                new Command.DropTable(table.number(), Table.numbersTaken(table.definition())),
                new Command.RemoveTable(table.number()));
    }

    private CompletionStage<Boolean> drop(Table table, Command ofItems, CatalogueCommand report) {
        AllGroups all = new AllGroups(groups);
        CompletionStage<Void> dropped = all.apply(ofItems);
        IntStream indexes = table.consumers().indexes().all().stream().mapToInt(TableIndex::number);
        for (int number :
                IntStream.concat(indexes, table.consumers().versionNumbers()).toArray()) {
            dropped = dropped.thenCompose(before -> all.apply(new Command.DropTable(number, 1)));
        }
        return dropped.thenCompose(gone -> all.report(report));
    }
}
