package dev.tepui.storage.group.consensus.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.testing.IntegrationTest;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a connection to a member that neither reads nor responds. */
@Timeout(60)
@IntegrationTest
class OutboundConnectionTest {
    private static final long NEVER = 3_600_000;
    private static final PingRequest PING =
            PingRequest.newBuilder().setSendTimestamp(1).build();

    private ServerSocket member;
    private OutboundConnection connection;

    @BeforeEach
    void connect() throws Exception {
        member = new ServerSocket(0, 1, InetAddress.getByName("127.0.11.5"));
        connection = OutboundConnection.open(new Endpoint("127.0.11.5", member.getLocalPort()), 64 << 10);
    }

    @AfterEach
    void close() throws IOException {
        connection.close();
        member.close();
    }

    private Future<Throwable> send(Object request) throws RemotingException {
        CompletableFuture<Throwable> result = new CompletableFuture<>();
        connection.send(request, NEVER, (response, failure) -> result.complete(failure));
        return result;
    }

    @Test
    void shouldTimeOutARequest() {
        assertThatThrownBy(() -> connection.call(PING, 10)).isInstanceOf(InvokeTimeoutException.class);
        assertThat(connection.awaitsResponses()).isFalse();
    }

    @Test
    void shouldRejectOnlyDataWhileTheSendBufferIsFull() throws Exception {
        Future<Throwable> large = send(new Envelope(Envelope.REQUEST, new byte[16 << 20]));
        await().until(() -> !connection.channel().isWritable());

        assertThatThrownBy(() -> send(new Envelope(Envelope.REQUEST, new byte[1])))
                .hasMessageContaining("is full");
        Future<Throwable> ping = send(PING);

        connection.close();
        assertThat(large.get()).hasMessageContaining("was closed");
        assertThat(ping.get()).hasMessageContaining("was closed");
    }

    @Test
    void shouldCloseAfterSeveralSilentIntervals() throws Exception {
        Future<Throwable> ping = send(PING);

        connection.channel().pipeline().fireUserEventTriggered(IdleStateEvent.FIRST_READER_IDLE_STATE_EVENT);
        for (int i = 0; i < 3; i++) {
            connection.channel().pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
        }

        assertThat(ping.get(5, TimeUnit.SECONDS)).hasMessageContaining("was closed");
    }
}
