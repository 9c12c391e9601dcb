package dev.tepui.storage.mounted.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Runs an in-memory TLS handshake with the credentials that real connections will use. It fails where they would, so a
 * key that does not match its certificate is detected before a peer connects. It also absorbs the cost of the first
 * handshake of a process, a few hundred milliseconds, while no client is waiting.
 */
final class TlsSelfTest {
    private static final int BUFFER_BYTES = 64 * 1024;

    /** Each side needs fewer than ten steps. */
    private static final int STEPS_MAX = 100;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private TlsSelfTest() {}

    static void run(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        int steps = 0;
        while (isInFlight(client) || isInFlight(server)) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
            if (++steps > STEPS_MAX) {
                throw new SSLException("the handshake of the TLS self-test did not complete");
            }
        }
    }

    private static boolean isInFlight(SSLEngine engine) {
        return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> {
                for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                    task.run();
                }
            }
            case NEED_WRAP -> engine.wrap(NOTHING, out);
            default -> {
                in.flip();
                engine.unwrap(in, ByteBuffer.allocate(BUFFER_BYTES));
                in.compact();
            }
        }
    }
}
