package dev.tepui.storage.feature.sink.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.background.delivery.AssumedLeadership;
import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.certificates.TestCa;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.metrics.DeliveryMetrics;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.SinkTarget.Http.Format;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.TableSink;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.wire.json.SequenceNumber;
import dev.tepui.testing.IntegrationTest;
import io.prometheus.client.CollectorRegistry;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests credentials and the Lambda format against real HTTP and HTTPS servers. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@IntegrationTest
class HttpDestinationsTest {
    private static final Leadership LEADER = new AssumedLeadership(0, group -> true);
    private static final List<Change> CHANGES = List.of(ChangeEventsTest.INSERT, ChangeEventsTest.MODIFY);
    private static final SendOutcome ACCEPTED = new SendOutcome.Accepted();

    private record Received(MultiMap headers, Buffer body) {}

    private final Vertx vertx = Vertx.vertx();
    private final HttpPoster poster = new HttpPoster(vertx);
    private final Map<String, Map<String, String>> secrets = new ConcurrentHashMap<>();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private volatile Consumer<HttpServerResponse> behaviour;
    private String url;

    @BeforeAll
    void start() {
        url = "http://127.0.0.1:" + listen(new HttpServerOptions());
    }

    @BeforeEach
    void reset() {
        behaviour = HttpServerResponse::end;
        received.clear();
        secrets.clear();
        secrets.put("own", Map.of("token", "one\n", "header.X-Tenant", "shop"));
    }

    @AfterAll
    void stop() {
        poster.close();
        vertx.close().await();
    }

