package dev.tepui.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.e2e.process.DirectoryTree;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/** Creates the table of a round, sends its bursts, and verifies that no acknowledged write is lost. */
final class TableWorkload {
    /** An import can backfill 800 MB of index entries, which takes over five minutes beside clients. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Pattern MALFORMED =
            Pattern.compile("SerializationException|Syntax error|well formed|detected: Value");

    /** The most JSON that the clients hold at a time, which protects the test's own heap. */
    private static final int IN_FLIGHT_MAX_BYTES = 128 << 20;

    private final Round round;
    private final Endpoints pool;
    private final JsonClient client;
    private final Journal journal;
    private final WriteHistory history;
    private final List<Runnable> jobChecks = new ArrayList<>();

    /** Sends the request with a number, and returns its outcome. */
    private interface Sender {
        String send(int number, Object body) throws InterruptedException;
    }

    TableWorkload(Round round, Endpoints pool, JsonClient client, Journal journal) {
        this.round = round;
        this.pool = pool;
        this.client = client;
        this.journal = journal;
        this.history = new WriteHistory(round.items().count());
    }

    void createTable() {
        String name = round.tableName();
        call("CreateTable", round.table().definition(name));
        awaitStatus("DescribeTable", Map.of("TableName", name), "TableStatus", "ACTIVE");
        if (round.table().timeToLive()) {
            Object enabled = Map.of("Enabled", true, "AttributeName", "t");
            call("UpdateTimeToLive", Map.of("TableName", name, "TimeToLiveSpecification", enabled));
            // Expiry is a deletion that is never acknowledged.
            history.begin(
                    items(0, round.items().count()).stream()
                            .filter(ItemDesign::isExpired)
                            .toList(),
                    true);
        }
        if (round.table().pointInTimeRecovery()) {
            Object enabled = Map.of("PointInTimeRecoveryEnabled", true);
            call("UpdateContinuousBackups", Map.of("TableName", name, "PointInTimeRecoverySpecification", enabled));
        }
    }

    /** Puts the items, and fails if the pool rejects them as invalid. */
    void load(Duration limit) throws Exception {
        assertThat(send(Burst.ofEveryItem(Burst.Kind.PUT, round.items()), limit).keySet())
                .noneMatch(outcome -> outcome.contains("ValidationException"));
    }

    /** Sends a burst, or as much of it as the time limit allows. Returns the number of requests by outcome. */
    Map<String, Integer> send(Burst burst, Duration limit) throws Exception {
        if (burst.api().isPartiQl() && burst.kind() == Burst.Kind.PUT) {
            // An INSERT fails if its item exists.
            send(Burst.ofEveryItem(Burst.Kind.DELETE, round.items()), limit);
        }
        journal.add(burst);
        RequestBodies bodies = new RequestBodies(round, burst, Instant.now());
        List<URI> members = pool.runningMembers();
        if (burst.api().isJob()) {
            startJob(burst, bodies);
            return Map.of();
        }
        if (burst.dax()) {
            try (DaxWriter dax = new DaxWriter(pool.healthyMembers().getFirst())) {
                return send(burst, bodies, limit, (number, body) -> dax.write(burst.api(), body));
            }
        }
        String operation = burst.api().operation;
        return send(
                burst,
                bodies,
                limit,
                (number, body) -> client.write(members.get(number % members.size()), operation, body));
    }

