package dev.tepui.storage.group.consensus.raft.transport;

import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.group.consensus.raft.jraft.ThreadPools;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/** Creates the TLS handler for each connection between members. */
public final class MemberTlsHandlers {
    /**
     * A silent peer is disconnected after this time. It is long enough for a newly started process to connect, whose
     * first handshakes take ten times as long as later ones.
     */
    private static final long HANDSHAKE_MILLIS = 5_000;

    private static final long POLL_MILLIS = 100;

    /**
     * A restarted node opens many connections, and each signature takes a millisecond. On network threads, this would
     * delay heartbeats.
     */
    private static final Executor SIGNATURES = ThreadPools.pool("raft-tls", 2);

    private MemberTlsHandlers() {}

    public static SslHandler accepting(MemberTls tls) {
        return handler(tls.serverEngine());
    }

    static SslHandler connecting(MemberTls tls, String host, int port) {
        return handler(tls.clientEngine(host, port));
    }

    /** Waits for the TLS handshake; returns false if it fails. */
    static boolean await(Future<Channel> handshake, Channel connection) throws InterruptedException {
        boolean ended;
        do {
            ended = handshake.await(POLL_MILLIS);
            // A handler that is added to a closed connection gets no events, so its handshake never completes.
        } while (!ended && connection.isActive());
        return handshake.isSuccess();
    }

    private static SslHandler handler(SSLEngine engine) {
        SslHandler handler = new SslHandler(engine, SIGNATURES);
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS);
        return handler;
    }
}
