package dev.tepui.storage.feature.dax.server;

import static dev.tepui.storage.feature.dax.server.RawDax.getItem;
import static dev.tepui.storage.feature.dax.server.RawDax.handshake;
import static dev.tepui.storage.feature.dax.server.RawDax.request;
import static dev.tepui.storage.feature.dax.server.RawDax.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.access.Authorization;
import dev.tepui.storage.api.access.ItemAccessKind;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.api.http.AuthenticatingServer;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.ItemPlan;
import dev.tepui.storage.api.operation.PlanAuthorizer;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.dax.client.ClientSignature;
import dev.tepui.storage.feature.dax.server.RawDax.Response;
import dev.tepui.storage.model.identity.AccessSettings.Mode;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.wire.error.ApiError;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** Authentication and authorization of DAX requests. */
class DaxAccessTest {
    private static final String ORDERS = """
            {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}""";

    private final AuthenticatingServer server = new AuthenticatingServer();
    private final RawDax client = new RawDax(server.accelerateWithCache().port(), Duration.ofSeconds(20));

    @BeforeEach
    void createTable() throws IOException {
        server.signed(AuthenticatingServer.ROOT, "CreateTable", ORDERS);
        server.audit.taken();
        client.send(handshake(1));
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    static byte[] authorisation() {
        return request(
                DaxExchange.AUTHORISE,
                out -> out.text((String) ClientSignature.ARGUMENTS.get(0))
                        .text((String) ClientSignature.ARGUMENTS.get(1))
                        .bytes((byte[]) ClientSignature.ARGUMENTS.get(2))
                        .nil()
                        .text(ClientSignature.CLIENT));
    }

    @Test
    void shouldAllowAClientThatSigns() throws IOException {
        assertThat(client.send(authorisation(), getItem("orders", "1"))
                        .readFrame()
                        .codes())
                .isEmpty();
        assertThat(server.rejections.latest()).isEmpty();
    }

    @Test
    void shouldDenyAClientUntilItSigns() throws IOException {
        byte[] keySchema = request(RawDax.DEFINE_KEY_SCHEMA, out -> out.bytes(utf8("orders")));

        assertThat(client.send(getItem("orders", "1")).readFrame().codes()).isEqualTo(List.of(4L, 23L, 31L, 33L));
        assertThat(client.send(keySchema).readFrame().error()).isEqualTo("MissingAuthenticationTokenException");
        assertThat(client.send(authorisation(), keySchema).readFrame().codes()).isEmpty();
        assertThat(server.rejections.latest())
                .extracting(count -> count.rejection().operation())
                .containsExactlyInAnyOrder("GetItem", "DefineKeySchema");
        assertThat(server.audit.taken())
                .extracting(line -> new JsonObject(line).getString("eventName"))
                .containsExactly("GetItem", "DefineKeySchema");
    }

    /** See {@code DaxEndpoints}: if this request were denied, clients would hide the reason from their applications. */
    @Test
    void shouldListTheMembersToEveryClient() throws IOException {
        Response members = client.send(request(RawDax.ENDPOINTS, out -> {})).readFrame();

        assertThat(members.codes()).isEmpty();
        assertThat((List<?>) members.values().getFirst()).hasSize(1);
        assertThat(server.rejections.latest()).isEmpty();
    }

    @Test
    void shouldDenyWhatTheClientMayNotDo() throws IOException {
        server.set((call, entry) -> CompletableFuture.failedFuture(ApiError.of(
                ApiError.Type.ACCESS_DENIED,
                entry.name() + " by " + call.caller().principal().arn())));

        Response rejected = client.send(authorisation(), getItem("orders", "1")).readFrame();

        assertThat(rejected.error()).isEqualTo("AccessDeniedException");
        assertThat(rejected.message()).isEqualTo("GetItem by arn:aws:iam::000000000000:root");
        assertThat(server.rejections.latest())
                .containsExactly(new RecentDenials.Count(
                        new RecentDenials.Rejection(
                                "arn:aws:iam::000000000000:root",
                                "AKIDEXAMPLE",
                                "127.0.0.1",
                                "GetItem",
                                "AccessDeniedException"),
                        1,
                        AuthenticatingServer.NOW.toEpochMilli()));
        JsonObject event = new JsonObject(server.audit.taken().getFirst());
        assertThat(event.getString("userAgent")).isEqualTo(ClientSignature.CLIENT);
        assertThat(event.getJsonArray("resources").getJsonObject(0).getString("ARN"))
                .endsWith("table/orders");
    }

    @Test
    void shouldAuthorizeAndAuditAHitLikeAMiss() throws IOException {
        server.audit.set(Level.DEBUG);
        client.send(authorisation(), getItem("orders", "1")).readFrame();
        assertThat(client.send(getItem("orders", "1")).readFrame().codes()).isEmpty();

        server.set(new Rejecting());
        assertThat(client.send(getItem("orders", "1")).readFrame().error()).isEqualTo("AccessDeniedException");

        assertThat(server.audit.taken())
                .hasSize(3)
                .allSatisfy(line -> assertThat(line).contains("GetItem", "table/orders", "requestParameters"));
    }

    @Test
    void shouldAuthorizeThePlanOfAHitWithTheCurrentTable() throws IOException {
        client.send(authorisation(), getItem("orders", "1")).readFrame();
        server.signed(AuthenticatingServer.ROOT, "TagResource", """
                {"ResourceArn": "arn:aws:dynamodb:us-east-1:000000000000:table/orders",
                 "Tags": [{"Key": "level", "Value": "secret"}]}""");
        List<ItemPlan> asked = new CopyOnWriteArrayList<>();
        server.set((call, entry) -> CompletableFuture.completedFuture(plans -> {
            asked.addAll(plans);
            return CompletableFuture.failedFuture(ApiError.of(ApiError.Type.ACCESS_DENIED, "no"));
        }));

        assertThat(client.send(getItem("orders", "1")).readFrame().error()).isEqualTo("AccessDeniedException");

        assertThat(asked).singleElement().satisfies(plan -> {
            assertThat(plan.partitionKeys()).isEqualTo(List.of(List.of(new AttributeValue.S("1"))));
            assertThat(plan.table().definition().options().tags()).hasSize(1);
        });
    }

    /** Attribute lists are kept forever, so a client without write access could otherwise use up their space. */
    @Test
    void shouldRevealNamesOnlyToClientsWithItemAccess() throws IOException {
        Rejecting authorization = new Rejecting();
        server.set(authorization);
        byte[] keySchema = request(RawDax.DEFINE_KEY_SCHEMA, out -> out.bytes(utf8("orders")));
        byte[] number = request(-1230579644, out -> out.beginArray(1).text("total"));
        byte[] names = request(670678385, out -> out.number(1));

        client.send(authorisation());
        for (byte[] lookup : List.of(keySchema, number, names)) {
            assertThat(client.send(lookup).readFrame().error()).isEqualTo("AccessDeniedException");
        }
        assertThat(authorization.asked).containsExactly("ANY orders", "PUT null", "ANY null");
    }

    /** The API denies the caller before it looks up the table. */
    @Test
    void shouldNotRevealTablesToClientsWithoutAccess() throws IOException {
        server.set(new Rejecting());

        client.send(authorisation());
        for (String table : List.of("orders", "nothing")) {
            assertThat(client.send(getItem(table, "1")).readFrame().error()).isEqualTo("AccessDeniedException");
        }
    }

    private static final class Rejecting implements Authorization {
        private final List<String> asked = new ArrayList<>();

        @Override
        public CompletionStage<PlanAuthorizer> permit(Call call, Operations.Entry entry) {
            return CompletableFuture.failedFuture(ApiError.of(ApiError.Type.ACCESS_DENIED, "no"));
        }

        @Override
        public CompletionStage<Void> permit(Caller caller, ItemAccessKind use, String tableOrNull) {
            asked.add(use + " " + tableOrNull);
            return CompletableFuture.failedFuture(ApiError.of(ApiError.Type.ACCESS_DENIED, "no"));
        }
    }

    @Test
    void shouldAllowEveryClientInObserveMode() throws IOException {
        server.set(Mode.OBSERVE);

        assertThat(client.send(getItem("orders", "1")).readFrame().codes()).isEmpty();
        assertThat(server.rejections.latest())
                .extracting(count -> count.rejection().reason())
                .containsExactly("MissingAuthenticationTokenException");
    }
}
