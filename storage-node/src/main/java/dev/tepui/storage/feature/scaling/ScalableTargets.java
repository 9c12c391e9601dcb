package dev.tepui.storage.feature.scaling;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Updates the pool's autoscaling targets with optimistic concurrency. Non-blocking; stages fail like those of
 * {@link Groups}.
 */
public record ScalableTargets(Tables tables, Groups groups) {
    /** The autoscaler itself changes a target at most every few seconds. */
    private static final int TRIES = 10;

    /** Computes the new value of a target. */
    @FunctionalInterface
    public interface Change {
        /**
         * Called again after a concurrent update. May throw to reject the change.
         *
         * @param before the current target; null if there is none
         * @return the new target, or null to remove it
         */
        ScalableTarget apply(Catalogue catalogue, ScalableTarget before);
    }

    /** Changes the target of a dimension. Completes with the new target, or with null if it was removed. */
    public CompletionStage<ScalableTarget> change(ScalableDimension of, Change change) {
        return change(of, change, null);
    }

    /** Changes a target for a client's attempt, which has no effect once its retry has started. */
    public CompletionStage<ScalableTarget> change(ScalableDimension of, Change change, Fence fenceOrNull) {
        return change(of, change, fenceOrNull, TRIES);
    }

    private CompletionStage<ScalableTarget> change(ScalableDimension of, Change change, Fence fenceOrNull, int tries) {
        if (tries == 0) {
            return CompletableFuture.failedFuture(
                    new Groups.UnavailableException("too many concurrent updates of the scalable target " + of.text()));
        }
        return tables.latest().thenCompose(catalogue -> {
            ScalableTarget before = catalogue.scaling().get(of.text());
            ScalableTarget after = change.apply(catalogue, before);
            if (Objects.equals(before, after)) {
                return CompletableFuture.completedFuture(after);
            }
            return groups.write(
                            Replica.CATALOGUE,
                            new Command.ReplaceTarget(of, before, after),
                            Attempt.fencedBy(fenceOrNull))
                    .thenCompose(reply -> reply instanceof Reply.Done
                            ? CompletableFuture.completedFuture(after)
                            : change(of, change, fenceOrNull, tries - 1));
        });
    }
}
