package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Prepared.Stage;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.WriteOutcome.Cancelled;
import dev.tepui.storage.pool.request.transaction.WriteOutcome.Committed;
import dev.tepui.storage.pool.request.transaction.WriteOutcome.Repeated;
import dev.tepui.storage.pool.request.transaction.WriteOutcome.TokenRejected;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Drives the two-phase commit of one write transaction, in one or more attempts that each have their own ID:
 *
 * <ol>
 *   <li>Every group that owns an item, except the coordinator, prepares its part.
 *   <li>When all are prepared, the coordinator applies its own part if possible and decides to commit. This is the
 *       commit point.
 *   <li>The other groups apply their parts, and the client gets its response.
 * </ol>
 *
 * If not all groups prepare, those that did release their locks. The groups' leaders complete any transaction that is
 * left unfinished; see {@code maintenance.TransactionRecovery}.
 */
final class WriteTransaction {
    /** The result of an attempt: either an outcome or a transient obstacle. */
    record AttemptResult(WriteOutcome written, String obstacle) {
        /** Returns whether another attempt may succeed. */
        boolean isRetriable() {
            return written == null || written instanceof Cancelled cancelled && isConflict(cancelled.outcomes());
        }

        private static boolean isConflict(List<Reply> outcomes) {
            return outcomes.stream().anyMatch(Reply.TransactionConflict.class::isInstance)
                    && outcomes.stream()
                            .allMatch(outcome ->
                                    outcome instanceof Reply.Written || outcome instanceof Reply.TransactionConflict);
        }

        CompletionStage<WriteOutcome> result() {
            return written == null
                    ? CompletableFuture.failedFuture(new Groups.UnavailableException(obstacle))
                    : CompletableFuture.completedFuture(written);
        }
    }

    /** A group's reply, or in {@code failure} the reason why there is none. */
    private record Response(Reply reply, Throwable failure) {
        /** Whether the group may have prepared its part. */
        boolean mayBeReady() {
            return failure == null ? isReady() : !(failure instanceof Groups.UnavailableException);
        }

        boolean isReady() {
            return reply instanceof Reply.Prepared prepared && prepared.stage() == Stage.READY;
        }

        /** Returns whether the group no longer owns all items of its part. */
        boolean hasMoved() {
            return reply instanceof Reply.Moved;
        }
    }

    /** The dependencies that all transactions of a node share. */
    record Dependencies(Groups groups, DecisionBroadcaster decisions, TokenClaims claims, Supplier<UUID> ids) {
        static Dependencies of(Groups groups, Scheduler scheduler, Supplier<UUID> ids) {
            TokenClaims claims = new TokenClaims(groups, scheduler);
            return new Dependencies(groups, new DecisionBroadcaster(groups, scheduler), claims, ids);
        }

        Dependencies timedBy(Timeline request) {
            return new Dependencies(groups.timedBy(request), decisions.timedBy(request), claims, ids);
        }
    }

    private final Dependencies tools;
    private final List<Command.OfItem> actions;
    private final Transaction.Token token;

    /** The log index that the last coordinator reported. */
    private volatile CoordinatorIndex known = new CoordinatorIndex(Replica.CATALOGUE, 0);

    /** A log index that a coordinator has certainly reached. */
    private record CoordinatorIndex(int coordinator, long index) {}

    WriteTransaction(Dependencies tools, List<Command.OfItem> actions, Transaction.Token tokenOrNull) {
        this.tools = tools;
        this.actions = actions;
        this.token = tokenOrNull;
    }

    /** Returns the items that the transaction writes or checks. */
    List<ItemKey> items() {
        return actions.stream().map(action -> action.write().key()).toList();
    }

    /** Returns the items on which an attempt conflicted with other transactions. */
    List<ItemKey> contended(AttemptResult attempted) {
        return attempted.written() instanceof Cancelled(var outcomes)
                ? IntStream.range(0, outcomes.size())
                        .filter(i -> outcomes.get(i) instanceof Reply.TransactionConflict)
                        .mapToObj(i -> actions.get(i).write().key())
                        .toList()
                : List.of();
    }

    /** Makes one attempt with the current layout, and starts over with the next layout if a group splits. */
    CompletionStage<AttemptResult> attempt() {
        return new Attempt(tools.groups().layout()).run();
    }

