package dev.tepui.storage.feature.region.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionHandshake.Link;
import dev.tepui.storage.model.region.RegionHandshake.Settings;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.SettingVersions;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.pool.control.region.ForwardedRequest;
import dev.tepui.storage.pool.control.region.RegionLink.UnreachableException;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests calls from the west region to the east region over real connections with real certificates. */
@Timeout(60)
@IntegrationTest
class RegionLinkTest {
    private static final String EAST = "us-east-1";
    private static final String WEST = "eu-west-1";
    private static final String HERE = "127.0.0.1";
    private static final long EASTERN_MILLIS = 1_000_000;

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final ExecutorService executor = Executors.newFixedThreadPool(2);
    private final TestCa eastern = new TestCa("east");
    private final TestCa western = new TestCa("west");
    private final List<Object> heard = new CopyOnWriteArrayList<>();
    private volatile CompletionStage<ItemBatch.Outcome> outcome =
            CompletableFuture.completedFuture(new ItemBatch.Outcome(List.of(1, 3), 5, 7));
    private volatile CompletionStage<RegionRequest.Outcome> demanded =
            CompletableFuture.completedFuture(new RegionRequest.Outcome("RESOURCE_IN_USE", "It is in use."));
    private RegionTls east;
    private RegionServer server;
    private int port;
    private RegionTls westernFiles;
    private RegionClient client;

    private volatile int eastVersion = PoolVersion.PREVIOUS;

    /** The east region's request handler. */
    private final RegionHost host = new RegionHost() {
        @Override
        public CompletionStage<RegionHandshake> handleHandshake(RegionHandshake handshake) {
            heard.add(handshake);
            return CompletableFuture.completedFuture(new RegionHandshake(EAST, 8, handshake.tables(), eastVersion));
        }

        @Override
        public CompletionStage<RegionRequest.Outcome> handleRequest(String region, RegionRequest demand) {
            heard.add(region);
            heard.add(demand);
            return demanded;
        }

        @Override
        public CompletionStage<AntiEntropyQuery.Response> handleAntiEntropyQuery(
                String region, AntiEntropyQuery question) {
            heard.add(region);
            heard.add(question);
            return CompletableFuture.completedFuture(new AntiEntropyQuery.Missing(List.of(3), List.of()));
        }
    };

    @BeforeEach
    void start() throws IOException {
        write(EAST, eastern.issue(RegionPeers.certificateName(EAST)), WEST, 1, western);
        east = new RegionTls(directory.resolve(EAST), EAST);
        port = listen(0);
        client = client(western.issue(RegionPeers.certificateName(WEST)));
    }

    private int listen(int wanted) {
        server = new RegionServer(
                east::peers,
                east.key(),
                FakePoolTime.of(() -> EASTERN_MILLIS),
                host,
                (region, batch) -> {
                    heard.add(batch);
                    return outcome;
                },
                request -> CompletableFuture.completedFuture(new ForwardedRequest.Response(null, "{}")),
                executor);
        return server.start(vertx, HERE, wanted).toCompletableFuture().join();
    }

    private void write(String region, TestCa.Issued own, String other, int otherPort, TestCa trusted)
            throws IOException {
        own.write(directory.resolve(region), "");
        JsonObject self = new JsonObject().put("region", region).put("endpoint", "nowhere:1");
        JsonObject peer = new JsonObject()
                .put("region", other)
                .put("endpoint", HERE + ":" + otherPort)
                .put("ca", TestCa.bundle(trusted));
        Files.writeString(
                directory.resolve(region).resolve("peers.json"),
                new JsonObject()
                        .put("peers", new JsonArray().add(self).add(peer))
                        .encode());
    }

    private RegionClient client(TestCa.Issued own) throws IOException {
        write(WEST, own, EAST, port, eastern);
        westernFiles = new RegionTls(directory.resolve(WEST), WEST);
        return new RegionClient(
                vertx,
                new QuickTime(),
                WEST,
                westernFiles::peers,
                westernFiles.key(),
                FakePoolTime.of(() -> EASTERN_MILLIS - 5_000));
    }

