package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.testing.IntegrationTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@IntegrationTest
class ApiServerTest {
    static final String CREATE = "{\"TableName\":\"orders\",\"BillingMode\":\"PAY_PER_REQUEST\","
            + "\"AttributeDefinitions\":[{\"AttributeName\":\"id\",\"AttributeType\":\"S\"}],"
            + "\"KeySchema\":[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}]}";
    static final String GET = "{\"TableName\":\"orders\",\"Key\":{\"id\":{\"S\":\"1\"}}}";
    static final String PUT = "{\"TableName\":\"orders\",\"Item\":{\"id\":{\"S\":\"1\"},\"v\":{\"N\":\"7\"}}}";

    private final TestServer server = new TestServer();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldRespondWithTheHeadersOfDynamoDb() {
        HttpResponse<String> response = server.call("ListTables", "{}");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"TableNames\":[]}");
        assertThat(response.headers().firstValue("Content-Type")).contains("application/x-amz-json-1.0");
        assertThat(response.headers().firstValue("x-amzn-RequestId").orElseThrow())
                .matches("[0-9A-Z]{52}");
        CRC32 crc = new CRC32();
        crc.update(response.body().getBytes(StandardCharsets.UTF_8));
        assertThat(response.headers().firstValue("x-amz-crc32")).contains(Long.toString(crc.getValue()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DynamoDB_20120810.Nothing",
                "DynamoDB_20120810.ListStreams",
                "DynamoDBStreams_20120810.PutItem",
                "x"
            })
    void shouldReportUnknownTargetsToTheObserverWithoutTheirNames(String target) {
        server.send(post(target).POST(HttpRequest.BodyPublishers.ofString("{}")).build());

        assertThat(server.responded())
                .containsExactly(new TestServer.Responded("Unknown", null, "UnknownOperationException"));
    }

    @Test
    void shouldReportOnlyExistingTablesToTheObserver() {
        server.call("CreateTable", CREATE);
        server.call("GetItem", GET);
        server.call("GetItem", GET.replace("orders", "invented"));
        server.call("GetItem", GET.replace("\"S\"", "\"N\""));

        assertThat(server.responded())
                .containsExactly(
                        new TestServer.Responded("CreateTable", "orders", RequestObserver.OK),
                        new TestServer.Responded("GetItem", "orders", RequestObserver.OK),
                        new TestServer.Responded("GetItem", null, "ResourceNotFoundException"),
                        new TestServer.Responded("GetItem", "orders", "ValidationException"));
    }

