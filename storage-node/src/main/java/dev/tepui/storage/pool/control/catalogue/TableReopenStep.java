package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletionStage;

/** Completes the undo of a deletion, while clients wait: every group opens the table, and only then the catalogue. */
public record TableReopenStep(Groups groups) implements TableStep {
    @Override
    public boolean isNeeded(Table table) {
        return table.generation().phase() == Generation.Phase.REOPENING && table.status() != Table.Status.DELETING;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        DeletionReports reports = new DeletionReports(new AllGroups(groups), table);
        return reports.setOpen(true).thenCompose(opened -> reports.advance(Command.DeletionAction.OPEN, 0));
    }
}
