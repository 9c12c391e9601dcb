package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletionStage;

/**
 * Removes the version timestamps of a table that is no longer replicated to any other region:
 *
 * <ol>
 *   <li>Every group has already learned to stop writing version timestamps; see {@link ConsumerPropagationStep}.
 *   <li>Every group drops the version timestamps.
 *   <li>Only then does the catalogue forget their table number. Other regions can then join, except those that have
 *       left.
 * </ol>
 */
public record VersionCleanupStep(Groups groups) implements TableStep {
    @Override
    public boolean isNeeded(Table table) {
        TableReplicas replicas = table.consumers().replicas();
        return replicas.isEnding() && replicas.isSettled() && table.status() == Table.Status.ACTIVE;
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        TableReplicas replicas = table.consumers().replicas();
        AllGroups all = new AllGroups(groups);
        return all.apply(new Command.DropTable(replicas.versioning().number(), 1))
                .thenCompose(
                        dropped -> all.report(new Command.ReplaceReplicas(table.number(), replicas, replicas.ended())));
    }
}
