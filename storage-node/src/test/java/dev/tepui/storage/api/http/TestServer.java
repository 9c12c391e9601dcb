package dev.tepui.storage.api.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.insights.InsightsOperations;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.operation.TestOperations;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.api.policy.PolicyOperations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.feature.backup.api.BackupOperations;
import dev.tepui.storage.feature.dax.cache.ResponseCache;
import dev.tepui.storage.feature.dax.client.DaxEndpoints;
import dev.tepui.storage.feature.dax.method.NameResolver;
import dev.tepui.storage.feature.dax.server.CatalogueAttributeLists;
import dev.tepui.storage.feature.dax.server.CatalogueKeySchemas;
import dev.tepui.storage.feature.dax.server.DaxServer;
import dev.tepui.storage.feature.importexport.api.BulkOperations;
import dev.tepui.storage.feature.importexport.api.ImportExportOperations;
import dev.tepui.storage.feature.region.api.GlobalTableOperations;
import dev.tepui.storage.feature.scaling.ScalableTargets;
import dev.tepui.storage.feature.scaling.ScalingOperations;
import dev.tepui.storage.feature.stream.StreamOperations;
import dev.tepui.storage.feature.stream.StreamRetention;
import dev.tepui.storage.feature.undo.UndoFeature;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.pool.request.admission.Demand;
import dev.tepui.storage.pool.request.admission.Gate;
import dev.tepui.storage.pool.request.admission.Rejection;
import dev.tepui.storage.pool.request.admission.Ticket;
import dev.tepui.storage.pool.request.insights.HotKeyCollector;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.simulation.ManualTime;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The real API server on an in-memory pool, listening on a free loopback port. */
public final class TestServer implements AutoCloseable {
    /** A response that was reported to the observer. */
    public record Responded(String operation, String table, String result) {}

    /** The freshness bound of {@link #accelerateWithCache}. */
    public static final long STALENESS_MILLIS = 1_000;

    private static final String HOST = "127.0.0.1";
    private static final String REGION = "us-east-1";
    private static final ApiModel MODEL = Features.apiModel();

    private static final MemberList MEMBERS = MemberList.parse("a/" + HOST, 8010);

    private volatile String admittingThread;
    private final Vertx vertx = Vertx.vertx();
    private final InMemoryPool pool = new InMemoryPool();
    private final Queue<Responded> responded = new ConcurrentLinkedQueue<>();
    private final Map<String, Double> used = new ConcurrentHashMap<>();
    private final Queue<String> admissions = new ConcurrentLinkedQueue<>();
    private final ManualTime time = new ManualTime();
    private final Admission admission = new Admission(time, 2, () -> -1, table -> Account.OWNER);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final RequestBudget largeRequests;
    private final ApiServer server;
    private final Function<ResponseCache, DaxServer> accelerators;
    private final ResponseCache cache;
    private DaxServer accelerator;

    /** Behaves like the scheduler of a stopping process: it never runs a task. */
    private static final class ClosedScheduler implements LocalScheduler {
        @Override
        public long nowMillis() {
            return 0;
        }

        @Override
        public void schedule(Runnable task, long delayMillis) {
            // Tests need the members' names resolved only once.
        }
    }

    /** Records all notifications. */
    private final class Observer implements RequestObserver, TableUsageObserver {
        @Override
        public void responded(String operation, String table, String result, long nanos) {
            responded.add(new Responded(operation, table, result));
        }

        @Override
        public TableUsageObserver usage() {
            return this;
        }

        @Override
        public void read(String table, String index, double units) {
            used.merge(index.isEmpty() ? "read " + table : "read " + table + " " + index, units, Double::sum);
        }

        @Override
        public void written(String table, double units) {
            used.merge("written " + table, units, Double::sum);
        }

        @Override
        public void returned(String table, int items) {
            used.merge("returned " + table, (double) items, Double::sum);
        }

        @Override
        public void conflicted(String table, int items) {
            used.merge("conflicted " + table, (double) items, Double::sum);
        }

