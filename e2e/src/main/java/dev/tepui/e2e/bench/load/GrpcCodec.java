package dev.tepui.e2e.bench.load;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The HTTP/2 frames (RFC 9113) of one connection that makes unary gRPC calls sequentially. It costs about as little CPU
 * as {@link HttpConnection}, which matters because the client shares its cores with the servers.
 *
 * <p>The codec disables the server's HPACK table, so that it can find {@code grpc-status} without an HPACK decoder. A
 * response in which it does not find the status is a failure. Messages must be smaller than 16 KiB, so that they fit
 * into one frame and into the initial flow control window. Not thread-safe.
 */
final class GrpcCodec {
    private static final int FRAME_HEADER = 9;
    private static final int MESSAGE_HEADER = 5;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;

    /** The client returns flow control credit after this many bytes, which is half of the initial window. */
    private static final int CREDIT = 32 * 1024;

    private static final HexFormat HEX = HexFormat.of();
    private static final byte[] PREFACE = ascii("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");

    /** SETTINGS_HEADER_TABLE_SIZE = 0. */
    private static final byte[] NO_HEADER_TABLE = HEX.parseHex("000100000000");

    /** The headers of the first request, as indexes into the HPACK tables (RFC 7541). */
    private static final byte[] INDEXED_HEADERS = HEX.parseHex("8386c1c0bfbe");

    /** The HPACK string {@code grpc-status}, with and without Huffman coding. */
    private static final List<byte[]> STATUS_NAMES =
            List.of(HEX.parseHex("889acac8b21234da8f"), ascii("\013grpc-status"));

    private static final String OK = "grpc-status 0";

    /** The frames that the client sends next. Acknowledgements wait here for the next request. */
    private final ByteBuffer output = ByteBuffer.allocate(32 * 1024);

    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private byte[] headers;
    private int stream = -1;
    private int decoded;
    private int consumed;
    private String outcome;

    GrpcCodec(String path) {
        output.put(PREFACE);
        frame(SETTINGS, 0, 0, NO_HEADER_TABLE.length).put(NO_HEADER_TABLE);
        headers = literalHeaders(path);
    }

    /** Encodes method and scheme as static indexes, and adds the other four headers to the server's HPACK table. */
    private static byte[] literalHeaders(String path) {
        String text = "\u0083\u0086" + (char) 0x44 + string(path) + (char) 0x41 + string("localhost") + (char) 0x5f
                + string("application/grpc") + (char) 0x40 + string("te") + string("trailers");
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** An HPACK string of fewer than 127 characters. */
    private static String string(String value) {
        return (char) value.length() + value;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Starts a call and returns the bytes to send. */
    byte[] encode(byte[] request) {
        stream += 2;
        decoded = 0;
        outcome = null;
        message.reset();
        if (consumed >= CREDIT) {
            frame(WINDOW_UPDATE, 0, 0, Integer.BYTES).putInt(consumed);
            consumed = 0;
        }
        frame(HEADERS, END_HEADERS, stream, headers.length).put(headers);
        headers = INDEXED_HEADERS;
        frame(DATA, END_STREAM, stream, MESSAGE_HEADER + request.length)
                .put((byte) 0)
                .putInt(request.length)
                .put(request);
        byte[] bytes = Arrays.copyOf(output.array(), output.position());
        output.clear();
        return bytes;
    }

    private ByteBuffer frame(int type, int flags, int streamId, int length) {
        return output.putInt(length << 8 | type).put((byte) flags).putInt(streamId);
    }

    /**
     * Decodes the first {@code count} bytes after the previous response. Returns the offset at which the current
     * response ends, or a negative number if it is incomplete.
     */
    int decode(byte[] bytes, int count) throws IOException {
        ByteBuffer input = ByteBuffer.wrap(bytes);
        while (outcome == null && decoded + FRAME_HEADER <= count) {
            int length = input.getInt(decoded) >>> 8;
            int from = decoded + FRAME_HEADER;
            if (from + length > count) {
                break;
            }
            boolean current = input.getInt(decoded + 5) == stream;
            accept(bytes[decoded + 3], bytes[decoded + 4], current, input.slice(from, length));
            decoded = from + length;
        }
        return outcome == null ? -1 : decoded;
    }

    private void accept(int type, int flags, boolean current, ByteBuffer payload) throws IOException {
        if (type == GOAWAY) {
            throw new IOException("the server is closing the connection, with HTTP/2 error " + payload.getInt(4));
        } else if (type == SETTINGS && (flags & ACK) == 0) {
            frame(SETTINGS, ACK, 0, 0);
        } else if (type == PING && (flags & ACK) == 0) {
            frame(PING, ACK, 0, payload.remaining()).put(payload);
        } else if (type == DATA && current) {
            consumed += payload.remaining();
            message.write(payload.array(), payload.arrayOffset(), payload.remaining());
        } else if (type == HEADERS && current && (flags & END_STREAM) != 0) {
            outcome = status(payload.array(), payload.arrayOffset(), payload.arrayOffset() + payload.remaining());
        } else if (type == RST_STREAM && current) {
            outcome = "HTTP/2 error " + payload.getInt(0);
        }
    }

    private static String status(byte[] bytes, int from, int to) {
        for (byte[] name : STATUS_NAMES) {
            for (int at = from, value = from + name.length; value < to; at++, value++) {
                int length = bytes[value] & 0xff;
                if (value + length < to && Arrays.equals(bytes, at, value, name, 0, name.length)) {
                    return "grpc-status " + new String(bytes, value + 1, length, StandardCharsets.US_ASCII);
                }
            }
        }
        return "no grpc-status";
    }

    /** Whether the last call returned a message and the status OK. */
    boolean isSuccess() {
        return OK.equals(outcome) && message.size() >= MESSAGE_HEADER;
    }

    /** Describes how the last call ended. */
    String outcome() {
        return outcome;
    }

    /** Returns the last response message with each byte as one character, so that embedded text stays readable. */
    String message() {
        return message.toString(StandardCharsets.ISO_8859_1).substring(Math.min(MESSAGE_HEADER, message.size()));
    }
}