    @AfterEach
    void stop() {
        client.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
        executor.shutdownNow();
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static RegionHandshake handshake() {
        return new RegionHandshake(
                WEST,
                7,
                List.of(
                        new SharedTable(
                                "orders",
                                "id-1",
                                "id S HASH",
                                true,
                                false,
                                Set.of("id-0"),
                                Map.of(EAST, new Link("id-2", true), "ap-south-1", new Link(null, false)),
                                new Settings(
                                        new VersionTimestamp(5, 6, WEST),
                                        "{\"TableName\": \"orders\"}",
                                        new SettingVersions(
                                                VersionTimestamp.FIRST,
                                                new TreeMap<>(Map.of("index/a", new VersionTimestamp(5, 6, WEST)))),
                                        "spec.timeToLive is managed by argocd")),
                        new SharedTable("new", "id-3", "id S HASH", null, true, Set.of(), Map.of(), null)),
                PoolVersion.NEWEST);
    }

    @Test
    void shouldRejectTheResponseOfAPoolThatIsOlderThanThePreviousRelease() {
        eastVersion = PoolVersion.PREVIOUS - 1;

        assertThatThrownBy(() -> get(client.exchangeHandshake(EAST, handshake())))
                .hasMessageContaining("the pool in " + EAST + " has a version below 15; upgrade it");
    }

    @Test
    void shouldExchangeHandshakes() {
        assertThat(client.here()).isEqualTo(WEST);
        assertThat(client.others()).containsExactly(EAST);

        RegionHandshake response = get(client.exchangeHandshake(EAST, handshake()));

        assertThat(heard).containsExactly(handshake());
        assertThat(response).isEqualTo(new RegionHandshake(EAST, 8, handshake().tables(), eastVersion));
    }

    @Test
    void shouldExecuteRequestsInTheOtherRegion() {
        List<RegionRequest> demands = List.of(
                new RegionRequest.Create("orders", "{}", List.of(EAST, WEST), "id-1"),
                new RegionRequest.Name("orders", "ap-south-1", true),
                new RegionRequest.Delete("orders"));
        for (RegionRequest demand : demands) {
            heard.clear();
            assertThat(get(client.ask(EAST, demand)))
                    .isEqualTo(new RegionRequest.Outcome("RESOURCE_IN_USE", "It is in use."));
            assertThat(heard).containsExactly(WEST, demand);
        }
    }

    /** Otherwise the region would appear unreachable. */
    @Test
    void shouldReachARegionThatIsBusyWithRequests() {
        CompletableFuture<RegionRequest.Outcome> later = new CompletableFuture<>();
        demanded = later;
        List<CompletionStage<RegionRequest.Outcome>> asked = IntStream.range(0, 3)
                .mapToObj(i -> client.ask(EAST, new RegionRequest.Delete("table" + i)))
                .toList();
        await().until(() -> heard.size() == 6);

        assertThat(get(client.exchangeHandshake(EAST, handshake())).region()).isEqualTo(EAST);

        later.complete(new RegionRequest.Outcome(null, null));
        asked.forEach(one -> assertThat(get(one).rejection()).isNull());
    }

    @Test
    void shouldSendAntiEntropyQueries() {
        AntiEntropyQuery question = new AntiEntropyQuery.Sum("orders", "id-2", 7, null);

        assertThat(get(client.compare(EAST, question))).isEqualTo(new AntiEntropyQuery.Missing(List.of(3), List.of()));
        assertThat(heard).containsExactly(WEST, question);
    }

    private static ItemBatch batch(int items) {
        return new ItemBatch(
                "orders",
                "id-2",
                IntStream.range(0, items)
                        .mapToObj(i -> new RegionalItem(
                                new Bytes(new byte[] {1, (byte) i}),
                                i % 2 == 0 ? null : new Bytes(new byte[i % 2_000]),
                                new VersionTimestamp(1_700_000_000_000L + i, i, WEST)))
                        .toList());
    }

    @Test
    void shouldDeliverItems() {
        assertThat(get(client.send(EAST, batch(2_000)))).isEqualTo(new ItemBatch.Outcome(List.of(1, 3), 5, 7));
        assertThat(heard).containsExactly(batch(2_000));
    }

    @Test
    void shouldReportWhyItemsAreRejected() {
        outcome = CompletableFuture.failedFuture(new IllegalArgumentException("there is no table orders"));
        assertThatThrownBy(() -> get(client.send(EAST, batch(1))))
                .hasRootCauseInstanceOf(UnreachableException.class)
                .hasMessageContaining(EAST + " rejected the request: there is no table orders");
        outcome = CompletableFuture.failedFuture(new Groups.UnavailableException("no leader"));
        assertThatThrownBy(() -> get(client.send(EAST, batch(1)))).hasMessageContaining("no leader");
    }

    /** A corrupt batch, or one from a later release, must do no harm. */
    @Test
    void shouldRejectUnknownInput() throws IOException {
        try (RegionConnection connection = connection()) {
            assertThatThrownBy(() -> get(connection.send(new byte[] {9, 1, 2})))
                    .hasMessageContaining("this release does not support item batches of version 9");
            assertThatThrownBy(() -> get(connection.send(new byte[] {1, 100, 2, 3})))
                    .hasMessageContaining("cannot decompress");
            assertThatThrownBy(() ->
                            get(connection.ask(HttpMethod.POST, RegionServer.DEMAND, "{\"x\": {}}".getBytes(), 5_000)))
                    .hasMessageContaining("does not support the request: [x]");
            assertThatThrownBy(
                            () -> get(connection.ask(HttpMethod.POST, RegionServer.HANDSHAKE, "[]".getBytes(), 5_000)))
                    .hasMessageContaining("malformed message between regions");
        }
        assertThat(heard).isEmpty();
    }

    private RegionConnection connection() {
        RegionTls west = new RegionTls(directory.resolve(WEST), WEST);
        return new RegionConnection(vertx, WEST, EAST, west::peers, west.key());
    }

    @Test
    void shouldKeepServingAfterATruncatedBody() {
        RegionTls west = new RegionTls(directory.resolve(WEST), WEST);
        HttpClient other = vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setTrustAll(true)
                .setVerifyHost(false)
                .setKeyCertOptions(KeyCertOptions.wrap(west.key())));
        other.request(HttpMethod.POST, port, HERE, RegionServer.ITEMS)
                .compose(request -> request.exceptionHandler(broken -> {})
                        .putHeader("Content-Length", "1000")
                        .write(Buffer.buffer(new byte[10]))
                        .compose(written -> request.connection().close()))
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        other.close();

        assertThat(get(client.send(EAST, batch(1))).taken()).isEqualTo(5);
        assertThat(heard).containsExactly(batch(1));
    }

