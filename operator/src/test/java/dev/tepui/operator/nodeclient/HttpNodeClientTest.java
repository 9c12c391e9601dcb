package dev.tepui.operator.nodeclient;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.admin.AdminCodec;
import dev.tepui.admin.BackupState;
import dev.tepui.admin.NodeStatus;
import dev.tepui.admin.Quotas;
import dev.tepui.admin.SweepSettings;
import dev.tepui.admin.TableState;
import dev.tepui.admin.TableState.IndexState;
import dev.tepui.crd.definition.SinkDefinitions;
import dev.tepui.crd.v1alpha1.Autoscaling;
import dev.tepui.crd.v1alpha1.StreamSink;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The wire format is pinned by the same files that the storage node's tests read. */
@Timeout(60)
class HttpNodeClientTest {
    private static final Path GOLDEN = Path.of("../storage-node/src/test/resources/golden/admin");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String HOST = "127.0.0.1";
    /** An address of the loopback network where nothing listens. */
    private static final String UNREACHABLE = "127.7.7.7";

    private final List<String> observed = Collections.synchronizedList(new ArrayList<>());
    /** Patient, because the first request loads many classes. */
    private final NodeClient client = client(Duration.ofSeconds(15));

    private StubMember member;

    private NodeClient client(Duration timeout) {
        return new HttpNodeClient(
                timeout,
                Duration.ofSeconds(20),
                (method, resource, response, duration) -> observed.add(
                        method + " " + resource + " " + response.getClass().getSimpleName()));
    }

    @BeforeEach
    void startMember() throws IOException {
        member = new StubMember(HOST);
    }

    @AfterEach
    void stopMember() {
        member.close();
    }

    @Test
    void shouldReadTheStatusOfEveryMember() throws IOException {
        member.respondWith(golden("status.json"));

        Map<String, NodeResponse<NodeStatus>> responses = client.statuses(pool(HOST, UNREACHABLE));

        assertThat(responses.keySet()).containsExactly(HOST, UNREACHABLE);
        NodeStatus node = ((NodeResponse.Ok<NodeStatus>) responses.get(HOST)).value();
        assertThat(node.formed()).isTrue();
        assertThat(node.ready()).isTrue();
        assertThat(node.poolId()).isEqualTo("0c3a9d7e-5b0f-4f0e-9a51-6f6f2b1d4a10");
        assertThat(node.timeToLive()).isEqualTo(new SweepSettings(2_000, false));
        assertThat(node.load())
                .isEqualTo(new NodeStatus.Load(1.5, 0.432, 1200, 300.25, 9777.0, 977.7, 0.25, 2, 0.5, null, 0.4, 0.1));
        assertThat(node.disk().ownBytes()).isEqualTo(2_500_000_000L);
        assertThat(node.access().authentication()).isEqualTo("Observe");
        assertThat(node.access().refusals())
                .contains(new NodeStatus.Rejection(
                        null, null, "10.0.0.8", "Scan", "MissingAuthenticationTokenException", 1, 1_764_000_000));
        assertThat(node.groups()).hasSize(3);
        assertThat(node.groups().get(0).isLeader()).isTrue();
        assertThat(node.groups().get(0).group()).isEqualTo(NodeStatus.CATALOGUE_GROUP);
        assertThat(node.groups().get(2).leader()).isNull();
        assertThat(responses.get(UNREACHABLE)).isInstanceOf(NodeResponse.Unreachable.class);
        assertThat(member.requests()).containsExactly("GET /v1/status Bearer secret ");
        assertThat(observed).containsExactlyInAnyOrder("GET status Ok", "GET status Unreachable");
    }

    @Test
    void shouldRequestBootstrapFromAMember() throws IOException {
        member.respondWith("");

        NodeResponse<Void> response = client.bootstrap(pool(HOST), HOST, "0c3a9d7e-5b0f-4f0e-9a51-6f6f2b1d4a10");

        assertThat(response).isInstanceOf(NodeResponse.Ok.class);
        assertThat(member.requests())
                .containsExactly("POST /v1/form Bearer secret " + JSON.readTree(golden("form.json")));
    }