    @Test
    void shouldSendResponsesCompletedOnOtherThreads() {
        server.call("CreateTable", CREATE);
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            server.pool().respondOn(threads);

            assertThat(server.call("PutItem", PUT).body()).isEqualTo("{}");
            assertThat(server.call("GetItem", GET).body())
                    .isEqualTo("{\"Item\":{\"id\":{\"S\":\"1\"},\"v\":{\"N\":\"7\"}}}");
        }
    }

    /** A write whose outcome is unknown must never appear to have succeeded or to have been rejected. */
    @Test
    void shouldReportUnknownOutcomesAndUnavailabilityAsServerErrors() {
        server.call("CreateTable", CREATE);

        server.pool().fail(() -> new Groups.OutcomeUnknownException("test"));
        HttpResponse<String> unknown = server.call("PutItem", PUT);
        server.pool().fail(() -> new Groups.UnavailableException("test"));
        HttpResponse<String> unavailable = server.call("PutItem", PUT);
        server.pool().fail(() -> new IllegalStateException("secret detail"));
        HttpResponse<String> fault = server.call("PutItem", PUT);

        for (HttpResponse<String> response : java.util.List.of(unknown, unavailable, fault)) {
            assertThat(response.statusCode()).isEqualTo(500);
            assertThat(response.body()).contains("com.amazonaws.dynamodb.v20120810#InternalServerError");
        }
        assertThat(unknown.body()).contains("unknown");
        assertThat(unavailable.body()).contains("nothing was changed");
        assertThat(fault.body()).doesNotContain("secret");
    }

    @Test
    void shouldRejectBodiesOver16MiB() {
        byte[] body = new byte[ApiServerConfig.REQUEST_MAX_BYTES + 1];
        HttpResponse<String> declared = server.send(post("DynamoDB_20120810.ListTables")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .expectContinue(true)
                .build());

        assertThat(declared.statusCode()).isEqualTo(413);
        assertThat(server.call("ListTables", "{}").statusCode()).isEqualTo(200);
    }

    @Test
    void shouldReadBodiesUpTo16MiB() {
        String spaces = " ".repeat(ApiServerConfig.REQUEST_MAX_BYTES - 2);

        assertThat(server.call("ListTables", "{" + spaces + "}").statusCode()).isEqualTo(200);
    }

    @Test
    void shouldFinishRequestsInFlightWhenStopping() throws Exception {
        server.call("CreateTable", CREATE);
        try (ExecutorService caller = Executors.newSingleThreadExecutor()) {
            var held = new java.util.concurrent.LinkedBlockingQueue<Runnable>();
            server.pool().respondOn(held::add);
            var response = caller.submit(() -> server.call("PutItem", PUT));
            Runnable release = held.take();

            var stopped = server.server().stop(Duration.ofSeconds(20)).toCompletableFuture();
            assertThat(stopped).isNotDone();
            release.run();

            assertThat(response.get().body()).isEqualTo("{}");
            assertThat(response.get().headers().firstValue("Connection")).contains("close");
            stopped.get();
        }
        assertThat(rejectsConnections()).isTrue();
    }

    /** Clients are still routed to a node briefly after it has begun to stop. */
    @Test
    void shouldServeOneRequestPerNewConnectionWhileWindingDown() throws Exception {
        assertThat(responsesOnOneConnection()).isEqualTo(2);
        server.server().windDown();

        assertThat(responsesOnOneConnection()).isOne();
        assertThat(responsesOnOneConnection()).isOne();
        server.server().stop(Duration.ofSeconds(5)).toCompletableFuture().join();
        assertThat(rejectsConnections()).isTrue();
    }

    /** Counts the responses to two sequential requests until the server closes the connection. */
    private int responsesOnOneConnection() throws java.io.IOException {
        String request = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
        try (RawConnection connection = new RawConnection(server.port(), Duration.ofSeconds(5))) {
            RawConnection.Response first = connection.send(request).read();
            if (first.closes()) {
                assertThat(connection.read()).isNull();
                return 1;
            }
            assertThat(connection.send(request).read().status()).isEqualTo(200);
            return 2;
        }
    }

    private boolean rejectsConnections() {
        try (java.net.Socket socket = new java.net.Socket("127.0.0.1", server.port())) {
            return !socket.isConnected();
        } catch (java.io.IOException e) {
            return true;
        }
    }

    @Test
    void shouldThrottleTooManyConcurrentRequests() throws Exception {
        try (TestServer small = new TestServer(new ApiServerConfig(
                        "127.0.0.1", 0, 1, 1, Duration.ofSeconds(5), Duration.ofSeconds(5), 64 << 20));
                ExecutorService caller = Executors.newSingleThreadExecutor()) {
            small.call("CreateTable", CREATE);
            var held = new java.util.concurrent.LinkedBlockingQueue<Runnable>();
            small.pool().respondOn(held::add);
            var first = caller.submit(() -> small.call("PutItem", PUT));
            Runnable release = held.take();

            HttpResponse<String> second = small.call("PutItem", PUT);
            release.run();

            assertThat(second.statusCode()).isEqualTo(400);
            assertThat(second.body()).contains("#ThrottlingException");
            assertThat(first.get().statusCode()).isEqualTo(200);
        }
    }

    private HttpRequest.Builder post(String target) {
        return HttpRequest.newBuilder(server.uri())
                .header("X-Amz-Target", target)
                .header("Content-Type", "application/x-amz-json-1.0");
    }
}
