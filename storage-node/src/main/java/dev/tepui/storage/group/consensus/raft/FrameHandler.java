package dev.tepui.storage.group.consensus.raft;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One end of a connection between members. It decodes frames, and closes a connection that violates the protocol. */
abstract class FrameHandler extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(FrameHandler.class);
    private static final int FRAMES_PER_WRITE_MAX = 256;

    /** Called on the connection's event loop. */
    abstract void onFrame(MemberFrame frame);

    /** Appends this handler. All frames that are ready in one turn of the event loop share one write to the socket. */
    final void appendTo(ChannelPipeline pipeline) {
        pipeline.addLast(new FlushConsolidationHandler(FRAMES_PER_WRITE_MAX, true), this);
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