    @Test
    void shouldDenyUnknownClients() throws IOException {
        TestCa unknownPeer = new TestCa("stranger");
        List<TestCa.Issued> unknownPeers = List.of(
                unknownPeer.issue(RegionPeers.certificateName(WEST)),
                western.issue(RegionPeers.certificateName("ap-south-1")),
                western.issue(RegionPeers.certificateName(EAST)));
        for (TestCa.Issued certificate : unknownPeers) {
            client.close();
            client = client(certificate);
            assertThatThrownBy(() -> get(client.exchangeHandshake(EAST, handshake())))
                    .hasRootCauseInstanceOf(UnreachableException.class);
        }
        assertThat(heard).isEmpty();
    }

    @Test
    void shouldSayWhichCaToCopyWhenThePeerHasANewOne() throws IOException {
        new TestCa("rebuilt").issue(RegionPeers.certificateName(EAST)).write(directory.resolve(EAST), "");
        east.poll();

        assertThatThrownBy(() -> get(client.exchangeHandshake(EAST, handshake())))
                .hasMessageContaining("the certificate of us-east-1 is not trusted: copy ca.crt from the ConfigMap"
                        + " <pool>-region-ca in us-east-1 to the other regions, into the Secret that spec.peers names"
                        + " for us-east-1");
    }

