package dev.tepui.storage.group.statemachine.transaction;

import dev.tepui.storage.group.statemachine.item.ItemLocks;
import dev.tepui.storage.group.statemachine.item.ItemTransition;
import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.GroupTime;
import dev.tepui.storage.group.statemachine.state.HashOwnership;
import dev.tepui.storage.group.statemachine.state.Overlay;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.changelog.Change.Cause;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.ReadReply.UsedToken;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Prepared.Stage;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.TransactionLayout;
import dev.tepui.storage.model.item.ItemRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Applies a group's transaction commands, both as a participant and as a coordinator. docs/decisions/transactions.md
 * describes the protocol, including lost, late and duplicated messages.
 *
 * <p>Invariants: a coordinator decides once; it never commits a transaction that it has cancelled; a prepared part can
 * always be applied.
 *
 * @param waitsUntilMillis the time until which no new parts are prepared, see {@link HashOwnership}
 */
public record TransactionTransition(
        Shard shard,
        long waitsUntilMillis,
        GroupTime time,
        ItemTransition items,
        ItemLocks locks,
        TokenHistory tokens,
        TokenHistory claims,
        CancelledTransactions cancelled) {
    /** The purposes for which actions are performed. */
    private enum Pass {
        /** Only the outcomes are needed. */
        DRY_RUN,
        /** The writes take effect if all actions succeed. */
        COMMIT,
        /** The part is prepared and committed, so neither a lock nor a limit can stop it. */
        FINISH
    }

    public TransactionTransition(HashOwnership ownership, ItemTransition items, ItemLocks locks) {
        this(ownership.shard(), ownership.waitsUntilMillis(), items, locks);
    }

    private TransactionTransition(Shard shard, long waitsUntilMillis, ItemTransition items, ItemLocks locks) {
        this(
                shard,
                waitsUntilMillis,
                new GroupTime(shard.group()),
                items,
                locks,
                new TokenHistory(shard.group(), TransactionLayout.Tokens.USED),
                new TokenHistory(shard.group(), TransactionLayout.Tokens.CLAIMED),
                new CancelledTransactions(shard.group()));
    }

    /** Whether a command is for this group. */
    public boolean owns(Command.OfTransaction command) {
        return switch (command) {
            case Command.PrepareTransaction(var transaction, var actions) -> ownsAll(actions);
            case Command.CommitTransaction(var transaction, var actions, var afterMillis) -> ownsAll(actions);
            default -> true;
        };
    }

    private boolean ownsAll(List<Command.OfItem> actions) {
        return actions.stream().allMatch(action -> shard.owns(action.write().key()));
    }

    public Reply apply(Command.OfTransaction command, ApplyContext step) {
        return switch (command) {
            case Command.PrepareTransaction prepare -> prepare(prepare, step);
            case Command.CommitTransaction commit -> commit(commit, step, Pass.COMMIT);
            case Command.CancelTransaction(var id) -> cancel(id, step);
            case Command.FinishTransaction finish -> finish(finish, step);
            case Command.ForgetTransactions(var ids) -> forget(ids, step);
            case Command.ClaimTokens(var claimed) -> claim(claimed, step);
        };
    }

    private Reply prepare(Command.PrepareTransaction prepare, ApplyContext step) {
        Transaction transaction = prepare.transaction();
        List<Reply> outcomes = perform(prepare.actions(), step, new Overlay(step.before()), Pass.DRY_RUN);
        if (!allSucceeded(outcomes)) {
            return isInFlight(transaction.token(), prepare.actions(), step.before())
                    ? new Reply.TokenRejected(Reply.TokenRejected.Problem.IN_PROGRESS)
                    : new Reply.Prepared(Stage.REFUSED, outcomes);
        }
        if (step.atMillis() < waitsUntilMillis) {
            List<Reply> later = Collections.nCopies(outcomes.size(), new Reply.TransactionConflict());
            return new Reply.Prepared(Stage.REFUSED, later);
        }
        prepare.actions().forEach(action -> locks.lock(step, action.write().key(), transaction.id()));
        step.writes().put(Family.TRANSACTIONS, preparedKey(transaction.id()), TransactionRecords.encode(prepare));
        return new Reply.Prepared(Stage.READY, outcomes, time.of(step.before()));
    }

    /** Returns the reply that a commit would produce, without changing the state. */
    public Reply dryRun(Transaction transaction, List<Command.OfItem> actions, PointView view, long appliedIndex) {
        return commit(
                new Command.CommitTransaction(transaction, actions),
                new ApplyContext(appliedIndex + 1, 0, view, new WriteBatch()),
                Pass.DRY_RUN);
    }

    private Reply commit(Command.CommitTransaction commit, ApplyContext step, Pass pass) {
        Transaction transaction = commit.transaction();
        Reply objection = rejection(transaction, step);
        if (objection != null) {
            return objection;
        }
        Overlay now = new Overlay(step.before());
        long afterMillis = raise(commit.afterMillis(), step, now);
        List<Reply> outcomes = perform(commit.actions(), step, now, pass);
        if (!allSucceeded(outcomes)) {
            return new Reply.Prepared(Stage.REFUSED, outcomes);
        }
        step.writes().addAll(now.toBatch());
        if (transaction.token() != null) {
            tokens.remember(step, transaction.token(), use(transaction.id(), shard.group(), transaction.token()));
        }
        if (transaction.participants().size() > 1) {
            step.writes()
                    .put(
                            Family.TRANSACTIONS,
                            commitmentKey(transaction.id()),
                            TransactionRecords.encode(new ReadReply.Commitment(
                                    transaction.id(), transaction.participants(), afterMillis)));
        }
        return new Reply.Prepared(Stage.COMMITTED, outcomes, afterMillis);
    }

    /** Advances the group time, so that later changes in this group are ordered after the transaction. */
    private long raise(long afterMillis, ApplyContext step, Overlay now) {
        ApplyContext first = new ApplyContext(step.index(), step.atMillis(), now, new WriteBatch());
        long after = time.raise(first, afterMillis);
        now.add(first.writes());
        return after;
    }

    private Reply cancel(UUID id, ApplyContext step) {
        ReadReply.Commitment commitment = commitment(step.before(), id);
        if (commitment == null) {
            cancelled.add(step, id);
            return new Reply.Decided(false);
        }
        return new Reply.Decided(true, commitment.afterMillis());
    }

    private static boolean allSucceeded(List<Reply> outcomes) {
        return outcomes.stream().allMatch(Reply.Written.class::isInstance);
    }

    /** Returns why the coordinator does not accept a transaction, or null if it does. */
    private Reply rejection(Transaction transaction, ApplyContext step) {
        if (cancelled.contains(step.before(), transaction.id(), step.index())) {
            return new Reply.Decided(false);
        }
        if (step.index() - transaction.startIndex() > CancelledTransactions.BEGAN_MAX_ENTRIES) {
            return new Reply.BeganTooEarly(step.index());
        }
        UsedToken used = transaction.token() == null ? null : tokens.find(step.before(), transaction.token());
        if (used == null) {
            return null;
        }
        if (!used.digest().equals(transaction.token().digest())) {
            return new Reply.TokenRejected(Reply.TokenRejected.Problem.MISMATCH);
        }
        ReadReply.Commitment commitment = commitment(step.before(), used.transaction());
        return commitment == null
                ? new Reply.Repeated(used.transaction(), List.of())
                : new Reply.Repeated(used.transaction(), others(commitment.participants()), commitment.afterMillis());
    }

    /** Whether an item is locked by a transaction with the same token, which is then the same transaction. */
    private boolean isInFlight(Transaction.Token token, List<Command.OfItem> actions, PointView view) {
        return token != null
                && actions.stream()
                        .map(action -> locks.owner(view, action.write().key()))
                        .filter(owner -> owner != null)
                        .distinct()
                        .map(owner -> prepared(view, owner).transaction().token())
                        .anyMatch(other -> other != null && other.value().equals(token.value()));
    }

    /** Performs the actions in order. Each sees the effects of the previous ones. */
    private List<Reply> perform(List<Command.OfItem> actions, ApplyContext step, Overlay now, Pass pass) {
        List<Reply> outcomes = new ArrayList<>(actions.size());
        TransactionLimits limits = new TransactionLimits(now);
        for (Command.OfItem action : actions) {
            ApplyContext one = new ApplyContext(
                    new Position(step.index(), outcomes.size()),
                    step.atMillis(),
                    step.afterMillis(),
                    Cause.CLIENT,
                    null,
                    limits,
                    new WriteBatch());
            Reply outcome = pass == Pass.FINISH ? items.perform(action, one) : items.write(action, one);
            boolean isLimited = pass != Pass.FINISH && action.write().rules() == ItemRules.BOUNDED;
            if (isLimited && !limits.tryAdd(action, one.writes(), outcome)) {
                return Collections.nCopies(actions.size(), TransactionLimits.TOO_LARGE);
            }
            if (pass == Pass.DRY_RUN) {
                // Each action has its own item, so a later one depends only on the sizes of item collections.
                one.writes()
                        .changes()
                        .removeIf(change -> change instanceof WriteBatch.Put put && put.family() != Family.STATISTICS);
            }
            now.add(one.writes());
            outcomes.add(outcome);
        }
        return outcomes;
    }

    private Reply finish(Command.FinishTransaction finish, ApplyContext step) {
        Command.PrepareTransaction prepared = prepared(step.before(), finish.transaction());
        if (prepared != null) {
            finish(prepared, finish, step);
        }
        return new Reply.Done();
    }

    private void finish(Command.PrepareTransaction prepared, Command.FinishTransaction finish, ApplyContext step) {
        if (finish.commit()) {
            Overlay now = new Overlay(step.before());
            raise(finish.afterMillis(), step, now);
            List<Command.OfItem> actions = prepared.actions().stream()
                    .map(TransactionTransition::unconditional)
                    .toList();
            for (Reply outcome : perform(actions, step.after(finish.afterMillis()), now, Pass.FINISH)) {
                // The table, and with it the prepared items, may have been dropped in the meantime.
                if (!(outcome instanceof Reply.Written) && !(outcome instanceof Reply.NoSuchTable)) {
                    throw new IllegalStateException("broken invariant: a prepared action failed with " + outcome);
                }
            }
            step.writes().addAll(now.toBatch());
        }
        prepared.actions().forEach(action -> locks.unlock(step, action.write().key()));
        step.writes()
                .delete(Family.TRANSACTIONS, preparedKey(prepared.transaction().id()));
    }

    private static Command.OfItem unconditional(Command.OfItem action) {
        return switch (action) {
            case Command.PutItem(var write, var item) -> new Command.PutItem(write.unconditional(), item);
            case Command.DeleteItem(var write) -> new Command.DeleteItem(write.unconditional());
            case Command.UpdateItem(var write, var keyItem, var update) ->
                new Command.UpdateItem(write.unconditional(), keyItem, update);
            case Command.CheckItem(var write) -> new Command.CheckItem(write.unconditional());
        };
    }

    private Reply forget(List<UUID> ids, ApplyContext step) {
        ids.forEach(id -> step.writes().delete(Family.TRANSACTIONS, commitmentKey(id)));
        return new Reply.Done();
    }

    /** Deletes the cancellation records that no entry can refer to any more. */
    public void forget(WriteBatch writes, long previousIndex, long index) {
        cancelled.deleteExpiredEpochs(writes, previousIndex, index);
    }

    /** The latest claim of a token wins. */
    private Reply claim(List<Command.Claim> claimed, ApplyContext step) {
        Overlay now = new Overlay(step.before());
        for (Command.Claim claim : claimed) {
            ApplyContext one = new ApplyContext(step.position(), step.atMillis(), step.cause(), now, new WriteBatch());
            claims.remember(one, claim.token(), use(claim.transaction(), claim.coordinator(), claim.token()));
            now.add(one.writes());
        }
        step.writes().addAll(now.toBatch());
        return new Reply.Done();
    }

    private static UsedToken use(UUID transaction, int coordinator, Transaction.Token token) {
        return new UsedToken(transaction, coordinator, token.digest(), token.atMillis());
    }

    /** Lists the prepared parts and commitments that may need recovery, at most {@code most} of each. */
    public static ReadReply.TransactionsAre transactions(int group, ReadView view, int most) {
        return new ReadReply.TransactionsAre(
                list(
                        view,
                        TransactionLayout.preparedFrom(group),
                        TransactionLayout.preparedEnd(group),
                        most,
                        TransactionTransition::part),
                list(
                        view,
                        TransactionLayout.commitmentsFrom(group),
                        TransactionLayout.commitmentsEnd(group),
                        most,
                        TransactionRecords::decodeCommitment));
    }

    /** Lists the first {@code most} transactions that are prepared but not finished. */
    public static List<UUID> prepared(int group, ReadView view, int most) {
        return list(
                view,
                TransactionLayout.preparedFrom(group),
                TransactionLayout.preparedEnd(group),
                most,
                value -> TransactionRecords.decodePrepared(value).transaction().id());
    }

    private static <T> List<T> list(ReadView view, byte[] from, byte[] to, int most, Function<byte[], T> decode) {
        List<T> found = new ArrayList<>();
        try (Cursor cursor = view.scan(Family.TRANSACTIONS, from, to, true)) {
            while (found.size() < most && cursor.next()) {
                found.add(decode.apply(cursor.value()));
            }
        }
        return found;
    }

    private static ReadReply.PreparedPart part(byte[] value) {
        Transaction transaction = TransactionRecords.decodePrepared(value).transaction();
        return new ReadReply.PreparedPart(transaction.id(), transaction.coordinator(), transaction.participants());
    }

    private List<Integer> others(List<Integer> participants) {
        return participants.stream().filter(group -> group != shard.group()).toList();
    }

    private ReadReply.Commitment commitment(PointView view, UUID id) {
        byte[] value = view.get(Family.TRANSACTIONS, commitmentKey(id));
        return value == null ? null : TransactionRecords.decodeCommitment(value);
    }

    private Command.PrepareTransaction prepared(PointView view, UUID id) {
        byte[] value = view.get(Family.TRANSACTIONS, preparedKey(id));
        return value == null ? null : TransactionRecords.decodePrepared(value);
    }

    private byte[] commitmentKey(UUID id) {
        return TransactionLayout.commitment(shard.group(), id);
    }

    private byte[] preparedKey(UUID id) {
        return TransactionLayout.prepared(shard.group(), id);
    }
}
