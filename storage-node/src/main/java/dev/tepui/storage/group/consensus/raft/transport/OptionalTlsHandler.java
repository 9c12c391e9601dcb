package dev.tepui.storage.group.consensus.raft.transport;

import dev.tepui.storage.group.consensus.MemberTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.function.Supplier;

/**
 * Accepts TLS connections, and also plaintext ones as long as members without certificates may exist. It distinguishes
 * them by the first byte: 1 or 2 for a frame, 22 for a TLS handshake.
 */
public final class OptionalTlsHandler extends ChannelInboundHandlerAdapter {
    private static final int HANDSHAKE = 22;

    private final Supplier<MemberTls> tls;
    private boolean plain;

    public OptionalTlsHandler(Supplier<MemberTls> tls) {
        this.tls = tls;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        MemberTls now = tls.get();
        if (!plain && message instanceof ByteBuf bytes && bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
            context.pipeline().replace(this, "tls", MemberTlsHandlers.accepting(now));
        } else if (now.plain()) {
            plain = true;
        } else {
            ReferenceCountUtil.release(message);
            context.close();
            return;
        }
        context.fireChannelRead(message);
    }
}
