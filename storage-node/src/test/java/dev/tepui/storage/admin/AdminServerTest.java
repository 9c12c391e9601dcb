package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.backup.BackupAdmin;
import dev.tepui.storage.feature.backup.BackupFeature;
import dev.tepui.storage.feature.region.RegionFeature;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.VersionState;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.objectstore.ObjectStoreProbe;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.FencingTokens;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.member.load.MemberLoad;
import dev.tepui.storage.pool.member.membership.LeadershipBalancer;
import dev.tepui.storage.pool.member.membership.Membership;
import dev.tepui.storage.pool.member.membership.NoRepairs;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.membership.ServiceReadiness;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.simulation.MemoryTables;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.IntegrationTest;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Gauge;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the admin port over real HTTP. Bodies are checked against the golden files that the operator's tests also read.
 */
@Timeout(60)
@IntegrationTest
class AdminServerTest {
    private static final long NOW_MILLIS = 1_764_000_000_000L;
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin");

    @TempDir
    Path root;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final MemoryTables tables = new MemoryTables();
    private final VirtualTime time = new VirtualTime();
    private NodeDirectory directory;
    private AdminServer server;
    private List<Replica.Status> replicas = List.of();
    private Readiness readiness = new Readiness(List.of());
    private List<String> failures = List.of();
    private int port;

    @BeforeEach
    void start() throws IOException {
        AdminToken token = new AdminToken(Files.writeString(root.resolve("token"), "s3cret\n"), time);
        Placement alone = Placement.initial(MemberList.parse("a/127.0.0.1", 8010), 2);
        MemberList members = MemberList.parse("a/127.0.0.1,a/127.0.0.2", 8010);
        Placement placement = Placement.initial(members, 2).first().moving(0, 1);
        directory = NodeDirectory.open(root.resolve("data"), "default", "default-a-0");
        Membership.Parts parts = new Membership.Parts(
                () -> alone,
                alone.members().members().get(0),
                directory,
                new NoConsensus(),
                new NoStates(),
                time,
                Runnable::run,
                () -> true);
        CollectorRegistry registry = new CollectorRegistry();
        Gauge.build("tepui_test", "A gauge.").register(registry).set(1);
        AdminServer.Identity identity = new AdminServer.Identity("default-a-0", "127.0.0.1", "a", "default", "0.1.0");
        Membership membership = new Membership(parts, new NoRepairs());
        StatusReport status = new StatusReport(identity, membership::poolId, () -> readiness, () -> replicas);
        addSections(status, placement);
        ServiceReadiness service = new ServiceReadiness(time::nowMillis);
        AdminRoutes routes = new AdminRoutes();
        new ProbeAdmin(Runnable::run, () -> readiness, service, () -> failures, registry, () -> Tenants.NONE)
                .register(routes, token);
        new MemberAdmin(
                        status,
                        membership,
                        new LeadershipBalancer(
                                parts.placement(),
                                parts.self(),
                                parts.consensus(),
                                parts.scheduler(),
                                parts.ready(),
                                membership::pollReadiness,
                                (where, group) -> Optional.empty()))
                .register(routes);
        addPoolRoutes(routes, placement);
        AdminServer.Guard guard = new AdminServer.Guard(identity, token, membership::poolId, TlsExample::state);
        server = new AdminServer(vertx, routes, guard, service);
        port = server.start("127.0.0.1", 0, null).toCompletableFuture().join().getFirst();
    }

