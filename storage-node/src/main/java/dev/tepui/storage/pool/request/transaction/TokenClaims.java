package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Scheduler;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Detects the reuse of a client request token for different actions that have a different coordinator group. A
 * transaction committed with a token claims it in the group that owns the token's hash. Claims are written in batches;
 * until then, that group's leader remembers which coordinators have tried the token, and those are queried.
 */
final class TokenClaims {
    private static final long CLAIM_AFTER_MILLIS = 500;

    /** A placeholder ID that belongs to no transaction. */
    private static final UUID ANONYMOUS = new UUID(0, 0);

    private final Groups groups;
    private final DeferredWrites<Command.Claim> claiming;

    /** {@code scheduler} times the batched writes. */
    TokenClaims(Groups groups, Scheduler scheduler) {
        this.groups = groups;
        this.claiming = new DeferredWrites<>(groups, scheduler, CLAIM_AFTER_MILLIS, Command.ClaimTokens::new);
    }

    /**
     * Returns whether different actions have been committed with this token. Call before committing anything.
     *
     * @param coordinator the group that will commit the transaction
     */
    CompletionStage<Boolean> isUsedOtherwise(Transaction.Token token, int coordinator) {
        return isUsedOtherwise(home(token), new Read.TryToken(token, coordinator), token);
    }

    private CompletionStage<Boolean> isUsedOtherwise(int home, Read read, Transaction.Token token) {
        return groups.read(home, read, true).thenCompose(reply -> switch (reply) {
            case ReadReply.Moved(var owner) -> isUsedOtherwise(owner, read, token);
            case ReadReply.TokenIs(var use) ->
                CompletableFuture.completedFuture(use != null && !use.digest().equals(token.digest()));
            case ReadReply.TokenTried(var coordinators) -> isUsedAtOneOf(coordinators, token);
            default -> throw new IllegalStateException("unexpected reply to a token claim: " + reply);
        });
    }

    private CompletionStage<Boolean> isUsedAtOneOf(List<Integer> coordinators, Transaction.Token token) {
        CompletionStage<Boolean> used = CompletableFuture.completedFuture(false);
        for (int coordinator : coordinators) {
            used = used.thenCombine(isUsedAt(coordinator, token), Boolean::logicalOr);
        }
        return used;
    }

    /** For a transaction without actions, a coordinator's reply depends only on the token. */
    private CompletionStage<Boolean> isUsedAt(int coordinator, Transaction.Token token) {
        Transaction nothing = new Transaction(ANONYMOUS, coordinator, List.of(coordinator), Long.MAX_VALUE, token);
        return groups.read(coordinator, new Read.TryTransaction(nothing, List.of()), true)
                .thenApply(reply -> ((ReadReply.Tried) reply).outcome() instanceof Reply.TokenRejected);
    }

    /** Claims the token asynchronously. */
    void claim(UUID transaction, int coordinator, Transaction.Token token) {
        claiming.add(home(token), new Command.Claim(transaction, coordinator, token));
    }

    private int home(Transaction.Token token) {
        return groups.groupOf(token.hash());
    }
}