    /** One attempt. */
    private final class Attempt {
        private final GroupLayout layout;
        private final GroupPartitioning<Command.OfItem> parts;
        private final int coordinator;
        private final List<Integer> others;
        private final Transaction transaction;

        Attempt(GroupLayout layout) {
            this.layout = layout;
            this.parts = GroupPartitioning.of(
                    actions, action -> layout.groupOf(action.write().key().hash()));
            // A retry has the same first item, so it reaches the group that knows its token.
            this.coordinator = layout.groupOf(actions.get(0).write().key().hash());
            this.others = parts.groups().stream()
                    .filter(group -> group != coordinator)
                    .toList();
            long applied = tools.groups().appliedIndex(coordinator);
            CoordinatorIndex last = known;
            long startIndex = last.coordinator() == coordinator ? Math.max(applied, last.index()) : applied;
            this.transaction = new Transaction(tools.ids().get(), coordinator, parts.groups(), startIndex, token);
        }

        CompletionStage<AttemptResult> run() {
            CompletableFuture<Boolean> usedOtherwise = isUsedOtherwise();
            SortedMap<Integer, CompletableFuture<Response>> asked = new TreeMap<>();
            for (int group : others) {
                asked.put(group, write(group, new Command.PrepareTransaction(transaction, parts.of(group))));
            }
            return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                    .thenCombine(usedOtherwise.exceptionally(failure -> false), (all, ignored) -> {
                        SortedMap<Integer, Response> responses = new TreeMap<>();
                        asked.forEach((group, response) -> responses.put(group, response.join()));
                        return responses;
                    })
                    .thenCompose(responses -> {
                        if (usedOtherwise.isCompletedExceptionally()) {
                            return releaseLocks(responses).thenCompose(gone -> usedOtherwise.thenApply(never -> null));
                        }
                        if (usedOtherwise.join()) {
                            return releaseLocks(responses)
                                    .thenApply(gone -> done(new TokenRejected(Reply.TokenRejected.Problem.MISMATCH)));
                        }
                        return responses.values().stream().allMatch(Response::isReady)
                                ? commit(responses)
                                : rejected(responses);
                    });
        }

        private CompletableFuture<Boolean> isUsedOtherwise() {
            return token == null
                    ? CompletableFuture.completedFuture(false)
                    : tools.claims().isUsedOtherwise(token, coordinator).toCompletableFuture();
        }

        private CompletableFuture<Response> write(int group, Command command) {
            return tools.groups()
                    .write(group, command)
                    .handle((reply, failure) -> new Response(reply, Stages.unwrap(failure)))
                    .toCompletableFuture();
        }

        private CompletionStage<AttemptResult> commit(SortedMap<Integer, Response> responses) {
            long afterMillis = responses.values().stream()
                    .mapToLong(response -> ((Reply.Prepared) response.reply()).afterMillis())
                    .max()
                    .orElse(0);
            return write(coordinator, new Command.CommitTransaction(transaction, parts.of(coordinator), afterMillis))
                    .thenCompose(response -> {
                        if (response.failure() instanceof Groups.UnavailableException) {
                            // Certainly not committed, and no other node will commit it.
                            return releaseLocks(responses)
                                    .thenCompose(gone -> CompletableFuture.failedFuture(response.failure()));
                        }
                        if (response.failure() != null) {
                            return CompletableFuture.failedFuture(response.failure());
                        }
                        if (response.reply() instanceof Reply.Prepared part && part.stage() == Stage.COMMITTED) {
                            if (token != null) {
                                tools.claims().claim(transaction.id(), coordinator, token);
                            }
                            List<Reply> outcomes = inOrder(responses, part.outcomes());
                            return finish(transaction.id(), part.afterMillis(), others)
                                    .thenApply(finished -> done(new Committed(outcomes.stream()
                                            .map(Reply.Written.class::cast)
                                            .toList())));
                        }
                        return releaseLocks(responses)
                                .thenCompose(gone -> response.hasMoved()
                                        ? retryAfterSplit()
                                        : notCommitted(response.reply(), responses));
                    });
        }

