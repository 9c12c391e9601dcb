package dev.tepui.storage.pool.catalogue;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.pool.placement.Groups;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Changes the pool's scalable targets. Methods never block; stages fail as those of {@link Groups} do. */
public record ScalableTargets(Tables tables, Groups groups, PoolVersion poolVersion) {
    /** Scaling itself changes a target every few seconds at most. */
    private static final int TRIES = 10;

    /** What a target is to become. */
    @FunctionalInterface
    public interface Change {
        /**
         * Decides, maybe more than once: again when somebody else was faster. May throw to refuse.
         *
         * @param before the target as it is; null when there is none
         * @return null removes it
         */
        ScalableTarget apply(Catalogue catalogue, ScalableTarget before);
    }

    /** Why none can be changed now, for people to read; null when they can. */
    public String obstacle() {
        return poolVersion.isAtLeast(PoolVersion.SPLITS)
                ? null
                : "Tables can be scaled when all members of the pool have been upgraded. Please retry later";
    }

    /** Changes the target of a dimension; completes with what it has become, null when there is none any more. */
    public CompletionStage<ScalableTarget> change(ScalableDimension of, Change change) {
        return change(of, change, null);
    }

    /** The same for a client's attempt, which has no effect once its retry has begun. */
    public CompletionStage<ScalableTarget> change(ScalableDimension of, Change change, Fence fenceOrNull) {
        return obstacle() == null
                ? change(of, change, fenceOrNull, TRIES)
                : CompletableFuture.failedFuture(new Groups.UnavailableException(obstacle()));
    }

    private CompletionStage<ScalableTarget> change(ScalableDimension of, Change change, Fence fenceOrNull, int tries) {
        if (tries == 0) {
            return CompletableFuture.failedFuture(
                    new Groups.UnavailableException("others change the scalable target all the time: " + of.text()));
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
