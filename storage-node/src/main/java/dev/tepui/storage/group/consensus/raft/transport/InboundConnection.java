package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** A connection that another member has opened. It receives requests and sends their responses. Thread-safe. */
public final class InboundConnection extends FrameHandler implements Connection {
    private final Channel channel;
    private final BiConsumer<Object, RpcContext> onRequest;
    private final Map<String, Object> attributes = new ConcurrentHashMap<>();

    /** Creates the handler; {@code onRequest} is called on the event loop and must not block. */
    public InboundConnection(Channel channel, BiConsumer<Object, RpcContext> onRequest) {
        this.channel = channel;
        this.onRequest = onRequest;
    }

    @Override
    void onFrame(MemberFrame frame) {
        if (!frame.isRequest()) {
            close();
        } else if (frame.message() == null) {
            new Request(frame.id()).sendResponse(null);
        } else {
            onRequest.accept(frame.message(), new Request(frame.id()));
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent idle && !idle.isFirst()) {
            // The first event may be due to a pause of this process.
            close();
        }
        super.userEventTriggered(context, event);
    }

    @Override
    public Object getAttribute(String key) {
        return attributes.get(key);
    }

    @Override
    public void setAttribute(String key, Object value) {
        attributes.put(key, value);
    }

    @Override
    public Object setAttributeIfAbsent(String key, Object value) {
        return attributes.putIfAbsent(key, value);
    }

    @Override
    public void close() {
        channel.close();
    }

    private final class Request implements RpcContext {
        private final int id;

        Request(int id) {
            this.id = id;
        }

        @Override
        public void sendResponse(Object response) {
            ByteBuf frame = new MemberFrame(false, id, response).encode(0);
            Runnable write = () -> channel.writeAndFlush(frame, channel.voidPromise());
            if (channel.eventLoop().inEventLoop()) {
                write.run();
            } else {
                submit(channel.eventLoop(), write);
            }
        }

        @Override
        public Connection getConnection() {
            return InboundConnection.this;
        }

        @Override
        public String getRemoteAddress() {
            return String.valueOf(channel.remoteAddress());
        }
    }
}
