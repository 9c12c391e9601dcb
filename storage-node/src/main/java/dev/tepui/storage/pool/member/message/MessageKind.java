package dev.tepui.storage.pool.member.message;

import dev.tepui.storage.model.code.CodeTable;

/**
 * The first byte of a request between members; docs/formats.md describes the rest. A released code and its layout never
 * change, and no code is reused. Keep the constants sorted by code.
 */
public enum MessageKind {
    /** Forwards a strongly consistent read to the leader of a group. */
    READ_CONSISTENT(2),
    /** Forwards an eventually consistent read to any replica. */
    READ_EVENTUAL(3),
    /** Asks the leader of a group for a read index. */
    BARRIER(4),
    /** Forwards a write to the leader of a group. The response includes the log index. */
    WRITE_INDEXED(5),
    /** As {@link #READ_EVENTUAL}; a replica that may be stale rejects it. */
    READ_FRESH(6),
    /** Asks the leader of a group for the keys written since an index. A cache works without a response. */
    WRITTEN_KEYS(7),
    /** Asks a member for its identity and whether its pool is bootstrapped. */
    WHO(16),
    /** Asks the leader of a group to remove the sender as a voter. */
    REMOVE(17),
    /** Asks the leader of a group to add the sender as a voter. */
    ADD(18),
    /** Asks the leader of a group to confirm that the sender is no longer a voter. */
    RELEASE(19),
    /** Asks a member for its wall clock time. */
    CLOCK(32),
    /** Asks a member whether it is low on disk space or on memory for vectors. */
    SHORTAGES(33),
    /** Asks a member for the newest pool version that it supports. */
    NEWEST_VERSION(34),
    /** Reports consumed capacity to the catalogue's leader. */
    CAPACITY_USAGE(35),
    /** Reports the load of a member's groups to the catalogue's leader. */
    LOAD_REPORT(36),
    /** Asks a member whether it has encryption keys. */
    HAS_KEYS(37),
    /** Asks a member for its cached authorization decisions. */
    PERMISSIONS(38),
    /** Reports permissions that the operator has just denied. */
    REVOCATION(39),
    /** Asks a member to respond when it has the latest catalogue. The sender proceeds without a response. */
    CATALOGUE_SYNC(40),
    /** Asks a member how far it is with its shutdown. */
    SHUTDOWN_POLL(64),
    /** Asks a voter for the digest of a range. */
    RANGE_DIGEST(70),
    /** Reports to a voter that its replica differs from the majority. */
    DIVERGENCE(71),
    /** Asks a member for the traffic of the hottest keys of a table or index. */
    KEY_TRAFFIC(75),
    /** Reports the functions whose instances are connected to the sender. */
    FUNCTION_PRESENCE(80),
    /** Reports that the sender has a batch for a function. */
    FUNCTION_WAKE(81),
    /** Requests a batch for an idle instance of a function. */
    FUNCTION_CLAIM(82),
    /** Reports the result of an invocation to the member that waits for it. */
    FUNCTION_RESULT(83),
    /** Asks a member whether it has applied a poison entry. */
    ENTRY_STATE(90),
    /** Asks a member to stop its replica before a poison entry. */
    ENTRY_HOLD(91),
    /** Asks a member to export a group for the sender, whose replica is stopped. */
    STATE_EXPORT(92),
    /** Requests a part of an exported file. */
    STATE_CHUNK(93),
    /** Asks a member to delete its export for the sender. */
    STATE_RELEASE(94),
    /** Asks a member which of its replicas are intact. */
    REPLICA_HEALTH(110),
    /** Asks a member to read its whole replica of a group. */
    REPLICA_CHECK(111);

    private static final CodeTable<MessageKind> CODES = CodeTable.of(MessageKind.class, kind -> kind.code);

    private final int code;

    MessageKind(int code) {
        this.code = code;
    }

    /** The kind of a message; throws {@link IllegalArgumentException} if the message is empty or of an unknown kind. */
    public static MessageKind of(byte[] message) {
        if (message.length == 0) {
            throw new IllegalArgumentException("empty message");
        }
        MessageKind kind = CODES.find(Byte.toUnsignedInt(message[0]));
        if (kind == null) {
            throw new IllegalArgumentException("unknown kind of message " + message[0]);
        }
        return kind;
    }

    /** The first byte of messages of this kind. */
    public byte code() {
        return (byte) code;
    }

    /** A message of this kind without a body. */
    public byte[] withoutBody() {
        return new byte[] {code()};
    }
}
