package dev.tepui.storage.model.command;

import java.util.List;
import java.util.UUID;

/** Declares the {@link Command}s that prepare, decide and finish transactions. */
public sealed interface TransactionCommands permits Command {
    /** A command of the transaction protocol. */
    sealed interface OfTransaction extends DataCommand {}

    /**
     * Prepares the part of a participant that is not the coordinator. If all actions can succeed, their items are
     * locked until {@link FinishTransaction}.
     *
     * @param actions the actions on this group's items, each on a different item
     */
    record PrepareTransaction(Transaction transaction, List<Command.OfItem> actions) implements OfTransaction {}

    /**
     * Commits a transaction at the coordinator after all other participants have prepared. If all actions can succeed,
     * it records the decision and applies the coordinator's own part. Proposed once, and only by the node that prepared
     * the other participants.
     *
     * @param actions the actions on this group's items, each on a different item
     * @param afterMillis the latest group time at which another participant prepared, see {@link Command.MarkTime}; the
     *     transaction takes effect after it
     */
    record CommitTransaction(Transaction transaction, List<Command.OfItem> actions, long afterMillis)
            implements OfTransaction {
        /** For a transaction without other participants, or with participants whose group time is not set. */
        public CommitTransaction(Transaction transaction, List<Command.OfItem> actions) {
            this(transaction, actions, 0);
        }
    }

    /** Aborts a transaction at the coordinator, unless it has already been committed. */
    record CancelTransaction(UUID transaction) implements OfTransaction {}

    /**
     * Applies or discards a group's part of a transaction, if it is still prepared, and unlocks the items.
     *
     * @param afterMillis the coordinator's group time at the commit, see {@link Command.MarkTime}; 0 if that time is
     *     not set or nothing is committed
     */
    record FinishTransaction(UUID transaction, boolean commit, long afterMillis) implements OfTransaction {
        /** For a coordinator whose group time is not set, or that has not committed. */
        public FinishTransaction(UUID transaction, boolean commit) {
            this(transaction, commit, 0);
        }
    }

    /** Deletes the coordinator's commit records of transactions that all participants have finished. */
    record ForgetTransactions(List<UUID> transactions) implements OfTransaction {}

    /**
     * Records the tokens of committed transactions, and their coordinators, in the group that owns each token's hash. A
     * request that reuses a token for different actions finds it there.
     */
    record ClaimTokens(List<Claim> claims) implements OfTransaction {}

    /** A token and the transaction that has been committed with it. */
    record Claim(UUID transaction, int coordinator, Transaction.Token token) {}
}
