package dev.tepui.storage.feature.dax.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.feature.dax.server.RawDax.Response;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.testing.IntegrationTest;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends {@code -Dfuzz.requests} mutated DAX requests. Each must get a well-formed, timely response that is not a server
 * error, or the connection must close after an error that gives the reason. The server must not leak anything.
 * Single-threaded, so that a seed reproduces its run.
 */
@Independent
@IntegrationTest
class DaxFuzzerTest {
    private static final int REQUESTS = Integer.getInteger("fuzz.requests", 10_000);

    /** A larger batch could fill the socket buffers in both directions and deadlock. */
    private static final int BATCH = 16;

    private static final int FAILURES_MAX = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Path RECORDED = Path.of("src/test/resources/dax/recorded.txt");
    private static final String CREATE = """
            {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST", "AttributeDefinitions": [
              {"AttributeName": "customer", "AttributeType": "S"}, {"AttributeName": "number", "AttributeType": "N"},
              {"AttributeName": "rank", "AttributeType": "N"}, {"AttributeName": "colour", "AttributeType": "S"}],
             "KeySchema": [
              {"AttributeName": "customer", "KeyType": "HASH"}, {"AttributeName": "number", "KeyType": "RANGE"}],
             "LocalSecondaryIndexes": [{"IndexName": "by-rank", "Projection": {"ProjectionType": "ALL"}, "KeySchema": [
              {"AttributeName": "customer", "KeyType": "HASH"}, {"AttributeName": "rank", "KeyType": "RANGE"}]}],
             "GlobalSecondaryIndexes": [{"IndexName": "by-colour", "Projection": {"ProjectionType": "KEYS_ONLY"},
              "KeySchema": [{"AttributeName": "colour", "KeyType": "HASH"}]}]}
            """;

    /** The prefix of every authorization message: a 1 and the method number. */
    private static final byte[] AUTHORISATION = HexFormat.of().parseHex("011a58c2336b");

    private static final Set<String> ERRORS = Arrays.stream(ApiError.Type.values())
            .filter(type -> type.status() < 500)
            .map(ApiError.Type::shortName)
            .collect(Collectors.toSet());

    private final List<byte[]> recorded = recorded();
    private final RandomGenerator random = Seed.random(DaxFuzzerTest.class);
    private final RequestMutator mutator = new RequestMutator(random, recorded);
    private final Map<String, Integer> results = new TreeMap<>();

    /** One request per kind of failure, so that a frequent kind does not hide the others. */
    private final Map<String, String> failures = new LinkedHashMap<>();

    private DaxServer accelerator;
    private RawDax client;
    private int sent;

    /** Whether the last response gave a reason for closing the connection. */
    private boolean mayEnd;

    private static List<byte[]> recorded() {
        try {
            return Files.readAllLines(RECORDED).stream()
                    .filter(line -> !line.startsWith("#"))
                    .map(HexFormat.of()::parseHex)
                    .toList();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    @Timeout(1_200)
    void shouldRespondToAnyRequest() throws IOException {
        try (TestServer server = new TestServer()) {
            assertThat(server.call("CreateTable", CREATE).statusCode()).isEqualTo(200);
            accelerator = server.accelerate();
            connect();
            while (sent < REQUESTS && failures.size() < FAILURES_MAX) {
                for (int from = 0; from < recorded.size(); from += BATCH) {
                    send(recorded.subList(from, Math.min(recorded.size(), from + BATCH)));
                }
                for (int i = 0; i < 50; i++) {
                    sendChanged();
                }
            }
            client.close();

            await().atMost(PATIENCE).until(() -> accelerator.inFlight() == 0);
            await().atMost(PATIENCE).until(() -> server.largeRequestsBytes() == 0);
        }
        System.out.println(sent + " requests: " + results);
        assertThat(failures).as("after %d requests", sent).isEmpty();
        assertThat(results.get("OK")).isGreaterThan(sent / 20);
    }

    private void connect() throws IOException {
        mayEnd = false;
        client = new RawDax(accelerator.port(), PATIENCE).send(RawDax.handshake(1));
    }

    private void reconnect() throws IOException {
        client.close();
        connect();
    }

    private void sendChanged() throws IOException {
        List<byte[]> batch = new ArrayList<>();
        while (batch.size() < BATCH) {
            batch.add(mutator.change(pick()));
        }
        send(batch);
        if (random.nextInt(4) == 0) {
            sendDamaged(mutator.damage(pick()));
        }
    }

    private byte[] pick() {
        return recorded.get(random.nextInt(recorded.size()));
    }

    /** Sends complete requests. Each gets a response, except those after an error that closes the connection. */
    private void send(List<byte[]> requests) throws IOException {
        sent += requests.size();
        client.send(requests.toArray(byte[][]::new));
        for (byte[] request : requests) {
            if (isAuthorisation(request)) {
                continue;
            }
            try {
                mayEnd = check(client.readFrame(), request);
            } catch (IOException broken) {
                if (!mayEnd) {
                    failures.putIfAbsent(broken.toString(), HexFormat.of().formatHex(request));
                }
                reconnect();
                return;
            }
        }
        if (isAuthorisation(requests.getLast())) {
            // Only the next response would show whether it was a valid authorization.
            reconnect();
        }
    }

    /** Clients expect no response to it. */
    private static boolean isAuthorisation(byte[] request) {
        return Arrays.equals(Arrays.copyOf(request, AUTHORISATION.length), AUTHORISATION);
    }

    /** Expects one response per request that the server finds in the bytes, and then the end of the connection. */
    private void sendDamaged(byte[] request) throws IOException {
        sent++;
        try {
            client.send(request).endOutput();
            while (true) {
                check(client.readFrame(), request);
            }
        } catch (SocketTimeoutException stillOpen) {
            failures.putIfAbsent("The connection does not end", HexFormat.of().formatHex(request));
        } catch (EOFException | SocketException ended) {
            reconnect();
        }
    }

    /** Returns whether this may be the last response on the connection. */
    private boolean check(Response response, byte[] request) {
        if (response.codes().isEmpty()) {
            results.merge("OK", 1, Integer::sum);
            return false;
        }
        String error = String.valueOf(response.error());
        results.merge(error, 1, Integer::sum);
        if (!ERRORS.contains(error) || response.values().size() != 2) {
            failures.putIfAbsent(
                    error + ": " + response.message(), HexFormat.of().formatHex(request));
        }
        return response.message().startsWith("The request violates the DAX protocol");
    }
}
