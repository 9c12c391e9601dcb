package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** An HTTP keep-alive connection. */
final class HttpConnection extends Connection {
    private static final int HEAD_END_LENGTH = 4;
    private static final int OK = 200;

    /** Connections to this port use TLS. */
    private static final int TLS_PORT = 8443;

    private int status;
    private boolean isLastResponse;

    HttpConnection(InetSocketAddress address) throws IOException {
        super(address, address.getPort() == TLS_PORT);
    }

    @Override
    boolean isSuccess() {
        return status == OK;
    }

    @Override
    boolean isLastResponse() {
        return isLastResponse;
    }

    @Override
    String error() {
        return status + ": " + body();
    }

    @Override
    int length(byte[] bytes, int count) throws IOException {
        int headEnd = headEnd(bytes, count);
        if (headEnd < 0) {
            return -1;
        }
        String head = new String(bytes, 0, headEnd, StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT);
        isLastResponse = head.contains("\r\nconnection: close");
        status = Integer.parseInt(head.substring(9, 12));
        return headEnd + HEAD_END_LENGTH + contentLength(head);
    }

    private static int headEnd(byte[] bytes, int count) {
        for (int i = 0; i + HEAD_END_LENGTH <= count; i++) {
            if (bytes[i] == '\r' && bytes[i + 1] == '\n' && bytes[i + 2] == '\r' && bytes[i + 3] == '\n') {
                return i;
            }
        }
        return -1;
    }

    private static int contentLength(String head) throws IOException {
        int at = head.indexOf("\r\ncontent-length:");
        if (at < 0) {
            throw new IOException("the response has no Content-Length: " + head);
        }
        int from = at + "\r\ncontent-length:".length();
        int to = head.indexOf("\r\n", from);
        return Integer.parseInt(
                head.substring(from, to < 0 ? head.length() : to).strip());
    }

    @Override
    String body(byte[] bytes, int count) {
        int from = headEnd(bytes, count) + HEAD_END_LENGTH;
        return new String(bytes, from, count - from, StandardCharsets.UTF_8);
    }
}
