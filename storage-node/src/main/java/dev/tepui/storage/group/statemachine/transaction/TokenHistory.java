package dev.tepui.storage.group.statemachine.transaction;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.model.command.ReadReply.UsedToken;
import dev.tepui.storage.model.command.Transaction;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.TransactionLayout;

/**
 * Stores the client request tokens of the last few minutes, either of transactions committed in this group or of
 * transactions that other groups coordinate.
 *
 * <p>Tokens are grouped by the period in which they were used. A period is deleted as a whole when a token of a later
 * period is used and none of its own tokens can still be valid. Time is taken from the transactions and never decreases
 * here: a token dated before the newest period is stored in the newest period.
 */
public record TokenHistory(int group, TransactionLayout.Tokens kind) {
    /** How long a token is remembered. Source: DynamoDB's API reference, TransactWriteItems, ClientRequestToken. */
    static final long VALID_MILLIS = 600_000;

    /** On disk: never change. */
    static final long PERIOD_MILLIS = 300_000;

    /** The number of periods, including the current one, that can hold a valid token. */
    private static final long PERIODS = VALID_MILLIS / PERIOD_MILLIS + 1;

    /** Returns the recorded use of a token, or null. */
    public UsedToken find(PointView view, Transaction.Token token) {
        long newest = Math.max(newest(view), period(token.atMillis()));
        for (long period = newest; period > newest - PERIODS; period--) {
            byte[] value = view.get(Family.TRANSACTIONS, TransactionLayout.token(group, kind, period, token.value()));
            if (value != null) {
                UsedToken used = TransactionRecords.decodeUsedToken(value);
                return token.atMillis() - used.atMillis() < VALID_MILLIS ? used : null;
            }
        }
        return null;
    }

    /** Remembers that a token has been used. */
    void remember(ApplyContext step, Transaction.Token token, UsedToken use) {
        long known = newest(step.before());
        long newest = Math.max(known, period(token.atMillis()));
        if (newest > known) {
            step.writes()
                    .put(
                            Family.TRANSACTIONS,
                            TransactionLayout.newestTokens(group, kind),
                            new BinaryWriter(8).putLong(newest).toByteArray());
            step.writes()
                    .deleteRange(
                            Family.TRANSACTIONS,
                            TransactionLayout.tokensFrom(group, kind, 0),
                            TransactionLayout.tokensFrom(group, kind, Math.max(0, newest - PERIODS + 1)));
        }
        step.writes()
                .put(
                        Family.TRANSACTIONS,
                        TransactionLayout.token(group, kind, newest, token.value()),
                        TransactionRecords.encode(use));
    }

    private long newest(PointView view) {
        byte[] value = view.get(Family.TRANSACTIONS, TransactionLayout.newestTokens(group, kind));
        return value == null ? 0 : new BinaryReader(value).getLong();
    }

    private static long period(long atMillis) {
        return Math.max(0, atMillis / PERIOD_MILLIS);
    }
}
