package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Digests;
import java.security.MessageDigest;

/**
 * A committed log entry that repeatedly fails to apply.
 *
 * @param digest identifies its command, and with it the entries of retries
 */
public record PoisonEntry(int group, StateMachine.Position position, Bytes digest, CommandSummary command) {

    private static final int TOKEN_DIGITS = 12;

    static PoisonEntry of(int group, StateMachine.Entry entry) {

        return new PoisonEntry(
                group,
                new StateMachine.Position(entry.index(), entry.term()),
                digestOf(entry.command()),
                CommandSummary.of(entry.command()));
    }

    public long index() {
        return position.index();
    }

    /** Identifies the entry on all members. An administrator confirms its rejection with this text. */
    public String token() {
        return (group == Replica.CATALOGUE ? "catalogue" : "group" + group) + "-" + index() + "-"
                + digest.toString().substring(0, TOKEN_DIGITS);
    }

    /** Releases may differ in their summaries. */
    boolean isSameAs(PoisonEntry other) {
        return token().equals(other.token());
    }

    /** Whether an encoded request has the same command. */
    boolean matches(byte[] request) {
        return digest.equals(digestOf(request));
    }

    private static Bytes digestOf(byte[] request) {
        int offset = commandOffset(request);
        MessageDigest sha256 = Digests.sha256();
        sha256.update(request, offset, request.length - offset);
        return new Bytes(sha256.digest());
    }

    private static int commandOffset(byte[] request) {
        try {
            return CommandCodec.commandOffset(request);
        } catch (EncodingException unreadable) {
            return 0;
        }
    }

    BinaryWriter put(BinaryWriter out) {
        return out.putInt(group)
                .putLong(position.index())
                .putLong(position.term())
                .putBytes(digest.array())
                .putString(command.operation())
                .putList(command.tableNumbers(), out::putInt)
                .putStrings(command.tableNames());
    }

    static PoisonEntry get(BinaryReader in) {
        return new PoisonEntry(
                in.getInt(),
                new StateMachine.Position(in.getLong(), in.getLong()),
                new Bytes(in.getBytes()),
                new CommandSummary(
                        in.getString(), in.getList(BinaryReader::getInt), in.getList(BinaryReader::getString)));
    }
}
