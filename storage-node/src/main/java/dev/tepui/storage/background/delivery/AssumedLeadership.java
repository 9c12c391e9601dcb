package dev.tepui.storage.background.delivery;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;

/** Leadership of a group that has no Raft terms, so it is held whenever {@code leads} reports it. */
public record AssumedLeadership(int group, IntPredicate leads) implements Leadership {
    @Override
    public boolean isHeld() {
        return leads.test(group);
    }

    @Override
    public CompletionStage<Boolean> confirm() {
        return CompletableFuture.completedFuture(isHeld());
    }
}
