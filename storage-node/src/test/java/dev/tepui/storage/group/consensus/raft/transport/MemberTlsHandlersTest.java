package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.MemberTls;
import io.netty.channel.Channel;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.local.LocalChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class MemberTlsHandlersTest {
    /**
     * This happens when a member stops just after it has accepted a connection. A hang would block all later
     * connections to it.
     */
    @Test
    void shouldNotWaitForAConnectionThatWasClosedBeforeTheHandshake() throws Exception {
        EventLoop loop = new DefaultEventLoop();
        try {
            Channel connection = new LocalChannel();
            loop.register(connection).sync();
            connection.close().sync();
            SslHandler handler =
                    MemberTlsHandlers.connecting(new MemberTls(SSLContext.getDefault(), "a", false), "b", 8010);
            connection.pipeline().addFirst(handler);

            assertThat(MemberTlsHandlers.await(handler.handshakeFuture(), connection))
                    .isFalse();
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }
}
