package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Timeline;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a transaction's commit or abort decision to its participants. Idempotent and safe to run from several nodes at
 * once: a participant that already knows the decision does nothing.
 */
public final class DecisionBroadcaster {
    private static final Logger LOG = LoggerFactory.getLogger(DecisionBroadcaster.class);

    /** Decisions are deleted in batches. This delay is shorter than the one after which a leader starts recovery. */
    private static final long FORGET_AFTER_MILLIS = 200;

    private final Groups groups;
    private final DeferredWrites<UUID> forgetting;

    /** {@code scheduler} times the deletion of decisions. */
    public DecisionBroadcaster(Groups groups, Scheduler scheduler) {
        this(groups, new DeferredWrites<>(groups, scheduler, FORGET_AFTER_MILLIS, Command.ForgetTransactions::new));
    }

    private DecisionBroadcaster(Groups groups, DeferredWrites<UUID> forgetting) {
        this.groups = groups;
        this.forgetting = forgetting;
    }

    DecisionBroadcaster timedBy(Timeline request) {
        return new DecisionBroadcaster(groups.timedBy(request), forgetting);
    }

    /**
     * Applies a commit decision at the participants and deletes it shortly afterwards. Completes when all groups in
     * {@code unfinished} have applied it. Fails like {@link Groups#write} if one is unreachable.
     *
     * @param afterMillis the transaction's commit time, see {@link Command.FinishTransaction}
     */
    public CompletionStage<Void> commit(
            UUID transaction, long afterMillis, int coordinator, Collection<Integer> unfinished) {
        if (unfinished.isEmpty()) {
            // The coordinator stores no decision if it is the only participant.
            return CompletableFuture.completedFuture(null);
        }
        List<CompletableFuture<Void>> finishing = unfinished.stream()
                .map(group -> writeDecision(group, new Command.FinishTransaction(transaction, true, afterMillis)))
                .toList();
        return CompletableFuture.allOf(finishing.toArray(CompletableFuture[]::new))
                .thenAccept(all -> forgetting.add(coordinator, transaction));
    }

    /** Makes the participants release their prepared parts. Completes when each has done so or is unreachable. */
    public CompletionStage<Void> cancel(UUID transaction, Collection<Integer> participants) {
        List<CompletableFuture<Void>> finishing = participants.stream()
                .map(group -> writeDecision(group, new Command.FinishTransaction(transaction, false))
                        .exceptionally(failure -> leaveToRecovery(transaction, failure)))
                .toList();
        return CompletableFuture.allOf(finishing.toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> writeDecision(int group, Command command) {
        return groups.write(group, command)
                .thenAccept(reply -> {
                    if (!(reply instanceof Reply.Done)) {
                        throw new IllegalStateException("unexpected reply from a group: " + reply);
                    }
                })
                .toCompletableFuture();
    }

    /** The groups' leaders recover the transaction automatically. */
    private static Void leaveToRecovery(UUID transaction, Throwable failure) {
        LOG.debug(
                "cannot deliver a decision; the groups will resolve it transaction={} reason={}",
                transaction,
                FailureText.of(failure));
        return null;
    }
}
