package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.ChangeJob;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ReadReply.InventoryIs;
import dev.tepui.storage.model.pool.GroupLayout.Split;
import dev.tepui.storage.model.table.RecoveredTable;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The commands that reconcile the catalogue with the groups after a forced recovery; either may be behind. Pure. */
final class RepairPlan {
    private static final Job.Failure INTERRUPTED =
            new Job.Failure("ForcedRecovery", "A forced recovery may have lost items that the job had loaded");

    record Step(int group, Command command) {}

    private RepairPlan() {}

    /**
     * The steps in order. The last one finishes the recovery, unless the catalogue must first learn of a split.
     *
     * @param inventories by group, read before the catalogue
     */
    static List<Step> of(long epoch, Catalogue catalogue, List<InventoryIs> inventories, long nowMillis) {
        List<Step> steps = new ArrayList<>(abortions(catalogue, nowMillis));
        Optional<Split> unknown = inventories.stream()
                .flatMap(inventory -> inventory.splits().stream())
                .filter(split -> split.child() == inventories.size())
                .findFirst();
        if (unknown.isPresent()) {
            // The parent's leader finds the split done, and records it in the catalogue.
            steps.add(inCatalogue(
                    new Command.BeginSplit(unknown.get().parent(), unknown.get().firstHash())));
            return steps;
        }
        Set<Integer> kept = keptNumbers(catalogue);
        for (int group = 0; group < inventories.size(); group++) {
            for (Command command : repairs(catalogue, inventories.get(group), kept)) {
                steps.add(new Step(group, command));
            }
        }
        List<Integer> dropped = catalogue.allTables().stream()
                .map(Table::number)
                .filter(number ->
                        inventories.stream().anyMatch(found -> found.dropped().contains(number)))
                .toList();
        steps.add(inCatalogue(new Command.FinishRecovery(epoch, dropped)));
        return steps;
    }

    /** Unfinished backups, restores, imports, bulk puts and undos count on work that a group may have lost. */
    private static List<Step> abortions(Catalogue catalogue, long nowMillis) {
        List<Step> steps = new ArrayList<>();
        catalogue.backups().values().stream()
                .filter(backup -> backup.status() == Backup.Status.CREATING)
                .forEach(backup -> steps.add(inCatalogue(Backups.abortion(
                        backup, "A forced recovery may have lost changes that the backup needs.", catalogue))));
        catalogue.jobs().values().stream()
                .filter(job -> job.status() == Job.Status.RUNNING
                        && (job.work().table() != 0 || job.work().writesLikeAClient() || ChangeJob.isUndo(job)))
                .forEach(job -> steps.add(inCatalogue(new Command.FinishJob(job.id(), INTERRUPTED, nowMillis))));
        return steps;
    }

    private static List<Command> repairs(Catalogue catalogue, InventoryIs inventory, Set<Integer> kept) {
        List<Command> commands = new ArrayList<>();
        // Local indexes follow their table's number. They go first, and then the table with its item collections.
        for (int number : inventory.stored().reversed()) {
            if (!kept.contains(number)) {
                boolean withNext = inventory.stored().contains(number + 1) && !kept.contains(number + 1);
                commands.add(new Command.DropTable(number, withNext ? 2 : 1));
            }
        }
        for (Table table : catalogue.allTables()) {
            List<String> captures = ConsumerPropagationStep.requestedCaptures(table).stream()
                    .map(Capture.Spec::name)
                    .toList();
            if (!table.generation().isSuperseded()) {
                commands.add(new Command.ReopenTable(table.number(), Table.numbersTaken(table.definition()), captures));
            }
        }
        return commands;
    }

    /** Without the indexes that {@link RecoveredTable} backfills under new numbers. */
    private static Set<Integer> keptNumbers(Catalogue catalogue) {
        Set<Integer> kept = new HashSet<>();
        for (Table table : catalogue.allTables()) {
            IntStream.range(0, Table.numbersTaken(table.definition()))
                    .forEach(offset -> kept.add(table.number() + offset));
            if (table.generation().isSuperseded()) {
                table.consumers().indexes().all().forEach(index -> kept.add(index.number()));
            }
            table.consumers().versionNumbers().forEach(kept::add);
        }
        return kept;
    }

    private static Step inCatalogue(Command command) {
        return new Step(Replica.CATALOGUE, command);
    }
}
