package dev.tepui.storage.feature.dax.server;

import static dev.tepui.storage.feature.dax.server.RawDax.handshake;
import static dev.tepui.storage.feature.dax.server.RawDax.join;
import static dev.tepui.storage.feature.dax.server.RawDax.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.AuthenticatingServer;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.server.RawDax.Response;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Misbehaving clients get an error or are disconnected. None may disturb other clients or leak resources. */
@Timeout(120)
@IntegrationTest
class BadDaxConnectionsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final byte[] ENDPOINTS = request(RawDax.ENDPOINTS, out -> {});

    private final TestServer server = new TestServer(
            new ApiServerConfig("127.0.0.1", 0, 1, 100, Duration.ofSeconds(2), Duration.ofSeconds(4), 64 << 20));
    private final DaxServer accelerator = server.accelerate();

    @AfterEach
    void stop() throws IOException {
        try (RawDax client = connect()) {
            assertThat(client.send(handshake(1), ENDPOINTS).readFrame().codes()).isEmpty();
        }
        await().atMost(PATIENCE).until(() -> server.largeRequestsBytes() == 0);
        assertThat(accelerator.inFlight()).isZero();
        server.close();
    }

    private RawDax connect() {
        return new RawDax(accelerator.port(), PATIENCE);
    }

    @Test
    void shouldCloseASilentConnection() throws IOException {
        try (RawDax silent = connect();
                RawDax polite = connect().send(handshake(1))) {
            assertThat(silent.isClosedByServer()).isTrue();
            assertThat(polite.isClosedByServer()).isTrue();
        }
    }

    /** Only complete requests keep a connection open, not occasional bytes. */
    @Test
    void shouldCloseAConnectionWhoseRequestDoesNotEnd() throws IOException {
        try (RawDax client = new RawDax(accelerator.port(), Duration.ofMillis(200))) {
            client.send(handshake(1), begunWithBytes(100_000));
            assertThat(trickle(client)).isTrue();
        }
    }

    /** The start of a request whose first argument declares {@code length} bytes, without those bytes. */
    private static byte[] begunWithBytes(int length) {
        byte[] head = new CborWriter().number(1).number(RawDax.GET_ITEM).toBytes();
        return join(
                head, new byte[] {0x5A}, ByteBuffer.allocate(4).putInt(length).array());
    }

    private static boolean trickle(RawDax client) {
        try {
            for (int i = 0; i < 100; i++) {
                client.send(new byte[1]);
                try {
                    if (client.isClosedByServer()) {
                        return true;
                    }
                } catch (SocketTimeoutException stillOpen) {
                    continue;
                }
            }
            return false;
        } catch (IOException closed) {
            return true;
        }
    }

    @Test
    void shouldCleanUpAfterClientsThatDisconnectMidRequest() throws IOException {
        for (int i = 0; i < 20; i++) {
            try (RawDax client = connect()) {
                client.send(handshake(1), begunWithBytes(1_000_000), new byte[200_000]);
            }
        }
    }

    /** After DNS rebinding, a page chooses the method and the body, and a string can cover the headers between them. */
    @Test
    void shouldNotExecuteTheBodyOfAWebPagesRequest() throws IOException {
        String head = " / HTTP/1.1\r\nHost: example.com:8111\r\nOrigin: http://example.com:8111\r\n\r\n";
        try (RawDax page = connect()) {
            page.send(RawDax.utf8("gJ7yne5G000xz" + head + " ".repeat('z' - head.length())), ENDPOINTS);

            assertThat(page.isClosedByServer()).isTrue();
            assertThat(server.responded()).isEmpty();
        }
    }

    @Test
    void shouldCloseAHalfClosedConnection() throws IOException {
        try (RawDax client = connect()) {
            client.send(handshake(1), begunWithBytes(100)).endOutput();
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    /** Other protocols, an unknown protocol name, and a handshake that does not consist of values. */
    @ParameterizedTest
    @ValueSource(
            strings = {"474554202f20485454502f312e31", "1603010200", "674a37796e65354800f6a000", "674a37796e6535471c"})
    void shouldCloseAConnectionWithAnotherProtocol(String hex) throws IOException {
        try (RawDax client = connect()) {
            client.send(HexFormat.of().parseHex(hex));
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void shouldReportWhyItClosesAConnection() throws IOException {
        byte[] deep = new byte[100];
        Arrays.fill(deep, (byte) 0x81);

        assertThat(lastMessage(request(99, out -> {}))).endsWith("unknown method 99");
        assertThat(lastMessage(new byte[] {2})).endsWith("a request must begin with 1");
        assertThat(lastMessage(join(new byte[] {1, 0x1A, 0x0F, (byte) 0xB0, (byte) 0xCC, 0x6A}, deep)))
                .endsWith("values are nested more than 16 levels deep");
    }

    private String lastMessage(byte[] request) throws IOException {
        try (RawDax client = connect()) {
            Response response = client.send(handshake(1), request).readFrame();
            assertThat(response.error()).isEqualTo("ValidationException");
            assertThat(client.isClosedByServer()).isTrue();
            return response.message();
        }
    }

    /** The end of the request can be found, so the connection remains usable. */
    @Test
    void shouldRejectInvalidArgumentsAndContinue() throws IOException {
        byte[] wrong = request(RawDax.GET_ITEM, out -> out.number(1).number(2).number(3));
        try (RawDax client = connect()) {
            assertThat(client.send(handshake(1), wrong).readFrame().error()).isEqualTo("ValidationException");
            assertThat(client.send(ENDPOINTS).readFrame().codes()).isEmpty();
        }
    }

    @Test
    void shouldRejectAnOversizedRequestAndContinue() throws IOException {
        int length = ApiServerConfig.REQUEST_MAX_BYTES + 1;
        byte[] rest = new CborWriter().nil().nil().toBytes();
        try (RawDax client = connect()) {
            client.send(handshake(1), begunWithBytes(length), new byte[length], rest);

            assertThat(client.readFrame().message()).isEqualTo("The request is larger than 16 MB");
            assertThat(client.send(ENDPOINTS).readFrame().codes()).isEmpty();
        }
    }

    /** The guarded server rejects a large request as soon as it buffers it. */
    @Test
    void shouldNotBufferLargeRequestsOfUnauthenticatedClients() throws IOException {
        int length = 1_000_000;
        byte[] rest = new CborWriter().nil().nil().toBytes();
        try (AuthenticatingServer guarded = new AuthenticatingServer();
                RawDax unknownPeer = new RawDax(guarded.accelerate().port(), PATIENCE)) {
            unknownPeer.send(handshake(1), begunWithBytes(length), new byte[length], rest);

            assertThat(unknownPeer.readFrame().error()).isEqualTo("MissingAuthenticationTokenException");
        }
    }

    @Test
    void shouldNotReadAnEndlessRequest() throws IOException {
        int length = 3 * ApiServerConfig.REQUEST_MAX_BYTES;
        try (RawDax client = connect()) {
            client.send(handshake(1), begunWithBytes(length), new byte[length]);
            assertThat(client.readFrame().message()).endsWith("the request is too long");
        } catch (SocketException closedBeforeAllWasSent) {
            assertThat(closedBeforeAllWasSent).hasMessageMatching("(?i).*(reset|broken pipe|closed).*");
        }
    }

    @Test
    void shouldDisconnectOrRespondToGarbage() throws IOException {
        RandomGenerator random = Seed.random(BadDaxConnectionsTest.class);
        for (int i = 0; i < 100; i++) {
            byte[] garbage = new byte[1 + random.nextInt(2_000)];
            random.nextBytes(garbage);
            try (RawDax client = connect()) {
                client.send(random.nextBoolean() ? handshake(1) : new byte[0], garbage)
                        .endOutput();
                while (!client.isClosedByServer()) {
                    // An error reports the reason.
                }
            } catch (SocketException reset) {
                assertThat(reset).hasMessageMatching("(?i).*(reset|broken pipe|closed).*");
            }
        }
    }
}
