package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.pool.request.transaction.WriteTransaction.AttemptResult;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Timeline;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Runs serializable read and write transactions over items in any groups. Thread-safe and non-blocking. Stages fail
 * like those of {@link Groups}.
 */
public final class Transactions {

    private final Groups groups;
    private final ConflictRetries retries;
    private final PoolTime poolTime;
    private final WriteTransaction.Dependencies tools;
    private final ConflictQueues queues;
    private final UnaryOperator<String> storedTokens;

    /**
     * {@code storedTokens} maps a client request token to the value under which it is stored.
     *
     * @param ids generates IDs that are never reused
     */
    public Transactions(
            Groups groups,
            ConflictRetries retries,
            Scheduler scheduler,
            Supplier<UUID> ids,
            PoolTime poolTime,
            UnaryOperator<String> storedTokens) {
        this.storedTokens = storedTokens;
        this.groups = groups;
        this.retries = retries;
        this.poolTime = poolTime;
        this.tools = WriteTransaction.Dependencies.of(groups, scheduler, ids);
        this.queues = new ConflictQueues(scheduler);
    }

    /**
     * Applies all actions atomically, or none of them. Conflicts with other transactions are retried for a limited
     * time.
     *
     * @param actions at least one, each on a different item
     * @param token DynamoDB's ClientRequestToken, or null
     * @param digest a digest of the request, to compare with other requests with the same token; null without a token
     */
    public CompletionStage<WriteOutcome> write(List<Command.OfItem> actions, String token, Bytes digest) {
        return write(actions, token, digest, Timeline.NONE);
    }

    /** The same for a request with a timeline. */
    public CompletionStage<WriteOutcome> write(
            List<Command.OfItem> actions, String token, Bytes digest, Timeline time) {
        Transaction.Token known = null;
        if (token != null) {
            OptionalLong now = poolTime.estimateMillis();
            if (now.isEmpty()) {
                return CompletableFuture.failedFuture(new Groups.UnavailableException(
                        "cannot check the client request token because the pool time is unknown"));
            }
            known = new Transaction.Token(storedTokens.apply(token), digest, now.getAsLong());
        }
        WriteTransaction transaction = new WriteTransaction(tools.timedBy(time), actions, known);
        return execute(transaction, retries.untilMillis()).thenCompose(AttemptResult::result);
    }

    /** Queues for items that are known to be contended; otherwise tries immediately. */
    private CompletionStage<AttemptResult> execute(WriteTransaction transaction, long untilMillis) {
        List<ItemKey> contended = queues.contended(transaction.items());
        if (!contended.isEmpty()) {
            return queues.inTurn(contended, untilMillis, turn -> runWithRetries(transaction, untilMillis));
        }
        return transaction.attempt().thenCompose(first -> {
            if (!first.isRetriable()) {
                return CompletableFuture.completedFuture(first);
            }
            // After waiting in the queue, the items are probably free, so no backoff is needed.
            return queues.inTurn(
                    transaction.contended(first),
                    untilMillis,
                    turn -> turn.hasWaited()
                            ? runWithRetries(transaction, untilMillis)
                            : retries.resume(first, transaction::attempt, AttemptResult::isRetriable, untilMillis));
        });
    }

    private CompletionStage<AttemptResult> runWithRetries(WriteTransaction transaction, long untilMillis) {
        return retries.run(transaction::attempt, AttemptResult::isRetriable, untilMillis);
    }

    /**
     * Reads a consistent snapshot of items. Conflicts with transactions are retried for a limited time.
     *
     * @param keys the keys of distinct items
     */
    public CompletionStage<ReadOutcome> read(List<ItemKey> keys, ConsistentReader reader) {
        ReadTransaction transaction = new ReadTransaction(groups, reader, keys);
        return retries.run(transaction::attempt, ReadOutcome.Conflicts.class::isInstance);
    }
}
