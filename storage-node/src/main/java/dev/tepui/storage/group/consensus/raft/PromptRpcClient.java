package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An RPC client that does not block its callers on an unreachable member. JRaft connects while it holds a group's lock,
 * or on one of the few threads that send the heartbeats of all groups. Each attempt to reach a vanished member blocked
 * there for a second, which delayed heartbeats to the other members and cost more groups their leaders (observed as
 * repeated elections for ten seconds after a zone was partitioned). This client connects on separate threads, and only
 * the first callers wait, briefly. Thread-safe.
 */
final class PromptRpcClient implements RpcClient {
    /**
     * How long a caller waits for a newly requested connection. A reachable member responds within milliseconds. A
     * caller that times out must retry, and an election retries only after an election timeout.
     */
    private static final Duration GRACE = Duration.ofMillis(100);

    /**
     * How long a caller waits once the peer has accepted the connection and only has to authenticate. That also takes
     * milliseconds, but longer when all groups hold elections at once.
     */
    private static final Duration VERIFICATION_GRACE = Duration.ofMillis(500);

    /** Delay between attempts to reach an unresponsive member. */
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    /** Connection attempts stop if no caller has requested the connection for this long. */
    private static final Duration DEMAND_TIMEOUT = Duration.ofSeconds(5);

    private final BoltRpcClient client;
    private final MemberConnections connections;
    private final Map<Endpoint, Connector> connecting = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * Creates the client.
     *
     * @param connections the connections that {@code client} uses
     */
    PromptRpcClient(BoltRpcClient client, MemberConnections connections) {
        this.client = client;
        this.connections = connections;
    }

    /** Returns the client of a started replica. */
    static PromptRpcClient of(NodeImpl replica) {
        return (PromptRpcClient) ((AbstractClientService) replica.getRpcService()).getRpcClient();
    }

    /**
     * Sets the node identity for handshakes; call it before {@link #init}. The clients of JRaft's replicas set it
     * automatically.
     */
    void handshakeAs(HandshakeVerifier node) {
        connections.handshakeAs(node);
    }

    MemberConnections connections() {
        return connections;
    }

    /** Retries one connection until it is established or no longer requested. */
    private final class Connector {
        private final Endpoint endpoint;
        private final long begunNanos = System.nanoTime();
        private final CompletableFuture<Void> firstAttempt = new CompletableFuture<>();
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private volatile long askedNanos = begunNanos;
        private volatile boolean found;

        Connector(Endpoint endpoint) {
            this.endpoint = endpoint;
            Thread.ofVirtual().name("raft-connect-" + endpoint).start(this::run);
        }

        private void run() {
            boolean connected = false;
            try {
                connected = attempt();
                while (!connected && !closed && System.nanoTime() - askedNanos < DEMAND_TIMEOUT.toNanos()) {
                    LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
                    connected = attempt();
                }
            } catch (RuntimeException e) {
                // The library's client rejects every call once it is shut down.
                if (!closed) {
                    throw e;
                }
            } finally {
                // Removed first, so that a caller whose connection has broken meanwhile gets a new attempt.
                connecting.remove(endpoint, this);
                if (connected) {
                    firstAttempt.complete(null);
                    end.complete(null);
                } else {
                    firstAttempt.completeExceptionally(new RemotingException("this member is stopping"));
                    end.completeExceptionally(new RemotingException("no connection to " + endpoint));
                }
            }
        }

        /** Blocks until the connection is established or the library times out, after a second or two. */
        private boolean attempt() {
            try {
                connections.connect(endpoint.toString(), () -> found = true);
                return true;
            } catch (com.alipay.remoting.exception.RemotingException e) {
                firstAttempt.completeExceptionally(new RemotingException(e.getMessage()));
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                firstAttempt.completeExceptionally(e);
                return false;
            }
        }

        private void await() {
            await(GRACE);
            if (found) {
                await(VERIFICATION_GRACE);
            }
        }

        /** Waits for the remainder of the grace period. */
        private void await(Duration grace) {
            long left = grace.toNanos() - (System.nanoTime() - begunNanos);
            if (left > 0) {
                firstAttempt
                        .handle((connected, failure) -> null)
                        .completeOnTimeout(null, left, TimeUnit.NANOSECONDS)
                        .join();
            }
        }
    }

    private Connector connecting(Endpoint endpoint) {
        Connector result = connecting.computeIfAbsent(endpoint, Connector::new);
        result.askedNanos = System.nanoTime();
        return result;
    }

    /**
     * Requests a connection, and completes when it is established. Fails with a readable message when the first attempt
     * fails, or at once if the member has just failed to respond. Non-blocking.
     */
    CompletableFuture<Void> connect(Endpoint endpoint) {
        return client.checkConnection(endpoint)
                ? CompletableFuture.completedFuture(null)
                : connecting(endpoint).firstAttempt.copy();
    }

    /** Like {@link #connect}, but retries for seconds if the member does not respond or has a new identity. */
    CompletableFuture<Void> connectWithRetries(Endpoint endpoint) {
        return client.checkConnection(endpoint)
                ? CompletableFuture.completedFuture(null)
                : connecting(endpoint).end.copy();
    }

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return client.checkConnection(endpoint);
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        // Called before every message, so an existing connection is looked up only once.
        if (client.checkConnection(endpoint)) {
            return true;
        }
        if (!createIfAbsent) {
            return false;
        }
        connecting(endpoint).await();
        return client.checkConnection(endpoint);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        client.closeConnection(endpoint);
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup group) {
        client.registerConnectEventListener(group);
    }

    @Override
    public Object invokeSync(Endpoint endpoint, Object request, InvokeContext context, long timeoutMs)
            throws InterruptedException, RemotingException {
        requireConnection(endpoint);
        return client.invokeSync(endpoint, request, context, timeoutMs);
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint, Object request, InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws InterruptedException, RemotingException {
        requireConnection(endpoint);
        client.invokeAsync(endpoint, request, context, callback, timeoutMs);
    }

    private void requireConnection(Endpoint endpoint) throws RemotingException {
        if (!checkConnection(endpoint, true)) {
            throw new RemotingException("no connection to " + endpoint);
        }
    }

    @Override
    public boolean init(RpcOptions options) {
        // A broken connection is reopened on demand.
        options.setEnableBoltReconnect(false);
        if (options instanceof NodeOptions replica && replica.getServiceFactory() instanceof GroupServices services) {
            connections.handshakeAs(services.handshakeVerifier());
        }
        return client.init(options);
    }

    @Override
    public void shutdown() {
        closed = true;
        client.shutdown();
    }
}
