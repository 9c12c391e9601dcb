package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.background.delivery.AssumedLeadership;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.catalogue.FinalReplicationStep;
import dev.tepui.storage.pool.control.catalogue.TableStepRunner;
import dev.tepui.storage.pool.control.catalogue.VersionCleanupStep;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.RealTime;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pools of several regions in one process, on one thread and in virtual time. Messages between them are method calls.
 */
final class SharedPools {
    private static final ApiModel MODEL =
            ApiModel.load(Stream.concat(Operations.NAMES.stream(), TableDefinitionJson.OPERATIONS.stream())
                    .collect(Collectors.toSet()));
    private static final TableDefinitionJson DEFINITIONS = new TableDefinitionJson(MODEL);

    private static final long STEP_MILLIS = 500;

    /** How long changes are retained for an unreachable region. */
    static final long AWAY_MILLIS = 600_000;

    private final VirtualTime time = new VirtualTime();
    private final Map<String, Region> regions = new TreeMap<>();
    private final Set<String> away = new HashSet<>();

    SharedPools(String... names) {
        for (String name : names) {
            regions.put(name, new Region(name));
        }
        regions.values().forEach(Region::start);
    }

    Region region(String name) {
        return regions.get(name);
    }

    /** Partitions the region from all others, in both directions. */
    void partition(String region) {
        away.add(region);
    }

    void mend() {
        away.clear();
    }

    void pass(long millis) {
        for (long passed = 0; passed < millis; passed += STEP_MILLIS) {
            regions.values().forEach(Region::wake);
            time.pass(STEP_MILLIS);
        }
    }

    /** Keeps the other tasks running while an anti-entropy run waits. */
    private final class Patience implements AntiEntropyRun.Waiter {
        private final InMemoryPool pool;
        private final Runnable meanwhile;

        private Patience(InMemoryPool pool, Runnable meanwhile) {
            this.pool = pool;
            this.meanwhile = meanwhile;
        }

        @Override
        public <T> T await(CompletionStage<T> stage) {
            try {
                return stage.toCompletableFuture().join();
            } catch (CompletionException failure) {
                throw (RuntimeException) failure.getCause();
            }
        }

        @Override
        public void rest(long begunMillis) {
            meanwhile.run();
        }

        @Override
        public void settle() {
            pass(10 * STEP_MILLIS);
        }

        @Override
        public long nowMillis() {
            return pool.nowMillis();
        }
    }

    /** One region: its pool and its leaders' background tasks. */
    final class Region implements RegionLink {
        private final String name;
        private final InMemoryPool pool = new InMemoryPool();
        private final Operations operations;
        private final RegionRequestHandler responses;
        private final InboundItemRouter arriving;
        private DeliveryScheduler deliveries;

        private Region(String name) {
            this.name = name;
            Operations.Environment plain = pool.environment(pool, ItemSize.COLLECTION_MAX_BYTES);
            operations = new Operations(
                    MODEL,
                    new Operations.Environment(
                            plain.tables(),
                            plain.groups(),
                            plain.transactions(),
                            plain.conflicts(),
                            plain.provisioning(),
                            new TableEncryption(name, false, null),
                            plain.collectionMaxBytes(),
                            plain.poolTime(),
                            plain.capacities(),
                            plain.keyCounters(),
                            new Operations.Regions(this, new RealTime())));
            responses = new RegionRequestHandler(
                    name,
                    pool,
                    pool,
                    DEFINITIONS,
                    FakePoolTime.of(pool::nowMillis),
                    new AntiEntropyResponder(pool, pool::current, Runnable::run),
                    new FinalReplicationStep(pool, this::isReachable, pool::nowMillis, time, 0));
            arriving = new InboundItemRouter(
                    pool, pool::current, new FakePoolTime(OptionalLong::empty), RegionObserver.NONE);
        }

