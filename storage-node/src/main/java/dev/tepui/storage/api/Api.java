package dev.tepui.storage.api;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.connection.ClientServer;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.api.http.MultiRegionEndpoint;
import dev.tepui.storage.api.insights.InsightsOperations;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.operation.table.TableEncryption;
import dev.tepui.storage.api.policy.PolicyOperations;
import dev.tepui.storage.api.request.Dispatcher;
import dev.tepui.storage.api.request.RequestBudget;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.transaction.ConflictRetries;
import dev.tepui.storage.pool.request.transaction.Transactions;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.List;
import java.util.function.UnaryOperator;

/** Assembles the client-facing API with the operations of the core. Features add theirs to {@link #operations}. */
public final class Api {
    /**
     * The dependencies of the API.
     *
     * @param provisioning creates and updates tables
     * @param link the link to other regions
     * @param access authenticates and authorizes requests
     * @param observer is notified of every request
     */
    public record Parts(
            PoolMember pool,
            Scheduler scheduler,
            Provisioning provisioning,
            TableCapacities capacities,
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
     * @param region the region in ARNs
     * @param encrypted whether the pool encrypts its files
     * @param collectionMaxBytes the maximum size of an item collection
     */
    public record Settings(ApiServerConfig server, String region, boolean encrypted, long collectionMaxBytes) {}

    /** The servers that listen for clients. {@code accelerator} is null if DAX is disabled. */
    public record Servers(ApiServer api, ClientServer accelerator) {
        /** The enabled servers. */
        public List<ClientServer> all() {
            return accelerator == null ? List.of(api) : List.of(api, accelerator);
        }
    }

    private final Operations operations;
    private final ApiServer.Parts server;
    private final Scheduler scheduler;

    public Api(ApiModel model, Parts parts, Settings settings) {
        scheduler = parts.scheduler();
        operations = coreOperations(model, parts, settings);
        server = new ApiServer.Parts(
                settings.server(),
                new Dispatcher(
                        operations,
                        parts.observer().usage(),
                        parts.pool().router().admission()),
                parts.access(),
                parts.observer(),
                new RequestBudget(settings.server().largeRequestsMaxBytes()),
                new MultiRegionEndpoint(settings.region(), parts.link()));
    }

    public Operations operations() {
        return operations;
    }

    /** What the HTTP server needs to respond to requests. */
    public ApiServer.Parts server() {
        return server;
    }

    /** The timer of requests. */
    public Scheduler scheduler() {
        return scheduler;
    }

    private static Operations coreOperations(ApiModel model, Parts parts, Settings settings) {
        PoolMember pool = parts.pool();
        TableEncryption encryption = new TableEncryption(
                settings.region(), settings.encrypted(), parts.adaptation().keys());
        ConflictRetries conflicts = new ConflictRetries(
                parts.scheduler(), parts.scheduler().machine().random());
        Transactions transactions = new Transactions(
                pool.groups(),
                conflicts,
                parts.scheduler(),
                parts.scheduler().machine()::uuid,
                pool.clock(),
                parts.adaptation().storedTokens());
        Operations operations = new Operations(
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
                        parts.capacities(),
                        pool.hotKeys().counters(),
                        new Operations.Regions(parts.link(), parts.scheduler())));
        operations.add(PolicyOperations.of(pool.tables(), parts.provisioning(), pool.clock()));
        operations.add(InsightsOperations.of(pool.tables(), parts.provisioning(), pool.hotKeys()));
        return operations;
    }
}
