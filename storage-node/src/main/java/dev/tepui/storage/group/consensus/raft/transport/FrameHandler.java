package dev.tepui.storage.group.consensus.raft.transport;

import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.concurrent.AbstractEventExecutor;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One end of a connection between members. It decodes frames, and closes a connection that violates the protocol. */
abstract class FrameHandler extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(FrameHandler.class);
    private static final int FRAMES_PER_WRITE_MAX = 256;

    private final AtomicBoolean isWakeUpDue = new AtomicBoolean();

    /** Called on the connection's event loop. */
    abstract void onFrame(MemberFrame frame);

    /** Appends this handler. All frames that are ready in one turn of the event loop share one write to the socket. */
    public final void appendTo(ChannelPipeline pipeline) {
        pipeline.addLast(new FlushConsolidationHandler(FRAMES_PER_WRITE_MAX, true), this);
    }

    /**
     * Runs a write on the event loop. The Raft loop wakes it only after the steps that wait, so their frames share a
     * turn.
     */
    final void submit(EventLoop loop, Runnable write) {
        if (!RaftThreads.STEPS.isCurrent()) {
            loop.execute(write);
            return;
        }
        ((AbstractEventExecutor) loop).lazyExecute(write);
        if (!isWakeUpDue.getAndSet(true)) {
            RaftThreads.STEPS.execute(() -> {
                isWakeUpDue.set(false);
                loop.execute(() -> {});
            });
        }
    }

    @Override
    protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        MemberFrame frame = context.channel().isActive() ? MemberFrame.decode(in) : null;
        if (frame != null) {
            onFrame(frame);
        }
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug(
                "closing a connection after a failure address={}",
                context.channel().remoteAddress(),
                cause);
        context.close();
    }
}
