package dev.tepui.storage.feature.importexport.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.GrantCache;
import dev.tepui.storage.api.access.GrantCacheFile;
import dev.tepui.storage.api.access.PeerGrantExchange;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.api.access.RequestAuthorizer;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.background.job.JobScheduler;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.importexport.api.BulkPutAuthorizer;
import dev.tepui.storage.feature.importexport.job.UserBucket;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.confined.ConfinedStores;
import dev.tepui.storage.objectstore.confined.StoreLocation;
import dev.tepui.storage.objectstore.directory.DirectoryStores;
import dev.tepui.storage.objectstore.memory.LockedStore;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.LocalScheduler;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.slf4j.helpers.NOPLogger;

/**
 * The real API, authorization and job runner on an in-memory pool, with buckets in a directory. Input is read from the
 * bucket {@code input}, and output is written to {@code output}, each under the table's name. In requests and records,
 * backticks stand for double quotes.
 */
final class BulkPutServer implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final ApiModel MODEL = Features.apiModel();
    private static final String TABLE = """
            {`TableName`: `%s`, `BillingMode`: `PAY_PER_REQUEST`,
             `AttributeDefinitions`: [{`AttributeName`: `pk`, `AttributeType`: `S`},
               {`AttributeName`: `sk`, `AttributeType`: `N`}, {`AttributeName`: `tag`, `AttributeType`: `S`}],
             `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`}, {`AttributeName`: `sk`, `KeyType`: `RANGE`}],
             `StreamSpecification`: {`StreamEnabled`: true, `StreamViewType`: `NEW_AND_OLD_IMAGES`},
             `LocalSecondaryIndexes`: [{`IndexName`: `local`, `Projection`: {`ProjectionType`: `KEYS_ONLY`},
               `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`},
                 {`AttributeName`: `tag`, `KeyType`: `RANGE`}]}],
             `GlobalSecondaryIndexes`: [{`IndexName`: `global`, `Projection`: {`ProjectionType`: `ALL`},
               `KeySchema`: [{`AttributeName`: `tag`, `KeyType`: `HASH`}]}]}""";

    /** Stands between the job and a data group. */
    interface Interceptor {
        CompletionStage<Reply> intercept(Supplier<CompletionStage<Reply>> write);
    }

    volatile Interceptor interceptor = Supplier::get;
    volatile Principal caller = new Principal.Root("AKIA1");
    volatile AccessSettings.Mode mode = AccessSettings.Mode.REQUIRED;

    /** Whether this member leads the groups, and so runs jobs. */
    volatile boolean leads = true;

    /** Added to the clock of jobs. */
    final AtomicLong skippedMillis = new AtomicLong();

    private final ScheduledExecutorService timer =
            new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
    private final BackgroundRunner runner =
            new BackgroundRunner(new RealTime(), new BackgroundBudget(new RealTime(), 1));
    private final ObjectStores files;
    private final TestServer server;
    private final JobScheduler jobs;
    private volatile RequestAuthorizer permissions;

    BulkPutServer(Path directory) {
        this(directory, UnaryOperator.identity());
    }

    /** @param ofJobs decorates the buckets as jobs see them, for example with {@link LockedStore} */
    BulkPutServer(Path directory, UnaryOperator<ObjectStores> ofJobs) {
        AccessGate gate = new AccessGate(
                new AccessGate.Parts(
                        () -> new AccessSettings(mode, List.of(), List.of(), List.of()),
                        (head, service) -> received -> caller,
                        (call, entry) -> permissions.permit(call, entry),
                        null,
                        () -> 1),
                new RecentDenials(() -> 1),
                new AuditLog(NOPLogger.NOP_LOGGER, "us-east-1", () -> 1));
        server = new TestServer(ApiServerConfig.of("127.0.0.1", 0, 1), gate);
        grant();
        files = new DirectoryStores(directory, "backups");
        ObjectStores confined = new ConfinedStores(
                ofJobs.apply(files),
                StoreLocation.parse("backups"),
                Stream.of("input", "output", "missing")
                        .map(StoreLocation::parse)
                        .toList());
        BulkPutJob job = new BulkPutJob(new BulkPutJob.Parts(
                new InterceptedGroups(),
                runner,
                pool()::current,
                bucket -> new UserBucket(bucket, confined),
                id -> BulkJournal.open(ofJobs.apply(files), "pool", id),
                new BulkPutAuthorizer(gate, MODEL),
                MODEL,
                ItemSize.COLLECTION_MAX_BYTES));
        jobs = new JobScheduler(
                new JobScheduler.Parts(
                        pool(),
                        pool()::current,
                        group -> leads,
                        FakePoolTime.of(pool()::nowMillis),
                        runner,
                        () -> false),
                Map.of(BulkPut.class, job));
        jobs.start();
    }

    InMemoryPool pool() {
        return server.pool();
    }

    TestServer api() {
        return server;
    }

    ObjectStores files() {
        return files;
    }

    /** Sets what roles grant to every ServiceAccount, as in {@code WRITE_ITEMS orders} or {@code READ_ITEMS null}. */
    void grant(String... roles) {
        VirtualTime time = new VirtualTime();
        GrantCache rights = new GrantCache(
                (user, grants) -> CompletableFuture.completedFuture(grants.stream()
                        .map(grant -> List.of(roles).contains(grant.right() + " " + grant.table()))
                        .toList()),
                new PeerGrantExchange(List::of, null),
                time,
                new GrantCacheFile(Path.of("nowhere"), () -> 0, time, task -> {}));
        permissions = new RequestAuthorizer(rights, pool()::current, pool()::latest, "us-east-1", () -> 1);
    }

    /** Returns the response, also if it is an error. */
    JsonObject call(String operation, String body) {
        return new JsonObject(server.call(operation, body.replace('`', '"')).body());
    }

    JsonObject succeed(String operation, String body) {
        JsonObject response = call(operation, body);
        assertThat(response.getString("__type")).as(response.encode()).isNull();
        return response;
    }

    /** Creates a table with a stream, and a local and a global index on {@code tag}. */
    void createTable(String table) {
        succeed("CreateTable", TABLE.formatted(table));
    }

    void upload(String name, String records) {
        files.bucket("input").put(name, records.replace('`', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** Records without conditions, for the partition keys {@code start}0, {@code start}1 and so on. */
    static String records(String start, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> "{`Item`:{`pk`:{`S`:`" + start + number + "`},`sk`:{`N`:`0`}}}\n")
                .collect(Collectors.joining());
    }

    /** A StartBulkPutItems request for DynamoDB JSON, with both reports. */
    static JsonObject request(String table) {
        return JsonObject.of(
                "TableName", table,
                "ClientToken", UUID.randomUUID().toString(),
                "InputS3Configuration",
                        JsonObject.of("S3Bucket", "input", "S3KeyPrefix", table + "/", "InputFormat", "DYNAMODB_JSON"),
                "OutputS3Configuration",
                        JsonObject.of(
                                "S3Bucket",
                                "output",
                                "S3KeyPrefix",
                                table + "//",
                                "OutputType",
                                JsonArray.of("ERROR", "CONDITION_CHECK_FAILURE")));
    }

    /** Starts a job, and returns the request that describes or cancels it. */
    String start(JsonObject request) {
        String arn = succeed("StartBulkPutItems", request.encode())
                .getJsonObject("BulkOperationDescription")
                .getString("BulkOperationArn");
        return JsonObject.of("BulkOperationArn", arn).encode();
    }

    JsonObject describe(String job) {
        return succeed("DescribeBulkOperation", job).getJsonObject("BulkOperationDescription");
    }

    JsonObject awaitState(String job, Predicate<JsonObject> isReached) {
        return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> describe(job), isReached);
    }

    JsonObject awaitEnd(String job) {
        return awaitState(job, description -> description.containsKey("EndTime"));
    }

    JsonObject run(JsonObject request) {
        return awaitEnd(start(request));
    }

    /** All items of a table or index. */
    List<JsonObject> scan(String table, String indexOrNull) {
        List<JsonObject> items = new ArrayList<>();
        JsonObject request = JsonObject.of("TableName", table, "IndexName", indexOrNull);
        do {
            JsonObject page = succeed("Scan", request.encode());
            page.getJsonArray("Items").forEach(item -> items.add((JsonObject) item));
            request.put("ExclusiveStartKey", page.getJsonObject("LastEvaluatedKey"));
        } while (request.getJsonObject("ExclusiveStartKey") != null);
        return items;
    }

    /** The lines of a table's output objects whose names contain {@code part}. */
    List<JsonObject> output(String table, String part) {
        List<JsonObject> lines = new ArrayList<>();
        ObjectStore bucket = files.bucket("output");
        bucket.put("exists", new byte[0]);
        bucket.list(table + "/AWSDynamoDB/BulkOperation/000000000000:", object -> {
            try (InputStream file = bucket.get(object.name());
                    InputStream in = object.name().endsWith(".gz") ? new GZIPInputStream(file) : file) {
                if (object.name().contains(part)) {
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .forEach(line -> lines.add(new JsonObject(line)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return true;
        });
        return lines;
    }

    /** The manifest of a table's only job, with lines such as {@code a FULLY_PROCESSED [[0,9]]}. */
    List<String> manifest(String table) {
        return output(table, "/manifest-files.json").stream()
                .map(line -> line.getString("inputSourceArn").replace("arn:aws:s3:::input/" + table + "/", "") + " "
                        + line.getString("fileProcessingStatus") + " " + line.getJsonArray("processedRanges"))
                .toList();
    }

    @Override
    public void close() {
        jobs.close();
        runner.close();
        timer.shutdownNow();
        server.close();
    }

    private final class RealTime implements LocalScheduler {
        @Override
        public long nowMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + skippedMillis.get();
        }

        /** The runner polls more often than in production. */
        @Override
        public void schedule(Runnable task, long delayMillis) {
            timer.schedule(task, Math.min(delayMillis, 10), TimeUnit.MILLISECONDS);
        }
    }

    private final class InterceptedGroups implements Groups {
        @Override
        public GroupLayout layout() {
            return pool().layout();
        }

        @Override
        public long appliedIndex(int group) {
            return pool().appliedIndex(group);
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            return group == Replica.CATALOGUE
                    ? pool().write(group, command)
                    : interceptor.intercept(() -> pool().write(group, command));
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            return pool().read(group, read, consistent);
        }
    }
}
