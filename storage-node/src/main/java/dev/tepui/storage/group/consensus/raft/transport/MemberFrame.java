package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * One message between members, in version 1 of SOFABolt's framing, which all releases use. On the wire, never change:
 *
 * <pre>
 * 1 · type · command (2) · 1 · ID (4) · 1 · timeout of a request (4) or status of a response (2)
 *   · name length (2) · header length (2) · content length (4) · name · header · content
 * </pre>
 *
 * <p>Receivers ignore the timeout and the header.
 *
 * @param isRequest whether this is a request, as opposed to a response
 * @param id identifies a request and its response within one connection
 * @param message an {@link Envelope} or a JRaft message; null in a keepalive, and in a response with an error status
 */
record MemberFrame(boolean isRequest, int id, Object message) {
    /** Above what a node sends: items of 400 KiB in batches, and log entries in batches of 512 KiB plus one. */
    static final int CONTENT_BYTES_MAX = 32 << 20;

    private static final int NAME_BYTES_MAX = 1024;
    private static final int PROTOCOL = 1;
    private static final int RESPONSE = 0;
    private static final int REQUEST = 1;
    private static final int KEEPALIVE_COMMAND = 0;
    private static final int REQUEST_COMMAND = 1;
    private static final int RESPONSE_COMMAND = 2;
    private static final int REQUEST_HEAD_BYTES = 22;
    private static final int RESPONSE_HEAD_BYTES = 20;
    private static final byte[] EMPTY = {};

    /** Returns one array, because TLS and the socket would each copy the parts of a composite buffer again. */
    ByteBuf encode(int timeoutMillis) {
        String name = "";
        byte[] content = EMPTY;
        if (message instanceof Envelope envelope) {
            name = Envelope.NAME;
            content = envelope.encode();
        } else if (message != null) {
            name = message.getClass().getName();
            content = ((Message) message).toByteArray();
        }
        int command = isRequest ? REQUEST_COMMAND : RESPONSE_COMMAND;
        ByteBuffer frame = ByteBuffer.allocate(REQUEST_HEAD_BYTES + name.length() + content.length)
                .put((byte) PROTOCOL)
                .put((byte) (isRequest ? REQUEST : RESPONSE))
                .putShort((short) (message == null ? KEEPALIVE_COMMAND : command))
                .put((byte) 1)
                .putInt(id)
                .put((byte) 1);
        if (isRequest) {
            frame.putInt(timeoutMillis);
        } else {
            frame.putShort((short) 0);
        }
        frame.putShort((short) name.length()).putShort((short) 0).putInt(content.length);
        frame.put(name.getBytes(StandardCharsets.US_ASCII)).put(content);
        return Unpooled.wrappedBuffer(frame.array(), 0, frame.position());
    }

    /**
     * Consumes the next frame, or returns null if it has not arrived whole. It validates the lengths before their bytes
     * arrive, so an unauthenticated client cannot make the member buffer more than one valid frame.
     *
     * @throws RuntimeException if the bytes are not a frame
     */
    static MemberFrame decode(ByteBuf in) {
        int start = in.readerIndex();
        if (in.readableBytes() < 2) {
            return null;
        }
        int type = in.getByte(start + 1);
        if (in.getByte(start) != PROTOCOL || (type != REQUEST && type != RESPONSE)) {
            throw new CorruptedFrameException("unknown protocol");
        }
        int headBytes = type == REQUEST ? REQUEST_HEAD_BYTES : RESPONSE_HEAD_BYTES;
        if (in.readableBytes() < headBytes) {
            return null;
        }
        int nameBytes = in.getUnsignedShort(start + headBytes - 8);
        int headerBytes = in.getUnsignedShort(start + headBytes - 6);
        long contentBytes = in.getUnsignedInt(start + headBytes - 4);
        if (nameBytes > NAME_BYTES_MAX || headerBytes > NAME_BYTES_MAX || contentBytes > CONTENT_BYTES_MAX) {
            throw new CorruptedFrameException("oversized frame");
        }
        if (in.readableBytes() < headBytes + nameBytes + headerBytes + contentBytes) {
            return null;
        }
        boolean hasFailed = type == RESPONSE && in.getShort(start + 10) != 0;
        boolean isEmpty = hasFailed || in.getShort(start + 2) == KEEPALIVE_COMMAND;
        int id = in.getInt(start + 5);
        String name = in.skipBytes(headBytes).readString(nameBytes, StandardCharsets.US_ASCII);
        ByteBuf content = in.skipBytes(headerBytes).readSlice((int) contentBytes);
        return new MemberFrame(type == REQUEST, id, isEmpty ? null : parse(name, content));
    }

    private static Object parse(String name, ByteBuf content) {
        return name.equals(Envelope.NAME)
                ? Envelope.decode(content)
                : ProtobufMsgFactory.newMessageByJavaClassName(name, ByteBufUtil.getBytes(content));
    }
}
