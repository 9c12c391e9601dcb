package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A connection that speaks the DAX protocol like the DAX client for Java: each response is one frame. */
final class DaxConnection extends Connection {
    private static final int AUTHORIZE = 1489122155;

    /**
     * The header holds the length including the header, a flag for whether another frame follows, and three unused
     * bytes.
     */
    private static final int HEADER_BYTES = 8;

    /** An empty array of error codes. */
    private static final byte NO_ERROR = (byte) 0x80;

    private boolean handshakeDone;
    private boolean success;

    DaxConnection(InetSocketAddress address) throws IOException {
        super(address, false);
    }

    /** The first request follows the handshake and the signature in the same packet. */
    @Override
    void send(byte[] request, long from) throws IOException {
        byte[] all = request;
        if (!handshakeDone) {
            CborBytes handshake =
                    new CborBytes().text("J7yne5G").number(1).nil().map(0).number(0);
            byte[] opening = RequestSigner.DEFAULT
                    .signConnection(handshake.number(1).number(AUTHORIZE))
                    .toBytes();
            all = ByteBuffer.allocate(opening.length + request.length)
                    .put(opening)
                    .put(request)
                    .array();
            handshakeDone = true;
        }
        super.send(all, from);
    }

    @Override
    int length(byte[] bytes, int count) {
        if (count <= HEADER_BYTES) {
            return -1;
        }
        success = bytes[HEADER_BYTES] == NO_ERROR;
        return ByteBuffer.wrap(bytes).getInt();
    }

    @Override
    boolean isSuccess() {
        return success;
    }

    /** Decodes each byte as one character, so that embedded text stays readable. */
    @Override
    String body(byte[] bytes, int count) {
        return new String(bytes, HEADER_BYTES, count - HEADER_BYTES, StandardCharsets.ISO_8859_1);
    }
}
