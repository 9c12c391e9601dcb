package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.transport.Handshake.Self;
import dev.tepui.storage.group.store.FailureText;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one connection to each member, and starts it with a handshake. IP addresses get reassigned, and DNS names may
 * resolve to old ones for half a minute, so nothing else is sent until the peer has confirmed that it is the intended
 * member. Thread-safe.
 */
public final class MemberConnections {
    private static final Logger LOG = LoggerFactory.getLogger(MemberConnections.class);

    /** All groups share a Raft connection, and each sends up to 512 KiB of entries per message. */
    private static final int RAFT_BUFFER_BYTES = 8 << 20;

    private static final int MESSENGER_BUFFER_BYTES = 512 << 10;

    /** Delay between attempts to replace a working but outdated connection. */
    private static final Duration BETWEEN_RENEWALS = Duration.ofSeconds(10);

    /** Interval of checking whether a replaced connection has received its last response. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Map<Endpoint, HandshakeResult> connections = new ConcurrentHashMap<>();
    private final Set<HandshakeResult> renewals = ConcurrentHashMap.newKeySet();
    private final HandshakeVerifier handshakeVerifier;
    private final int sendBufferBytes;
    private volatile boolean closed;

    /**
     * A connection and the result of its handshake. The connection may have broken since.
     *
     * @param address the member's address
     * @param tls the TLS configuration with which it was opened; null for plaintext
     * @param as this node's identity at the handshake
     * @param data the identity of the member's data
     */
    public record HandshakeResult(Endpoint address, OutboundConnection connection, MemberTls tls, Self as, long data) {
        boolean isOpen() {
            return connection.isOpen();
        }
    }

    private MemberConnections(HandshakeVerifier handshakeVerifier, int sendBufferBytes) {
        this.handshakeVerifier = handshakeVerifier;
        this.sendBufferBytes = sendBufferBytes;
    }

    /** Creates the connections for the Raft messages of all groups. */
    public static MemberConnections forRaft(HandshakeVerifier node) {
        return new MemberConnections(node, RAFT_BUFFER_BYTES);
    }

    /** Creates connections for {@link Envelope}s. */
    static MemberConnections forMessenger(HandshakeVerifier node) {
        return new MemberConnections(node, MESSENGER_BUFFER_BYTES);
    }

    /** Returns the open and verified connection to a member, or null. */
    public OutboundConnection find(Endpoint address) {
        HandshakeResult known = connections.get(address);
        boolean usable = known != null && known.isOpen() && known.as() == handshakeVerifier.self();
        return usable ? known.connection() : null;
    }

    /**
     * Connects to a member if necessary. Only one thread at a time may call it per address. Blocks.
     *
     * @param found called when a peer has accepted the connection and still has to authenticate
     * @throws RemotingException if the address is unreachable or belongs to another node
     */
    void connect(Endpoint address, Runnable found) throws RemotingException, InterruptedException {
        if (find(address) != null) {
            return;
        }
        long begunNanos = System.nanoTime();
        try {
            open(address, found);
        } catch (RemotingException failure) {
            if (!closed) {
                UnreachableMembers.OF_PROCESS.recordFailure(address.toString(), begunNanos, rootReason(failure));
            }
            throw failure;
        }
        UnreachableMembers.OF_PROCESS.recordSuccess(address.toString());
    }

    private static String rootReason(Throwable failure) {
        return failure.getCause() == null ? FailureText.of(failure) : rootReason(failure.getCause());
    }

    private void open(Endpoint address, Runnable found) throws RemotingException, InterruptedException {
        HandshakeResult former = connections.get(address);
        if (former != null && former.isOpen()) {
            handshakeAndAdopt(address, former.connection(), former.tls());
            return;
        }
        MemberTls tls = handshakeVerifier.tls();
        OutboundConnection connection = openSocket(address);
        if (tls != null) {
            found.run();
            try {
                startTlsAndAdopt(address, connection, tls);
                return;
            } catch (RemotingException spoken) {
                if (!tls.plain()) {
                    throw spoken;
                }
                LOG.debug(
                        "falling back to plaintext; the member may have no certificate yet member={}", address, spoken);
            }
            connection = openSocket(address);
        }
        handshakeAndAdopt(address, connection, null);
    }

