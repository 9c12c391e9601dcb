package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.MemberTls;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.jraft.ThreadPools;
import dev.tepui.storage.group.consensus.raft.replica.FollowerBacklog;
import dev.tepui.storage.group.consensus.raft.replica.JRaftStateMachine;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import dev.tepui.storage.group.consensus.raft.transport.GuardedProcessors;
import dev.tepui.storage.group.consensus.raft.transport.HandshakeVerifier;
import dev.tepui.storage.group.consensus.raft.transport.InboundConnection;
import dev.tepui.storage.group.consensus.raft.transport.MemberNetwork;
import dev.tepui.storage.group.consensus.raft.transport.MemberTlsHandlers;
import dev.tepui.storage.group.consensus.raft.transport.OptionalTlsHandler;
import dev.tepui.storage.group.consensus.raft.transport.VoteGuard;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * The node's Raft port, which serves JRaft's own requests and our envelopes. It binds to one IP address, regardless of
 * the name by which others reach it. JRaft's command-line requests (add peers, reset peers, …) are not served, because
 * they are not needed and the port has no authentication of its own.
 */
final class RaftPort implements AutoCloseable {
    /** For votes and similar requests, which are short but may wait for a log write. */
    private static final int RAFT_THREADS = 4;

    /** Each receives one snapshot, so this many groups can be brought up at a time. */
    private static final int SNAPSHOT_THREADS = 64;

    private static final int FILE_THREADS = 2;

    /** Maximum wait for the event loop to release the port, which usually takes milliseconds. */
    private static final long RELEASE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Members send a keepalive after three idle seconds. Other clients are disconnected after twice this time. */
    private static final int SILENT_SECONDS = 45;

    private final RaftSettings settings;
    private final Endpoint endpoint;
    private final HandshakeVerifier handshakeVerifier;
    private final BiConsumer<Envelope, RpcContext> onEnvelope;
    private final VoteGuard guard;
    private final Map<String, RpcProcessor<?>> processors = new HashMap<>();
    private final ChannelGroup channels = new DefaultChannelGroup(MemberNetwork.LOOPS.next(), true);
    private final List<ThreadPoolExecutor> pools;
    private volatile UnaryOperator<Object> interceptor = request -> null;

    /** Listens at once; {@code onEnvelope} is called on network threads and must not block. */
    RaftPort(RaftSettings settings, HandshakeVerifier handshakeVerifier, BiConsumer<Envelope, RpcContext> onEnvelope) {
        this.settings = settings;
        endpoint = PeerIds.endpoint(settings.address());
        this.handshakeVerifier = handshakeVerifier;
        this.onEnvelope = onEnvelope;
        ThreadPoolExecutor raft = ThreadPools.pool("raft-rpc", RAFT_THREADS);
        ThreadPoolExecutor snapshots = ThreadPools.pool("raft-snapshot", SNAPSHOT_THREADS);
        ThreadPoolExecutor files = ThreadPools.pool("raft-file", FILE_THREADS);
        pools = List.of(raft, snapshots, files);
        guard = new VoteGuard(settings.electionTimeoutMs(), System::nanoTime);
        List.of(
                        new GuardedProcessors.Append(raft, guard, RaftPort::admit),
                        new GuardedProcessors.Vote(
                                raft,
                                guard,
                                replica -> ((NodeImpl) replica).getCurrentConf().listPeers(),
                                JRaftStateMachine::ledTerm),
                        new TimeoutNowRequestProcessor(raft),
                        new ReadIndexRequestProcessor(raft),
                        new InstallSnapshotRequestProcessor(snapshots),
                        new GetFileRequestProcessor(files))
                .forEach(processor -> processors.put(processor.interest(), handshakeVerifier.guard(processor)));
        if (settings.listens()) {
            listen();
        }
        NodeManager.getInstance().addAddress(endpoint);
    }

    private static boolean admit(RaftServerService replica, AppendEntriesRequest request) {
        return JRaftStateMachine.admitEntries(replica, request)
                && (request.getEntriesCount() == 0 || FollowerBacklog.tryMakeRoom((NodeImpl) replica));
    }

    /** Sets a function that returns the response to a member's request, or null to pass it on. It must not block. */
    void intercept(UnaryOperator<Object> responder) {
        interceptor = responder;
    }

    private void listen() {
        ChannelFuture bound = new ServerBootstrap()
                .group(MemberNetwork.LOOPS)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                })
                .bind(settings.bindAddress(), settings.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IllegalStateException(
                    "cannot listen on " + settings.bindAddress() + ":" + settings.port(), bound.cause());
        }
        channels.add(bound.channel());
    }

    private void accept(Channel channel) {
        channels.add(channel);
        MemberTls tls = handshakeVerifier.tls();
        if (tls != null) {
            channel.pipeline()
                    .addLast(
                            tls.plain()
                                    ? new OptionalTlsHandler(handshakeVerifier::tls)
                                    : MemberTlsHandlers.accepting(tls));
        }
        channel.pipeline().addLast(new IdleStateHandler(SILENT_SECONDS, 0, 0));
        new InboundConnection(channel, this::dispatch).appendTo(channel.pipeline());
    }

    /** An envelope is handled on the network thread, so that a forwarded request waits for no other thread. */
    private void dispatch(Object request, RpcContext context) {
        Object response = interceptor.apply(request);
        if (response != null && handshakeVerifier.rejectionReason(context.getConnection()) == null) {
            context.sendResponse(response);
            return;
        }
        if (request instanceof Envelope envelope) {
            if (envelope.kind() == Envelope.HEARTBEATS
                    && handshakeVerifier.rejectionReason(context.getConnection()) == null) {
                context.sendResponse(CombinedHeartbeat.respond(envelope.payload(), endpoint, guard));
            } else {
                onEnvelope.accept(envelope, context);
            }
            return;
        }
        String name = request.getClass().getName();
        @SuppressWarnings("unchecked") // A processor is registered under the name of its request class.
        RpcProcessor<Object> processor = (RpcProcessor<Object>) processors.get(name);
        if (processor == null) {
            context.getConnection().close();
            return;
        }
        RpcProcessor.ExecutorSelector selector = processor.executorSelector();
        Executor executor = selector == null ? processor.executor() : selector.select(name, request);
        executor.execute(() -> processor.handleRequest(context, request));
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /**
     * Waits until the port can be bound again, also in this process, because the event loop releases it in the
     * background.
     */
    @Override
    public void close() {
        channels.close().awaitUninterruptibly(RELEASE_NANOS, TimeUnit.NANOSECONDS);
        NodeManager.getInstance().removeAddress(endpoint);
        pools.forEach(ThreadPoolExecutor::shutdown);
        long end = System.nanoTime() + RELEASE_NANOS;
        while (settings.listens() && !isFree() && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    private boolean isFree() {
        try (ServerSocket socket =
                new ServerSocket(settings.port(), 1, InetAddress.getByName(settings.bindAddress()))) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