    @Test
    void shouldSendTheCurrentCredentialsOnlyToTheirOwnUrl() {
        secrets.put("letters", Map.of("header.Authorization", "Basic abc"));
        OpenSink sink = open(url, Format.CLOUD_EVENTS);

        send(sink);
        secrets.put("own", Map.of("token", "two"));
        send(sink);
        sink.abort(LEADER, CHANGES, new SendOutcome.Rejected(400, "HTTP 400"))
                .toCompletableFuture()
                .join();

        assertThat(received.stream().map(one -> one.headers().get("Authorization")))
                .containsExactly("Bearer one", "Bearer two", "Basic abc");
        assertThat(received.stream().map(one -> one.headers().get("X-Tenant"))).containsExactly("shop", null, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            token       | hunteré     | the key token must contain one line
            header.Host | hunter      | names a header that cannot be set
            ca.crt      | hunter      | must contain PEM certificates
            password    | hunter      | none of the keys
            """)
    void shouldWaitForAUsableSecretWithoutQuotingIt(String key, String value, String reason) {
        secrets.put("own", Map.of(key, value));

        assertThat(((SendOutcome.Waiting) send(open(url, Format.CLOUD_EVENTS))).reason())
                .contains("Secret own", reason)
                .doesNotContain("hunter");
        assertThat(received).isEmpty();
    }

    @Test
    void shouldWaitForAMissingSecret() {
        secrets.clear();

        assertThat(send(open(url, Format.LAMBDA))).isInstanceOf(SendOutcome.Waiting.class);
        assertThat(received).isEmpty();
    }

    /** A rejection would dead-letter every event while a token is being rotated. */
    @Test
    void shouldRetryWhenItsCredentialsAreDenied() {
        behaviour = response -> response.setStatusCode(401).end();

        assertThat(send(open(url, Format.CLOUD_EVENTS))).isEqualTo(new SendOutcome.Unavailable(401, "HTTP 401", 0));
    }

    @Test
    void shouldTrustOnlyTheCurrentAuthoritiesAndCheckTheHostName() {
        TestCa authority = new TestCa("receiver");
        String trusted = TestCa.bundle(new TestCa("previous"), authority);
        OpenSink sink = open("https://localhost:" + listen(authority.issue("localhost")), Format.CLOUD_EVENTS);
        OpenSink misnamed = open("https://localhost:" + listen(authority.issue("other")), Format.CLOUD_EVENTS);

        assertThat(send(sink)).isInstanceOf(SendOutcome.Unavailable.class);
        secrets.put("own", Map.of("ca.crt", trusted));
        assertThat(send(sink)).isEqualTo(ACCEPTED);
        assertThat(send(sink)).isEqualTo(ACCEPTED);
        assertThat(send(misnamed)).isInstanceOf(SendOutcome.Unavailable.class);
        secrets.put("own", Map.of("ca.crt", TestCa.bundle(new TestCa("next"))));
        assertThat(send(sink)).isInstanceOf(SendOutcome.Unavailable.class);

        assertThat(received).hasSize(2);
        assertThat(received.stream()
                        .map(one -> one.headers().get("Client-Port"))
                        .distinct())
                .as("connections")
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | null                                                 | Accepted
            200 | {"errorType":"Error","errorMessage":"hunter"}        | FunctionError
            200 | Task timed out after 3.00 seconds                    | FunctionError
            200 | {"batchItemFailures":[{"itemIdentifier":"SECOND"}]}  | FailedAt[index=1
            400 | hunter                                               | Unavailable
            413 | hunter                                               | Rejected
            502 | hunter                                               | FunctionError
            503 | hunter                                               | Unavailable
            """)
    void shouldReadTheResponseToALambdaEvent(int status, String body, String outcome) {
        String second = SequenceNumber.of(CHANGES.getLast().position());
        behaviour = response -> response.setStatusCode(status).end(body.replace("SECOND", second));

        assertThat(send(open(url, Format.LAMBDA)).toString())
                .startsWith(outcome)
                .doesNotContain("hunter");
        assertThat(new JsonObject(received.getFirst().body()).getJsonArray("Records"))
                .hasSize(2);
    }

    @Test
    void shouldReadTheFunctionErrorHeader() {
        behaviour = response ->
                response.putHeader("X-Amz-Function-Error", "Unhandled").end("{}");

        assertThat(send(open(url, Format.LAMBDA))).isInstanceOf(SendOutcome.FunctionError.class);
    }

    @Test
    void shouldNotTrustAResponseThatIsTooLargeToRead() {
        behaviour = response -> response.end("{\"a\":\"" + "x".repeat(2 << 20) + "\"}");

        assertThat(send(open(url, Format.LAMBDA))).isInstanceOf(SendOutcome.FunctionError.class);
    }

    @Test
    void shouldInvokeTheEmulatorOnceAtATime() {
        AtomicInteger running = new AtomicInteger();
        behaviour = response -> {
            response.setStatusCode(running.incrementAndGet() == 1 ? 200 : 400);
            vertx.setTimer(20, timer -> {
                running.decrementAndGet();
                response.end("null");
            });
        };
        OpenSink sink = open(url + "/2015-03-31/functions/function/invocations", Format.LAMBDA);

        List<CompletableFuture<SendOutcome>> outcomes = Stream.generate(
                        () -> sink.send(LEADER, CHANGES).toCompletableFuture())
                .limit(4)
                .toList();

        assertThat(outcomes.stream().map(CompletableFuture::join)).containsOnly(ACCEPTED);
    }

    private int listen(TestCa.Issued issued) {
        return listen(new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertValue(Buffer.buffer(issued.certificate()))
                        .setKeyValue(Buffer.buffer(issued.key()))));
    }

    private int listen(HttpServerOptions options) {
        return vertx.createHttpServer(options)
                .requestHandler(request -> request.body().onSuccess(body -> {
                    MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(request.headers());
                    headers.add(
                            "Client-Port",
                            String.valueOf(request.remoteAddress().port()));
                    received.add(new Received(headers, body));
                    behaviour.accept(request.response());
                }))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private static SendOutcome send(OpenSink sink) {
        return sink.send(LEADER, CHANGES).toCompletableFuture().join();
    }

    private OpenSink open(String target, Format format) {
        StreamSink sink = new StreamSink(
                "shop",
                new StreamSink.Endpoint(new SinkTarget.Http(target, format), 30, url, "own", "letters"),
                100,
                new StreamSink.Selection(EnumSet.allOf(Change.Kind.class), ViewType.NEW_AND_OLD_IMAGES, false),
                new StreamSink.RetryPolicy(1, StreamSink.UNLIMITED, format == Format.LAMBDA, false));
        DeliveryMetrics metrics = new DeliveryMetrics(new CollectorRegistry(), () -> 0);
        return new OpenSink(
                new SinkConsumers.Parts(
                        poster,
                        secrets::get,
                        null,
                        null,
                        "r",
                        FakePoolTime.of(() -> 0),
                        new Random(1),
                        metrics,
                        () -> Tenants.NONE),
                ChangeEventsTest.ORDERS,
                new TableSink(sink, 1, TableSink.Status.ACTIVE));
    }
}
