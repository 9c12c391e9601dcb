package dev.tepui.storage.group.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.transport.HandshakeVerifier;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnector;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnectorTest;
import dev.tepui.storage.group.consensus.raft.transport.RaftMessenger;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that drops connection requests, as a lost machine does, must not block its senders. */
@Timeout(60)
@IntegrationTest
class UnreachableMemberTest {
    private static final int REQUESTS = 40;

    /** An address that drops connection requests: it never accepts, so they are dropped once its backlog is full. */
    private static final class SilentAddress implements AutoCloseable {
        private final List<Socket> filling = new ArrayList<>();
        private final ServerSocket server;

        SilentAddress(String host) throws IOException {
            server = new ServerSocket(0, 1, InetAddress.getByName(host));
            for (int i = 0; i < 4; i++) {
                Socket socket = SocketChannel.open().socket();
                socket.getChannel().configureBlocking(false);
                socket.getChannel().connect(server.getLocalSocketAddress());
                filling.add(socket);
            }
        }

        String address() {
            return server.getInetAddress().getHostAddress() + ":" + server.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            for (Socket socket : filling) {
                socket.close();
            }
            server.close();
        }
    }

    @Test
    void shouldFailAllPendingRequestsSoon() throws Exception {
        try (SilentAddress silent = new SilentAddress("127.0.11.1");
                RaftMessenger messenger = new RaftMessenger(
                        new HandshakeVerifier(Pool.IDENTITY, "127.0.11.4:1", 1), group -> OptionalInt.empty())) {
            long begin = System.nanoTime();
            List<CompletableFuture<Throwable>> failures = new ArrayList<>();
            for (int i = 0; i < REQUESTS; i++) {
                failures.add(messenger
                        .send(silent.address(), new byte[1], Duration.ofSeconds(2))
                        .handle((reply, failure) -> failure)
                        .toCompletableFuture());
            }
            for (CompletableFuture<Throwable> failure : failures) {
                assertThat(failure.get()).isInstanceOf(Messenger.NotSentException.class);
            }
            assertThat(System.nanoTime() - begin).isLessThan(TimeUnit.SECONDS.toNanos(10));
        }
    }

    /** JRaft repeatedly requests connections while it holds a group's lock. */
    @Test
    void shouldNotBlockCallersThatRequestAConnection() throws Exception {
        try (MemberConnector connector = MemberConnectorTest.connector(Pool.IDENTITY);
                SilentAddress silent = new SilentAddress("127.0.11.2")) {
            Endpoint endpoint = PeerIds.endpoint(silent.address());
            long begin = System.nanoTime();
            for (int i = 0; i < REQUESTS; i++) {
                assertThat(connector.awaitBriefly(endpoint)).isNull();
            }
            // An attempt takes a second.
            assertThat(System.nanoTime() - begin).isLessThan(TimeUnit.SECONDS.toNanos(5));
        }
    }

    @Test
    void shouldReconnectAutomaticallyWhenTheMemberReturns(@TempDir Path directory) throws Exception {
        RaftSettings settings = RaftSettings.of(directory, "127.0.11.3", "127.0.11.3", Ports.allocate());
        HandshakeVerifier member = new HandshakeVerifier(Pool.IDENTITY, settings.address(), 2);
        try (MemberConnector connector = MemberConnectorTest.connector(Pool.IDENTITY);
                RaftMessenger messenger = new RaftMessenger(member, group -> OptionalInt.empty())) {
            assertThat(connector.awaitBriefly(PeerIds.endpoint(settings.address())))
                    .isNull();

            try (RaftPort back = new RaftPort(settings, member, messenger::onEnvelope)) {
                await().until(() -> connector.connections().find(back.endpoint()) != null);
            }
        }
    }
}
