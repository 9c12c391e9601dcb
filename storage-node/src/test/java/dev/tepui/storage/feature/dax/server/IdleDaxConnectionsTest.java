package dev.tepui.storage.feature.dax.server;

import static dev.tepui.storage.feature.dax.server.RawDax.handshake;
import static dev.tepui.storage.feature.dax.server.RawDax.request;
import static dev.tepui.storage.feature.dax.server.RawDax.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections that are unused, or stalled in a request or a response, must not hold on to memory. */
@Timeout(120)
@IntegrationTest
class IdleDaxConnectionsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long BATCH_GET_ITEM = -697851100L;
    private static final int ITEMS = 10;
    private static final int VALUE_BYTES = 390_000;
    private static final int CLIENTS = 40;
    private static final long MEGABYTE = 1 << 20;
    private static final int UNREAD_RESPONSES = 4;

    @Test
    void shouldNotRetainTheLastResponse() throws IOException {
        List<RawDax> clients = new ArrayList<>();
        try (TestServer server = new TestServer()) {
            int port = server.accelerate().port();
            fill(server);
            long before = usedBytes();
            for (int i = 0; i < CLIENTS; i++) {
                RawDax client = new RawDax(port, PATIENCE);
                clients.add(client);
                assertThat(client.send(handshake(1), batchGet()).readFrame().codes())
                        .isEmpty();
            }

            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> usedBytes() < before + 50 * MEGABYTE);
            clients.forEach(RawDax::close);
        }
    }

    @Test
    void shouldGiveTheMemoryOfUnreadResponsesToOtherRequests() throws IOException {
        try (TestServer server = serverWithTimeout(Duration.ofHours(1))) {
            int port = server.accelerate().port();
            fill(server);
            try (RawDax stalled = new RawDax(port, PATIENCE)) {
                stall(server, stalled);

                await().atMost(PATIENCE).until(() -> {
                    server.demandMemory();
                    return server.largeRequestsBytes() == 0;
                });
            }
        }
    }

    @Test
    void shouldGiveTheMemoryOfUnfinishedRequestsToOtherRequests() throws IOException {
        byte[] unfinished = RawDax.getItem("large", "k".repeat(VALUE_BYTES));
        try (TestServer server = serverWithTimeout(Duration.ofHours(1))) {
            int port = server.accelerate().port();
            try (RawDax stalled = new RawDax(port, PATIENCE)) {
                stalled.send(handshake(1), Arrays.copyOf(unfinished, VALUE_BYTES));
                await().atMost(PATIENCE)
                        .until(() -> server.largeRequestsBytes() > VALUE_BYTES - RequestMemory.FREE_BYTES - 100);

                await().atMost(PATIENCE).until(() -> {
                    server.demandMemory();
                    return server.largeRequestsBytes() == 0;
                });

                assertThat(stalled.isClosedByServer()).isTrue();
            }
        }
    }

    @Test
    void shouldCloseTheConnectionOfAnUnreadResponseAfterTheTimeout() throws IOException {
        try (TestServer server = serverWithTimeout(Duration.ofSeconds(2))) {
            int port = server.accelerate().port();
            fill(server);
            try (RawDax stalled = new RawDax(port, PATIENCE)) {
                stall(server, stalled);

                await().atMost(PATIENCE).until(() -> server.largeRequestsBytes() == 0);

                assertThatIOException().isThrownBy(() -> {
                    for (int i = 0; i < UNREAD_RESPONSES; i++) {
                        stalled.readFrame();
                    }
                });
            }
        }
    }

    private static TestServer serverWithTimeout(Duration timeout) {
        return new TestServer(new ApiServerConfig("127.0.0.1", 0, 1, 100, timeout, Duration.ofHours(1), 64 << 20));
    }

    /** Requests more than the buffers of the kernel hold. */
    private static void stall(TestServer server, RawDax client) throws IOException {
        client.send(handshake(1));
        for (int i = 0; i < UNREAD_RESPONSES; i++) {
            client.send(batchGet());
        }
        await().atMost(PATIENCE).during(Duration.ofMillis(300)).until(() -> server.largeRequestsBytes() > 0);
    }

    private static void fill(TestServer server) {
        server.call(
                "CreateTable",
                "{\"TableName\":\"large\",\"BillingMode\":\"PAY_PER_REQUEST\",\"AttributeDefinitions\":["
                        + "{\"AttributeName\":\"id\",\"AttributeType\":\"S\"}],"
                        + "\"KeySchema\":[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}]}");
        for (int i = 0; i < ITEMS; i++) {
            String item = "{\"id\":{\"S\":\"" + i + "\"},\"v\":{\"S\":\"" + "v".repeat(VALUE_BYTES) + "\"}}";
            assertThat(server.call("PutItem", "{\"TableName\":\"large\",\"Item\":" + item + "}")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private static byte[] batchGet() {
        return request(BATCH_GET_ITEM, out -> {
            out.beginMap(1).key("large").beginArray(3).bool(false).nil().beginArray(ITEMS);
            for (int i = 0; i < ITEMS; i++) {
                out.bytes(utf8(Integer.toString(i)));
            }
            out.endArray().endArray().endMap().nil();
        });
    }

    private static long usedBytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
