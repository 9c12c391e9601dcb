package dev.tepui.storage.model.command;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import java.util.UUID;

/**
 * Encodes and decodes transaction commands and their parts, for the format that {@link CommandCodec} describes and for
 * the records that groups store.
 */
public final class TransactionCodec {

    private TransactionCodec() {}

    static void put(BinaryWriter out, Command.OfTransaction command) {
        switch (command) {
            case Command.PrepareTransaction prepare -> putPrepare(CommandKind.PREPARE_TRANSACTION.put(out), prepare);
            case Command.CommitTransaction(var transaction, var actions, var afterMillis) ->
                putPart(CommandKind.COMMIT_TRANSACTION.put(putTime(out, afterMillis)), transaction, actions);
            case Command.CancelTransaction(var id) -> putId(CommandKind.CANCEL_TRANSACTION.put(out), id);
            case Command.FinishTransaction(var id, var commit, var afterMillis) ->
                putId(CommandKind.FINISH_TRANSACTION.put(putTime(out, afterMillis)), id)
                        .putBoolean(commit);
            case Command.ForgetTransactions(var ids) -> {
                CommandKind.FORGET_TRANSACTIONS.put(out).putList(ids, id -> putId(out, id));
            }
            case Command.ClaimTokens(var claims) -> {
                CommandKind.CLAIM_TOKENS
                        .put(out)
                        .putList(
                                claims,
                                claim -> putToken(
                                        putId(out, claim.transaction()).putInt(claim.coordinator()), claim.token()));
            }
        }
    }

    /** Appends the prefix with the transaction's timestamp, unless that is 0. */
    private static BinaryWriter putTime(BinaryWriter out, long afterMillis) {
        return afterMillis == 0 ? out : CommandKind.TRANSACTION_TIME.put(out).putVarint(afterMillis);
    }

    /** Decodes a command whose kind has already been read. */
    static Command.OfTransaction get(CommandKind kind, BinaryReader in) {
        return switch (kind) {
            case PREPARE_TRANSACTION -> getPrepare(in);
            case TRANSACTION_TIME -> getAfter(in.getVarint(), in);
            case COMMIT_TRANSACTION -> new Command.CommitTransaction(getTransaction(in), ItemCommandCodec.getAll(in));
            case CANCEL_TRANSACTION -> new Command.CancelTransaction(getId(in));
            case FINISH_TRANSACTION -> new Command.FinishTransaction(getId(in), in.getBoolean());
            case FORGET_TRANSACTIONS -> new Command.ForgetTransactions(in.getList(TransactionCodec::getId));
            case CLAIM_TOKENS ->
                new Command.ClaimTokens(
                        in.getList(source -> new Command.Claim(getId(source), source.getInt(), getToken(source))));
            default -> throw kind.unexpected("transaction command");
        };
    }

    private static Command.OfTransaction getAfter(long afterMillis, BinaryReader in) {
        CommandKind kind = CommandKind.get(in);
        return switch (kind) {
            case COMMIT_TRANSACTION ->
                new Command.CommitTransaction(getTransaction(in), ItemCommandCodec.getAll(in), afterMillis);
            case FINISH_TRANSACTION -> new Command.FinishTransaction(getId(in), in.getBoolean(), afterMillis);
            default -> throw kind.unexpected("transaction command with a timestamp");
        };
    }

    /** Appends one group's part of a transaction. */
    public static void putPrepare(BinaryWriter out, Command.PrepareTransaction prepare) {
        putPart(out, prepare.transaction(), prepare.actions());
    }

    /** The inverse of {@link #putPrepare}. */
    public static Command.PrepareTransaction getPrepare(BinaryReader in) {
        return new Command.PrepareTransaction(getTransaction(in), ItemCommandCodec.getAll(in));
    }

    static void putPart(BinaryWriter out, Transaction transaction, List<Command.OfItem> actions) {
        putId(out, transaction.id()).putInt(transaction.coordinator());
        putGroups(out, transaction.participants()).putVarint(transaction.startIndex());
        Transaction.Token token = transaction.token();
        out.putBoolean(token != null);
        if (token != null) {
            putToken(out, token);
        }
        ItemCommandCodec.putAll(out, actions);
    }

