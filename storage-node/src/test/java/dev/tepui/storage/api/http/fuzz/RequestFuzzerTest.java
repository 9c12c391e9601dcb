package dev.tepui.storage.api.http.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.Independent;
import dev.tepui.storage.api.http.RawConnection;
import dev.tepui.storage.api.http.RawConnection.Response;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import dev.tepui.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends {@code -Dfuzz.requests} almost valid requests: those of other tests with mutated members, values, bytes,
 * headers and compression. Every response must be timely and valid for the API, and never a server error. The server
 * must not leak anything.
 *
 * <p>Single-threaded, so that a seed reproduces its run exactly. Requests are sent in batches, because a round trip per
 * request would take longer than processing it.
 */
@Independent
@IntegrationTest
class RequestFuzzerTest {
    private static final int REQUESTS =
            Integer.getInteger("fuzz.requests", Boolean.getBoolean(Slow.PROPERTY) ? 200_000 : 5_000);

    /** The server is replaced after this many requests, so that its state stays small. */
    private static final int REQUESTS_PER_SERVER = 10_000;

    private static final int CONNECTIONS = 4;
    private static final int BATCH = 16;

    /** A larger batch could fill the socket buffers in both directions and deadlock. */
    private static final int BATCH_MAX_BYTES = 48 * 1024;

    /** The number of requests taken from a conversation at a time. */
    private static final int PART = 60;

    private static final int FAILURES_MAX = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final List<Corpus.Conversation> corpus = Corpus.read();
    private final RandomGenerator random = new SplittableRandom(Seed.of(RequestFuzzerTest.class));
    private final RequestMutator mutator = new RequestMutator(random, corpus);

    /** One request per kind of failure, so that a frequent kind does not hide the others. */
    private final Map<String, FuzzRequest> failures = new LinkedHashMap<>();

    /** The number of responses of each kind. A fuzzer that only triggers JSON errors finds nothing. */
    private final Map<String, Integer> results = new TreeMap<>();

    /** The entries that succeeded unmodified. Their mutations reach the most code. */
    private final Set<Corpus.Entry> good = new HashSet<>();

    private final List<FuzzRequest> batch = new ArrayList<>();
    private int batchBytes;
    private TestServer server;
    private RawConnection[] connections;
    private int sent;

    @Test
    @Timeout(300)
    void shouldRespondToAnyRequest() throws IOException {
        boolean fromOtherThreads = false;
        while (sent < REQUESTS && failures.size() < FAILURES_MAX) {
            try (ExecutorService threads = Executors.newFixedThreadPool(2);
                    TestServer fresh = new TestServer()) {
                if (fromOtherThreads) {
                    fresh.pool().respondOn(threads);
                }
                runAgainst(fresh, Math.min(REQUESTS, sent + REQUESTS_PER_SERVER));
            }
            fromOtherThreads = !fromOtherThreads;
        }

        System.out.println(sent + " requests: " + results);
        assertThat(failures).as("after %d requests", sent).isEmpty();
    }

    private void runAgainst(TestServer fresh, int until) throws IOException {
        server = fresh;
        connections = new RawConnection[CONNECTIONS];
        for (int i = 0; i < CONNECTIONS; i++) {
            connections[i] = new RawConnection(server.port(), PATIENCE);
        }
        while (sent < until && failures.size() < FAILURES_MAX) {
            converse(corpus.get(random.nextInt(corpus.size())), until);
        }
        for (RawConnection connection : connections) {
            connection.close();
        }
        await().atMost(PATIENCE).until(() -> server.server().inFlight() == 0);
        await().atMost(PATIENCE).until(() -> server.largeRequestsBytes() == 0);
        server.responded().forEach(responded -> results.merge(responded.result(), 1, Integer::sum));
    }

    /** Sends part of a conversation, with mutations between its requests. */
    private void converse(Corpus.Conversation conversation, int until) throws IOException {
        for (Corpus.Entry entry : conversation.preparation()) {
            add(mutator.plain(entry));
        }
        int size = conversation.entries().size();
        int from = size <= PART ? 0 : random.nextInt(size - PART);
        for (Corpus.Entry entry : conversation.entries().subList(from, Math.min(size, from + PART))) {
            if (random.nextInt(3) > 0) {
                add(mutator.plain(entry));
            }
            int variations = good.contains(entry) ? random.nextInt(12) : random.nextInt(3);
            for (int i = 0; i < variations && sent < until; i++) {
                add(mutator.mutated(entry));
            }
        }
        sendBatch();
    }

    private void add(FuzzRequest request) throws IOException {
        if (batch.size() == BATCH || batchBytes + request.body().length > BATCH_MAX_BYTES) {
            sendBatch();
        }
        batch.add(request);
        batchBytes += request.body().length;
    }

    private void sendBatch() throws IOException {
        send(List.copyOf(batch));
        batch.clear();
        batchBytes = 0;
    }

    private void send(List<FuzzRequest> requests) throws IOException {
        int index = random.nextInt(CONNECTIONS);
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        for (FuzzRequest request : requests) {
            wire.writeBytes(request.wire());
        }
        sent += requests.size();
        FuzzRequest current = null;
        try {
            connections[index].send(wire.toByteArray());
            for (FuzzRequest request : requests) {
                current = request;
                Response response = respond(connections[index]);
                String problem = ResponseCheck.problem(request, response);
                if (request.entry() != null && response.status() == 200) {
                    good.add(request.entry());
                }
                if (problem != null) {
                    failed(request, problem);
                    // The rest of the batch may be meaningless.
                    reconnect(index);
                    return;
                }
            }
        } catch (IOException broken) {
            failed(current == null ? requests.get(0) : current, broken.toString());
            reconnect(index);
        }
    }

    private void reconnect(int index) {
        connections[index].close();
        connections[index] = new RawConnection(server.port(), PATIENCE);
    }

    private static Response respond(RawConnection connection) throws IOException {
        Response response = connection.read();
        while (response != null && response.status() == 100) {
            response = connection.read();
        }
        if (response == null) {
            throw new IOException("The connection closed without a response");
        }
        return response;
    }

    private void failed(FuzzRequest request, String problem) {
        String kind = request.operation() + ": " + problem.lines().findFirst().orElse("");
        if (failures.containsKey(kind)) {
            return;
        }
        Shrinker shrinker = new Shrinker(body -> {
            String again = problemAlone(request.withBody(body));
            return again != null
                    && again.lines().findFirst().equals(problem.lines().findFirst());
        });
        FuzzRequest small = request.withBody(shrinker.shrink(request.body()));
        failures.put(kind, problemAlone(small) == null ? request : small);
    }

    /** Sends a request on a new connection, and returns the problem with its response, or null. */
    private String problemAlone(FuzzRequest request) {
        try (RawConnection connection = new RawConnection(server.port(), PATIENCE)) {
            return ResponseCheck.problem(request, respond(connection.send(request.wire())));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
