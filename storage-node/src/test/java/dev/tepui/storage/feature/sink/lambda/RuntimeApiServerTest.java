package dev.tepui.storage.feature.sink.lambda;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.feature.sink.destination.SendOutcome.Accepted;
import dev.tepui.storage.feature.sink.destination.SendOutcome.FunctionError;
import dev.tepui.storage.simulation.VirtualTime;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the server of a single member with plain sockets. The dispatcher's clock is stopped, so nothing times out. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RuntimeApiServerTest {
    private static final Vertx VERTX = Vertx.vertx();
    private static final String TOKEN = "a".repeat(32);
    private static final String API = "/" + TOKEN + ":80/2018-06-01/runtime/";
    private static final String NEXT = "GET " + API + "invocation/next";
    private static final long NOW = 1_764_000_000_000L;

    private final Map<String, Map<String, String>> secrets = new ConcurrentHashMap<>(Map.of(
            "billing", Map.of("token", TOKEN + "\n"),
            "weak", Map.of("token", "short"),
            "empty", Map.of(),
            "webhook", Map.of("token", "w".repeat(32))));
    private final FunctionDispatcher dispatcher =
            new FunctionDispatcher("a", () -> List.of("a"), null, new VirtualTime());
    private final List<byte[]> returned = new CopyOnWriteArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private RuntimeApiServer server;

    @BeforeEach
    void start() {
        start(Duration.ofHours(1));
    }

    private void start(Duration transferTimeout) {
        FunctionTokens tokens = new FunctionTokens(() -> List.of("weak", "empty", "missing", "billing"), secrets::get);
        server = new RuntimeApiServer(
                new RuntimeApiServer.Parts(dispatcher, tokens, "eu-test-1", () -> NOW),
                "127.0.0.1",
                0,
                transferTimeout);
        VERTX.deployVerticle(server).await();
    }

    @AfterEach
    void disconnect() throws IOException {
        for (Client client : clients) {
            client.socket.close();
        }
        VERTX.undeploy(server.deploymentID()).await();
    }

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    @Test
    void shouldSendTheEventWithItsContextAndPassOnTheResponse() throws IOException {
        Client client = new Client().send(NEXT, "");
        CompletableFuture<SendOutcome> outcome = invoke();

        Response event = client.read();
        Response accepted = client.send(result(event, "response"), "done").read();

        assertThat(event.body()).isEqualTo("event");
        assertThat(event.headers())
                .containsEntry("content-type", "application/json")
                .containsEntry("lambda-runtime-deadline-ms", Long.toString(NOW + 3_000))
                .containsEntry("lambda-runtime-invoked-function-arn", "arn:billing");
        assertThat(event.headers().get("lambda-runtime-trace-id"))
                .matches("Root=1-\\p{XDigit}{8}-\\p{XDigit}{24};Parent=\\p{XDigit}{16};Sampled=0");
        assertThat(accepted.status()).isEqualTo(202);
        assertThat(outcome.join()).isEqualTo(new Accepted());
        assertThat(returned).containsExactly("done".getBytes(UTF_8));
    }

    @Test
    void shouldAcceptTheTokenWithoutThePortSuffix() throws IOException {
        invoke();

        assertThat(new Client().send(NEXT.replace(":80", ""), "").read().body()).isEqualTo("event");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "short", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", "wwwwwwwwwwwwwwwwwwwwwwwwwwwwwwww"})
    void shouldDenyEveryOperationWithAnotherToken(String token) throws IOException {
        CompletableFuture<SendOutcome> outcome = invoke();
        Response event = new Client().send(NEXT, "").read();
        invoke();

        for (String line : List.of(
                NEXT, result(event, "response"), result(event, "error"), "POST " + API + "init/error", "GET /")) {
            assertThat(new Client().send(line.replace(TOKEN, token), "").read().status())
                    .as(line)
                    .isEqualTo(403);
        }
        assertThat(outcome).isNotDone();
    }

    @Test
    void shouldAcknowledgeAnUnknownRequestIdAndAcceptAnErrorOnAnotherConnection() throws IOException {
        CompletableFuture<SendOutcome> outcome = invoke();
        Response event = new Client().send(NEXT, "").read();
        String unknown = "POST " + API + "invocation/" + UUID.randomUUID() + "/error";

        assertThat(new Client().send(unknown, "{}").read().status()).isEqualTo(202);
        assertThat(outcome).isNotDone();

        String stackTrace = "Lambda-Runtime-Function-XRay-Error-Cause: " + "x".repeat(1 << 20);
        assertThat(new Client()
                        .send(result(event, "error"), "{}", stackTrace)
                        .read()
                        .status())
                .isEqualTo(202);
        assertThat(outcome.join()).isInstanceOf(FunctionError.class);
    }

    @Test
    void shouldAcknowledgeAnInitErrorAndRejectUnknownOperations() throws IOException {
        Client client = new Client();

        assertThat(client.send("POST " + API + "init/error", "{}").read().status())
                .isEqualTo(202);
        assertThat(client.send("POST " + API + "invocation/x/response", "")
                        .read()
                        .status())
                .isEqualTo(404);
    }

    @Test
    void shouldDenyAWaitingInstanceAfterItsTokenWasRotated() throws IOException {
        Client revoked = waitingClient();

        secrets.put("billing", Map.of("token", "b".repeat(32)));
        invoke();

        assertThat(revoked.read().status()).isEqualTo(403);
        assertThat(new Client()
                        .send(NEXT.replace(TOKEN, "b".repeat(32)), "")
                        .read()
                        .body())
                .isEqualTo("event");
    }

    @Test
    void shouldFailAnInvocationWhenAClientThatKeepsItsConnectionDisconnects() throws IOException {
        CompletableFuture<SendOutcome> outcome = invoke();
        Client client = new Client().send(NEXT, "", "User-Agent: aws-lambda-python/3.13");
        client.read();

        client.socket.close();

        assertThat(outcome.join()).isEqualTo(new FunctionError("the function exited during an invocation"));
    }

    @Test
    void shouldLetOtherClientsRespondOnANewConnection() throws IOException {
        CompletableFuture<SendOutcome> outcome = invoke();
        Client client = new Client().send(NEXT, "", "User-Agent: curl/8");
        Response event = client.read();
        client.socket.shutdownOutput();
        assertThat(client.in.read()).isEqualTo(-1);

        new Client().send(result(event, "response"), "").read();

        assertThat(outcome.join()).isEqualTo(new Accepted());
    }

    @Test
    void shouldKeepOnlyTheBeginningOfLargeResponsesAndReleaseTheirMemory() throws IOException {
        Client client = new Client();
        String large = "x".repeat(LambdaResponse.BODY_MAX_BYTES + 10_000);
        for (int i = 0; i < 40; i++) {
            invoke();
            Response event = client.send(NEXT, "").read();

            assertThat(client.send(result(event, "response"), large).read().status())
                    .isEqualTo(202);
            assertThat(returned.removeFirst()).hasSize(LambdaResponse.BODY_MAX_BYTES);
        }
    }

    @Test
    void shouldGiveTheMemoryOfStalledResponsesToOthers() throws IOException {
        String unknown = "POST " + API + "invocation/" + UUID.randomUUID() + "/response";
        byte[] large = new byte[LambdaResponse.BODY_MAX_BYTES];
        for (int i = 0; i < 32; i++) {
            new Client()
                    .sendHead(unknown, large.length + 1)
                    .socket
                    .getOutputStream()
                    .write(large);
        }
        // Lets the server receive the bodies, and detect that they have stalled.
        LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());

        await().until(() -> new Client().send(unknown, "{}").read().status() == 202);

        assertThat(clients.subList(0, 32)).filteredOn(Client::wasReset).hasSize(1);
    }

    @Test
    void shouldCloseStalledRequestsButNeitherLongPollsNorRunningHandlers() throws IOException {
        VERTX.undeploy(server.deploymentID()).await();
        start(Duration.ofSeconds(1));
        CompletableFuture<SendOutcome> outcome = invoke();
        Client busy = new Client().send(NEXT, "");
        Response event = busy.read();
        Client idle = waitingClient();

        Client stalledResponse = new Client().sendHead(result(event, "response"), 2);
        Client stalledError = new Client().sendHead("POST " + API + "init/error", 2);
        Client trickling = new Client().sendHead(result(event, "response"), 1_000_000);

        await().untilAsserted(() -> assertThatThrownBy(
                        () -> trickling.socket.getOutputStream().write(' '))
                .isInstanceOf(SocketException.class));
        assertThatThrownBy(stalledResponse.in::read).isInstanceOf(SocketException.class);
        assertThatThrownBy(stalledError.in::read).isInstanceOf(SocketException.class);
        assertThat(busy.send(result(event, "response"), "").read().status()).isEqualTo(202);
        assertThat(outcome.join()).isEqualTo(new Accepted());
        invoke();
        assertThat(idle.read().body()).isEqualTo("event");
    }

    @Test
    void shouldPassAnUnreadEventToAnotherInstanceThatReadsSlowly() throws IOException {
        int length = 16 << 20;
        Client stalled = waitingClient();
        invoke(new byte[length]);
        assertThat(stalled.in.readLine()).contains("200");

        Client slow = new Client();
        // A buffer that the kernel grows would hide from the server how fast the client reads.
        slow.socket.setReceiveBufferSize(64 << 10);
        slow.send(NEXT, "");
        assertThat(slow.in.readLine()).contains("200");
        for (int part = 0; part < 45; part++) {
            length -= (int) slow.in.skip(32 << 10);
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }

        assertThat(slow.in.skip(length)).isEqualTo(length);
    }

    @Test
    void shouldCloseTheOldestUnauthenticatedConnectionAndKeepInstances() throws IOException {
        Client instance = waitingClient();
        Client oldest = new Client();
        for (int i = 0; i < RuntimeApiServer.UNAUTHENTICATED_MAX; i++) {
            new Client();
        }
        oldest.socket.setSoTimeout(5_000);

        assertThat(oldest.in.read()).isEqualTo(-1);
        invoke();
        assertThat(instance.read().body()).isEqualTo("event");
    }

    @Test
    void shouldReleaseWaitingInstancesWithAnEmptyEventAndNotFailRunningOnesWhenDraining() throws IOException {
        CompletableFuture<SendOutcome> outcome = invoke();
        Client busy = new Client().send(NEXT, "", "User-Agent: aws-lambda-java/25");
        busy.read();
        Client idle = waitingClient();

        server.drain().toCompletableFuture().join();

        Response released = idle.read();
        assertThat(released.body()).isEqualTo("{\"Records\":[]}");
        assertThat(released.headers()).containsEntry("connection", "close");
        assertThat(busy.in.read()).isEqualTo(-1);
        assertThat(outcome).isNotDone();
        // The JDK closes a listening socket only when its selector runs again.
        await().untilAsserted(() -> assertThatThrownBy(() -> new Socket("127.0.0.1", idle.socket.getPort()).close())
                .isInstanceOf(ConnectException.class));
    }

    /** Returns a client whose long poll the server has received. */
    private Client waitingClient() throws IOException {
        Client client = new Client();
        // The server sends 100 Continue in the same turn of its event loop in which it handles the request.
        assertThat(client.send(NEXT, "", "Expect: 100-continue").read().status())
                .isEqualTo(100);
        return client;
    }

    private CompletableFuture<SendOutcome> invoke() {
        return invoke("event".getBytes(UTF_8));
    }

    private CompletableFuture<SendOutcome> invoke(byte[] event) {
        Invocation invocation = new Invocation("billing", "arn:billing", event, 3_000, () -> true, body -> {
            returned.add(body);
            return new Accepted();
        });
        return dispatcher.queues().invoke(invocation).toCompletableFuture();
    }

    private static String result(Response event, String kind) {
        return "POST " + API + "invocation/" + event.headers().get("lambda-runtime-aws-request-id") + "/" + kind;
    }

    private record Response(int status, Map<String, String> headers, String body) {}

    private final class Client {
        private final Socket socket = new Socket("127.0.0.1", server.port());
        private final BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));

        Client() throws IOException {
            clients.add(this);
        }

        Client send(String line, String body, String... headers) throws IOException {
            List<String> lines = new ArrayList<>(List.of(line + " HTTP/1.1", "Host: tepui"));
            lines.addAll(List.of(headers));
            lines.addAll(List.of("Content-Length: " + body.length(), "", body));
            socket.getOutputStream().write(String.join("\r\n", lines).getBytes(UTF_8));
            return this;
        }

        Client sendHead(String line, int bodyBytes) throws IOException {
            String head = line + " HTTP/1.1\r\nHost: tepui\r\nContent-Length: " + bodyBytes + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(UTF_8));
            return this;
        }

        /** Sends the last byte of a body to find out. */
        boolean wasReset() {
            try {
                socket.getOutputStream().write(0);
                return in.read() < 0;
            } catch (IOException reset) {
                return true;
            }
        }

        Response read() throws IOException {
            int status = Integer.parseInt(in.readLine().split(" ")[1]);
            Map<String, String> headers = new HashMap<>();
            for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
                String[] header = line.split(": ", 2);
                headers.put(header[0].toLowerCase(Locale.ROOT), header[1]);
            }
            StringBuilder body = new StringBuilder();
            while (body.length() < Integer.parseInt(headers.getOrDefault("content-length", "0"))) {
                body.append((char) in.read());
            }
            return new Response(status, headers, body.toString());
        }
    }
}