        @Override
        public void throttled(String table, String index, String reason) {
            used.merge("throttled " + table + " " + reason, 1.0, Double::sum);
        }

        @Override
        public void admitted(String table, long cost) {
            admissions.add("admitted " + table);
            admittingThread = Thread.currentThread().getName();
        }

        @Override
        public void rejected(String table, Rejection cause) {
            admissions.add(cause.label() + " " + table);
        }
    }

    /** Starts a server with the limits of production. */
    public TestServer() {
        this(ApiServerConfig.of(HOST, 0, 2));
    }

    /** Starts a server that allows every request. */
    public TestServer(ApiServerConfig config) {
        this(
                config,
                new AccessGate(
                        AccessGate.Parts.open(),
                        new RecentDenials(System::currentTimeMillis),
                        new AuditLog(REGION, System::currentTimeMillis)));
    }

    /** Starts a server. */
    public TestServer(ApiServerConfig config, AccessGate access) {
        Map<String, Operation> others = new TreeMap<>(StreamOperations.of(
                pool,
                pool,
                REGION,
                FakePoolTime.of(pool::nowMillis),
                new StreamRetention(FakePoolTime.of(pool::nowMillis), 86_400_000)));
        // IDs are the same in every run.
        AtomicInteger backupIds = new AtomicInteger();
        Backups backups = new Backups(
                pool,
                () -> "pool",
                true,
                () -> PoolVersion.NEWEST,
                FakePoolTime.of(pool::nowMillis),
                backupIds::incrementAndGet);
        others.putAll(BackupOperations.of(pool, backups, pool, new TableEncryption(REGION, false, null)));
        others.putAll(ImportExportOperations.of(MODEL, pool, backups, new TableEncryption(REGION, false, null)));
        others.putAll(BulkOperations.of(MODEL, pool, backups, REGION));
        others.putAll(UndoFeature.operations(pool, backups, new MemoryObjectStore(), Runnable::run));
        others.putAll(GlobalTableOperations.of(pool, REGION));
        others.putAll(PolicyOperations.of(pool, pool, FakePoolTime.of(pool::nowMillis)));
        Operations.Environment environment = pool.environment(pool, ItemSize.COLLECTION_MAX_BYTES);
        others.putAll(InsightsOperations.of(
                pool,
                pool,
                new HotKeyCollector(
                        environment.keyCounters(),
                        MEMBERS::members,
                        MEMBERS.members().getFirst(),
                        null)));
        AtomicInteger targetIds = new AtomicInteger();
        others.putAll(ScalingOperations.of(
                new ScalableTargets(pool, pool),
                pool,
                REGION,
                FakePoolTime.of(pool::nowMillis),
                () -> new UUID(0, targetIds.incrementAndGet())));
        Operations operations = TestOperations.of(MODEL, environment);
        operations.add(others);
        RequestObserver observer = new Observer();
        Dispatcher dispatcher = new Dispatcher(operations, observer.usage(), admission);
        largeRequests = new RequestBudget(config.largeRequestsMaxBytes());
        server = new ApiServer(
                vertx,
                new ApiServer.Parts(
                        config,
                        dispatcher,
                        access,
                        observer,
                        largeRequests,
                        new MultiRegionEndpoint("us-east-1", RegionLink.NONE)));
        cache = new ResponseCache(
                new ResponseCache.Settings(STALENESS_MILLIS, 1 << 20), operations.tables(), pool::writtenSince, time);
        accelerators = cacheOrNull -> new DaxServer(
                vertx,
                new DaxServer.Parts(
                        config,
                        dispatcher,
                        access,
                        observer,
                        largeRequests,
                        new NameResolver(new CatalogueKeySchemas(pool), new CatalogueAttributeLists(pool, pool)),
                        new DaxEndpoints(MEMBERS::members, MEMBERS.members().getFirst(), new ClosedScheduler()),
                        cacheOrNull));
        accelerator = accelerators.apply(null);
        server.start().toCompletableFuture().join();
    }

