package dev.tepui.storage.feature.dax.server;

import static dev.tepui.storage.feature.dax.server.RawDax.getItem;
import static dev.tepui.storage.feature.dax.server.RawDax.handshake;
import static dev.tepui.storage.feature.dax.server.RawDax.request;
import static dev.tepui.storage.feature.dax.server.RawDax.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.pool.request.placement.Groups;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cache behind the DAX port, on real state machines and with manual time. */
class DaxCacheTest {
    private static final long BOUND_MILLIS = TestServer.STALENESS_MILLIS;
    private static final byte[] SCAN =
            request(-1875390620, out -> out.bytes(utf8("orders")).nil());

    private final TestServer server = new TestServer();
    private final DaxServer accelerator = server.accelerateWithCache();
    private final List<RawDax> connections = new ArrayList<>();
    private RawDax client;

    @BeforeEach
    void createTableAndConnect() throws IOException {
        createTable();
        put("1");
        client = connect(1);
    }

    @AfterEach
    void stop() {
        connections.forEach(RawDax::close);
        server.close();
    }

    private RawDax connect(int layering) throws IOException {
        connections.add(new RawDax(accelerator.port(), Duration.ofSeconds(20)));
        return connections.getLast().send(handshake(layering));
    }

    private void createTable() {
        server.call("CreateTable", """
                {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
                 "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
                 "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}""");
    }

    private void put(String id) {
        String item = "{\"TableName\": \"orders\", \"Item\": {\"id\": {\"S\": \"" + id + "\"}}}";
        assertThat(server.call("PutItem", item).statusCode()).isEqualTo(200);
    }

    private static byte[] batch(String... ids) {
        return request(-697851100, out -> {
            out.beginMap(1).key("orders").beginArray(3).bool(false).nil().beginArray(ids.length);
            Stream.of(ids).forEach(id -> out.bytes(utf8(id)));
            out.endArray().endArray().endMap().nil();
        });
    }

    private static byte[] getWithOption(int option) {
        return request(
                RawDax.GET_ITEM,
                out -> out.bytes(utf8("orders"))
                        .bytes(utf8("1"))
                        .beginMap(1)
                        .key(option)
                        .number(1)
                        .endMap());
    }

    private List<Object> send(byte[] request) throws IOException {
        RawDax.Response response = client.send(request).readFrame();
        assertThat(response.codes()).as("%s", response).isEmpty();
        return response.values();
    }

    private Map<?, ?> result(byte[] request) throws IOException {
        return (Map<?, ?>) send(request).getFirst();
    }

    private boolean exists(String id) throws IOException {
        return !result(getItem("orders", id)).isEmpty();
    }

    private int reads() {
        return server.pool().consistencyOfReads().size();
    }

    private void pass(long millis) {
        server.admissionTime().pass(millis);
    }

    static List<byte[]> eventualReads() {
        return List.of(getItem("orders", "1"), getItem("orders", "absent"), batch("1", "absent"), SCAN);
    }

    @ParameterizedTest
    @MethodSource("eventualReads")
    void shouldServeUnchangedItemsWithoutReadsOrCapacity(byte[] request) throws IOException {
        List<Object> first = send(request);
        int reads = reads();
        double units = server.used().get("read orders");

        for (int i = 0; i < 5; i++) {
            pass(BOUND_MILLIS);
            assertThat(send(request)).usingRecursiveComparison().isEqualTo(first);
        }

        assertThat(reads()).isEqualTo(reads);
        assertThat(server.used()).containsEntry("read orders", units);
    }

    @Test
    void shouldShowAWriteOfAnotherClientWithinTheBoundAndKeepOtherItems() throws IOException {
        assertThat(List.of(exists("1"), exists("2"), result(SCAN).get("8"))).isEqualTo(List.of(true, false, 1L));

        put("2");
        pass(BOUND_MILLIS);

        assertThat(List.of(exists("2"), result(SCAN).get("8"))).isEqualTo(List.of(true, 2L));
        int reads = reads();
        assertThat(exists("1")).isTrue();
        assertThat(reads()).isEqualTo(reads);
    }

    @Test
    void shouldShowAClientItsOwnWriteAtOnce() throws IOException {
        assertThat(List.of(exists("1"), result(SCAN).get("8"))).isEqualTo(List.of(true, 1L));

        send(request(
                RawDax.DELETE_ITEM,
                out -> out.bytes(utf8("orders")).bytes(utf8("1")).nil()));

        assertThat(List.of(exists("1"), result(SCAN).get("8"))).isEqualTo(List.of(false, 0L));
    }

