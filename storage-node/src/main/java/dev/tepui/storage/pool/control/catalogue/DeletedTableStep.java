package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Kept;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Looks after the tables that have lost their names by a deletion. It gives a kept table with continuous backups its
 * final backup, and discards what remains of a dropped table when its last stream has expired.
 *
 * @param hasObjectStore false if the pool cannot keep a backup
 */
public record DeletedTableStep(
        Groups groups, Supplier<Catalogue> catalogue, FinalBackupStep finalBackups, boolean hasObjectStore)
        implements TableStep {
    @Override
    public boolean takesDeletedTables() {
        return true;
    }

    @Override
    public boolean isNeeded(Table table) {
        if (table.status() == Table.Status.DELETING || !table.consumers().areSettled()) {
            return false;
        }
        return table.generation().phase() == Generation.Phase.ENDED
                ? table.streams().all().isEmpty()
                : table.generation().phase() == Generation.Phase.KEPT && lacksBackup(table);
    }

    private boolean lacksBackup(Table table) {
        Catalogue now = catalogue.get();
        Kept kept = now.kept().get(table.id());
        return hasObjectStore
                && table.continuousBackups().enabled()
                && kept != null
                && !kept.isPastRecoveryPeriod(table, finalBackups.poolMillis().orElse(0))
                && now.systemBackupOf(table.id()) == null;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        return table.generation().phase() == Generation.Phase.ENDED
                ? new DeletionReports(new AllGroups(groups), table).advance(Command.DeletionAction.DISCARD, 0)
                : finalBackups.keep(table);
    }
}
