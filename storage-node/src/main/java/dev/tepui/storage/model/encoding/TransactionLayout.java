package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.item.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The keys of transactions in the store; see {@link StoreLayout}. On disk: never change.
 *
 * <pre>
 * group 4 · 'd' · transaction id 16               | commitment, see TransactionRecords
 * group 4 · 'l' · table 4 · hash 2 · key          | id 16 of the transaction that has locked the item
 * group 4 · 'h' · period 8 · token, UTF-8         | token that is claimed, see TransactionRecords
 * group 4 · 'n' · 'h' or 't'                      | newest period 8 of these tokens
 * group 4 · 'p' · transaction id 16               | what is prepared, see TransactionRecords
 * group 4 · 't' · period 8 · token, UTF-8         | token that is used, see TransactionRecords
 * group 4 · 'x' · epoch 8 · transaction id 16     | empty: the transaction has been cancelled
 * </pre>
 */
public final class TransactionLayout {
    private static final int COMMITMENT = 'd';
    private static final int LOCK = 'l';
    private static final int NEWEST_TOKENS = 'n';
    private static final int PREPARED = 'p';
    private static final int CANCELLED = 'x';

    private TransactionLayout() {}

    /** TRANSACTIONS: the commit decision of a transaction. */
    public static byte[] commitment(int group, UUID transaction) {
        return StoreLayout.withId(commitmentsFrom(group), transaction);
    }

    /** TRANSACTIONS: the first key of the commitments. */
    public static byte[] commitmentsFrom(int group) {
        return new BinaryWriter(5).putInt(group).putByte(COMMITMENT).toByteArray();
    }

    /** TRANSACTIONS: a key after the commitments. */
    public static byte[] commitmentsEnd(int group) {
        return new BinaryWriter(5).putInt(group).putByte(COMMITMENT + 1).toByteArray();
    }

    /** TRANSACTIONS: the cancellation record of a transaction in an epoch. */
    public static byte[] cancelled(int group, long epoch, UUID transaction) {
        return StoreLayout.withId(cancelledFrom(group, epoch), transaction);
    }

    /** TRANSACTIONS: the first key of the transactions that have been cancelled in an epoch. */
    public static byte[] cancelledFrom(int group, long epoch) {
        return new BinaryWriter(13)
                .putInt(group)
                .putByte(CANCELLED)
                .putLong(epoch)
                .toByteArray();
    }

    /** TRANSACTIONS: a group's part of a transaction. */
    public static byte[] prepared(int group, UUID transaction) {
        return StoreLayout.withId(preparedFrom(group), transaction);
    }

    /** TRANSACTIONS: the first key of the prepared parts. */
    public static byte[] preparedFrom(int group) {
        return new BinaryWriter(5).putInt(group).putByte(PREPARED).toByteArray();
    }

    /** TRANSACTIONS: a key after the prepared parts. */
    public static byte[] preparedEnd(int group) {
        return new BinaryWriter(5).putInt(group).putByte(PREPARED + 1).toByteArray();
    }

    /** TRANSACTIONS: the first key of the locks. */
    public static byte[] locksFrom(int group) {
        return new BinaryWriter(5).putInt(group).putByte(LOCK).toByteArray();
    }

    /** TRANSACTIONS: a key after the locks. */
    public static byte[] locksEnd(int group) {
        return new BinaryWriter(5).putInt(group).putByte(LOCK + 1).toByteArray();
    }

    /** TRANSACTIONS: the lock of an item. */
    public static byte[] lock(int group, int table, int hash, Bytes key) {
        byte[] bytes = key.array();
        return new BinaryWriter(bytes.length + 11)
                .putInt(group)
                .putByte(LOCK)
                .putInt(table)
                .putShort(hash)
                .putRaw(bytes)
                .toByteArray();
    }

    /** The kinds of token records that a group stores. */
    public enum Tokens {
        /** Tokens of transactions that were committed in this group. */
        USED('t'),
        /** Tokens of transactions that other groups coordinate. */
        CLAIMED('h');

        private final int kind;

        Tokens(int kind) {
            this.kind = kind;
        }
    }

    /** TRANSACTIONS: the newest period that has tokens of a kind. */
    public static byte[] newestTokens(int group, Tokens tokens) {
        return new BinaryWriter(6)
                .putInt(group)
                .putByte(NEWEST_TOKENS)
                .putByte(tokens.kind)
                .toByteArray();
    }

    /** TRANSACTIONS: a token of a period. */
    public static byte[] token(int group, Tokens tokens, long period, String token) {
        return new BinaryWriter(48)
                .putRaw(tokensFrom(group, tokens, period))
                .putRaw(token.getBytes(StandardCharsets.UTF_8))
                .toByteArray();
    }

    /** TRANSACTIONS: the first key of a period's tokens. */
    public static byte[] tokensFrom(int group, Tokens tokens, long period) {
        return new BinaryWriter(13)
                .putInt(group)
                .putByte(tokens.kind)
                .putLong(period)
                .toByteArray();
    }
}
