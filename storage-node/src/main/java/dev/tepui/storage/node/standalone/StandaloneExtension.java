package dev.tepui.storage.node.standalone;

import dev.tepui.storage.api.Api;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.node.NodeExtension;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.capacity.TableCapacity;
import dev.tepui.storage.pool.request.placement.Groups;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a node into the standalone server. Startup and resets run in order on one blocking thread. */
final class StandaloneExtension implements NodeExtension {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long STARTUP_STEP_SECONDS = 120;

    private final Executor blocking = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("standalone").factory());
    private final boolean throttling;
    private final TokenScope tokens;
    private final SimulatedKeys keys;
    private final CompletionStage<List<DeclaredTable>> declared;
    private volatile Host host;
    private volatile Api.Servers servers;
    private volatile TableSettler settler;

    /** Used only on the blocking thread. */
    private DeclaredTables tables;

    StandaloneExtension(Path directory, CompletionStage<List<DeclaredTable>> declared, boolean throttling) {
        this.throttling = throttling;
        this.tokens = new TokenScope(directory.resolve("token-scope"));
        this.keys = new SimulatedKeys(directory.resolve("sse"));
        this.declared = declared;
    }

    @Override
    public void attach(Host node) {
        host = node;
        settler = new TableSettler(node);
    }

    @Override
    public void attach(Api.Servers ofNode) {
        servers = ofNode;
        servers.api()
                .addRoute(ResetRoute.PATH, new ResetRoute(() -> CompletableFuture.runAsync(this::reset, blocking)));
    }

    Api.Servers servers() {
        return servers;
    }

    Host host() {
        return host;
    }

    @Override
    public Provisioning decorate(Provisioning provisioning) {
        return new SettlingProvisioning(provisioning, () -> settler);
    }

    @Override
    public TableCapacities decorate(TableCapacities capacities) {
        AtomicBoolean hinted = new AtomicBoolean();
        return throttling
                ? table -> new HintingCapacity(capacities.of(table), table.name(), hinted)
                : TableCapacities.UNLIMITED;
    }

    @Override
    public Destination.Factory decorateFunctions(Destination.Factory functions) {
        SendOutcome notServed = new SendOutcome.Waiting(
                "the standalone server does not serve the Lambda Runtime API; use url with format Lambda instead");
        return (table, sink) -> (from, changes) -> CompletableFuture.completedFuture(notServed);
    }

    /** The archives are on the same disk as the data. */
    @Override
    public boolean archivesAtShutdown() {
        return false;
    }

    @Override
    public Api.Adaptation adaptation(Tables ofPool, Groups groups) {
        return new Api.Adaptation(tokens::storedToken, ofPool, new IndexAwaitingGroups(groups, this::host), keys);
    }

    @Override
    public CompletionStage<Void> prepare() {
        return CompletableFuture.runAsync(this::completeStartup, blocking);
    }

    /** Runs the tasks that a pool member leaves to its timers, so that the first request finds every feature ready. */
    private void completeStartup() {
        await(
                () -> host.pool().leads(Replica.CATALOGUE)
                        && host.pool().readiness().ready(),
                "the replicas",
                List.of());
        await(
                () -> catalogue().poolVersion() >= PoolVersion.NEWEST,
                "the pool version",
                List.of("pool-version-upgrade"));
        await(
                this::isObjectStoreChecked,
                "the check of the backup directory",
                List.of("archive-pool-check", "archive-lost-pools"));
        tables = new DeclaredTables(
                declared.toCompletableFuture().join(),
                host,
                settler,
                keys,
                servers.api().dispatcher());
        tables.apply();
    }

    private boolean isObjectStoreChecked() {
        Takeover takeover = Takeover.of(catalogue());
        return takeover.isSearched() || takeover.problem() != null;
    }

    private Catalogue catalogue() {
        return host.pool().tables().current();
    }

    private void await(BooleanSupplier condition, String subject, List<String> tasks) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(STARTUP_STEP_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                throw new IllegalStateException(
                        "timed out after " + STARTUP_STEP_SECONDS + " s waiting for " + subject);
            }
            tasks.forEach(host.runNow());
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void reset() {
        new CatalogueEraser(host.pool(), settler).erase();
        tokens.renew();
        tables.apply();
    }

    /**
     * Logs the server's first throttled request. SDKs retry such requests silently, so a test would only seem slow.
     *
     * @param hinted shared by all tables
     */
    private record HintingCapacity(TableCapacity limits, String table, AtomicBoolean hinted) implements TableCapacity {
        private static final Logger LOG = LoggerFactory.getLogger(HintingCapacity.class);

        @Override
        public Throttled throttled(String indexOrNull, Units units) {
            Throttled throttled = limits.throttled(indexOrNull, units);
            if (throttled != null && !hinted.getAndSet(true)) {
                LOG.warn("a request exceeded its table's capacity; --no-throttling removes the limits table={}", table);
            }
            return throttled;
        }

        @Override
        public boolean hasRoom(String indexOrNull, Units units) {
            return limits.hasRoom(indexOrNull, units);
        }

        @Override
        public void take(String indexOrNull, Units units, double amount) {
            limits.take(indexOrNull, units, amount);
        }
    }
}
