package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.SequentialConnection;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import org.HdrHistogram.Histogram;

/**
 * Benchmarks how often an eventually consistent read misses a write that was just acknowledged to the same client, and
 * how long the write takes to become visible, both on the member that received it and on the others.
 */
public final class Freshness {
    private static final String TABLE = "sessions";
    private static final int ITEMS = 200;

    /** A write that is still invisible after this time is a failure, not a measurement. */
    private static final Duration VISIBLE_WITHIN = Duration.ofSeconds(10);

    /** The performance targets for key reads and for indexes. */
    private static final String KEY_TARGET = "< 0.1 % stale";

    private static final String INDEX_TARGET = "p50 < 10, p99 < 50";

    /** A kind of read that must reflect the n-th write. */
    private record ReadProbe(String name, String target, Workload workload) {}

    private static final List<ReadProbe> QUESTIONS = List.of(
            new ReadProbe("GetItem", KEY_TARGET, read("GetItem", n -> ",\"Key\":" + key(n))),
            new ReadProbe("Query", KEY_TARGET, read("Query", n -> equal("", "pk", "user-" + n % ITEMS))),
            new ReadProbe("Scan", KEY_TARGET, read("Scan", n -> "")),
            new ReadProbe(
                    "Query of a global index",
                    INDEX_TARGET,
                    read("Query", n -> equal(",\"IndexName\":\"byToken\"", "token", token(n)))));

    private final Size size;
    private final List<String> lines = new ArrayList<>();
    private long written;

    public Freshness(Size size) {
        this.size = size;
    }

    private static Workload read(String operation, LongFunction<String> rest) {
        return Workload.forOperation(operation, n -> "{\"TableName\":\"" + TABLE + "\"" + rest.apply(n) + "}");
    }

    private static String key(long n) {
        return "{\"pk\":{\"S\":\"user-" + n % ITEMS + "\"}}";
    }

    private static String token(long n) {
        return "token-" + n + ".";
    }

    private static String equal(String index, String attribute, String value) {
        return index + ",\"KeyConditionExpression\":\"#a = :v\",\"ExpressionAttributeNames\":{\"#a\":\"" + attribute
                + "\"},\"ExpressionAttributeValues\":{\":v\":{\"S\":\"" + value + "\"}}";
    }

    private static final Workload PUT = Workload.forOperation(
            Workload.PUT,
            n -> "{\"TableName\":\"" + TABLE + "\",\"Item\":{\"pk\":{\"S\":\"user-" + n % ITEMS
                    + "\"},\"token\":{\"S\":\"" + token(n) + "\"}}}");

    /** The results as Markdown. Closes the pool. */
    public String run(Target pool) throws IOException {
        try (pool) {
            create(pool);
            List<SequentialConnection> members = new ArrayList<>();
            for (InetSocketAddress address : pool.addresses()) {
                members.add(new SequentialConnection(address));
            }
            for (ReadProbe question : QUESTIONS) {
                measure(members, question, 0, size.warmUp().window());
            }
            for (ReadProbe question : QUESTIONS) {
                add(question, "the same member", measure(members, question, 0, size.measured()));
                add(question, "another member", measure(members, question, 1, size.measured()));
            }
            for (SequentialConnection member : members) {
                member.close();
            }
        }
        return "| read after a write | served by | reads | stale | visible after ms: p50 | p99 | longest |"
                + " target |\n|---|---|---:|---:|---:|---:|---:|---|\n" + String.join("\n", lines) + "\n";
    }

    private static void create(Target pool) throws IOException {
        Workload create = Workload.forOperation(
                "CreateTable",
                n -> "{\"TableName\":\"" + TABLE + "\",\"AttributeDefinitions\":[{\"AttributeName\":\"pk\","
                        + "\"AttributeType\":\"S\"},{\"AttributeName\":\"token\",\"AttributeType\":\"S\"}],"
                        + "\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],"
                        + "\"BillingMode\":\"PAY_PER_REQUEST\",\"GlobalSecondaryIndexes\":[{\"IndexName\":\"byToken\","
                        + "\"KeySchema\":[{\"AttributeName\":\"token\",\"KeyType\":\"HASH\"}],"
                        + "\"Projection\":{\"ProjectionType\":\"KEYS_ONLY\"}}]}");
        SingleRequest.send(pool.address(), create.request(0));
        for (InetSocketAddress member : pool.addresses()) {
            SingleRequest.awaitResponse(
                    member,
                    read("DescribeTable", n -> ""),
                    response -> response.contains("\"TableStatus\":\"ACTIVE\""));
        }
    }

    /** The result: the number of first reads that missed the write, and the microseconds until a read reflected it. */
    private record Staleness(long stale, Histogram visibleMicros) {}

    /** Writes through each member in turn, and reads from the member {@code further} positions after it. */
    private Staleness measure(List<SequentialConnection> members, ReadProbe question, int further, Duration duration)
            throws IOException {
        long stale = 0;
        Histogram visible = new Histogram(3);
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < end) {
            long n = written++;
            members.get((int) (n % members.size())).send(PUT.request(n));
            long acknowledged = System.nanoTime();
            SequentialConnection reader = members.get((int) ((n + further) % members.size()));
            byte[] request = question.workload().request(n);
            if (!reader.send(request).contains(token(n))) {
                stale++;
                awaitVisible(reader, request, n, acknowledged);
            }
            visible.recordValue((System.nanoTime() - acknowledged) / 1_000);
        }
        return new Staleness(stale, visible);
    }

    private static void awaitVisible(SequentialConnection reader, byte[] request, long n, long acknowledged)
            throws IOException {
        while (!reader.send(request).contains(token(n))) {
            if (System.nanoTime() - acknowledged > VISIBLE_WITHIN.toNanos()) {
                throw new IOException("a write did not become visible within " + VISIBLE_WITHIN);
            }
        }
    }

    private void add(ReadProbe question, String where, Staleness seen) {
        Histogram visible = seen.visibleMicros();
        String line = String.format(
                Locale.ROOT,
                "| %s | %s | %,d | %.2f %% | %.2f | %.2f | %.2f | %s |",
                question.name(),
                where,
                visible.getTotalCount(),
                100.0 * seen.stale() / Math.max(1, visible.getTotalCount()),
                visible.getValueAtPercentile(50) / 1e3,
                visible.getValueAtPercentile(99) / 1e3,
                visible.getMaxValue() / 1e3,
                question.target());
        System.err.println(line);
        lines.add(line);
    }
}
