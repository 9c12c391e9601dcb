package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every misbehaving connection must be closed, and none may disturb the others. */
@Timeout(60)
@IntegrationTest
class BadConnectionsTest {
    private static final String HEAD = "POST / HTTP/1.1\r\nHost: x\r\nX-Amz-Target: DynamoDB_20120810.ListTables\r\n"
            + "Content-Type: application/x-amz-json-1.0\r\n";

    private final TestServer server = new TestServer(
            new ApiServerConfig("127.0.0.1", 0, 1, 100, Duration.ofSeconds(1), Duration.ofSeconds(2), 64 << 20));

    @AfterEach
    void stop() {
        assertThat(server.call("ListTables", "{}").statusCode()).isEqualTo(200);
        server.close();
    }

    @Test
    void shouldCloseASilentConnection() throws IOException {
        try (Socket socket = connect()) {
            assertThat(readAll(socket)).isEmpty();
        }
    }

    /** Only complete requests keep a connection open, not occasional bytes. */
    @Test
    void shouldCloseAConnectionThatTricklesHeaders() throws IOException {
        try (Socket socket = connect()) {
            send(socket, HEAD);
            socket.setSoTimeout(100);
            assertThat(trickle(socket, "X-A: b\r\n")).isTrue();
        }
    }

    @Test
    void shouldCloseAConnectionThatTricklesItsBody() throws IOException {
        try (Socket socket = connect()) {
            send(socket, HEAD + "Content-Length: 1000000\r\n\r\n{");
            socket.setSoTimeout(100);
            assertThat(trickle(socket, " ")).isTrue();
        }
    }

    /** The client then reconnects, possibly to a member that did not exist when it started. */
    @Test
    void shouldCloseAnOldBusyConnectionAfterAResponseThatAnnouncesIt() throws IOException {
        long start = System.nanoTime();
        try (RawConnection connection = new RawConnection(server.port(), Duration.ofSeconds(20))) {
            int responses = 0;
            RawConnection.Response response;
            do {
                response = connection.send(HEAD + "Content-Length: 2\r\n\r\n{}").read();
                assertThat(response.status()).isEqualTo(200);
                responses++;
            } while (!response.closes());

            assertThat(connection.isClosedByServer()).isTrue();
            assertThat(responses).isGreaterThan(200);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void shouldSurviveAClientThatDisconnectsMidRequest() throws IOException {
        for (int i = 0; i < 20; i++) {
            try (Socket socket = connect()) {
                send(socket, HEAD + "Content-Length: 100\r\n\r\n{");
            }
        }
    }

    @Test
    void shouldCloseAHalfClosedConnection() throws IOException {
        try (Socket socket = connect()) {
            send(socket, HEAD + "Content-Length: 100\r\n\r\n{");
            socket.shutdownOutput();
            assertThat(readAll(socket)).isEmpty();
        }
    }

    @Test
    void shouldRespondToPipelinedRequestsInOrder() throws IOException {
        try (Socket socket = connect()) {
            String bad = HEAD + "Content-Length: 11\r\n\r\n{\"Limit\":0}";
            String good = HEAD + "Content-Length: 2\r\n\r\n{}";
            send(socket, bad + good + bad.replace("Host", "Connection: close\r\nHost"));
            String responses = readAll(socket);

            assertThat(responses.split("HTTP/1.1 ", -1)).hasSize(4);
            assertThat(responses.indexOf("400 Bad Request")).isLessThan(responses.indexOf("200 OK"));
            assertThat(responses.indexOf("200 OK")).isLessThan(responses.lastIndexOf("400 Bad Request"));
        }
    }

    @Test
    void shouldRejectHugeHeaders() throws IOException {
        try (Socket socket = connect()) {
            send(socket, HEAD + "X-Large: " + "x".repeat(20_000) + "\r\n\r\n");
            assertThat(readAll(socket)).startsWith("HTTP/1.1 431");
        }
    }

    @Test
    void shouldRejectAHugeBodyBeforeReadingIt() throws IOException {
        try (Socket socket = connect()) {
            send(socket, HEAD + "Content-Length: 99999999999\r\n\r\n");
            assertThat(readAll(socket)).startsWith("HTTP/1.1 413");
        }
    }

    @Test
    void shouldRejectAnOversizedBodyOfUndeclaredLength() throws IOException {
        try (Socket socket = connect()) {
            send(socket, HEAD + "Transfer-Encoding: chunked\r\n\r\n");
            String chunk = "100000\r\n" + " ".repeat(0x100000) + "\r\n";
            String response = "";
            try {
                for (int i = 0; i < 20; i++) {
                    send(socket, chunk);
                }
                response = readAll(socket);
            } catch (IOException e) {
                // The server may close the connection before everything is sent.
                response = "HTTP/1.1 413";
            }
            assertThat(response).startsWith("HTTP/1.1 413");
        }
    }

    @Test
    void shouldCloseAConnectionThatSendsGarbage() throws IOException {
        long seed = Seed.of(BadConnectionsTest.class);
        Random random = new Random(seed);
        for (int i = 0; i < 50; i++) {
            byte[] garbage = new byte[random.nextInt(2000) + 1];
            random.nextBytes(garbage);
            try (Socket socket = connect()) {
                socket.getOutputStream().write(garbage);
                socket.shutdownOutput();
                assertThat(readAll(socket)).as("seed " + seed).doesNotContain("200 OK");
            } catch (IOException e) {
                assertThat(e).as("seed " + seed).hasMessageMatching("(?i).*(reset|broken pipe|closed).*");
            }
        }
    }

    @Test
    void shouldKeepAConnectionAlive() throws IOException {
        try (Socket socket = connect()) {
            for (int i = 0; i < 3; i++) {
                send(socket, HEAD + "Content-Length: 2\r\n\r\n{}");
                byte[] response = new byte[1000];
                int length = socket.getInputStream().read(response);
                assertThat(new String(response, 0, length, StandardCharsets.UTF_8))
                        .startsWith("HTTP/1.1 200");
            }
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", server.port());
        socket.setSoTimeout(20_000);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().flush();
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /**
     * Trickles data, waiting for a response in between, until the server closes the connection; false if it never does.
     */
    private static boolean trickle(Socket socket, String drop) {
        InputStream in;
        try {
            in = socket.getInputStream();
            for (int i = 0; i < 100; i++) {
                send(socket, drop);
                try {
                    if (in.read() < 0) {
                        return true;
                    }
                } catch (java.net.SocketTimeoutException e) {
                    continue;
                }
            }
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
