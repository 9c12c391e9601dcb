package dev.tepui.storage.pool.control.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Changes the catalogue's {@link Takeover} by compare-and-set. Never blocks.
 *
 * @param latest the catalogue with every change that was acknowledged before the call
 */
public record TakeoverUpdater(Groups groups, Supplier<CompletionStage<Catalogue>> latest) {
    /** Applies a pure change, and retries after a concurrent one. */
    public CompletionStage<Void> update(UnaryOperator<Takeover> change) {
        return latest.get().thenCompose(catalogue -> {
            Takeover before = Takeover.of(catalogue);
            Takeover after = change.apply(before.following(catalogue)).following(catalogue);
            if (before.revision() > 0 && after.equals(before)) {
                return CompletableFuture.completedFuture(null);
            }
            return groups.write(Replica.CATALOGUE, new Command.ReplaceTakeover(after))
                    .thenCompose(reply ->
                            reply instanceof Reply.Rejected ? update(change) : CompletableFuture.completedFuture(null));
        });
    }
}
