package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.RestoreCommands.RestoreAction;
import dev.tepui.storage.model.table.Generation.Phase;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps a staged generation in step with the table that it is to replace, and switches to it when it is ready. For a
 * global table, {@code feature.region} decides on the switch.
 */
public record RestoreSwitchStep(Groups groups, Supplier<Catalogue> catalogue, GenerationSealStep sealing)
        implements TableStep {

    @Override
    public boolean isNeeded(Table table) {
        return nextAction(table) != null;
    }

    /** What a staged generation needs now; null if nothing. */
    private RestoreAction nextAction(Table staged) {
        if (staged.generation().phase() != Phase.STAGED || staged.status() == Table.Status.DELETING) {
            return null;
        }
        Table current = catalogue.get().get(staged.name());
        if (current == null
                || current.status() == Table.Status.DELETING
                || !current.id().equals(staged.generation().replaces())) {
            // A catalogue newer than the argument may show the switch. It then rejects the action.
            return RestoreAction.DISCARD;
        }
        if (staged.status() == Table.Status.LOADING) {
            return null;
        }
        if (!Generations.isAligned(staged, current)) {
            return staged.mustWaitFor(Generations.alignedDefinition(staged, current)) ? null : RestoreAction.ALIGN;
        }
        boolean isLocal = staged.generation().isRequestedHere()
                && current.definition().replicas().isEmpty();
        return isLocal && Generations.isReady(staged, current) ? RestoreAction.SWITCH : null;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        AllGroups all = new AllGroups(groups);
        RestoreAction action = nextAction(table);
        if (action != RestoreAction.SWITCH) {
            return action == null ? CompletableFuture.completedFuture(false) : advance(all, table, action);
        }
        // A group without quorum could not seal, and the whole table would wait for it.
        return all.probe().thenCompose(reachable -> advance(all, table, action)).thenCompose(switched -> {
            Table replaced = catalogue.get().withId(table.generation().replaces());
            // Clients are waiting, so this does not wait for the next round.
            return replaced != null && sealing.isNeeded(replaced)
                    ? sealing.take(replaced)
                    : CompletableFuture.completedFuture(switched);
        });
    }

    private CompletionStage<Boolean> advance(AllGroups all, Table table, RestoreAction action) {
        return all.report(new Command.AdvanceRestore(
                table.number(), action, sealing.poolTime().timestampMillis()));
    }
}