        private void start() {
            RegionConsumers sending = new RegionConsumers(new RegionConsumers.Parts(
                    pool,
                    this,
                    new FakePoolTime(OptionalLong::empty),
                    Runnable::run,
                    new Random(1),
                    RegionObserver.NONE));
            deliveries = new DeliveryScheduler(
                    new DeliveryScheduler.Parts(
                            pool,
                            new BackgroundRunner(time, new BackgroundBudget(time, 1)),
                            Runnable::run,
                            DeliveryObserver.NONE),
                    new DeliveryScheduler.Scope(
                            pool::current,
                            sending::of,
                            group -> true,
                            group -> new AssumedLeadership(group, any -> true)));
            deliveries.start();
            new RegionBacklogLimiter(pool, pool, () -> true, FakePoolTime.of(pool::nowMillis), time, AWAY_MILLIS)
                    .start();
            new TableStepRunner(List.of(new VersionCleanupStep(pool)), pool::current, () -> true, time).start();
            new RegionPeerPoller(
                            name,
                            this,
                            pool,
                            pool,
                            () -> true,
                            FakePoolTime.of(pool::nowMillis),
                            time,
                            new SharedSettingsSync(DEFINITIONS, pool::current, pool, time))
                    .start();
        }

        /** In a real pool, groups do this after they have applied a change. */
        private void wake() {
            for (Table table : pool.current().tables().values()) {
                for (int group = 0; group < pool.count(); group++) {
                    deliveries.changed(group, table.number());
                }
            }
        }

        InMemoryPool pool() {
            return pool;
        }

        /**
         * Runs anti-entropy and returns the number of missing items in each responding region, by its table ID.
         *
         * @param meanwhile runs repeatedly during the run
         */
        Map<String, Long> compare(String name, Runnable meanwhile) {
            Table table = pool.current().get(name);
            return new AntiEntropyRun(pool, this, new Patience(pool, meanwhile), table, pool.nowMillis() + 1)
                    .run(table.consumers().replicas().joined().stream()
                            .filter(other -> isReachable(other.region()))
                            .toList());
        }

        /** Calls an operation and returns the response or the error text. */
        String call(String operation, String json) {
            byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            Operations.Entry entry = operations.named(operation);
            Call call = new Call(
                    Caller.ITSELF,
                    RequestReader.read(entry.shape(), body),
                    body,
                    ReadMemoryAllowance.UNLIMITED,
                    TableUsageObserver.NONE);
            return CompletableFuture.completedFuture(call)
                    .thenCompose(entry.operation()::handle)
                    .handle((response, failure) -> {
                        if (failure != null) {
                            return ApiErrorMapper.toApiError(failure)
                                    .orElseThrow()
                                    .getMessage();
                        }
                        JsonText out = new JsonText();
                        response.write(out);
                        return new String(out.toBytes(), StandardCharsets.UTF_8).replace('"', '\'');
                    })
                    .join();
        }

        @Override
        public String here() {
            return name;
        }

        @Override
        public List<String> others() {
            return regions.keySet().stream()
                    .filter(other -> !other.equals(name))
                    .toList();
        }

        @Override
        public RegionContact contact(String region) {
            boolean isReachable = isReachable(region);
            return new RegionContact(region, isReachable, 1, 0L, isReachable ? null : "connection refused");
        }

        private boolean isReachable(String region) {
            return !away.contains(name) && !away.contains(region);
        }

        @Override
        public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
            return isReachable(region) ? regions.get(region).arriving.take(name, batch) : silence();
        }

        @Override
        public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
            return isReachable(region) ? regions.get(region).responses.handleHandshake(handshake) : silence();
        }

        @Override
        public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
            return isReachable(region) ? regions.get(region).responses.handleRequest(name, demand) : silence();
        }

        @Override
        public CompletionStage<AntiEntropyQuery.Response> compare(String region, AntiEntropyQuery question) {
            return isReachable(region)
                    ? regions.get(region).responses.handleAntiEntropyQuery(name, question)
                    : silence();
        }

        private static <T> CompletionStage<T> silence() {
            return CompletableFuture.failedFuture(new UnreachableException("connection refused"));
        }
    }
}