    @Test
    void shouldStopServingWithinTheBoundWhenNoLeaderResponds() throws IOException {
        exists("1");
        server.pool().fail(() -> new Groups.UnavailableException("no leader"));

        pass(BOUND_MILLIS - 1);
        assertThat(exists("1")).isTrue();
        pass(1);
        assertThat(client.send(getItem("orders", "1")).readFrame().codes()).isNotEmpty();

        server.pool().fail(null);
        pass(BOUND_MILLIS);
        int reads = reads();
        assertThat(exists("1")).isTrue();
        assertThat(reads()).isEqualTo(reads);
    }

    @Test
    void shouldNotServeTheItemsOfAnEarlierTableWithTheSameName() throws IOException {
        exists("1");
        server.pool().freezeCurrent(true);
        server.pool().remove("orders");
        createTable();

        pass(BOUND_MILLIS);

        assertThat(exists("1")).isFalse();
    }

    @Test
    void shouldFollowTheItemsOfASplitGroupBeforeItKnowsTheNewLayout() throws IOException {
        List<String> ids = IntStream.range(10, 60).mapToObj(Integer::toString).toList();
        for (String id : ids) {
            exists(id);
        }
        server.pool().split(0, 1);
        pass(BOUND_MILLIS);
        for (String id : ids) {
            exists(id);
            put(id);
        }

        pass(BOUND_MILLIS);

        for (String id : ids) {
            assertThat(exists(id)).as(id).isTrue();
        }
    }

    @Test
    void shouldReadOnlyTheItemsOfABatchThatNoOtherBatchHasRead() throws IOException {
        send(batch("1", "2"));
        int reads = reads();

        send(batch("2", "3", "1"));

        assertThat(reads()).isEqualTo(reads + 1);
        assertThat(server.used()).containsEntry("read orders", 1.5);
    }

    @Test
    void shouldPassStronglyConsistentReadsThrough() throws IOException {
        int reads = reads();

        send(getWithOption(2));
        send(getWithOption(2));

        assertThat(reads()).isEqualTo(reads + 2);
    }

    @Test
    void shouldReportThatAHitHasConsumedNoCapacity() throws IOException {
        for (double units : List.of(0.5, 0.0)) {
            byte[] capacity = (byte[]) result(getWithOption(3)).get("1");
            assertThat(((Number) CborReader.readAll(capacity).get(1)).doubleValue())
                    .isEqualTo(units);
        }
    }

    @Test
    void shouldServeFramedAndUnframedClientsTheSameRequest() throws IOException {
        List<Object> framed = send(getItem("orders", "1"));

        assertThat(connect(0).send(getItem("orders", "1")).read(1).values())
                .usingRecursiveComparison()
                .isEqualTo(framed);
    }

    @Test
    void shouldReadOnceForConcurrentMisses() throws IOException {
        send(batch("1"));
        int reads = reads();
        Queue<Runnable> held = new ConcurrentLinkedQueue<>();
        server.pool().respondOn(held::add);
        List<RawDax> clients = List.of(client, connect(1), connect(1), connect(1));
        for (RawDax each : clients) {
            each.send(getItem("orders", "1"));
        }
        await().until(() -> accelerator.inFlight() == clients.size() && !held.isEmpty());

        server.pool().respondOn(Runnable::run);
        held.forEach(Runnable::run);

        for (RawDax each : clients) {
            assertThat((Map<?, ?>) each.readFrame().values().getFirst()).hasSize(1);
        }
        assertThat(reads()).isEqualTo(reads + 1);
    }

    @Test
    void shouldAdmitHitsAndCountThemAmongTheHotKeys() throws IOException {
        exists("1");
        server.call(
                "UpdateContributorInsights", "{\"TableName\": \"orders\", \"ContributorInsightsAction\": \"ENABLE\"}");
        server.admissions().clear();
        int reads = reads();

        for (int i = 0; i < 4; i++) {
            exists("1");
        }

        assertThat(reads()).isEqualTo(reads);
        assertThat(server.admissions()).hasSize(4).containsOnly("admitted orders");
        assertThat(server.call("DescribeHotKeys", "{\"TableName\": \"orders\"}").body())
                .contains("{\"Key\":{\"id\":{\"S\":\"1\"}},\"Count\":2");
    }
}