    @Test
    void shouldRejectAPoisonEntryThroughAMember() {
        member.respondWith("");

        assertThat(client.rejectEntry(pool(HOST), HOST, "t")).isInstanceOf(NodeResponse.Ok.class);
        assertThat(member.requests()).containsExactly("POST /v1/poison-entries/reject Bearer secret {\"token\":\"t\"}");
    }

    @Test
    void shouldRequestAVerification() {
        member.respondWith("");

        assertThat(client.verify(pool(HOST), HOST, Instant.ofEpochSecond(7))).isInstanceOf(NodeResponse.Ok.class);
        assertThat(member.requests()).containsExactly("POST /v1/verify Bearer secret {\"sinceMillis\":7000}");
    }

    @Test
    void shouldDeclareATable() throws IOException {
        member.respondWith(golden("table-state.json"));
        ObjectNode put = (ObjectNode) JSON.readTree(golden("put-table.json"));

        NodeResponse<TableState> response = client.putTable(
                pool(UNREACHABLE, HOST),
                new TableDeclaration(
                        "orders",
                        TableOwner.of(put.get("resource").asText()),
                        (ObjectNode) put.get("definition"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));

        TableState state = ((NodeResponse.Ok<TableState>) response).value();
        assertThat(member.token()).isEqualTo("7");
        assertThat(state.isActive()).isTrue();
        assertThat(state.resource()).isEqualTo(put.get("resource").asText());
        assertThat(state.definition()).isEqualTo(put.get("definition"));
        assertThat(state.createdAt()).isEqualTo(1764000000.125);
        assertThat(state.itemCount()).isEqualTo(3);
        assertThat(state.timeToLive())
                .isEqualTo(new TableState.TimeToLive("ENABLING", "expires", 41, 3, 1_763_999_990L));
        assertThat(member.requests()).containsExactly("PUT /v1/tables/orders Bearer secret " + put);
    }

    @Test
    void shouldReadTheReplicationProgressOfOtherRegions() throws IOException {
        ObjectNode state = (ObjectNode) JSON.readTree(golden("table-state.json"));
        member.respondWith(state.setAll((ObjectNode) JSON.readTree(golden("replicas.json")))
                .toString());

        assertThat(((NodeResponse.Ok<TableState>) client.table(pool(HOST), "orders"))
                        .value()
                        .replicas())
                .containsExactly(
                        new TableState.Replica(
                                "eu-west-1",
                                "ACTIVE",
                                "eu-west-1 does not respond",
                                1_764_000_000.125,
                                1_763_999_000.5),
                        new TableState.Replica(
                                "ap-south-1", "CREATION_FAILED", "The table there has another key", null, null));
    }

    @Test
    void shouldDeclareATableWithSinks() throws IOException {
        member.respondWith(golden("table-state-with-sinks.json"));
        ObjectNode put = (ObjectNode) JSON.readTree(golden("put-table-with-sinks.json"));

        NodeResponse<TableState> response = client.putTable(
                pool(HOST),
                new TableDeclaration(
                        "orders",
                        TableOwner.of(put.get("resource").asText()),
                        (ObjectNode) put.get("definition"),
                        Optional.of((ArrayNode) put.get("streamSinks")),
                        Optional.empty(),
                        Optional.empty()));

        List<TableState.Sink> sinks =
                ((NodeResponse.Ok<TableState>) response).value().streamSinks();
        assertThat(sinks).extracting(TableState.Sink::name).containsExactly("billing", "audit");
        assertThat(sinks.get(0).isActive()).isFalse();
        assertThat(sinks.get(0).lastFailure()).isNull();
        assertThat(sinks.get(1).lastFailure()).isEqualTo("HTTP 503: overloaded");
        assertThat(sinks.get(1).oldestSeconds()).isEqualTo(90);
        assertThat(member.requests()).containsExactly("PUT /v1/tables/orders Bearer secret " + put);
    }

    @Test
    void shouldDeclareAutoscaling() throws IOException {
        member.respondWith(golden("table-state-with-autoscaling.json"));
        ObjectNode put = (ObjectNode) JSON.readTree(golden("put-table-with-autoscaling.json"));
        Autoscaling bounds = JSON.treeToValue(put.get("autoscaling"), Autoscaling.class);

        NodeResponse<TableState> response = client.putTable(
                pool(HOST),
                new TableDeclaration(
                        "orders",
                        TableOwner.of(put.get("resource").asText()),
                        (ObjectNode) put.get("definition"),
                        Optional.empty(),
                        Optional.of(bounds),
                        Optional.empty()));

        TableState state = ((NodeResponse.Ok<TableState>) response).value();
        assertThat(AdminCodec.convert(state.autoscaling(), Autoscaling.class)).isEqualTo(bounds);
        assertThat(state.scaledUnits())
                .containsExactly(
                        new TableState.ScaledUnits(null, "WRITE"), new TableState.ScaledUnits("by-state", "READ"));
        assertThat(member.requests()).containsExactly("PUT /v1/tables/orders Bearer secret " + put);
    }

    @Test
    void shouldDeclareATableThatIsRestored() throws IOException {
        member.respondWith(golden("table-state-restored.json"));
        ObjectNode put = (ObjectNode) JSON.readTree(golden("put-table-restored.json"));

        NodeResponse<TableState> response = client.putTable(
                pool(HOST),
                new TableDeclaration(
                        "orders",
                        TableOwner.of(put.get("resource").asText()),
                        (ObjectNode) put.get("definition"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of((ObjectNode) put.get("restoreFrom"))));

        TableState state = ((NodeResponse.Ok<TableState>) response).value();
        assertThat(state.restore().percent()).isEqualTo(50);
        assertThat(state.restore().sourceBackupArn())
                .isEqualTo(put.at("/restoreFrom/backupArn").asText());
        assertThat(state.continuousBackups().enabled()).isTrue();
        assertThat(member.requests()).containsExactly("PUT /v1/tables/orders Bearer secret " + put);
    }

    @Test
    void shouldCreateListAndDeleteBackups() throws IOException {
        JsonNode post = JSON.readTree(golden("post-backup.json"));
        member.respondWith(golden("backups.json"));

        BackupState backup = ((NodeResponse.Ok<List<BackupState>>) client.backups(pool(HOST)))
                .value()
                .getFirst();
        assertThat(backup.isAvailable()).isTrue();
        assertThat(backup.time()).isEqualTo(1_764_000_120);
        assertThat(backup.expiresAt()).isNull();

        member.respondWith(
                JSON.readTree(golden("backups-creating.json")).at("/backups/0").toString());
        BackupState made = ((NodeResponse.Ok<BackupState>) client.createBackup(
                        pool(HOST),
                        "orders",
                        "before-sale",
                        post.get("resource").asText()))
                .value();
        assertThat(made.isAvailable()).isFalse();
        assertThat(made.failure()).isEqualTo("bucket backups: access denied");
        assertThat(client.deleteBackup(pool(HOST), made.id())).isInstanceOf(NodeResponse.Ok.class);
        assertThat(member.requests())
                .containsExactly(
                        "GET /v1/backups Bearer secret ",
                        "POST /v1/backups Bearer secret " + post,
                        "DELETE /v1/backups/01764000060000-00000001 Bearer secret ");
    }

    @Test
    void shouldReportAReasonSharedByAllMembersOnce() {
        member.respondWithStatus(503);
        member.respondWith("{\"error\": \"Unavailable\", \"message\": \"Backups need an object store\"}");

        NodeResponse<BackupState> response = client.createBackup(pool(HOST, HOST), "orders", "before-sale", "uid");

        assertThat(response).isEqualTo(new NodeResponse.Unreachable<>("Backups need an object store"));
    }

    /** Otherwise the operator would redeclare them on every reconcile. */
    @Test
    void shouldMatchTheDefaultsOfTheNode() throws IOException {
        ObjectNode put = (ObjectNode) JSON.readTree(golden("put-table-with-sinks.json"));
        TableSpec spec = new TableSpec();
        spec.streamSinks = List.of(JSON.treeToValue(put.get("streamSinks"), StreamSink[].class));
        member.respondWith(golden("table-state-with-sinks.json"));

        NodeResponse<TableState> response = client.table(pool(HOST), "orders");

        assertThat(SinkDefinitions.of(spec).orElseThrow())
                .containsExactlyInAnyOrderElementsOf(((NodeResponse.Ok<TableState>) response)
                        .value().streamSinks().stream()
                                .map(TableState.Sink::definition)
                                .toList());
    }

    @Test
    void shouldReadWhyPoliciesAreRejected() throws IOException {
        member.respondWith(golden("table-state-with-policies.json"));

        TableState state = ((NodeResponse.Ok<TableState>) client.table(pool(HOST), "orders")).value();

        assertThat(state.policies().refusal()).contains("\"dynamodb:GetItems\" is not a DynamoDB action");
        assertThat(state.policies().warnings()).isEmpty();
    }

    @Test
    void shouldReadTheProgressOfIndexes() throws IOException {
        member.respondWith(golden("table-state-with-indexes.json"));

        TableState state = ((NodeResponse.Ok<TableState>) client.table(pool(HOST), "orders")).value();

        String arn = state.arn() + "/index/";
        assertThat(state.globalSecondaryIndexes())
                .containsExactly(
                        new IndexState("by-new", "CREATING", false, null, false, 0, 0, 0, arn + "by-new", null),
                        new IndexState("by-day", "CREATING", true, 37, false, 0, 8, 400, arn + "by-day", null),
                        new IndexState("by-state", "ACTIVE", false, null, false, 0, 20, 1600, arn + "by-state", null),
                        new IndexState("by-old", "DELETING", false, null, false, 0, 4, 200, arn + "by-old", null));
        assertThat(state.vectorIndexes())
                .containsExactly(
                        new IndexState("by-text", "CREATING", true, 37, true, 0, 12, 36_912, arn + "by-text", null));
        member.respondWith(golden("table-state.json"));
        assertThat(((NodeResponse.Ok<TableState>) client.table(pool(HOST), "orders"))
                        .value()
                        .indexes())
                .isEmpty();
    }

    @Test
    void shouldSendSweepSettings() throws IOException {
        member.respondWith(golden("time-to-live.json"));

        NodeResponse<SweepSettings> response =
                client.putSweepSettings(pool(UNREACHABLE, HOST), new SweepSettings(500, true));

        assertThat(response).isEqualTo(new NodeResponse.Ok<>(new SweepSettings(500, true)));
        assertThat(member.requests())
                .containsExactly("PUT /v1/time-to-live Bearer secret " + JSON.readTree(golden("time-to-live.json")));
    }

    @Test
    void shouldSendQuotas() throws IOException {
        member.respondWith(golden("quotas.json"));
        Quotas quotas = new Quotas(0, 1000, 20_000, 5000);

        assertThat(client.putQuotas(pool(HOST), quotas)).isEqualTo(new NodeResponse.Ok<>(quotas));
        assertThat(member.requests())
                .containsExactly("PUT /v1/quotas Bearer secret " + JSON.readTree(golden("quotas.json")));
    }

    @Test
    void shouldListTables() throws IOException {
        member.respondWith(golden("tables.json"));

        NodeResponse<List<TableState>> response = client.tables(pool(HOST));

        List<TableState> tables = ((NodeResponse.Ok<List<TableState>>) response).value();
        assertThat(tables).extracting(TableState::name).containsExactly("orders", "sessions");
        assertThat(tables.get(1).resource()).isNull();
    }

    @Test
    void shouldDistinguishConflictsFromRejections() throws IOException {
        member.respondWith(golden("error.json"));

        member.respondWithStatus(409);
        assertThat(client.deleteTable(pool(HOST), "orders", "uid", false))
                .isEqualTo(new NodeResponse.Conflict<>("Table already exists: orders"));
        member.respondWithStatus(400);
        assertThat(client.table(pool(HOST), "orders"))
                .isEqualTo(new NodeResponse.Invalid<>("Table already exists: orders"));
        member.respondWithStatus(404);
        assertThat(client.table(pool(HOST), "orders")).isEqualTo(new NodeResponse.NotFound<>());
        assertThat(member.requests().get(0)).startsWith("DELETE /v1/tables/orders?resource=uid ");
    }

    @Test
    void shouldAskToDiscardUnreplicatedWrites() {
        member.respondWithStatus(404);

        client.deleteTable(pool(HOST), "orders", "uid", true);

        assertThat(member.requests().getFirst())
                .startsWith("DELETE /v1/tables/orders?resource=uid&discardUnreplicatedWrites=true ");
    }

    @Test
    void shouldTreatEverythingElseAsUnreachable() {
        member.respondWithStatus(503);
        assertThat(client.table(pool(HOST), "orders")).isInstanceOf(NodeResponse.Unreachable.class);
        member.respondWithStatus(200);
        member.respondWith("<html>");
        assertThat(client.table(pool(HOST), "orders")).isInstanceOf(NodeResponse.Unreachable.class);
        member.respondWith("null");
        assertThat(client.table(pool(HOST), "orders")).isInstanceOf(NodeResponse.Unreachable.class);
    }

    @Test
    void shouldTryTheNextMemberWhileOneHangs() throws Exception {
        member.respondWith(golden("table-state.json"));
        CountDownLatch end = member.hang();
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<NodeResponse<TableState>> response =
                    callers.submit(() -> client(Duration.ofSeconds(2)).table(pool(HOST, "localhost"), "orders"));
            member.awaitRequest();
            member.stopHanging();

            assertThat(response.get()).isInstanceOf(NodeResponse.Ok.class);
            assertThat(member.requests()).hasSize(2);
        } finally {
            end.countDown();
        }
    }

    /** Otherwise the Tables of a stalled pool would occupy all operator threads and block other pools' Tables. */
    @Test
    void shouldKeepOneCallAtATimeWaitingForAMemberThatHangs() throws Exception {
        member.respondWith(golden("table-state.json"));
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            NodeClient impatient = client(Duration.ofSeconds(2));
            Callable<NodeResponse<TableState>> call = () -> impatient.table(pool(HOST), "orders");
            CountDownLatch hanging = member.hang();
            member.respondWithStatus(503);
            Future<NodeResponse<TableState>> inVain = callers.submit(call);
            member.awaitRequest();
            // A wait of half the connect timeout counts as long.
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(hanging::countDown);
            assertThat(inVain.get()).isInstanceOf(NodeResponse.Unreachable.class);

            hanging = member.hang();
            member.respondWithStatus(200);
            Future<NodeResponse<TableState>> waiting = callers.submit(call);
            member.awaitRequest();
            NodeResponse<TableState> atOnce = call.call();
            hanging.countDown();

            assertThat(atOnce).isInstanceOf(NodeResponse.Unreachable.class);
            assertThat(member.requests()).hasSize(2);
            assertThat(waiting.get()).isInstanceOf(NodeResponse.Ok.class);
            assertThat(call.call()).isInstanceOf(NodeResponse.Ok.class);
        }
    }

    /** The address behind a host name may belong to another pod by now. */
    @Test
    void shouldNameTheRecipientOfRequests() {
        client.statuses(pool(HOST));
        client.tables(pool(HOST));

        // Members with another pool's data are identified by their status.
        assertThat(member.recipients()).containsExactly("default " + HOST + " null", "default " + HOST + " pool-uid");
    }

    @Test
    void shouldTryTheNextMemberWhenTheAddressBelongsToAnotherPod() {
        member.respondWithStatus(421);

        assertThat(client.tables(pool(HOST))).isInstanceOf(NodeResponse.Unreachable.class);
    }

    @Test
    void shouldNotShowTheToken() {
        assertThat(pool(HOST).toString()).doesNotContain("secret");
    }

    private PoolAccess pool(String... hosts) {
        return new PoolAccess("default", "pool-uid", List.of(hosts), member.port(), "secret", null);
    }

    private static String golden(String file) throws IOException {
        return Files.readString(GOLDEN.resolve(file));
    }
}