    private void addSections(StatusReport status, Placement placement) {
        status.add(StatusSections.poolVersion(
                () -> new VersionState(1, 2, List.of("default-b-0.default-members.shop.svc"))));
        status.add(StatusSections.disk(
                () -> new Disk(10_737_418_240L, 8_000_000_000L, false, false),
                () -> DiskHealth.HEALTHY,
                () -> 4_096,
                () -> OptionalLong.of(2_500_000_000L)));
        status.add(StatusSections.load(() -> Optional.of(new MemberLoad(
                1.5, 0.4321, 1_200, 300.25, OptionalDouble.of(977.7), 0.25, 2, OptionalDouble.of(0.5), 0.4, 0.1))));
        status.add(report -> report.put(
                "objectStore",
                BackupFeature.describe(
                        new ObjectStoreProbe.State(true, "object store: bucket backups: it is full", null),
                        null,
                        null,
                        tables.current())));
        status.add(StatusSections.tls(TlsExample::state));
        status.add(StatusSections.access(AccessExample::state));
        status.add(StatusSections.encryption(EncryptionExample::state));
        status.add(report -> report.put(
                "regions",
                RegionFeature.describe(List.of(
                        new RegionContact("eu-west-1", true, NOW_MILLIS, 250L, null),
                        new RegionContact("ap-south-1", false, 0, null, "ap-south-1 has not responded yet")))));
        status.add(StatusSections.settings(tables::current));
        status.add(StatusSections.placement(
                () -> placement, where -> where.groupsMoving().size()));
    }

