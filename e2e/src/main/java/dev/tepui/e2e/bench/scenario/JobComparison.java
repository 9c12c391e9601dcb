package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Orders;
import dev.tepui.e2e.bench.load.RandomItems;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.DatasetLoader;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.PostgresCluster;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.bench.system.VolumePool;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Compares jobs on whole tables with PostgreSQL and two quorum standbys, without clients. The systems take turns. The
 * environment variables {@code ITEM_BYTES}, {@code INDEXES} and {@code SKEWED} change the data, and {@code CELLS},
 * {@code VOLUMES} and {@code VARIANTS} the pool.
 */
public final class JobComparison {

    private static final String BUCKET = "jobs";
    private static final String SERIAL = "SET max_parallel_workers_per_gather = 0; ";
    private static final int EXPIRING_MAX = 100_000;

    private final Orders orders;
    private final Orders expiring;
    private final List<String> indexKeys;
    private final StandalonePool members;
    private final TableJobs jobs;
    private final PostgresCluster postgres;
    private final JobTimer timer;

    private JobComparison(long items, StandalonePool members, JobTimer timer) {
        int itemBytes = setting("ITEM_BYTES", 500);
        orders = new Orders(items, itemBytes, System.getenv("SKEWED") != null);
        expiring = new Orders(Math.min(items, EXPIRING_MAX), itemBytes, false);
        indexKeys = Orders.INDEX_KEYS.subList(0, setting("INDEXES", 1));
        this.members = members;
        this.timer = timer;
        postgres = timer.postgres();
        jobs = new TableJobs(timer.pool());
    }

    private static int setting(String name, int otherwise) {
        return Integer.parseInt(System.getenv().getOrDefault(name, Integer.toString(otherwise)));
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        long items = size.items().getFirst();
        if (System.getenv("VOLUMES") != null) {
            try (VolumePool pool = targets.poolOnVolumes(targets.firstVariant());
                    PostgresCluster postgres = targets.postgres(0)) {
                JobTimer timer = new JobTimer(pool.managed().target(), pool::settle, postgres, JobTimer.newResults());
                return new JobComparison(items, pool.members(), timer).run();
            }
        }
        try (ManagedPool pool = targets.managedCells(BUCKET, setting("CELLS", 1));
                PostgresCluster postgres = targets.plainPostgres()) {
            return new JobComparison(
                            items, pool.members(), new JobTimer(pool.target(), postgres, JobTimer.newResults()))
                    .run();
        }
    }

    private String run() throws IOException {
        load();
        scan();
        restore();
        expire();
        return timer.results() + queue() + readings();
    }

    private void load() throws IOException {
        PostgresJobs theirs = new PostgresJobs(postgres);
        for (Map.Entry<String, Orders> table :
                Map.of("orders", orders, "expiring", expiring).entrySet()) {
            table.getValue().writeJson(members.bucket(BUCKET).resolve(table.getKey()));
            theirs.prepare(table.getKey(), table.getValue());
        }
        jobs.importTable(BUCKET, "expiring", expiring.items());
        theirs.load("expiring");
        timer.compare(
                "Import gzip JSON",
                () -> jobs.importTable(BUCKET, "orders", orders.items()),
                () -> theirs.load("orders"));
        postgres.sql("VACUUM ANALYZE orders");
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
        JobTimer.Cost cost = timer.measure(ours);
        double theirs = timer.measure(() -> postgres.sql(SERIAL + query)).seconds();
        timer.add(name, cost, theirs, cost.cpuSeconds() / theirs);
    }

    private void restore() throws IOException {
        // PostgreSQL cannot include an item of several kilobytes in an index.
        String included = orders.itemBytes() < 2_000 ? " INCLUDE (pk, sk, item)" : "";
        timer.compare(
                "Add global indexes of all attributes",
                () -> jobs.addIndexes("orders", indexKeys, orders.items()),
                () -> indexKeys.forEach(
                        key -> postgres.sql("CREATE INDEX ON orders ((item->>'" + key + "'))" + included)));
        String backup = jobs.backUp("orders");
        postgres.dump("orders");
        jobs.delete("orders");
        postgres.sql("DROP TABLE orders");
        timer.compare("Restore", () -> jobs.restore(backup, "plain", orders.items(), 0), () -> postgres.restore(false));
        jobs.delete("plain");
        postgres.sql("DROP TABLE orders");
        timer.compare(
                "Restore with those indexes",
                () -> jobs.restore(backup, "indexed", orders.items(), indexKeys.size()),
                () -> postgres.restore(true));
    }

    /** The API reports TTL as enabled at once. The admin API does so when the expiry of every item is indexed. */
    private void expire() throws IOException {
        TableDeclarations admin = new TableDeclarations(members);
        admin.pauseExpiry(true);
        timer.compare(
                "Enable TTL",
                () -> {
                    jobs.enableTimeToLive("expiring");
                    admin.await(
                            "expiring",
                            state -> state.at("/timeToLive/status").asText().equals("ENABLED"));
                },
                () -> postgres.sql("CREATE INDEX ON expiring (((item->>'expires')::bigint))"));
        timer.compare(
                "Expire all items",
                () -> {
                    admin.pauseExpiry(false);
                    jobs.awaitComplete("expiring", 0, 0);
                },
                () -> postgres.sql(
                        "DELETE FROM expiring WHERE (item->>'expires')::bigint < extract(epoch FROM now())::bigint"));
    }

    /** Clients write items as fast as they can, and each expires in the second of its write. */
    private String readings() throws IOException {
        Dataset keys = Dataset.customers(10 * expiring.items()).named("readings");
        DatasetLoader loader = new DatasetLoader(timer.pool());
        loader.create(keys);
        jobs.enableTimeToLive(keys.table());
        Workload writes = Workload.forOperation(
                "BatchWriteItem",
                n -> new RandomItems(keys, Instant.now()).load().body().apply(n));
        LoadGenerator generator = new LoadGenerator(timer.pool()::addresses, writes, 0).retryingThrottled();
        Load step = Load.of(expiring.items() / Dataset.BATCH, Size.MOST_CONNECTIONS, TableJobs.PATIENCE);
        MarkdownTable backlog = new MarkdownTable("Expiring items written", "Items/s", "Items left");
        for (int steps = 1; steps <= 5; steps++) {
            double rate = Dataset.BATCH * generator.run(step).perSecond();
            backlog.add("%,d | %,.0f | %,d", steps * expiring.items(), rate, loader.countItems(keys));
        }
        return backlog.toString();
    }

    private String queue() throws IOException {
        MarkdownTable costs = new MarkdownTable("Items that have passed through a queue", "CPU µs per Query");
        int passed = 0;
        int queries = (int) Math.min(10_000, expiring.items() / 10);
        jobs.create("queue");
        jobs.queryOldest("queue", 2 * queries);
        for (long items : List.of(expiring.items() / 5, 2 * expiring.items())) {
            jobs.passThroughQueue("queue", passed, (int) items);
            passed = (int) items;
            costs.add(
                    "%,d | %.0f",
                    items,
                    1e6
                            * timer.measure(() -> jobs.queryOldest("queue", queries))
                                    .cpuSeconds()
                            / queries);
        }
        return costs.toString();
    }
}
