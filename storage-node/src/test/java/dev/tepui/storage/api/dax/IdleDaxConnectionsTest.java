package dev.tepui.storage.api.dax;

import static dev.tepui.storage.api.dax.RawDax.handshake;
import static dev.tepui.storage.api.dax.RawDax.request;
import static dev.tepui.storage.api.dax.RawDax.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients keep many connections open and use few of them. */
@Timeout(120)
@IntegrationTest
class IdleDaxConnectionsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long BATCH_GET_ITEM = -697851100L;
    private static final int ITEMS = 10;
    private static final int VALUE_BYTES = 390_000;
    private static final int CLIENTS = 40;
    private static final long MEGABYTE = 1 << 20;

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
