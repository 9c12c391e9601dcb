package dev.tepui.storage.group.consensus.raft.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;

/**
 * A non-Raft message between nodes: one type byte followed by the payload. It is sent as raw bytes without object
 * serialization, so an unauthenticated client cannot choose what is deserialized.
 */
public final class Envelope {
    /**
     * The class name that the transport sends with these messages. It is part of the wire format: members of other
     * versions accept no other name, so keep it even if this class is renamed.
     */
    static final String NAME = "dev.tepui.storage.consensus.raft.Envelope";

    /** A request to the application's handler. */
    public static final byte REQUEST = 1;
    /** Requests the identity of a group's replica: 4 bytes. */
    static final byte IDENTITY = 2;
    /** A response. */
    public static final byte REPLY = 3;
    /** The handler failed, and its effects are unknown. The payload is a text. */
    static final byte FAILED = 4;
    /** The request had no effect. The payload is a text. */
    public static final byte REJECTED = 5;
    /** The first message of a connection, a {@link Handshake}. The response is 8 bytes: the identity of the data. */
    static final byte HANDSHAKE = 6;
    /** The response to a handshake that was addressed to another node. The payload is a text. */
    static final byte WRONG_RECIPIENT = 7;

    /** Asks for the recovery epoch, whatever the sender's is. The reply is: number 8 · whether it is complete 1. */
    static final byte EPOCH = 8;
    /** A {@code CombinedHeartbeat}. */
    public static final byte HEARTBEATS = 9;

    /** Asks for the health of the disk, see {@code PeerDisks}. */
    public static final byte DISK_HEALTH = 10;

    private final byte kind;
    private final byte[] payload;

    public Envelope(byte kind, byte[] payload) {
        this.kind = kind;
        this.payload = payload;
    }

    public static Envelope text(byte kind, String text) {
        return new Envelope(kind, text.getBytes(StandardCharsets.UTF_8));
    }

    public byte kind() {
        return kind;
    }

    public byte[] payload() {
        return payload;
    }

    public byte[] encode() {
        byte[] result = new byte[1 + payload.length];
        result[0] = kind;
        System.arraycopy(payload, 0, result, 1, payload.length);
        return result;
    }

    static Envelope decode(ByteBuf content) {
        if (!content.isReadable()) {
            return text(REJECTED, "empty message");
        }
        return new Envelope(content.readByte(), ByteBufUtil.getBytes(content));
    }
}
