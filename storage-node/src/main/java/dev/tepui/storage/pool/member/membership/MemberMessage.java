package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The wire format of the membership requests between members.
 *
 * <pre>
 * request:  kind (1 byte) · group (4) · pool name · pool id · address   (strings as in DataOutput.writeUTF)
 * response: status (1 byte) · text; to WHO also: pool id · formed, started, ready (1 byte each)
 * </pre>
 */
final class MemberMessage {
    /** A request. {@code poolId} is empty if the sender does not know it. */
    record Request(MessageKind kind, int group, String pool, String poolId, String address) {
        byte[] encode() {
            return bytes(out -> {
                out.writeByte(kind.code());
                out.writeInt(group);
                out.writeUTF(pool);
                out.writeUTF(poolId);
                out.writeUTF(address);
            });
        }

        static Request decode(byte[] message) {
            try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(message))) {
                MessageKind kind = MessageKind.of(message);
                in.skipNBytes(1);
                return new Request(kind, in.readInt(), in.readUTF(), in.readUTF(), in.readUTF());
            } catch (IOException e) {
                throw new IllegalArgumentException("malformed membership request", e);
            }
        }
    }

    /** The status of a response. */
    enum Status {
        OK,
        /** The text is the leader's address or empty. */
        NOT_LEADER,
        /** The text is the reason. */
        FAILED
    }

    private static final CodeTable<Status> STATUSES = CodeTable.of(Status.class, constant -> switch (constant) {
        case OK -> 0;
        case NOT_LEADER -> 1;
        case FAILED -> 2;
    });

    /**
     * A response.
     *
     * @param formed whether the responder belongs to a bootstrapped pool
     * @param started whether any group of the pool has had a leader, as far as the responder knows
     * @param ready whether the responder accepts leadership
     */
    record Response(Status status, String text, String poolId, boolean formed, boolean started, boolean ready) {
        static Response of(Status status, String text) {
            return new Response(status, text, "", false, false, false);
        }

        byte[] encode() {
            return bytes(out -> {
                out.writeByte(STATUSES.code(status));
                out.writeUTF(text.length() > 1000 ? text.substring(0, 1000) : text);
                out.writeUTF(poolId);
                out.writeBoolean(formed);
                out.writeBoolean(started);
                out.writeBoolean(ready);
            });
        }

        static Response decode(byte[] message) {
            try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(message))) {
                Status status = STATUSES.find(in.readUnsignedByte());
                if (status == null) {
                    throw new IllegalArgumentException("malformed membership response");
                }
                return new Response(
                        status, in.readUTF(), in.readUTF(), in.readBoolean(), in.readBoolean(), in.readBoolean());
            } catch (IOException e) {
                throw new IllegalArgumentException("malformed membership response", e);
            }
        }
    }

    private MemberMessage() {}

    private interface Encoder {
        void to(DataOutputStream out) throws IOException;
    }

    private static byte[] bytes(Encoder writing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writing.to(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
