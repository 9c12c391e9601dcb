package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Embeddings;
import dev.tepui.e2e.bench.load.Orders;
import dev.tepui.e2e.bench.load.RequestSigner;
import dev.tepui.e2e.bench.load.SingleRequest;
import dev.tepui.e2e.bench.load.VectorTable;
import dev.tepui.e2e.bench.report.MarkdownTable;
import dev.tepui.e2e.bench.run.Size;
import dev.tepui.e2e.bench.system.ManagedPool;
import dev.tepui.e2e.bench.system.PostgresCluster;
import dev.tepui.e2e.bench.system.SinkReceivers;
import dev.tepui.e2e.bench.system.Target;
import dev.tepui.e2e.bench.system.Targets;
import dev.tepui.e2e.pool.JoinedPools;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Compares the jobs that copy a table item by item with PostgreSQL and two quorum standbys, without clients. */
public final class CopyComparison {

    private static final String BUCKET = "copies";
    private static final String SOURCE = "orders";
    private static final String STREAM = """
            "StreamSpecification": {"StreamEnabled": true, "StreamViewType": "NEW_AND_OLD_IMAGES"},""";

    /** The vectors must fit into the memory of a default pod. */
    private static final int ORDERS_PER_VECTOR = 20;

    private final Orders orders;
    private final PostgresCluster postgres;
    private final PostgresJobs theirs;
    private final MarkdownTable results = JobTimer.newResults();

    private CopyComparison(long items, PostgresCluster postgres) {
        orders = new Orders(items, 500, false);
        this.postgres = postgres;
        theirs = new PostgresJobs(postgres);
    }

    /** Returns the results as Markdown. */
    public static String run(Targets targets, Size size) throws IOException {
        try (PostgresCluster postgres = targets.plainPostgres()) {
            return new CopyComparison(size.items().getFirst(), postgres).run(targets);
        }
    }

    private String run(Targets targets) throws IOException {
        theirs.prepare(SOURCE, orders);
        theirs.load(SOURCE);
        try (ManagedPool pool = targets.managedPool(BUCKET, Map.of())) {
            JobTimer timer = new JobTimer(pool.target(), postgres, results);
            importOrders(pool.members(), pool.target());
            bulkPut(timer);
            addVectorIndex(timer);
            sendSnapshot(pool.members(), timer);
            // Last, because its verification continues.
            migrate(pool.members(), timer);
        }
        try (JoinedPools pools = targets.regions(3)) {
            joinRegion(pools);
        }
        return results.toString();
    }

    private void importOrders(StandalonePool members, Target pool) throws IOException {
        orders.writeJson(members.bucket(BUCKET).resolve(SOURCE));
        new TableJobs(pool).importTable(BUCKET, SOURCE, orders.items());
    }

    private void bulkPut(JobTimer timer) throws IOException {
        new TableJobs(timer.pool()).create("bulk");
        theirs.create("bulk");
        timer.compare(
                "Bulk put",
                () -> BulkPutCosts.put(timer.pool(), BUCKET, SOURCE, "bulk", orders.items()),
                () -> theirs.upsert("bulk", SOURCE));
    }

    private void sendSnapshot(StandalonePool members, JobTimer timer) throws IOException {
        TableDeclarations admin = new TableDeclarations(members);
        try (SinkReceivers receivers = new SinkReceivers(json -> {})) {
            String sink = """
                    "streamSinks": [{"name": "copy", "url": "%s", "initialSnapshot": true}],
                    """.formatted(receivers.url());
            timer.compare(
                    "Initial snapshot of an HTTP sink",
                    () -> {
                        admin.declare(SOURCE, "", sink);
                        admin.await(
                                SOURCE,
                                state -> state.at("/streamSinks/0/snapshot/completed")
                                        .asBoolean());
                    },
                    () -> postgres.sql("COPY " + SOURCE + " TO PROGRAM 'cat >/dev/null'"));
            admin.declare(SOURCE, STREAM, "\"streamSinks\": [],");
            admin.await(SOURCE, state -> state.hasNonNull("latestStreamArn") && !state.has("streamSinks"));
        }
    }

    /** The pool is its own source, as PostgreSQL is. */
    private void migrate(StandalonePool members, JobTimer timer) throws IOException {
        members.setCredentials(Map.of(
                "source",
                Map.of("AWS_ACCESS_KEY_ID", RequestSigner.KEY_ID, "AWS_SECRET_ACCESS_KEY", RequestSigner.SECRET)));
        InetSocketAddress source = members.addresses().getFirst();
        String endpoint = "http://" + source.getHostString() + ":" + source.getPort();
        String migration = """
                "migration": {"source": {"tableName": "%1$s", "region": "us-east-1", "endpoint": "%2$s",
                  "streamsEndpoint": "%2$s", "credentialsSecretName": "source"},
                  "copy": {"maxReadCapacityUnits": 1000000}},""".formatted(SOURCE, endpoint);
        TableDeclarations admin = new TableDeclarations(members);
        theirs.create("migrated");
        timer.compare(
                "Copy of a live migration",
                () -> {
                    admin.declare("migrated", "", migration);
                    admin.await(
                            "migrated",
                            state -> state.at("/migration/itemsCopied").asLong() >= orders.items());
                },
                () -> postgres.copy(SOURCE, "migrated"));
    }

    private void addVectorIndex(JobTimer timer) throws IOException {
        long vectors = orders.items() / ORDERS_PER_VECTOR;
        VectorTable table = new VectorTable("vectors", false, new Embeddings());
        VectorCosts.create(timer.pool(), table);
        VectorCosts.load(timer.pool(), table, 0, vectors);
        timer.add("Add an index of %,d vectors".formatted(vectors), timer.measure(() -> {
            SingleRequest.send(timer.pool().address(), table.addIndex().request(0));
            new TableJobs(timer.pool()).awaitComplete(table.name(), vectors, 1);
        }));
    }

    private void joinRegion(JoinedPools pools) throws IOException {
        StandalonePool here = pools.pool(JoinedPools.REGIONS.getFirst());
        StandalonePool there = pools.pool(JoinedPools.REGIONS.getLast());
        Target both = new Target(
                "two regions",
                here.addresses(),
                Stream.concat(here.processes().stream(), there.processes().stream())
                        .toList(),
                Duration.ZERO,
                () -> {});
        importOrders(here, both);
        theirs.create("joined");
        new JobTimer(both, postgres, results)
                .compare(
                        "Add a region",
                        () -> new TableJobs(both).addRegion(SOURCE, JoinedPools.REGIONS.getLast()),
                        () -> postgres.copy(SOURCE, "joined"));
    }
}