    private Map<String, Integer> send(Burst burst, RequestBodies bodies, Duration limit, Sender sender)
            throws Exception {
        int size = bodies.itemsPerRequest();
        int affordable = IN_FLIGHT_MAX_BYTES / JsonClient.encode(bodies.request(items(0, size), 0)).length;
        Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
        AtomicInteger next = new AtomicInteger();
        long deadline = System.nanoTime() + limit.toNanos();
        Callable<Void> loop = () -> {
            for (int n = next.getAndIncrement();
                    n < burst.requests() && System.nanoTime() - deadline < 0;
                    n = next.getAndIncrement()) {
                WriteHistory.Write write = history.begin(items(n * size, size), burst.kind() == Burst.Kind.DELETE);
                String outcome = sender.send(n, bodies.request(write.items(), write.id()));
                if (outcome.equals(JsonClient.ACKNOWLEDGED)) {
                    history.acknowledge(write);
                }
                outcomes.merge(outcome, 1, Integer::sum);
            }
            return null;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> ended :
                    threads.invokeAll(Collections.nCopies(Math.min(burst.clients(), affordable), loop))) {
                ended.get();
            }
        }
        journal.add("  %.600s".formatted(outcomes));
        assertThat(outcomes.keySet())
                .as("outcomes of requests that must be well-formed")
                .noneMatch(MALFORMED.asPredicate());
        return outcomes;
    }

    private List<Integer> items(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(item -> item % round.items().count())
                .toList();
    }

    private void startJob(Burst burst, RequestBodies bodies) throws IOException {
        boolean imports = burst.api() == WriteApi.IMPORT;
        WriteHistory target = imports ? new WriteHistory(round.items().count()) : history;
        WriteHistory.Write write = target.begin(items(0, burst.itemsPerRequest()), false);
        String prefix = round.tableName() + "/";
        Path folder = Files.createDirectories(pool.bucket().resolve(prefix));
        for (int item : write.items()) {
            Path file = folder.resolve(item % burst.clients() + ".json.gz");
            try (OutputStream out = new GZIPOutputStream(
                    Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND))) {
                out.write(JsonClient.encode(bodies.request(List.of(item), write.id())));
                out.write('\n');
            }
        }
        if (imports) {
            target.acknowledge(write);
            startImport(prefix, target);
        } else {
            startBulkPut(prefix, write, burst.comparisons() > 0);
        }
        jobChecks.add(() -> DirectoryTree.delete(folder));
    }

    private void startImport(String prefix, WriteHistory expected) {
        String name = round.tableName() + "-imported";
        Object request = Map.of(
                "ClientToken",
                name,
                "S3BucketSource",
                Map.of("S3Bucket", Endpoints.BUCKET, "S3KeyPrefix", prefix),
                "InputFormat",
                "DYNAMODB_JSON",
                "InputCompressionType",
                "GZIP",
                "TableCreationParameters",
                round.table().forImport().definition(name));
        Object job =
                Map.of("ImportArn", call(WriteApi.IMPORT.operation, request).findValue("ImportArn"));
        jobChecks.add(() -> {
            awaitStatus("DescribeImport", job, "ImportStatus", "COMPLETED");
            verifyAndDelete(name, expected);
        });
    }

    private void startBulkPut(String prefix, WriteHistory.Write write, boolean conditional) {
        Object input = Map.of(
                "S3Bucket",
                Endpoints.BUCKET,
                "S3KeyPrefix",
                prefix,
                "InputFormat",
                "DYNAMODB_JSON",
                "InputCompressionType",
                "GZIP");
        Object output = Map.of("S3Bucket", Endpoints.BUCKET, "OutputType", List.of("ERROR", "CONDITION_CHECK_FAILURE"));
        Object request = Map.of(
                "ClientToken",
                round.tableName(),
                "TableName",
                round.tableName(),
                "InputS3Configuration",
                input,
                "OutputS3Configuration",
                output);
        JsonNode arn = call(WriteApi.BULK_PUT.operation, request).findValue("BulkOperationArn");
        jobChecks.add(() -> {
            awaitStatus("DescribeBulkOperation", Map.of("BulkOperationArn", arn), "BulkOperationStatus", "COMPLETED");
            if (!conditional) {
                history.acknowledge(write);
            }
        });
    }

    /** Waits for the jobs, verifies every item and deletes the tables. */
    void finish() {
        jobChecks.forEach(Runnable::run);
        verifyAndDelete(round.tableName(), history);
    }

    private void verifyAndDelete(String table, WriteHistory expected) {
        for (int item : items(0, round.items().count())) {
            Set<Long> possible = expected.possibleStates(item);
            assertThat(state(pool.healthyMembers().getFirst(), table, item, true))
                    .as("last write of item %d in %s", item, table)
                    .isIn(possible);
            // An eventually consistent read shows the member's own replica.
            await("the recovered member has item " + item + " of " + table)
                    .pollDelay(Duration.ZERO)
                    .atMost(PATIENCE)
                    .until(() -> state(pool.affectedMember(), table, item, false), possible::contains);
        }
        call("DeleteTable", Map.of("TableName", table));
    }

    private long state(URI member, String table, int item, boolean consistent) {
        Object request = Map.of(
                "TableName",
                table,
                "Key",
                round.items().key(item),
                "ProjectionExpression",
                "w",
                "ConsistentRead",
                consistent);
        return client.call(member, "GetItem", request).at("/Item/w/N").asLong(WriteHistory.ABSENT);
    }

    private void awaitStatus(String operation, Object request, String field, String status) {
        await(field + " is " + status)
                .atMost(PATIENCE)
                .until(
                        () -> call(operation, request),
                        response -> response.findPath(field).asText().equals(status));
    }

    private JsonNode call(String operation, Object request) {
        return client.call(pool.healthyMembers().getFirst(), operation, request);
    }
}
