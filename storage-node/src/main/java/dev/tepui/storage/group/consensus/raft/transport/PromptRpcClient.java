package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** JRaft's client for one replica. It sends on the connections that all replicas of the node share. Thread-safe. */
public final class PromptRpcClient implements RpcClient {
    private static final Logger LOG = LoggerFactory.getLogger(PromptRpcClient.class);

    private volatile MemberConnector connector;
    private volatile IdleFollowers followers;
    private volatile Supplier<Participation> participation;

    /** JRaft's own timeout for heartbeats does not follow a stretched election timeout. */
    private volatile IntSupplier heartbeatTimeoutMillis = () -> 0;

    /** The node's connections, and the state of this replica and its followers. */
    public record Peers(MemberConnector connector, IdleFollowers followers, Supplier<Participation> participation) {}

    /** A replica's service factory, through which JRaft passes the peers to the client that it creates. */
    public interface PeerSource {
        Peers peers();
    }

    @Override
    public boolean init(RpcOptions options) {
        NodeOptions replica = (NodeOptions) options;
        heartbeatTimeoutMillis = () -> replica.getElectionTimeoutMs() / 2;
        use(((PeerSource) replica.getServiceFactory()).peers());
        return true;
    }

    void use(Peers peers) {
        connector = peers.connector();
        followers = peers.followers();
        participation = peers.participation();
    }

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return connector.connections().find(endpoint) != null;
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        return createIfAbsent ? connector.awaitBriefly(endpoint) != null : checkConnection(endpoint);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        OutboundConnection connection = connector.connections().find(endpoint);
        if (connection != null) {
            connection.close();
        }
    }

    /** Does nothing, because a leader checks for members without a replicator twice per election timeout. */
    @Override
    public void registerConnectEventListener(ReplicatorGroup group) {}

    /**
     * Connects for JRaft's only blocking request, the ping that tests a new connection. The handshake has tested it
     * already, so nothing is sent. JRaft pings while it holds the group's lock, which the event loop may need.
     */
    @Override
    public Object invokeSync(Endpoint endpoint, Object request, InvokeContext context, long timeoutMs)
            throws RemotingException {
        if (!(request instanceof PingRequest)) {
            throw new IllegalArgumentException(
                    "cannot wait for the response to a " + request.getClass().getName());
        }
        connection(endpoint);
        return ErrorResponse.newBuilder()
                .setErrorCode(RaftError.SUCCESS.getNumber())
                .build();
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint, Object request, InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws RemotingException {
        if (!participation.get().sends(request)) {
            throw new RemotingException(Participation.REASON);
        }
        if (request instanceof AppendEntriesRequest append) {
            append(
                    endpoint,
                    append,
                    Math.max(timeoutMs, heartbeatTimeoutMillis.getAsInt()),
                    handlerOf(endpoint, callback));
        } else {
            connection(endpoint).send(request, timeoutMs, handlerOf(endpoint, callback));
        }
    }

    private void append(
            Endpoint endpoint, AppendEntriesRequest request, long timeoutMs, BiConsumer<Object, Throwable> handler)
            throws RemotingException {
        IdleFollower follower = followers.at(endpoint);
        if (followers.mayHoldHeartbeats()
                && follower.tryHold(request, () -> sendHeld(endpoint, request, timeoutMs, handler))) {
            return;
        }
        Runnable resumeHeartbeats = follower.onSend(request);
        try {
            connection(endpoint).send(request, timeoutMs, (response, failure) -> {
                if (response instanceof AppendEntriesResponse result && result.getSuccess()) {
                    follower.onAcknowledged(request);
                }
                handler.accept(response, failure);
            });
        } finally {
            resumeHeartbeats.run();
        }
    }

    private void sendHeld(
            Endpoint endpoint, AppendEntriesRequest heartbeat, long timeoutMs, BiConsumer<Object, Throwable> handler) {
        try {
            connection(endpoint).send(heartbeat, timeoutMs, handler);
        } catch (RemotingException notSent) {
            handler.accept(null, notSent);
        }
    }

    private static BiConsumer<Object, Throwable> handlerOf(Endpoint endpoint, InvokeCallback callback) {
        return (response, failure) -> {
            try {
                callback.executor().execute(() -> callback.complete(response, failure));
            } catch (RejectedExecutionException stopped) {
                LOG.debug("discarding a response to a stopped replica member={}", endpoint, stopped);
            }
        };
    }

    private OutboundConnection connection(Endpoint endpoint) throws RemotingException {
        OutboundConnection connection = connector.awaitBriefly(endpoint);
        if (connection == null) {
            throw new RemotingException("no connection to " + endpoint);
        }
        return connection;
    }

    /** Does nothing, because the connections belong to the node. */
    @Override
    public void shutdown() {}
}
