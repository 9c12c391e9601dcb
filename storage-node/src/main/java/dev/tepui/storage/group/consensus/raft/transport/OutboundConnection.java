package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.store.FailureText;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/** A connection that this member has opened. It sends requests and matches their responses. Thread-safe. */
public final class OutboundConnection extends FrameHandler {
    static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int KEEPALIVE_MILLIS = 3_000;

    /** A member that vanished without closing its connections is detected after this many silent intervals. */
    private static final int SILENT_INTERVALS_MAX = 4;

    private final Endpoint member;
    private final AtomicInteger ids = new AtomicInteger();
    private final Map<Integer, Call> calls = new ConcurrentHashMap<>();
    private volatile Channel channel;

    /** Accessed only on the event loop. */
    private int silentIntervals;

    private record Call(BiConsumer<Object, Throwable> onResponse, Future<?> timeout) {}

    private OutboundConnection(Endpoint member) {
        this.member = member;
    }

    /**
     * Resolves the member's name and connects to it. Blocks.
     *
     * @param sendBufferBytes the unsent bytes above which the connection accepts no more data
     */
    public static OutboundConnection open(Endpoint member, int sendBufferBytes)
            throws RemotingException, InterruptedException {
        // Netty would resolve the name on the event loop.
        InetSocketAddress address = new InetSocketAddress(member.getIp(), member.getPort());
        if (address.isUnresolved()) {
            throw new RemotingException("cannot resolve " + member.getIp());
        }
        OutboundConnection connection = new OutboundConnection(member);
        ChannelFuture connected = new Bootstrap()
                .group(MemberNetwork.LOOPS)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .option(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(sendBufferBytes / 2, sendBufferBytes))
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel created) {
                        connection.channel = created;
                        created.pipeline().addLast(new IdleStateHandler(KEEPALIVE_MILLIS, 0, 0, TimeUnit.MILLISECONDS));
                        connection.appendTo(created.pipeline());
                    }
                })
                .connect(address)
                .await();
        if (!connected.isSuccess()) {
            throw new RemotingException(
                    "cannot connect to " + member + ": " + FailureText.of(connected.cause()), connected.cause());
        }
        return connection;
    }

    Channel channel() {
        return channel;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    boolean awaitsResponses() {
        return !calls.isEmpty();
    }

    public void close() {
        channel.close();
    }

    /**
     * Sends a request. A full send buffer rejects only data, so that one busy group cannot stop the heartbeats and
     * votes of the others.
     *
     * @param onResponse receives the response or the failure exactly once, on the event loop
     * @throws RemotingException if nothing was sent
     */
    public void send(Object request, long timeoutMillis, BiConsumer<Object, Throwable> onResponse)
            throws RemotingException {
        boolean isData =
                request instanceof Envelope || (request instanceof AppendEntriesRequest append && append.hasData());
        if (isData && isOpen() && !channel.isWritable()) {
            throw new RemotingException("the send buffer of the connection to " + member + " is full");
        }
        int id = ids.incrementAndGet();
        ByteBuf frame = new MemberFrame(true, id, request).encode((int) timeoutMillis);
        if (channel.eventLoop().inEventLoop() && isOpen()) {
            write(id, frame, timeoutMillis, onResponse);
            return;
        }
        try {
            submit(channel.eventLoop(), () -> write(id, frame, timeoutMillis, onResponse));
        } catch (RejectedExecutionException stopped) {
            throw new RemotingException("this member is stopping", stopped);
        }
    }

    /** Sends a request and blocks until its response arrives. The caller must not hold a group's lock. */
    public Object call(Object request, long timeoutMillis) throws RemotingException {
        CompletableFuture<Object> result = new CompletableFuture<>();
        send(request, timeoutMillis, (response, failure) -> result.complete(failure == null ? response : failure));
        Object response = result.join();
        if (response instanceof RemotingException failure) {
            throw failure;
        }
        return response;
    }

    private void write(int id, ByteBuf frame, long timeoutMillis, BiConsumer<Object, Throwable> onResponse) {
        if (!isOpen()) {
            frame.release();
            onResponse.accept(null, closed());
            return;
        }
        Runnable expire = () -> complete(
                id, null, new InvokeTimeoutException(member + " did not respond within " + timeoutMillis + " ms"));
        calls.put(id, new Call(onResponse, channel.eventLoop().schedule(expire, timeoutMillis, TimeUnit.MILLISECONDS)));
        channel.writeAndFlush(frame, channel.voidPromise());
    }

    @Override
    void onFrame(MemberFrame frame) {
        if (frame.isRequest()) {
            close();
        } else if (frame.message() != null) {
            complete(frame.id(), frame.message(), null);
        } else if (calls.containsKey(frame.id())) {
            complete(frame.id(), null, new RemotingException(member + " could not process the request"));
        }
    }

    private void complete(int id, Object response, RemotingException failure) {
        Call call = calls.remove(id);
        if (call != null) {
            call.timeout().cancel(false);
            call.onResponse().accept(response, failure);
        }
    }

    /** Counts intervals instead of time, so that a pause of this process closes no connection. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent idle) {
            silentIntervals = idle.isFirst() ? 1 : silentIntervals + 1;
            if (silentIntervals >= SILENT_INTERVALS_MAX) {
                close();
            } else {
                MemberFrame keepalive = new MemberFrame(true, ids.incrementAndGet(), null);
                channel.writeAndFlush(keepalive.encode(KEEPALIVE_MILLIS), channel.voidPromise());
            }
        }
        super.userEventTriggered(context, event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        List.copyOf(calls.keySet()).forEach(id -> complete(id, null, closed()));
    }

    private RemotingException closed() {
        return new RemotingException("the connection to " + member + " was closed");
    }
}