    @Test
    void shouldSayWhichCaToCopyWhenThePeerDoesNotTrustThisRegion() throws IOException {
        client.close();
        client = client(new TestCa("rebuilt").issue(RegionPeers.certificateName(WEST)));

        // With TLS 1.3 the server can close the connection before the client has read the alert.
        await().untilAsserted(() -> assertThatThrownBy(() -> get(client.exchangeHandshake(EAST, handshake())))
                .hasMessageContaining("us-east-1 rejects the certificate of eu-west-1: copy ca.crt from the ConfigMap"
                        + " <pool>-region-ca in eu-west-1 to us-east-1, into the Secret that spec.peers names for"
                        + " eu-west-1"));
    }

    @Test
    void shouldNotConnectToAServerThatIsNotTheRegion() throws IOException {
        eastern.issue(RegionPeers.certificateName("ap-south-1")).write(directory.resolve(EAST), "");
        east.poll();

        assertThatThrownBy(() -> get(client.exchangeHandshake(EAST, handshake())))
                .hasMessageContaining("ap-south-1.regions.tepui.dev");
        assertThat(heard).isEmpty();
    }

    /** Also on an existing connection. */
    @Test
    void shouldDenyARemovedRegionImmediately() throws IOException {
        get(client.exchangeHandshake(EAST, handshake()));
        heard.clear();
        Files.writeString(directory.resolve(EAST).resolve("peers.json"), "{\"peers\": []}");
        east.poll();

        assertThatThrownBy(() -> get(client.exchangeHandshake(EAST, handshake())))
                .hasMessageContaining(EAST + " rejected the request");
        assertThat(heard).isEmpty();
    }

    /** Existing connections and resumed TLS sessions still carry the certificate of the old CA. */
    @Test
    void shouldBeAuthenticatedSoonAfterACaRotation() throws IOException {
        get(client.exchangeHandshake(EAST, handshake()));
        TestCa next = new TestCa("next");
        next.issue(RegionPeers.certificateName(WEST)).write(directory.resolve(WEST), "");
        westernFiles.poll();
        write(EAST, eastern.issue(RegionPeers.certificateName(EAST)), WEST, 1, next);
        east.poll();

        assertThatThrownBy(() -> get(client.exchangeHandshake(EAST, handshake())))
                .hasMessageContaining(EAST + " rejected the request");
        await().ignoreExceptions().until(() -> get(client.exchangeHandshake(EAST, handshake())) != null);
    }

    @Test
    void shouldNotWaitForARegionThatHangs() throws IOException {
        try (ServerSocket hanging = new ServerSocket(0, 100, InetAddress.getByName(HERE))) {
            write(WEST, western.issue(RegionPeers.certificateName(WEST)), EAST, hanging.getLocalPort(), eastern);
            try (RegionConnection connection = connection()) {
                List<CompletionStage<Buffer>> all = new ArrayList<>();
                IntStream.range(0, 20)
                        .forEach(i -> all.add(connection.ask(HttpMethod.GET, RegionServer.TIME, null, 200)));
                all.forEach(one -> assertThatThrownBy(() -> get(one))
                        .hasRootCauseInstanceOf(UnreachableException.class)
                        .hasMessageContaining(EAST + " does not respond at " + HERE + ":" + hanging.getLocalPort()));
            }
        }
    }

    @Test
    void shouldDetectThatARegionFailsAndReturnsAtAnotherAddress() throws IOException {
        assertThat(client.contact(EAST).reachable()).isFalse();
        client.start();
        await().until(() -> client.contact(EAST).reachable());
        assertThat(client.contact(EAST).clockAheadMillis()).isBetween(5_000L, 10_000L);

        get(server.stop());
        await().until(() -> !client.contact(EAST).reachable());
        assertThat(client.contact(EAST).failure()).contains("does not respond");
        assertThat(client.contact(EAST).lastMillis()).isPositive();

        write(WEST, western.issue(RegionPeers.certificateName(WEST)), EAST, listen(0), eastern);
        westernFiles.poll();
        await().until(() -> client.contact(EAST).reachable());
        assertThat(client.contact(EAST).failure()).isNull();
    }

    /** A scheduler with shortened delays. */
    private static final class QuickTime implements LocalScheduler {
        @Override
        public long nowMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            CompletableFuture.delayedExecutor(Math.min(delayMillis, 20), TimeUnit.MILLISECONDS)
                    .execute(task);
        }
    }
}
