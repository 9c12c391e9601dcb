package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Orders;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.IdleThreshold;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.PostgresCluster;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Compares jobs on whole tables with PostgreSQL and two quorum standbys, without clients. The systems take turns. The
 * environment variables {@code ITEM_BYTES}, {@code INDEXES} and {@code SKEWED} change the data.
 */
public final class JobComparison {

    private static final String BUCKET = "jobs";
    private static final String CREATE = "CREATE TABLE %s (pk text, sk text, item jsonb, PRIMARY KEY (pk, sk));";
    private static final String SERIAL = "SET max_parallel_workers_per_gather = 0; ";
    private static final int EXPIRING_MAX = 100_000;

    /** The duration of a job, and the CPU time of all members. */
    private record Cost(double seconds, double cpuSeconds) {}

    private final Orders orders;
    private final Orders expiring;
    private final List<String> indexKeys;
    private final Target pool;
    private final TableJobs jobs;
    private final PostgresCluster postgres;
    private final MarkdownTable results =
            new MarkdownTable("Job", "Tepui s", "Tepui CPU s", "PostgreSQL s", "Tepui ÷ PostgreSQL", "Target");

    private JobComparison(long items, Target pool, PostgresCluster postgres) {
        Map<String, String> environment = System.getenv();
        int itemBytes = Integer.parseInt(environment.getOrDefault("ITEM_BYTES", "500"));
        orders = new Orders(items, itemBytes, environment.containsKey("SKEWED"));
        expiring = new Orders(Math.min(items, EXPIRING_MAX), itemBytes, false);
        indexKeys = Orders.INDEX_KEYS.subList(0, Integer.parseInt(environment.getOrDefault("INDEXES", "1")));
        this.pool = pool;
        this.postgres = postgres;
        jobs = new TableJobs(pool);
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        try (ManagedPool pool = targets.managedPool(BUCKET, Map.of());
                PostgresCluster postgres = targets.plainPostgres()) {
            JobComparison comparison = new JobComparison(size.items().getFirst(), pool.target(), postgres);
            comparison.load(targets.newDirectory(BUCKET + "/objects/" + BUCKET));
            comparison.scan();
            comparison.restore();
            comparison.expire();
            return comparison.results + comparison.queue();
        }
    }

    private void load(Path bucket) throws IOException {
        for (Map.Entry<String, Orders> table :
                Map.of("orders", orders, "expiring", expiring).entrySet()) {
            table.getValue().writeJson(bucket.resolve(table.getKey()));
            table.getValue().writeRows(postgres.directory().resolve(table.getKey()));
            postgres.sql(CREATE.formatted(table.getKey()));
        }
        jobs.importTable(BUCKET, "expiring", expiring.items());
        postgres.sql(copy("expiring"));
        compare(
                "Import gzip JSON",
                0.75,
                () -> jobs.importTable(BUCKET, "orders", orders.items()),
                () -> postgres.sql(copy("orders")));
        postgres.sql("VACUUM ANALYZE orders");
    }

    private String copy(String table) {
        return "COPY %s FROM PROGRAM 'gzip -dc %s/*'"
                .formatted(table, postgres.directory().resolve(table));
    }

    private void scan() throws IOException {
        String filter = """
                "FilterExpression": "stage = :s", "ExpressionAttributeValues": {":s": {"S": "disputed"}}""";
        compareScans(
                "Scan with a filter, CPU",
                () -> jobs.scan("orders", filter, Math.ceilDiv(orders.items(), 1_000)),
                "SELECT item FROM orders WHERE item->>'stage' = 'disputed'");
        compareScans(
                "Select=COUNT, CPU",
                () -> jobs.scan("orders", "\"Select\": \"COUNT\"", orders.items()),
                "SELECT count(item) FROM orders");
    }

    /** PostgreSQL scans on one CPU from its cache, so its time is its CPU time. The first turns warm both up. */
    private void compareScans(String name, BackupCosts.Step ours, String query) throws IOException {
        for (int turn = 0; turn < 3; turn++) {
            ours.run();
            postgres.sql(SERIAL + query);
        }
        Cost cost = measure(ours);
        double theirs = measure(() -> postgres.sql(SERIAL + query)).seconds();
        add(name, cost, theirs, cost.cpuSeconds() / theirs, 2.5);
    }

