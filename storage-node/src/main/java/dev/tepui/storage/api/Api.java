package dev.tepui.storage.api;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.backup.BackupOperations;
import dev.tepui.storage.api.bulk.BulkOperations;
import dev.tepui.storage.api.cache.ResponseCache;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.ClientServer;
import dev.tepui.storage.api.dax.CatalogueAttributeLists;
import dev.tepui.storage.api.dax.CatalogueKeySchemas;
import dev.tepui.storage.api.dax.DaxServer;
import dev.tepui.storage.api.dax.client.DaxEndpoints;
import dev.tepui.storage.api.dax.method.NameResolver;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.api.http.MultiRegionEndpoint;
import dev.tepui.storage.api.importexport.ImportExportOperations;
import dev.tepui.storage.api.insights.InsightsOperations;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.api.policy.PolicyOperations;
import dev.tepui.storage.api.region.GlobalTableOperations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.api.scaling.ScalingOperations;
import dev.tepui.storage.api.stream.StreamOperations;
import dev.tepui.storage.api.stream.StreamRetention;
import dev.tepui.storage.archive.objectstore.ObjectStores;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.capacity.TableCapacities;
import dev.tepui.storage.pool.catalogue.Backups;
import dev.tepui.storage.pool.catalogue.ScalableTargets;
import dev.tepui.storage.pool.catalogue.Tables;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.pool.provisioning.Provisioning;
import dev.tepui.storage.pool.region.RegionLink;
import dev.tepui.storage.pool.transaction.ConflictRetries;
import dev.tepui.storage.pool.transaction.Transactions;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assembles the client-facing API: the operations of DynamoDB, DynamoDB Streams and Application Auto Scaling, served on
 * one port.
 */
public final class Api {
    /**
     * The dependencies of the API.
     *
     * @param provisioning creates and updates tables
     * @param objectStores the stores for backups and for users' files
     * @param link the link to other regions
     * @param access authenticates and authorizes requests
     * @param observer is notified of every request
     */
    public record Parts(
            PoolMember pool,
            Scheduler scheduler,
            Provisioning provisioning,
            TableCapacities capacities,
            ObjectStores objectStores,
            RegionLink link,
            AccessGate access,
            RequestObserver observer,
            Adaptation adaptation) {}

    /**
     * How the API of the standalone server or of a warm-up differs from that of a pool.
     *
     * @param storedTokens maps the client request token of a transaction to the value under which it is stored
     * @param groups the groups that item operations use
     * @param keys null in a pool
     */
    public record Adaptation(
            UnaryOperator<String> storedTokens, Tables tables, Groups groups, TableEncryption.Simulation keys) {}

    /**
     * The configuration of the API.
     *
     * @param accelerator the server configuration for DAX clients; null if DAX is disabled
     * @param cache null if DAX clients have no cache
     * @param region the region in ARNs
     * @param encrypted whether the pool encrypts its files
     * @param collectionMaxBytes the maximum size of an item collection
     * @param streamRetentionMillis how long stream records are kept
     */
    public record Settings(
            ApiServerConfig server,
            ApiServerConfig accelerator,
            ResponseCache.Settings cache,
            String region,
            boolean encrypted,
            long collectionMaxBytes,
            long streamRetentionMillis) {}

    /** What the servers need to respond to requests. {@code accelerator} is null if DAX is disabled. */
    public record Handlers(ApiServer.Parts api, DaxServer.Parts accelerator) {
        /** The cache of the DAX server, which its user must close. */
        public Optional<ResponseCache> cache() {
            return Optional.ofNullable(accelerator).map(DaxServer.Parts::cache);
        }
    }

    /** The servers that listen for clients. {@code accelerator} is null if DAX is disabled. */
    public record Servers(ApiServer api, DaxServer accelerator) {
        /** Creates the servers. They listen only once they are started. */
        public static Servers of(Vertx vertx, Handlers handlers) {
            return new Servers(
                    new ApiServer(vertx, handlers.api()),
                    handlers.accelerator() == null ? null : new DaxServer(vertx, handlers.accelerator()));
        }

        /** The enabled servers. */
        public List<ClientServer> all() {
            return accelerator == null ? List.of(api) : List.of(api, accelerator);
        }
    }

    private static final class Model {
        private static final ApiModel INSTANCE = ApiModel.load(operations());
    }

    private Api() {}