    /** Starts the DAX server too. Call once. */
    public DaxServer accelerate() {
        accelerator.start().toCompletableFuture().join();
        return accelerator;
    }

    /** Like {@link #accelerate}, with a cache whose clock is {@link #admissionTime}. */
    public DaxServer accelerateWithCache() {
        accelerator = accelerators.apply(cache);
        return accelerate();
    }

    /** The server's admission, whose clock is {@link #admissionTime}. */
    public Admission admission() {
        return admission;
    }

    /**
     * Enters requests for different keys, each of which fills the window. A single one would count as a hot key, and
     * other keys would overtake it. Returns an action that ends them, if none has been rejected.
     */
    public Runnable occupy(Gate gate, String table, int requests) {
        int number = pool().current().get(table).number();
        List<CompletableFuture<Ticket>> tickets = IntStream.range(0, requests)
                .mapToObj(key -> admission().enter(gate, Demand.ofWrite(new ItemKey(number, key, null), 10_000, 0)))
                .toList();
        return () -> tickets.forEach(ticket -> ticket.thenAccept(Ticket::release));
    }

    /** Waits until this many requests wait at a gate. */
    public void awaitWaiting(Gate gate, int requests) {
        await().until(() -> admission().states().get(gate.ordinal()).waiting() == requests);
    }

    /** The name of the thread on which the last request was admitted. */
    String admittingThread() {
        return admittingThread;
    }

    public ManualTime admissionTime() {
        return time;
    }

    /** The decisions of admission so far, as in {@code admitted orders} or {@code timeout orders}. */
    public Queue<String> admissions() {
        return admissions;
    }

    /** The in-memory pool behind the server. */
    public InMemoryPool pool() {
        return pool;
    }

    public ApiServer server() {
        return server;
    }

    /** The memory that large requests currently use. */
    public long largeRequestsBytes() {
        return largeRequests.takenBytes();
    }

    /** Acts as a large request that holds this much memory until it is released. */
    RequestMemory reserve(long bytes) {
        RequestMemory memory = new RequestMemory(largeRequests);
        memory.take(bytes);
        return memory;
    }

    /** Acts as a large request that finds the budget used up, however much memory it gets from stalled clients. */
    public void demandMemory() {
        RequestMemory others = new RequestMemory(largeRequests);
        others.takeInAnyCase(Integer.MAX_VALUE);
        assertThatThrownBy(() -> new RequestMemory(largeRequests).take(2 * RequestMemory.FREE_BYTES))
                .hasMessage("Too many concurrent large requests");
        others.release();
    }

    public int port() {
        return server.port();
    }

    /** All responses reported to the observer so far. */
    public List<Responded> responded() {
        return List.copyOf(responded);
    }

    /** The totals reported to {@link TableUsageObserver} so far, with keys such as {@code read orders by-state}. */
    public Map<String, Double> used() {
        return Map.copyOf(used);
    }

    /** Sends a request to an operation. */
    public HttpResponse<String> call(String operation, String body) {
        return send(HttpRequest.newBuilder(uri())
                .header("X-Amz-Target", target(operation))
                .header("Content-Type", "application/x-amz-json-1.0")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .timeout(Duration.ofSeconds(20))
                .build());
    }

    private static String target(String operation) {
        if (ScalingOperations.NAMES.contains(operation)) {
            return operation;
        }
        if (operation.equals("DescribeHotKeys") || UndoFeature.NAMES.contains(operation)) {
            return "Tepui." + operation;
        }
        return (StreamOperations.NAMES.contains(operation) ? "DynamoDBStreams_20120810." : "DynamoDB_20120810.")
                + operation;
    }

    /** Sends any request. */
    public HttpResponse<String> send(HttpRequest request) {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The server's root URI. */
    public URI uri() {
        return URI.create("http://" + HOST + ":" + port() + "/");
    }

    @Override
    public void close() {
        client.close();
        CompletableFuture.allOf(Stream.of(server, accelerator)
                        .map(one -> one.stop(Duration.ofSeconds(1)).toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