    static Transaction getTransaction(BinaryReader in) {
        return new Transaction(
                getId(in), in.getInt(), getGroups(in), in.getVarint(), in.getBoolean() ? getToken(in) : null);
    }

    static BinaryWriter putToken(BinaryWriter out, Transaction.Token token) {
        return out.putString(token.value()).putBytes(token.digest().array()).putLong(token.atMillis());
    }

    static Transaction.Token getToken(BinaryReader in) {
        return new Transaction.Token(in.getString(), new Bytes(in.getBytes()), in.getLong());
    }

    /** Appends the use of a token. */
    public static BinaryWriter putUsedToken(BinaryWriter out, ReadReply.UsedToken use) {
        return putId(out, use.transaction())
                .putInt(use.coordinator())
                .putBytes(use.digest().array())
                .putLong(use.atMillis());
    }

    /** The inverse of {@link #putUsedToken}. */
    public static ReadReply.UsedToken getUsedToken(BinaryReader in) {
        return new ReadReply.UsedToken(getId(in), in.getInt(), new Bytes(in.getBytes()), in.getLong());
    }

    /** Appends a transaction id. */
    public static BinaryWriter putId(BinaryWriter out, UUID id) {
        return out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    /** The inverse of {@link #putId}. */
    public static UUID getId(BinaryReader in) {
        return new UUID(in.getLong(), in.getLong());
    }

    /** Appends a list of group numbers. */
    public static BinaryWriter putGroups(BinaryWriter out, List<Integer> groups) {
        out.putList(groups, out::putInt);
        return out;
    }

    /** The inverse of {@link #putGroups}. */
    public static List<Integer> getGroups(BinaryReader in) {
        return in.getList(BinaryReader::getInt);
    }

    static void putFlags(BinaryWriter out, List<Boolean> flags) {
        out.putList(flags, out::putBoolean);
    }

    static void putItems(BinaryWriter out, ReadReply.ItemsAre reply) {
        out.putVarint(reply.index()).putVarint(reply.items().size());
        reply.items().forEach(out::putOptional);
        putFlags(out, reply.locked());
    }

    static ReadReply.ItemsAre getItems(BinaryReader in) {
        return new ReadReply.ItemsAre(
                in.getVarint(), in.getList(BinaryReader::getOptional), in.getList(BinaryReader::getBoolean));
    }

    static void putTransactions(BinaryWriter out, ReadReply.TransactionsAre reply) {
        out.putList(
                reply.prepared(),
                part -> putGroups(putId(out, part.transaction()).putInt(part.coordinator()), part.participants()));
        boolean marked = isMarked(reply);
        out.putList(reply.committed(), commitment -> putCommitment(out, commitment, marked));
    }

    /** Whether any commitment has a group time. */
    static boolean isMarked(ReadReply.TransactionsAre reply) {
        return reply.committed().stream().anyMatch(commitment -> commitment.afterMillis() > 0);
    }

    static ReadReply.TransactionsAre getTransactions(BinaryReader in, boolean marked) {
        return new ReadReply.TransactionsAre(
                in.getList(source -> new ReadReply.PreparedPart(getId(source), source.getInt(), getGroups(source))),
                in.getList(source -> getCommitment(source, marked)));
    }

    /** Appends a commitment, with its group time if {@code marked}. */
    public static BinaryWriter putCommitment(BinaryWriter out, ReadReply.Commitment commitment, boolean marked) {
        putGroups(putId(out, commitment.transaction()), commitment.participants());
        return marked ? out.putVarint(commitment.afterMillis()) : out;
    }

    /** The inverse of {@link #putCommitment}. */
    public static ReadReply.Commitment getCommitment(BinaryReader in, boolean marked) {
        return new ReadReply.Commitment(getId(in), getGroups(in), marked ? in.getVarint() : 0);
    }
}