    /** Returns the shapes of all operations. The first call takes some time. */
    public static ApiModel loadModel() {
        return Model.INSTANCE;
    }

    /** The names of all operations, as {@link ApiModel} spells them. */
    public static Set<String> operations() {
        return Stream.of(
                        Operations.NAMES,
                        BackupOperations.NAMES,
                        BulkOperations.NAMES,
                        ImportExportOperations.NAMES,
                        GlobalTableOperations.NAMES,
                        InsightsOperations.NAMES,
                        PolicyOperations.NAMES,
                        ScalingOperations.NAMES,
                        StreamOperations.NAMES)
                .flatMap(Set::stream)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Assembles the operations. */
    public static Handlers handlers(ApiModel model, Parts parts, Settings settings) {
        Operations operations = operations(model, parts, settings);
        Dispatcher dispatcher = new Dispatcher(
                operations, parts.observer().usage(), parts.pool().router().admission());
        RequestBudget budget = new RequestBudget(settings.server().largeRequestsMaxBytes());
        ApiServer.Parts shared = new ApiServer.Parts(
                settings.server(),
                dispatcher,
                parts.access(),
                parts.observer(),
                budget,
                new MultiRegionEndpoint(settings.region(), parts.link()));
        if (settings.accelerator() == null) {
            return new Handlers(shared, null);
        }
        PoolMember pool = parts.pool();
        return new Handlers(
                shared,
                new DaxServer.Parts(
                        settings.accelerator(),
                        dispatcher,
                        parts.access(),
                        parts.observer(),
                        budget,
                        new NameResolver(
                                new CatalogueKeySchemas(pool.tables()),
                                new CatalogueAttributeLists(pool.tables(), pool.groups())),
                        new DaxEndpoints(() -> pool.placements().get().allMembers(), pool.self(), parts.scheduler()),
                        settings.cache() == null
                                ? null
                                : new ResponseCache(
                                        settings.cache(),
                                        operations.tables(),
                                        pool.router()::writtenSince,
                                        parts.scheduler())));
    }

    private static Operations operations(ApiModel model, Parts parts, Settings settings) {
        PoolMember pool = parts.pool();
        TableEncryption encryption = new TableEncryption(
                settings.region(), settings.encrypted(), parts.adaptation().keys());
        ConflictRetries conflicts = new ConflictRetries(
                parts.scheduler(), parts.scheduler().machine().random());
        Transactions transactions = new Transactions(
                new Transactions.Parts(
                        pool.groups(),
                        conflicts,
                        parts.scheduler(),
                        parts.scheduler().machine()::uuid,
                        pool.clock(),
                        pool.placements()::poolVersion),
                parts.adaptation().storedTokens());
        Map<String, Operation> others = new TreeMap<>(StreamOperations.of(
                pool.tables(),
                pool.router(),
                settings.region(),
                pool.clock(),
                new StreamRetention(pool.clock(), settings.streamRetentionMillis())));
        Backups backups = pool.backups(parts.objectStores().ofPool() != null);
        others.putAll(BackupOperations.of(pool.tables(), backups, parts.provisioning(), encryption));
        others.putAll(ImportExportOperations.of(model, pool.tables(), backups, encryption));
        others.putAll(BulkOperations.of(model, pool.tables(), backups, settings.region()));
        others.putAll(GlobalTableOperations.of(pool.tables(), settings.region()));
        others.putAll(PolicyOperations.of(pool.tables(), parts.provisioning(), pool.clock()));
        others.putAll(InsightsOperations.of(pool.tables(), parts.provisioning(), pool.hotKeys()));
        ScalableTargets targets = new ScalableTargets(pool.tables(), pool.router(), pool.placements()::poolVersion);
        others.putAll(ScalingOperations.of(
                targets,
                parts.provisioning(),
                settings.region(),
                pool.clock(),
                parts.scheduler().machine()::uuid));
        return new Operations(
                model,
                new Operations.Environment(
                        parts.adaptation().tables(),
                        parts.adaptation().groups(),
                        transactions,
                        conflicts,
                        parts.provisioning(),
                        encryption,
                        settings.collectionMaxBytes(),
                        pool.clock(),
                        pool.placements()::poolVersion,
                        parts.capacities(),
                        pool.hotKeys().counters(),
                        new Operations.Regions(parts.link(), parts.scheduler())),
                others);
    }
}