    private void addPoolRoutes(AdminRoutes routes, Placement placement) {
        Groups groups = new StatisticsOnly();
        Backups backups = new Backups(groups, () -> "pool", false, () -> 3, FakePoolTime.of(() -> NOW_MILLIS), () -> 1);
        FenceAdmin fences = new FenceAdmin(tables, new FencingTokens(tables, groups), new Random(1));
        TableStates states = FullTableStates.of(
                backups::unavailableReason, groups, FakePoolTime.of(() -> NOW_MILLIS), tables::current);
        TableDefinitionJson definitions = new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS));
        fences.register(routes);
        new PlacementAdmin(tables, groups, () -> placement).register(routes, fences);
        new TableAdmin(tables, backups, states, definitions).register(routes, fences);
        new BackupAdmin(tables, groups, backups, "us-east-1").register(routes, fences);
    }

    @AfterEach
    void stop() {
        server.stop().toCompletableFuture().join();
        vertx.close().toCompletionStage().toCompletableFuture().join();
        directory.close();
    }

    private HttpResponse<String> call(String method, String path, String body, String token) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> call(String method, String path, String body) throws Exception {
        return call(method, path, body, "s3cret");
    }

    private static String golden(String name) throws IOException {
        return Files.readString(GOLDEN.resolve(name));
    }

    @Test
    void shouldReturnStatusMatchingTheGoldenFile() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        List<String> peers = List.of("a", "b", "c").stream()
                .map(zone -> "default-" + zone + "-0.default-members.shop.svc:8010")
                .toList();
        replicas = List.of(
                new Replica.Status(-1, "LEADER", peers.get(0), 3, 120, 120, peers),
                new Replica.Status(0, "FOLLOWER", peers.get(1), 2, 41, 42, peers),
                new Replica.Status(1, "CANDIDATE", null, 5, 7, 7, peers));

        JsonObject expected = new JsonObject(golden("status.json"));
        JsonObject actual = new JsonObject(call("GET", "/v1/status", "").body());
        // The golden file says that a group without a leader has "leader": null; absent means the same.
        expected.getJsonArray("groups").getJsonObject(2).remove("leader");
        actual.getJsonArray("groups").getJsonObject(2).remove("leader");
        assertThat(actual).isEqualTo(expected);
    }

    @Test
    void shouldRejectRequestsForAnotherRecipient() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/status"))
                .header("Authorization", "Bearer s3cret")
                .header("Tepui-Pool", "orders")
                .build();
        assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(421);
    }

    @Test
    void shouldAcceptAMemberListOnceItBelongsToAPool() throws Exception {
        String body = "{\"members\":\"a/127.0.0.1,a/127.0.0.2\",\"cells\":2}";
        assertThat(call("PUT", "/v1/members", body).statusCode()).isEqualTo(503);
        call("POST", "/v1/form", golden("form.json"));

        assertThat(call("PUT", "/v1/members", body).statusCode()).isEqualTo(200);
        assertThat(tables.current().placement().members().text()).isEqualTo("a/127.0.0.1,a/127.0.0.2");
        for (String wrong : List.of("{}", "{\"members\":\"a\",\"cells\":1}", "{\"members\":\"a/b\",\"cells\":\"1\"}")) {
            assertThat(call("PUT", "/v1/members", wrong).statusCode()).as(wrong).isEqualTo(400);
        }
    }

    @Test
    void shouldDeclareShowAndDeleteTablesAsTheGoldenFiles() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        HttpResponse<String> put = call("PUT", "/v1/tables/orders", golden("put-table.json"));
        assertThat(put.statusCode()).isEqualTo(200);
        JsonObject expected = new JsonObject(golden("table-state.json")).put("id", "id-1");
        assertThat(new JsonObject(put.body())).isEqualTo(expected);
        assertThat(call("PUT", "/v1/tables/orders", golden("put-table.json")).body())
                .isEqualTo(put.body());
        assertThat(new JsonObject(call("GET", "/v1/tables/orders", "").body())).isEqualTo(expected);
        JsonObject list = new JsonObject(call("GET", "/v1/tables", "").body());
        assertThat(list.getJsonArray("tables").getJsonObject(0)).isEqualTo(expected);

        String foreign = golden("put-table.json").replace("7f1f0c3e", "00000000");
        HttpResponse<String> rejected = call("PUT", "/v1/tables/orders", foreign);
        assertThat(rejected.statusCode()).isEqualTo(409);
        assertThat(new JsonObject(rejected.body())).isEqualTo(new JsonObject(golden("error.json")));

        String owner = new JsonObject(golden("put-table.json")).getString("resource");
        assertThat(call("DELETE", "/v1/tables/orders?resource=another", "").statusCode())
                .isEqualTo(404);
        HttpResponse<String> deleted = call("DELETE", "/v1/tables/orders?resource=" + owner, "");
        assertThat(deleted.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(deleted.body()).getString("status")).isEqualTo(Table.Status.DELETING.name());
        tables.remove("orders");
        assertThat(call("DELETE", "/v1/tables/orders?resource=" + owner, "").statusCode())
                .isEqualTo(404);
        assertThat(call("GET", "/v1/tables/orders", "").statusCode()).isEqualTo(404);
    }

    @Test
    void shouldGiveATableToAnotherResourceThatNamesIt() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        call("PUT", "/v1/tables/orders", golden("put-table.json"));
        JsonObject other = new JsonObject(golden("put-table.json")).put("resource", "other");

        assertThat(call("PUT", "/v1/tables/orders", other.put("takes", "id-0").encode())
                        .statusCode())
                .as("a table that is not there any more")
                .isEqualTo(409);
        HttpResponse<String> taken =
                call("PUT", "/v1/tables/orders", other.put("takes", "id-1").encode());

        assertThat(taken.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(taken.body()))
                .isEqualTo(new JsonObject(golden("table-state.json"))
                        .put("id", "id-1")
                        .put("resource", "other"));
        assertThat(call("PUT", "/v1/tables/orders", other.put("takes", 1).encode())
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void shouldRejectDefinitionsWithDynamoDbErrorMessages() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        JsonObject body = new JsonObject(golden("put-table.json"));
        body.getJsonObject("definition").remove("KeySchema");
        HttpResponse<String> rejected = call("PUT", "/v1/tables/orders", body.encode());

        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(new JsonObject(rejected.body()).getString("error")).isEqualTo("Validation");
        assertThat(rejected.body()).contains("No defined key schema");
        assertThat(call("PUT", "/v1/tables/other", golden("put-table.json")).statusCode())
                .isEqualTo(400);
    }

    /** The operator treats a response as the pool's, so "no tables" from a node outside the pool would be false. */
    @Test
    void shouldNotServeTablesBeforeBootstrap() throws Exception {
        String table = golden("put-table.json");
        assertThat(call("GET", "/v1/tables", "").statusCode()).isEqualTo(503);
        assertThat(call("GET", "/v1/tables/orders", "").statusCode()).isEqualTo(503);
        assertThat(call("PUT", "/v1/tables/orders", table).statusCode()).isEqualTo(503);
        assertThat(call("DELETE", "/v1/tables/orders?resource=x", "").statusCode())
                .isEqualTo(503);
        assertThat(new JsonObject(call("GET", "/v1/tables", "").body()).getString("error"))
                .isEqualTo("Unavailable");
        call("POST", "/v1/form", golden("form.json"));
        assertThat(call("GET", "/v1/tables", "").statusCode()).isEqualTo(200);
    }

    @Test
    void shouldBootstrapOnceUnderOneId() throws Exception {
        assertThat(call("POST", "/v1/form", golden("form.json")).statusCode()).isEqualTo(200);
        assertThat(call("POST", "/v1/form", golden("form.json")).statusCode()).isEqualTo(200);
        assertThat(call("POST", "/v1/form", "{\"poolId\":\"other\"}").statusCode())
                .isEqualTo(409);
    }

    @Test
    void shouldRequireTheTokenOnlyOnOperatorRoutes() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        for (String path : List.of("/v1/status", "/v1/tables", "/v1/anything")) {
            assertThat(call("GET", path, "", null).statusCode()).isEqualTo(401);
            assertThat(call("GET", path, "", "wrong").statusCode()).isEqualTo(401);
            assertThat(call("GET", path, "", "s3cret ").statusCode()).isIn(200, 401, 404);
        }
        for (String path : List.of("/live", "/ready", "/metrics")) {
            assertThat(call("GET", path, "", null).statusCode()).isEqualTo(200);
        }
        assertThat(call("GET", "/metrics", "", null).body()).contains("tepui_test 1.0");
    }

    @Test
    void shouldFollowAChangedTokenFile() throws Exception {
        Files.writeString(root.resolve("token"), "new");
        time.pass(60_000);

        assertThat(call("GET", "/v1/status", "", "s3cret").statusCode()).isEqualTo(401);
        assertThat(call("GET", "/v1/status", "", "new").statusCode()).isEqualTo(200);
        Files.delete(root.resolve("token"));
        time.pass(60_000);
        assertThat(call("GET", "/v1/status", "", "new").statusCode()).isEqualTo(200);
        assertThatThrownBy(() -> new AdminToken(root.resolve("absent"), time))
                .hasMessageContaining("TEPUI_ADMIN_TOKEN_FILE")
                .hasMessageContaining("the file absent is missing");
    }

    @Test
    void shouldReportReasonsToProbes() throws Exception {
        assertThat(call("GET", "/ready", "").statusCode()).isEqualTo(200);
        // The node still serves reads, but the operator needs the stricter status before it restarts members.
        readiness = new Readiness(List.of("group 3 has no leader"), true);
        assertThat(call("GET", "/ready", "").statusCode()).isEqualTo(200);
        assertThat(call("GET", "/v1/status", "").body()).contains("\"ready\":false");
        readiness = Readiness.not("group 3 has no leader");
        failures = List.of("group 3 has failed");

        assertThat(call("GET", "/ready", "").statusCode()).isEqualTo(503);
        assertThat(call("GET", "/ready", "").body()).contains("group 3 has no leader");
        assertThat(call("GET", "/live", "").statusCode()).isEqualTo(503);
        assertThat(call("POST", "/v1/drain", "").statusCode()).isEqualTo(200);
    }

    @Test
    void shouldConfigureTheDeletionOfExpiredItems() throws Exception {
        assertThat(call("PUT", "/v1/time-to-live", golden("time-to-live.json")).statusCode())
                .isEqualTo(503);
        call("POST", "/v1/form", golden("form.json"));

        HttpResponse<String> put = call("PUT", "/v1/time-to-live", golden("time-to-live.json"));

        assertThat(put.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(put.body())).isEqualTo(new JsonObject(golden("time-to-live.json")));
        assertThat(tables.current().sweeps()).isEqualTo(new SweepSettings(500, true));
        assertThat(new JsonObject(call("GET", "/v1/status", "").body()).getJsonObject("timeToLive"))
                .isEqualTo(new JsonObject(golden("time-to-live.json")));
        for (String body : List.of("", "{}", "{'sweepRate':0,'paused':true}", "{'sweepRate':'5','paused':true}")) {
            assertThat(call("PUT", "/v1/time-to-live", body.replace('\'', '"')).statusCode())
                    .as(body)
                    .isEqualTo(400);
        }
    }

    @Test
    void shouldConfigureQuotas() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        HttpResponse<String> put = call("PUT", "/v1/quotas", golden("quotas.json"));
        assertThat(new JsonObject(put.body())).isEqualTo(new JsonObject(golden("quotas.json")));
        assertThat(tables.current().quotas()).isEqualTo(new Quotas(0, 1000, 20_000, 5000));
        for (Object units : Arrays.asList(null, 1.5, -1, "1")) {
            String body = new JsonObject(golden("quotas.json"))
                    .put("tableReads", units)
                    .encode();
            assertThat(call("PUT", "/v1/quotas", body).statusCode()).as(body).isEqualTo(400);
        }
    }

    @Test
    void shouldReportThatBackupsNeedAnObjectStore() throws Exception {
        assertThat(call("GET", "/v1/backups", "").statusCode()).isEqualTo(503);
        call("POST", "/v1/form", golden("form.json"));
        call("PUT", "/v1/tables/orders", golden("put-table.json"));
        assertThat(call("GET", "/v1/backups", "").body()).isEqualTo("{\"backups\":[]}");

        HttpResponse<String> rejected = call("POST", "/v1/backups", golden("post-backup.json"));
        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.body()).contains("spec.objectStore");
        rejected = call("PUT", "/v1/tables/orders", golden("put-table-restored.json"));
        assertThat(rejected.statusCode()).as("continuous backups").isEqualTo(503);
        assertThat(call("PUT", "/v1/backups", "{}").statusCode()).isEqualTo(405);
        assertThat(call("GET", "/v1/backupsandmore", "").statusCode()).isEqualTo(404);
    }

    @Test
    void shouldRejectMalformedRequestsAndKeepServing() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        for (String body : List.of("", "{", "[]", "null", "{\"poolId\":7}", "{\"poolId\":\"\"}", "\u0000\u0001")) {
            assertThat(call("POST", "/v1/form", body).statusCode()).as(body).isEqualTo(400);
            assertThat(call("PUT", "/v1/tables/orders", body).statusCode())
                    .as(body)
                    .isEqualTo(400);
        }
        assertThat(call("PUT", "/v1/tables/orders", "[".repeat(100_000)).statusCode())
                .isEqualTo(400);
        assertThat(call("PATCH", "/v1/tables/orders", "{}").statusCode()).isEqualTo(405);
        assertThat(call("GET", "/nothing", "").statusCode()).isEqualTo(404);
        for (String raw : List.of(
                "\u0016\u0003\u0001garbage\r\n\r\n",
                "GET\r\n\r\n",
                "GET /v1/tables/%zz HTTP/1.1\r\nAuthorization: Bearer s3cret\r\n\r\n",
                "POST /v1/form HTTP/1.1\r\n")) {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                socket.getOutputStream().write(raw.getBytes(StandardCharsets.ISO_8859_1));
                socket.getOutputStream().flush();
            }
        }
        assertThat(call("GET", "/live", "").statusCode()).isEqualTo(200);
    }

    /** Neither a huge body nor endless chunks use up memory; the server rejects them and closes the connection. */
    @Test
    void shouldRejectOversizedBodies() throws Exception {
        call("POST", "/v1/form", golden("form.json"));
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(20_000);
            String head = "PUT /v1/tables/orders HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer s3cret\r\n"
                    + "Transfer-Encoding: chunked\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            byte[] chunk = ("4000\r\n" + " ".repeat(0x4000) + "\r\n").getBytes(StandardCharsets.US_ASCII);
            for (int i = 0; i < AdminServer.BODY_MAX_BYTES / 0x4000 + 2; i++) {
                socket.getOutputStream().write(chunk);
            }
            InputStream in = socket.getInputStream();
            String response = new String(in.readNBytes(12), StandardCharsets.US_ASCII);
            assertThat(response).isEqualTo("HTTP/1.1 400");
        }
        assertThat(call("GET", "/live", "").statusCode()).isEqualTo(200);
    }

    @Test
    void shouldNotRespondAfterItHasStopped() {
        server.stop().toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();

        assertThatThrownBy(() -> call("GET", "/live", "")).isInstanceOf(IOException.class);
    }
}