        /** A participant did not prepare. A dry run at the coordinator completes the reasons. */
        private CompletionStage<AttemptResult> rejected(SortedMap<Integer, Response> responses) {
            return releaseLocks(responses).thenCompose(gone -> {
                for (Response response : responses.values()) {
                    if (response.failure() != null) {
                        return CompletableFuture.failedFuture(nothingChanged(response.failure()));
                    }
                }
                if (responses.values().stream().anyMatch(Response::hasMoved)) {
                    return retryAfterSplit();
                }
                return tools.groups()
                        .read(coordinator, new Read.TryTransaction(transaction, parts.of(coordinator)), true)
                        .thenCompose(reply -> reply instanceof ReadReply.Tried(var outcome)
                                ? notCommitted(outcome, responses)
                                : retryAfterSplit());
            });
        }

        /** A group has split and nothing is prepared any more, so partition the items again. */
        private CompletionStage<AttemptResult> retryAfterSplit() {
            return tools.groups().layoutAfter(layout).thenCompose(next -> attempt());
        }

        /** Interprets the reply of a coordinator that did not commit, or would not. */
        private CompletionStage<AttemptResult> notCommitted(
                Reply coordinators, SortedMap<Integer, Response> responses) {
            return switch (coordinators) {
                case Reply.Repeated(var id, var unfinished, var afterMillis) ->
                    finish(id, afterMillis, unfinished).thenApply(finished -> done(new Repeated()));
                case Reply.TokenRejected(var problem) -> completed(done(new TokenRejected(problem)));
                case Reply.Decided ignored -> completed(obstacle("the transaction timed out in a group"));
                case Reply.BeganTooEarly(var appliedIndex) -> {
                    known = new CoordinatorIndex(coordinator, appliedIndex);
                    yield completed(obstacle("the coordinator has applied " + appliedIndex + " entries"));
                }
                case Reply.Prepared(var stage, var outcomes, var afterMillis) -> {
                    for (Response response : responses.values()) {
                        if (response.reply() instanceof Reply.TokenRejected(var problem)) {
                            yield completed(done(new TokenRejected(problem)));
                        }
                    }
                    yield completed(done(new Cancelled(inOrder(responses, outcomes))));
                }
                default -> throw new IllegalStateException("unexpected reply from the coordinator: " + coordinators);
            };
        }

        private List<Reply> inOrder(SortedMap<Integer, Response> responses, List<Reply> coordinators) {
            SortedMap<Integer, List<Reply>> outcomes = new TreeMap<>();
            responses.forEach((group, response) -> outcomes.put(group, ((Reply.Prepared) response.reply()).outcomes()));
            outcomes.put(coordinator, coordinators);
            return parts.inOrder(outcomes);
        }

        /** A prepare with an unknown outcome is never committed, so nothing has changed. */
        private static Throwable nothingChanged(Throwable failure) {
            if (failure instanceof Groups.StorageFullException || failure instanceof Groups.OverloadedException) {
                return failure;
            }
            return failure instanceof Groups.UnavailableException || failure instanceof Groups.OutcomeUnknownException
                    ? new Groups.UnavailableException("a participant did not respond: " + failure.getMessage())
                    : failure;
        }

        private CompletionStage<Void> finish(UUID id, long afterMillis, Collection<Integer> unfinished) {
            return tools.decisions()
                    .commit(id, afterMillis, coordinator, unfinished)
                    .exceptionally(failure -> {
                        // The transaction will be applied, but a read may not see it yet.
                        throw new Groups.OutcomeUnknownException(
                                "the transaction is committed, but not yet applied in all groups: "
                                        + FailureText.of(failure));
                    });
        }

        private CompletionStage<Void> releaseLocks(SortedMap<Integer, Response> responses) {
            return tools.decisions()
                    .cancel(
                            transaction.id(),
                            responses.entrySet().stream()
                                    .filter(response -> response.getValue().mayBeReady())
                                    .map(Map.Entry::getKey)
                                    .toList());
        }
    }

    private static CompletionStage<AttemptResult> completed(AttemptResult attempted) {
        return CompletableFuture.completedFuture(attempted);
    }

    private static AttemptResult done(WriteOutcome written) {
        return new AttemptResult(written, null);
    }

    private static AttemptResult obstacle(String obstacle) {
        return new AttemptResult(null, obstacle);
    }
}
