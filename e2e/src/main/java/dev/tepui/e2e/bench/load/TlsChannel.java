package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A TLS channel for the benchmark client that trusts every certificate. The handshake blocks; afterwards the channel
 * supports non-blocking reads. Not thread-safe.
 */
final class TlsChannel implements ByteChannel {
    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer received;
    private final ByteBuffer sent;
    private final ByteBuffer read;

    /** Performs the handshake; {@code socket} must still be in blocking mode. */
    TlsChannel(SocketChannel socket) throws IOException {
        this.socket = socket;
        this.engine = context().createSSLEngine();
        engine.setUseClientMode(true);
        int packet = engine.getSession().getPacketBufferSize();
        this.received = ByteBuffer.allocate(2 * packet).flip();
        this.sent = ByteBuffer.allocate(packet);
        this.read = ByteBuffer.allocate(2 * engine.getSession().getApplicationBufferSize())
                .flip();
        engine.beginHandshake();
        ByteBuffer nothing = ByteBuffer.allocate(0);
        while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> write(nothing);
                default -> receive();
            }
        }
    }

    private static SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new TrustAllManager()}, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("TLS is unavailable", impossible);
        }
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (!read.hasRemaining() && receive() < 0 && !read.hasRemaining()) {
            return -1;
        }
        int count = Math.min(target.remaining(), read.remaining());
        target.put(target.position(), read, read.position(), count);
        target.position(target.position() + count);
        read.position(read.position() + count);
        return count;
    }

    /** Decrypts buffered data, or else reads and decrypts more. Returns a negative number at end of stream. */
    private int receive() throws IOException {
        if (decryptBuffered()) {
            return 0;
        }
        received.compact();
        int count = socket.read(received);
        received.flip();
        decryptBuffered();
        return count;
    }

    /** Decrypts the complete records in the buffer, and returns whether there were any. */
    private boolean decryptBuffered() throws IOException {
        boolean opened = false;
        read.compact();
        while (received.hasRemaining()) {
            SSLEngineResult result = engine.unwrap(received, read);
            if (result.getStatus() != SSLEngineResult.Status.OK) {
                break;
            }
            opened = true;
            // The server may send session tickets before its first response; the data after them must not be delayed.
            HandshakeStatus next = engine.getHandshakeStatus();
            if (next == HandshakeStatus.NEED_WRAP || next == HandshakeStatus.NEED_TASK) {
                break;
            }
        }
        read.flip();
        return opened;
    }

    /** Writes all bytes: a request is small, so the socket accepts it almost immediately. */
    @Override
    public int write(ByteBuffer source) throws IOException {
        int count = source.remaining();
        do {
            sent.clear();
            engine.wrap(source, sent);
            sent.flip();
            while (sent.hasRemaining()) {
                socket.write(sent);
            }
        } while (source.hasRemaining());
        return count;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** Trusts every certificate, because the measured server runs on this machine. */
    private static final class TrustAllManager extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
