package dev.tepui.e2e.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SimulatedLinkTest {
    private static final int LONG_ENOUGH_MILLIS = 50;

    private final SimulatedLink line = new SimulatedLink();
    private ServerSocket server;

    @BeforeEach
    void echo() throws IOException {
        server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try {
                    Socket client = server.accept();
                    Thread.ofVirtual().start(() -> echo(client));
                } catch (IOException closed) {
                    return;
                }
            }
        });
        InetSocketAddress none = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.allocate());
        line.setTargets(List.of(none, (InetSocketAddress) server.getLocalSocketAddress()));
    }

    private static void echo(Socket client) {
        try (client) {
            client.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException broken) {
            // Some tests cause this on purpose.
        }
    }

    @AfterEach
    void close() throws IOException {
        line.close();
        server.close();
    }

    private Socket connect() throws IOException {
        return new Socket(line.address().getAddress(), line.address().getPort());
    }

    private static int respond(Socket client, int what) throws IOException {
        client.getOutputStream().write(what);
        return client.getInputStream().read();
    }

    @Test
    void shouldForwardToAnAcceptingTargetAndDelayBothDirections() throws IOException {
        line.setLatency(Duration.ofMillis(20));
        try (Socket client = connect()) {
            long sent = System.nanoTime();

            assertThat(respond(client, 7)).isEqualTo(7);

            assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThanOrEqualTo(Duration.ofMillis(40));
            client.shutdownOutput();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void shouldHangConnectionsUntilThePartitionHeals() throws IOException {
        try (Socket before = connect()) {
            assertThat(respond(before, 1)).isEqualTo(1);
            line.cut();
            try (Socket during = connect()) {
                for (Socket client : List.of(before, during)) {
                    client.setSoTimeout(LONG_ENOUGH_MILLIS);
                    assertThatThrownBy(() -> respond(client, 2)).isInstanceOf(SocketTimeoutException.class);
                    client.setSoTimeout(0);
                }
                line.heal();
                assertIsBroken(before);
                assertIsBroken(during);
            }
        }
        try (Socket after = connect()) {
            assertThat(respond(after, 3)).isEqualTo(3);
        }
    }

    private static void assertIsBroken(Socket client) {
        try {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        } catch (IOException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }
}