    private void restore() throws IOException {
        // PostgreSQL cannot include an item of several kilobytes in an index.
        String included = orders.itemBytes() < 2_000 ? " INCLUDE (pk, sk, item)" : "";
        compare(
                "Add global indexes of all attributes",
                0.75,
                () -> jobs.addIndexes("orders", indexKeys, orders.items()),
                () -> indexKeys.forEach(
                        key -> postgres.sql("CREATE INDEX ON orders ((item->>'" + key + "'))" + included)));
        String backup = jobs.backUp("orders");
        postgres.dump("orders");
        jobs.delete("orders");
        postgres.sql("DROP TABLE orders");
        compare("Restore", 0.5, () -> jobs.restore(backup, "plain", orders.items(), 0), () -> postgres.restore(false));
        jobs.delete("plain");
        postgres.sql("DROP TABLE orders");
        compare(
                "Restore with those indexes",
                0.75,
                () -> jobs.restore(backup, "indexed", orders.items(), indexKeys.size()),
                () -> postgres.restore(true));
    }

    /** Items are deleted while TTL is being enabled, so the second job includes the first. */
    private void expire() throws IOException {
        Cost indexing = measure(() -> postgres.sql("CREATE INDEX ON expiring (((item->>'expires')::bigint))"));
        Cost deleting = measure(() -> postgres.sql(
                "DELETE FROM expiring WHERE (item->>'expires')::bigint < extract(epoch FROM now())::bigint"));
        Cost enabled = measure(() -> jobs.enableTimeToLive("expiring"));
        Cost rest = time(() -> jobs.awaitComplete("expiring", 0, 0));
        Cost expired = new Cost(enabled.seconds() + rest.seconds(), enabled.cpuSeconds() + rest.cpuSeconds());
        add("Enable TTL", enabled, indexing.seconds(), enabled.seconds() / indexing.seconds(), 10);
        double theirs = indexing.seconds() + deleting.seconds();
        add("Enable TTL and expire all items", expired, theirs, expired.seconds() / theirs, 10);
    }

    private String queue() throws IOException {
        MarkdownTable costs = new MarkdownTable("Items that have passed through a queue", "CPU µs per Query");
        int passed = 0;
        int queries = (int) Math.min(10_000, expiring.items() / 10);
        jobs.createQueue("queue");
        jobs.queryOldest("queue", 2 * queries);
        for (long items : List.of(expiring.items() / 5, 2 * expiring.items())) {
            jobs.passThroughQueue("queue", passed, (int) items);
            passed = (int) items;
            costs.add(
                    "%,d | %.0f",
                    items,
                    1e6 * measure(() -> jobs.queryOldest("queue", queries)).cpuSeconds() / queries);
        }
        return costs.toString();
    }

    private void compare(String name, double target, BackupCosts.Step ours, BackupCosts.Step theirs)
            throws IOException {
        Cost cost = measure(ours);
        double seconds = measure(theirs).seconds();
        add(name, cost, seconds, cost.seconds() / seconds, target);
    }

    private void add(String name, Cost ours, double theirSeconds, double ratio, double target) {
        results.add(
                "%s | %.2f | %.2f | %.2f | %.2f | %s",
                name, ours.seconds(), ours.cpuSeconds(), theirSeconds, ratio, target);
    }

    private Cost measure(BackupCosts.Step step) throws IOException {
        postgres.settle();
        IdleThreshold.POOL_SETTLED.await(pool);
        return time(step);
    }

    private Cost time(BackupCosts.Step step) throws IOException {
        Duration cpuBefore = pool.usage().cpu();
        long began = System.nanoTime();
        step.run();
        return new Cost(
                (System.nanoTime() - began) / 1e9,
                pool.usage().cpu().minus(cpuBefore).toNanos() / 1e9);
    }
}
