package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.TlsPort;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that stop in the middle of a large request or response, and clients that are only slow. */
@Timeout(120)
@IntegrationTest
class StalledClientsTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration NEVER = Duration.ofHours(1);

    /** Long enough for the server to detect a stall. */
    private static final Duration STALL = Duration.ofSeconds(4);

    private static final int BUDGET_BYTES = 32 << 20;
    private static final int ITEMS = 50;
    private static final int VALUE_BYTES = 300_000;

    @TempDir
    Path files;

    private final TestCa ca = new TestCa("clients");
    private final List<RawConnection> clients = new ArrayList<>();
    private TestServer server;

    private void start(Duration timeout) throws IOException {
        ca.issue(HOST).write(files, "");
        NodeTls tls = new NodeTls(new NodeTls.Locations(files, null, null), HOST);
        server = new TestServer(new ApiServerConfig(HOST, 0, 1, 100, timeout, timeout, BUDGET_BYTES)
                .with(new TlsPort(0, tls.apiKey(), false)));
        server.call("CreateTable", """
                {"TableName":"large","BillingMode":"PAY_PER_REQUEST",
                 "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"N"}],
                 "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}""");
        for (int id = 0; id < ITEMS; id++) {
            String item = "{\"id\":{\"N\":\"" + id + "\"},\"v\":{\"S\":\"" + "v".repeat(VALUE_BYTES) + "\"}}";
            assertThat(server.call("PutItem", "{\"TableName\":\"large\",\"Item\":" + item + "}")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @AfterEach
    void stop() {
        try (TestServer stopping = server) {
            clients.forEach(RawConnection::close);
            await().atMost(PATIENCE).until(() -> stopping.largeRequestsBytes() == 0);
        }
    }

    @Test
    void shouldServeLargeRequestsWhileFortyClientsDoNotReadTheirPages() throws IOException {
        start(NEVER);
        for (int i = 0; i < 40; i++) {
            // The first pages fit into the buffers of the kernel.
            connect(i % 2 == 0)
                    .send(request("Scan", "{\"TableName\":\"large\"}").repeat(8));
        }
        awaitStall();

        await().atMost(PATIENCE).until(this::canReadAllItems);
    }

    @Test
    void shouldServeLargeRequestsWhileClientsDoNotFinishTheirBodies() throws IOException {
        start(NEVER);
        String request = request("PutItem", " ".repeat(15_000_000));
        RawConnection small = connect(false).send(request.substring(0, 1_000));
        // The third client overdraws the budget.
        for (boolean tls : List.of(true, false, true)) {
            connect(tls).send(request.substring(0, request.length() - 1));
        }
        awaitStall();

        await().atMost(PATIENCE).until(this::canReadAllItems);

        assertThat(small.send(request.substring(1_000)).read().status())
                .as("the response to a client that held no memory")
                .isEqualTo(400);
    }

    @Test
    void shouldCloseTheConnectionOfAStalledResponseAfterTheTimeout() throws IOException {
        start(Duration.ofSeconds(2));
        connect(false).send(batchGet(25)).readAhead(1);
        connect(true).send(batchGet(25)).readAhead(1);

        await().atMost(PATIENCE).until(() -> server.largeRequestsBytes() == 0);

        clients.forEach(client -> assertThatIOException().isThrownBy(client::read));
    }

    @Test
    void shouldCompleteSlowResponsesWhileOthersNeedTheirMemory() throws IOException {
        start(Duration.ofSeconds(3));
        for (boolean tls : List.of(true, false)) {
            connect(tls).send(batchGet(25)).readAhead(1);
        }

        // The responses outlast both timeouts, and pause once for a second.
        for (int part = 0; part < 40; part++) {
            for (RawConnection slow : clients) {
                slow.readAhead(32 << 10);
            }
            LockSupport.parkNanos(Duration.ofMillis(part == 20 ? 1_000 : 100).toNanos());
            server.demandMemory();
        }

        for (RawConnection slow : clients) {
            assertThat(slow.read().hasRightChecksum()).isTrue();
        }
    }

    @Test
    void shouldCompleteASlowBodyWhileOthersNeedItsMemory() throws IOException {
        start(NEVER);
        String request = request("ListTables", " ".repeat(4_000_000) + "{}");
        int partLength = 100_000;
        RawConnection slow = connect(true);

        for (int sent = 0; sent < request.length(); sent += partLength) {
            int total = Math.min(request.length(), sent + partLength);
            // A part that arrived during the demand would be throttled.
            long received = sent - RequestMemory.FREE_BYTES - (request.indexOf("\r\n\r\n") + 4);
            await().atMost(PATIENCE)
                    .pollDelay(Duration.ofMillis(100))
                    .until(() -> server.largeRequestsBytes() >= received);
            server.demandMemory();
            slow.send(request.substring(sent, total));
        }

        assertThat(slow.read().status()).isEqualTo(200);
    }

    @Test
    void shouldKeepAStalledResponseWhoseMemoryIsNotNeeded() throws IOException {
        start(NEVER);
        RawConnection paused = connect(false).send(batchGet(25));
        paused.readAhead(1);
        LockSupport.parkNanos(STALL.toNanos());

        assertThat(connect(false).send(batchGet(3)).read().status()).isEqualTo(200);

        assertThat(paused.read().hasRightChecksum()).isTrue();
    }

    private void awaitStall() {
        AtomicLong bytes = new AtomicLong();
        await().atMost(PATIENCE)
                .during(Duration.ofMillis(500))
                .until(() -> bytes.getAndSet(server.largeRequestsBytes()) == bytes.get() && bytes.get() > 0);
    }

    private boolean canReadAllItems() throws IOException {
        try (RawConnection other = new RawConnection(server.port(), PATIENCE)) {
            return other.send(batchGet(ITEMS)).read().body().length > ITEMS * VALUE_BYTES;
        }
    }

    private RawConnection connect(boolean tls) throws IOException {
        SocketFactory sockets = tls ? ca.trusted().getSocketFactory() : SocketFactory.getDefault();
        clients.add(new RawConnection(sockets, server.server().ports().get(tls ? 1 : 0), PATIENCE));
        return clients.getLast().withFixedWindow();
    }

    private static String batchGet(int count) {
        return request(
                "BatchGetItem",
                IntStream.range(0, count)
                        .mapToObj(id -> "{\"id\":{\"N\":\"" + id + "\"}}")
                        .collect(Collectors.joining(",", "{\"RequestItems\":{\"large\":{\"Keys\":[", "]}}}")));
    }

    private static String request(String operation, String body) {
        return "POST / HTTP/1.1\r\nHost: x\r\nX-Amz-Target: DynamoDB_20120810." + operation
                + "\r\nContent-Type: application/x-amz-json-1.0\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body;
    }
}
