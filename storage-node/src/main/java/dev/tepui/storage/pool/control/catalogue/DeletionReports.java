package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import java.util.concurrent.CompletionStage;

/** Talks to all groups and the catalogue about one version of a deleted table. An undo makes it all ineffective. */
record DeletionReports(AllGroups all, Table table) {
    /** Seals or opens the table in all groups. They first learn its version, so that they ignore late commands. */
    CompletionStage<Void> setOpen(boolean isOpen) {
        Command set = new Command.SetTableAccess(
                table.number(),
                Table.numbersTaken(table.definition()),
                table.consumers().version(),
                isOpen);
        return ConsumerPropagationStep.propagate(all, table).thenCompose(known -> all.apply(set));
    }

    /** Completes with whether the catalogue has recorded the step. */
    CompletionStage<Boolean> advance(Command.DeletionAction action, long nowMillis) {
        return report(new Command.AdvanceDeletion(table.number(), action, nowMillis));
    }

    /** Completes with whether the catalogue has accepted the command. */
    CompletionStage<Boolean> report(CatalogueCommand command) {
        return all.report(guarded(table, command));
    }

    static CatalogueCommand guarded(Table table, CatalogueCommand command) {
        return new Command.IfConsumersAre(table.number(), table.consumers().version(), command);
    }
}