    private void startTlsAndAdopt(Endpoint address, OutboundConnection connection, MemberTls tls)
            throws RemotingException, InterruptedException {
        SslHandler handler = MemberTlsHandlers.connecting(tls, address.getIp(), address.getPort());
        connection.channel().pipeline().addFirst(handler);
        // The handler has its own timeout. The peer is reachable, so starting over would only take longer.
        Future<Channel> handshake = handler.handshakeFuture();
        if (!MemberTlsHandlers.await(handshake, connection.channel())) {
            connection.close();
            Throwable cause = handshake.cause();
            if (cause instanceof SSLHandshakeException) {
                handshakeVerifier.recordRejection(address.toString(), cause.getMessage());
            }
            throw new RemotingException(
                    "the TLS handshake with " + address + " failed: "
                            + (cause == null ? "timeout" : FailureText.of(cause)),
                    cause);
        }
        handshakeAndAdopt(address, connection, tls);
    }

    /** Makes this the member's connection if the handshake confirms the member, and closes it otherwise. */
    private void handshakeAndAdopt(Endpoint address, OutboundConnection connection, MemberTls tls)
            throws RemotingException {
        HandshakeResult former = connections.get(address);
        boolean isAccepted = false;
        try {
            Self self = handshakeVerifier.self();
            long data = handshake(connection, self.to(address.toString(), former == null ? 0 : former.data()));
            HandshakeResult next = new HandshakeResult(address, connection, tls, self, data);
            // A connect and a renewal may race; only one of the two connections is kept.
            isAccepted = former == null
                    ? connections.putIfAbsent(address, next) == null
                    : connections.replace(address, former, next);
        } finally {
            if (!isAccepted || closed) {
                connection.close();
            }
        }
    }

    /** Starts replacing the {@link #outdated} connections. Non-blocking, and safe to call repeatedly. */
    public void renew() {
        outdated()
                .filter(renewals::add)
                .forEach(former -> Thread.ofVirtual()
                        .name("raft-renew-" + former.address())
                        .start(() -> renew(former)));
    }

    /**
     * Replaces a connection that was opened before this node had its current certificates, or before the peer had any.
     * The old one is used until the new one is ready, and closed after its last response. Blocks.
     */
    private void renew(HandshakeResult former) {
        Endpoint address = former.address();
        try {
            while (connections.get(address) == former && former.isOpen() && !closed) {
                try {
                    startTlsAndAdopt(address, openSocket(address), handshakeVerifier.tls());
                } catch (RemotingException notNow) {
                    LOG.debug("cannot renew an outdated connection; keeping it member={}", address, notNow);
                    LockSupport.parkNanos(BETWEEN_RENEWALS.toNanos());
                }
            }
            do {
                // Wait at least once, because a thread may have just obtained the connection and not sent yet.
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            } while (former.isOpen() && former.connection().awaitsResponses());
            former.connection().close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            renewals.remove(former);
        }
    }

    /** Returns the members with a plaintext connection although this node has a certificate. */
    public Stream<String> plain() {
        return outdated()
                .filter(known -> known.tls() == null)
                .map(known -> known.address().toString());
    }

    /** Returns the open connections that do not use the current TLS configuration. */
    public Stream<HandshakeResult> outdated() {
        MemberTls now = handshakeVerifier.tls();
        return connections.values().stream().filter(known -> known.tls() != now && known.isOpen());
    }

    /** Performs the handshake and returns the identity of the member's data. */
    private long handshake(OutboundConnection connection, Handshake handshake) throws RemotingException {
        Object response = connection.call(
                new Envelope(Envelope.HANDSHAKE, handshake.encode()), OutboundConnection.CONNECT_TIMEOUT_MS);
        if (!(response instanceof Envelope envelope)) {
            throw new RemotingException("unexpected handshake response from " + handshake.member());
        }
        if (envelope.kind() == Envelope.REPLY && envelope.payload().length >= Long.BYTES) {
            handshakeVerifier.recordSuccess(handshake.member());
            return ByteBuffer.wrap(envelope.payload()).getLong();
        }
        // Messages for the former data identity have now been rejected. Later ones are addressed to the member's
        // current identity.
        connections.remove(PeerIds.endpoint(handshake.member()));
        String objection = new String(envelope.payload(), StandardCharsets.UTF_8);
        if (handshake.data() == 0) {
            handshakeVerifier.recordRejection(handshake.member(), objection);
        }
        throw new RemotingException(objection);
    }

    private OutboundConnection openSocket(Endpoint address) throws RemotingException, InterruptedException {
        if (closed) {
            throw new RemotingException("this member is stopping");
        }
        return OutboundConnection.open(address, sendBufferBytes);
    }

    public String ownAddress() {
        return handshakeVerifier.self().address();
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        connections.values().forEach(known -> known.connection().close());
    }
}
