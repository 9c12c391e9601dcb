package dev.tepui.storage.node.training;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;

/**
 * A blocking HTTP/1.1 connection for responses with a Content-Length. An HTTP library would add its own classes to the
 * AOT cache, and its calls to the profiles of the server's Netty code.
 */
final class TrainingConnection implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_DELAY = Duration.ofMillis(20);
    private static final String LENGTH = "content-length:";

    private final SocketFactory sockets;
    private final InetSocketAddress address;
    private Socket socket;
    private InputStream in;

    TrainingConnection(SocketFactory sockets, InetSocketAddress address) throws IOException {
        this.sockets = sockets;
        this.address = address;
        connect();
    }

    private void connect() throws IOException {
        socket = sockets.createSocket();
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.connect(address);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Retries error responses, such as those of a table that is not active yet, and throws if they persist. */
    void sendUntilSuccess(String request) throws IOException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (String error = send(request); error != null; error = send(request)) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("the response to\n" + request + "\nis still " + error);
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    /** Returns the error response, or null. Like an SDK, it gives each request an ID. */
    private String send(String request) throws IOException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int headers = request.indexOf('\n') + 1;
        String identified = request.substring(0, headers) + "amz-sdk-invocation-id: "
                + new UUID(random.nextLong(), random.nextLong()) + "\r\n" + request.substring(headers);
        socket.getOutputStream().write(identified.getBytes(StandardCharsets.UTF_8));
        String status = readLine();
        int length = 0;
        boolean isLast = false;
        for (String header = readLine(); !header.isEmpty(); header = readLine()) {
            isLast |= header.equalsIgnoreCase("connection: close");
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Integer.parseInt(header.substring(LENGTH.length()).strip());
            }
        }
        byte[] body = in.readNBytes(length);
        if (isLast) {
            close();
            connect();
        }
        return status.startsWith("HTTP/1.1 200") ? null : status + " " + new String(body, StandardCharsets.UTF_8);
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException(socket.getRemoteSocketAddress() + " closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
