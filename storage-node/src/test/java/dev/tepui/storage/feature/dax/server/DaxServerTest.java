package dev.tepui.storage.feature.dax.server;

import static dev.tepui.storage.feature.dax.server.RawDax.getItem;
import static dev.tepui.storage.feature.dax.server.RawDax.handshake;
import static dev.tepui.storage.feature.dax.server.RawDax.request;
import static dev.tepui.storage.feature.dax.server.RawDax.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.http.TestServer.Responded;
import dev.tepui.storage.feature.dax.server.RawDax.Response;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.Gate;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@IntegrationTest
class DaxServerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final String CREATE = "{\"TableName\":\"orders\",\"BillingMode\":\"PAY_PER_REQUEST\","
            + "\"AttributeDefinitions\":[{\"AttributeName\":\"id\",\"AttributeType\":\"S\"}],"
            + "\"KeySchema\":[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}]}";
    private static final String PUT =
            "{\"TableName\":\"orders\",\"Item\":{\"id\":{\"S\":\"1\"},\"text\":{\"S\":\"%s\"}}}";

    private final TestServer server = new TestServer();
    private final DaxServer accelerator = server.accelerate();

    @BeforeEach
    void createTable() throws IOException {
        server.call("CreateTable", CREATE);
        put("a");
        // Assigns a number to the item's attribute list.
        try (RawDax client = connect(1)) {
            client.send(getItem("orders", "1")).readFrame();
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void put(String text) {
        assertThat(server.call("PutItem", PUT.formatted(text)).statusCode()).isEqualTo(200);
    }

    private RawDax connect(int layering) throws IOException {
        return new RawDax(accelerator.port(), PATIENCE).send(handshake(layering));
    }

    private static byte[] keySchema(String table) {
        return request(RawDax.DEFINE_KEY_SCHEMA, out -> out.bytes(utf8(table)));
    }

    @Test
    void shouldFrameResponsesOnlyOnRequest() throws IOException {
        try (RawDax framed = connect(1);
                RawDax plain = connect(0)) {
            assertThat(framed.send(keySchema("orders")).readFrame())
                    .isEqualTo(new Response(List.of(), List.of(Map.of("id", "S"))));
            assertThat(plain.send(keySchema("orders")).read(1))
                    .isEqualTo(new Response(List.of(), List.of(Map.of("id", "S"))));
        }
    }

    @Test
    void shouldReturnItemsAndContinueAfterErrors() throws IOException {
        try (RawDax client = connect(1)) {
            Response missing = client.send(getItem("nothing", "1")).readFrame();
            Response found = client.send(getItem("orders", "1")).readFrame();
            Response none = client.send(getItem("orders", "2")).readFrame();

            assertThat(missing.codes()).isEqualTo(List.of(4L, 37L, 38L, 39L, 41L));
            assertThat(missing.message()).isEqualTo("Requested resource not found");
            assertThat(missing.error()).isEqualTo("ResourceNotFoundException");
            assertThat(((Map<?, ?>) found.values().getFirst()).get("0")).isInstanceOf(byte[].class);
            assertThat(none).isEqualTo(new Response(List.of(), List.of(Map.of())));
        }
    }

    /** The Java 1 client sends these requests. */
    @Test
    void shouldRejectTableOperationsAndContinue() throws IOException {
        try (RawDax client = connect(0)) {
            Response describe = client.send(request(-819330193L, out -> out.bytes(utf8("orders"))))
                    .read(1);
            Response list = client.send(request(1874119219L, out -> out.nil().number(0)))
                    .read(1);

            assertThat(describe.message()).startsWith("DescribeTable is not available to DAX clients");
            assertThat(list.message()).startsWith("ListTables is not available to DAX clients");
            assertThat(client.send(getItem("orders", "1")).read(1).codes()).isEmpty();
        }
    }

    @Test
    void shouldThrottleAReadThatIsNotAdmittedInTime() throws IOException {
        server.occupy(Gate.READS, "orders", 10);
        try (RawDax client = connect(1)) {
            client.send(getItem("orders", "1"));
            server.awaitWaiting(Gate.READS, 10);

            server.admissionTime().pass(2 * Admission.WAIT_MAX_MILLIS);

            assertThat(client.readFrame().error()).isEqualTo("ThrottlingException");
        }
    }

    @Test
    void shouldNotifyTheObserverOfOperationsAndMetadataRequests() throws IOException {
        int before = server.responded().size();
        try (RawDax client = connect(1)) {
            client.send(getItem("orders", "1")).readFrame();
            client.send(getItem("nothing", "1")).readFrame();
            client.send(keySchema("orders")).readFrame();
            client.send(request(RawDax.ENDPOINTS, out -> {})).readFrame();
            client.send(request(99, out -> {})).readFrame();
        }

        assertThat(server.responded().subList(before, server.responded().size()))
                .containsExactly(
                        new Responded("GetItem", "orders", "OK"),
                        new Responded("GetItem", null, "ResourceNotFoundException"),
                        new Responded("DefineKeySchema", null, "OK"),
                        new Responded("Endpoints", null, "OK"),
                        new Responded("Unknown", null, "ValidationException"));
    }

    /** Clients retry a request whose error says that nothing changed. This one would be applied twice. */
    @Test
    void shouldNotCauseARetryOfAWriteWhoseResponseCannotBeEncoded() throws Exception {
        server.call("PutItem", "{\"TableName\":\"orders\",\"Item\":{\"id\":{\"S\":\"2\"},\"new\":{\"S\":\"a\"}}}");
        BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
        server.pool().respondOn(held::add);
        try (RawDax client = connect(1)) {
            client.send(deleteAndReturn("2"));
            Runnable write = held.take();
            server.pool().fail(() -> new Groups.UnavailableException("no leader"));
            write.run();
            held.take().run();

            Response response = client.readFrame();
            assertThat(response.codes()).isEqualTo(List.of(4L, 37L, 38L, 39L));
            assertThat(response.error()).isEqualTo("InternalServerError");
            assertThat(response.message()).startsWith("The request was processed, but its response cannot be sent: ");
        }
        server.pool().fail(null);
        server.pool().respondOn(Runnable::run);
        try (RawDax client = connect(1)) {
            assertThat(client.send(getItem("orders", "2")).readFrame())
                    .isEqualTo(new Response(List.of(), List.of(Map.of())));
        }
    }

    private static byte[] deleteAndReturn(String key) {
        return request(
                RawDax.DELETE_ITEM,
                out -> out.bytes(utf8("orders"))
                        .bytes(utf8(key))
                        .beginMap(1)
                        .key(7)
                        .number(2)
                        .endMap());
    }

    /** The Java client sends its authorization and several requests in one packet. */
    @Test
    void shouldRespondToAllRequestsOfAPacketInOrder() throws IOException {
        String longKey = "x".repeat(2_000);
        byte[][] requests = new byte[200][];
        for (int i = 0; i < requests.length; i++) {
            requests[i] = i % 2 == 0 ? getItem("orders", longKey) : keySchema("orders");
        }
        try (RawDax client = connect(1)) {
            CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
                try {
                    client.send(requests);
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            for (int i = 0; i < requests.length; i++) {
                Response response = client.readFrame();
                assertThat(response.values().getFirst())
                        .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.MAP)
                        .hasSize(i % 2);
            }
            sending.join();
        }
    }

    @Test
    void shouldDecodeRequestsThatArriveByteByByte() throws IOException {
        try (RawDax client = new RawDax(accelerator.port(), PATIENCE)) {
            for (byte next : RawDax.join(handshake(0), getItem("orders", "1"), getItem("orders", "2"))) {
                client.send(new byte[] {next});
            }

            assertThat((Map<?, ?>) client.read(1).values().getFirst()).hasSize(1);
            assertThat((Map<?, ?>) client.read(1).values().getFirst()).isEmpty();
        }
    }

    @Test
    void shouldAwaitAsynchronousResponsesBeforeReadingOn() throws Exception {
        BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
        server.pool().respondOn(held::add);
        try (RawDax client = connect(1)) {
            client.send(getItem("orders", "1"), getItem("orders", "2"));

            held.take().run();
            assertThat((Map<?, ?>) client.readFrame().values().getFirst()).hasSize(1);
            held.take().run();
            assertThat((Map<?, ?>) client.readFrame().values().getFirst()).isEmpty();
        }
    }

    /** A client that sends requests without reading must not fill the memory with responses. */
    @Test
    void shouldRespondAsFastAsTheClientReads() throws Exception {
        put("x".repeat(300_000));
        byte[][] requests = new byte[50][];
        java.util.Arrays.fill(requests, getItem("orders", "1"));
        try (RawDax client = connect(1)) {
            client.send(requests);
            await().atMost(PATIENCE).until(() -> server.largeRequestsBytes() > 0);

            assertThat(server.largeRequestsBytes()).isLessThan(2_000_000);
            for (int i = 0; i < requests.length; i++) {
                assertThat((Map<?, ?>) client.readFrame().values().getFirst()).hasSize(1);
            }
        }
        await().atMost(PATIENCE).until(() -> server.largeRequestsBytes() == 0);
    }

    @Test
    void shouldDrainClientsGraduallyWhileWindingDown() throws IOException {
        try (RawDax busy = connect(1);
                RawDax idle = connect(1)) {
            busy.send(getItem("orders", "1")).readFrame();
            accelerator.windDown();

            assertThat(busy.send(getItem("orders", "1")).readFrame().codes()).isEmpty();
            assertThat(busy.isClosedByServer()).isTrue();
            try (RawDax later = connect(1)) {
                assertThat(later.send(getItem("orders", "1")).readFrame().codes())
                        .isEmpty();
                assertThat(later.isClosedByServer()).isTrue();
            }
            accelerator.stop(PATIENCE).toCompletableFuture().join();
            assertThat(idle.isClosedByServer()).isTrue();
        }
        assertThat(rejectsConnections()).isTrue();
    }

    @Test
    void shouldFinishRequestsInFlightWhenStopping() throws Exception {
        BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
        server.pool().respondOn(held::add);
        try (RawDax client = connect(1)) {
            client.send(getItem("orders", "1"));
            Runnable release = held.take();
            assertThat(accelerator.inFlight()).isOne();

            CompletableFuture<Void> stopped = accelerator.stop(PATIENCE).toCompletableFuture();
            assertThat(stopped).isNotDone();
            release.run();

            assertThat(client.readFrame().codes()).isEmpty();
            assertThat(client.isClosedByServer()).isTrue();
            stopped.join();
        }
        assertThat(accelerator.inFlight()).isZero();
    }

    @Test
    void shouldThrottleTooManyConcurrentRequests() throws Exception {
        try (TestServer small =
                new TestServer(new ApiServerConfig("127.0.0.1", 0, 1, 1, PATIENCE, PATIENCE, 64 << 20))) {
            small.call("CreateTable", CREATE);
            int port = small.accelerate().port();
            BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
            small.pool().respondOn(held::add);
            try (RawDax first = new RawDax(port, PATIENCE);
                    RawDax second = new RawDax(port, PATIENCE)) {
                first.send(handshake(1), getItem("orders", "1"));
                Runnable release = held.take();

                Response rejected =
                        second.send(handshake(1), getItem("orders", "1")).readFrame();
                release.run();

                assertThat(rejected.error()).isEqualTo("ThrottlingException");
                assertThat(first.readFrame().codes()).isEmpty();
            }
        }
    }

    private boolean rejectsConnections() {
        try (Socket socket = new Socket("127.0.0.1", accelerator.port())) {
            return !socket.isConnected();
        } catch (IOException e) {
            return true;
        }
    }
}
