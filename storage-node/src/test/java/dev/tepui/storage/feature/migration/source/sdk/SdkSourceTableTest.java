package dev.tepui.storage.feature.migration.source.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.SourceException;
import dev.tepui.storage.feature.migration.source.SourceException.Kind;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Item;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the SDK against a local server with prepared responses. Their JSON is written with single quotes. */
class SdkSourceTableTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TOKEN = "confidential-token";
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private record Response(int status, String body) {}

    private record Request(String authorization, JsonNode body) {}

    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Map<String, Map<String, String>> secrets = new ConcurrentHashMap<>();
    private final List<HttpServer> servers = new ArrayList<>();
    private SourceSettings settings;
    private SourceTable table;

    @BeforeEach
    void start() throws IOException {
        secrets.put(
                "s", Map.of("AWS_ACCESS_KEY_ID", "one\n", "AWS_SECRET_ACCESS_KEY", "k", "AWS_SESSION_TOKEN", TOKEN));
        serve("http", HttpServer.create(ANY_PORT, 0));
    }

    private void serve(String scheme, HttpServer server) {
        server.createContext("/", this::handle);
        server.start();
        servers.add(server);
        String endpoint = scheme + "://127.0.0.1:" + server.getAddress().getPort();
        settings = new SourceSettings("t", "eu-west-1", endpoint, null, "s", true);
        table = SdkSourceTable.open(settings, secrets::get, () -> 1);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(new Request(
                    exchange.getRequestHeaders().getFirst("Authorization"), JSON.readTree(exchange.getRequestBody())));
            Response response = responses.remove();
            byte[] body = response.body().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @AfterEach
    void stop() {
        table.close();
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void shouldScanConsistentlyAndWriteEveryTypeBack() throws IOException {
        String item = """
                {'s':{'S':''},'n':{'N':'%s'},'b':{'B':'AQ=='},'ss':{'SS':['b','a']},'ns':{'NS':['2','1']},
                 'bs':{'BS':['AQ==']},'m':{'M':{'l':{'L':[{'NULL':true},{'BOOL':false},{'M':{}},{'L':[]}]}}}}""";
        respond("{'Items':[" + item.formatted("1.50E1") + "],'LastEvaluatedKey':{'n':{'N':'15'}},"
                + "'ConsumedCapacity':{'CapacityUnits':2.5}}");
        respond("{}");

        SourceTable.Page page = table.scan(1, 4, null, 0);
        table.write(page.items(), List.of(), () -> {});

        assertThat(page.lastKey()).isEqualTo(key(15));
        assertThat(page.capacityUnits()).isEqualTo(2.5);
        assertThat(requests.get(0).body())
                .isEqualTo(json("{'TableName':'t','ConsistentRead':true,'Segment':1,'TotalSegments':4,"
                        + "'ReturnConsumedCapacity':'TOTAL'}"));
        assertThat(requests.get(1).body().at("/RequestItems/t/0/PutRequest/Item"))
                .isEqualTo(json(item.formatted("15")));
    }

    @Test
    void shouldSplitBatchesAndRetryUnprocessedKeys() {
        respond("{'Responses':{'t':[{'n':{'N':'1'}}]},'UnprocessedKeys':{'t':{'Keys':[{'n':{'N':'2'}}]}}}");
        respond("{'Responses':{'t':[{'n':{'N':'2'}}]},'ConsumedCapacity':[{'CapacityUnits':1}]}");
        respond("{'Responses':{'t':[]},'ConsumedCapacity':[{'CapacityUnits':3}]}");

        SourceTable.Page page =
                table.get(IntStream.range(0, 103).mapToObj(n -> key(n)).toList());

        assertThat(page).isEqualTo(new SourceTable.Page(List.of(key(1), key(2)), null, 4));
        assertThat(requests)
                .allMatch(request ->
                        request.body().at("/RequestItems/t/ConsistentRead").asBoolean())
                .extracting(request -> request.body().at("/RequestItems/t/Keys").size())
                .containsExactly(100, 1, 3);
    }

    @Test
    void shouldFailAWriteThatStaysUnprocessed() {
        String unprocessed = "{'UnprocessedItems':{'t':[{'DeleteRequest':{'Key':{'n':{'N':'1'}}}}]}}";
        responses.addAll(Collections.nCopies(5, new Response(200, unprocessed)));

        List<Integer> sentBefore = new ArrayList<>();

        assertThat(failure(() -> table.write(List.of(), List.of(key(1)), () -> sentBefore.add(requests.size())))
                        .kind())
                .isEqualTo(Kind.THROTTLED);
        assertThat(sentBefore).containsExactly(0, 1, 2, 3, 4);
    }

    @ParameterizedTest
    @CsvSource({
        "400, ProvisionedThroughputExceededException, THROTTLED",
        "400, LimitExceededException, THROTTLED",
        "400, InvalidSignatureException, ACCESS_DENIED",
        "400, ResourceNotFoundException, NOT_FOUND",
        "400, ValidationException, REJECTED",
        "500, InternalServerError, UNREACHABLE"
    })
    void shouldClassifyAnErrorWithoutQuotingIt(int status, String code, Kind kind) {
        responses.add(new Response(status, "{'__type':'aws#" + code + "','message':'" + TOKEN + "'}"));

        SourceException failure = failure(table::describe);

        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(failure)
                .hasMessageContaining(code)
                .hasMessageNotContaining(TOKEN)
                .hasNoCause();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'N':'1e999'}", "{'SS':[]}", "{'NS':['1','1.0']}", "{}", "{'S':'a','N':'1'}"})
    void shouldRejectAnInvalidValue(String value) {
        respond("{'Items':[{'a':" + value + "}]}");

        assertThat(failure(() -> table.scan(0, 1, null, 0)).kind()).isEqualTo(Kind.INVALID_ITEM);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "<html>"})
    void shouldNotTakeTheResponseOfAnotherServiceForAnEmptyTable(String body) {
        respond(body);

        assertThat(failure(() -> table.scan(0, 1, null, 0)).kind()).isEqualTo(Kind.UNREACHABLE);
    }

    @Test
    void shouldRequireAnEnabledStreamWithNewImages() {
        String description = "{'Table':{'LatestStreamArn':'a','StreamSpecification':{'StreamEnabled':%s}}}";
        respond(description.formatted("false"));
        respond(description.formatted("true,'StreamViewType':'KEYS_ONLY'"));

        assertThat(failure(table::followFromNow).kind()).isEqualTo(Kind.STREAM_DISABLED);
        assertThat(failure(table::followFromNow).kind()).isEqualTo(Kind.STREAM_VIEW_TYPE_UNSUPPORTED);
    }

    @Test
    void shouldReadAnExpiryAsADeletion() {
        respond("""
                {'Records':[{'eventName':'REMOVE','userIdentity':{'PrincipalId':'dynamodb.amazonaws.com'},'dynamodb':
                 {'Keys':{'n':{'N':'1'}},'SequenceNumber':'7','ApproximateCreationDateTime':2}}]}""");
        try (SourceConnection connection = new SourceConnection(settings, secrets::get)) {
            assertThat(new SdkStreamApi(connection, () -> 1).records("i", 1).changes())
                    .containsExactly(new SourceChange(key(1), null, 2_000, true, "7"));
        }
    }

    @Test
    void shouldUseTheCurrentSecretForEachRequest() {
        respond("{'Table':{}}");
        respond("{'Table':{}}");

        table.describe();
        secrets.put("s", Map.of("AWS_ACCESS_KEY_ID", "two", "AWS_SECRET_ACCESS_KEY", "k"));
        table.describe();
        secrets.put("s", Map.of("AWS_ACCESS_KEY_ID", "two"));
        SourceException incomplete = failure(table::describe);
        secrets.clear();
        SourceException missing = failure(table::describe);

        assertThat(requests.get(0).authorization()).contains("Credential=one/");
        assertThat(requests.get(1).authorization()).contains("Credential=two/");
        assertThat(List.of(incomplete.kind(), missing.kind())).containsOnly(Kind.CREDENTIALS_MISSING);
    }

    @Test
    void shouldSendNothingToAnEndpointWithoutASecret() {
        table = SdkSourceTable.open(
                new SourceSettings("t", "eu-west-1", settings.endpoint(), null, null, true), secrets::get, () -> 1);

        assertThat(failure(table::describe)).hasMessageContaining("needs credentialsSecretName");
        assertThat(requests).isEmpty();
    }

    @Test
    void shouldTrustTheCaOfTheSecretOnceItIsAdded() throws Exception {
        TestCa ca = new TestCa("source");
        TestCa.Issued issued = ca.issue("127.0.0.1");
        SSLContext tls = SSLContext.getInstance("TLS");
        PemKeyCertOptions key = new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(issued.certificate()))
                .setKeyValue(Buffer.buffer(issued.key()));
        tls.init(key.getKeyManagerFactory(null).getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(ANY_PORT, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        serve("https", server);
        respond("{'Table':{'TableId':'id'}}");

        assertThat(failure(table::describe)).hasMessageContaining("add ca.crt");
        secrets.put("s", Map.of("AWS_ACCESS_KEY_ID", "a", "AWS_SECRET_ACCESS_KEY", "k", "ca.crt", "text"));
        assertThat(failure(table::describe)).hasMessageContaining("PEM");
        secrets.put("s", Map.of("AWS_ACCESS_KEY_ID", "a", "AWS_SECRET_ACCESS_KEY", "k", "ca.crt", TestCa.bundle(ca)));

        assertThat(table.describe().tableId()).isEqualTo("id");
    }

    private void respond(String body) {
        responses.add(new Response(200, body));
    }

    private static JsonNode json(String text) throws IOException {
        return JSON.readTree(text.replace('\'', '"'));
    }

    private static Item key(int number) {
        return new Item(Map.of("n", new AttributeValue.N(BigDecimal.valueOf(number))));
    }

    private static SourceException failure(ThrowingCallable call) {
        return catchThrowableOfType(SourceException.class, call);
    }
}
