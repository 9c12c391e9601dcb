package dev.tepui.storage.node;

import dev.tepui.storage.api.Api;
import dev.tepui.storage.api.bulk.BulkPutAuthorizer;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.archive.objectstore.ObjectStoreProbe;
import dev.tepui.storage.archive.objectstore.ObjectStores;
import dev.tepui.storage.archive.objectstore.encrypted.MissingKeys;
import dev.tepui.storage.background.BackgroundWork;
import dev.tepui.storage.background.importexport.ImportExportContext;
import dev.tepui.storage.background.job.AttemptJournal;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.sink.HttpPoster;
import dev.tepui.storage.background.sink.SinkConsumers;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.group.store.rocksdb.RocksStore;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.pool.RebalancePlanner;
import dev.tepui.storage.node.admin.AdminToken;
import dev.tepui.storage.node.admin.NodeStatus;
import dev.tepui.storage.node.admin.ProbeAdmin;
import dev.tepui.storage.node.admin.StatusSections;
import dev.tepui.storage.node.metrics.AccessMetrics;
import dev.tepui.storage.node.metrics.ArchiveMetrics;
import dev.tepui.storage.node.metrics.CertificateMetrics;
import dev.tepui.storage.node.metrics.DeliveryMetrics;
import dev.tepui.storage.node.metrics.ProcessMetrics;
import dev.tepui.storage.node.metrics.RequestMetrics;
import dev.tepui.storage.node.metrics.TableMetrics;
import dev.tepui.storage.node.metrics.TaskMetrics;
import dev.tepui.storage.node.mounted.CredentialsFile;
import dev.tepui.storage.node.tls.NodeTls;
import dev.tepui.storage.node.tls.TlsState;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.admission.BackgroundBudget;
import dev.tepui.storage.pool.admission.Work;
import dev.tepui.storage.pool.catalogue.TableHoldGate;
import dev.tepui.storage.pool.load.CpuUsage;
import dev.tepui.storage.pool.load.LoadMeter;
import dev.tepui.storage.pool.membership.Membership;
import dev.tepui.storage.pool.membership.NodeDirectory;
import dev.tepui.storage.pool.membership.Readiness;
import dev.tepui.storage.pool.membership.ReadinessLog;
import dev.tepui.storage.pool.membership.ServiceReadiness;
import dev.tepui.storage.pool.message.MessageKind;
import dev.tepui.storage.pool.placement.PeriodicTask;
import dev.tepui.storage.pool.placement.Placements;
import dev.tepui.storage.pool.protection.ResourcePressure;
import dev.tepui.storage.pool.provisioning.CatalogueProvisioning;
import dev.tepui.storage.pool.provisioning.OperatorConnection;
import dev.tepui.storage.pool.provisioning.OperatorProvisioning;
import dev.tepui.storage.pool.provisioning.Provisioning;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import io.prometheus.client.CollectorRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A storage node. Wires the components together and starts and stops them in order. It is the only class that depends
 * on the adapters.
 *
 * <p>Startup order: data directory, store, consensus, router, admin port (probes respond from here on), membership, and
 * the API port once every local replica runs.
 *
 * <p>At shutdown, the node reports not ready, transfers leadership, accepts new connections until no more clients are
 * routed to it, drains API connections, and archives the last writes if the pool is losing quorum. It then closes
 * everything in reverse startup order.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final long REFRESH_MILLIS = 200;
    private static final long DRAIN_MILLIS = 5_000;
    private static final Duration API_DRAIN = Duration.ofSeconds(10);

    private final Configuration configuration;
    private final NodeExtension extension;
    private final ShutdownSequence closing = new ShutdownSequence();
    private final NodeScheduler scheduler = new NodeScheduler();
    private final CollectorRegistry metrics = new CollectorRegistry();
    private final CompletableFuture<Void> serving = new CompletableFuture<>();
    private final ExternalCredentials credentials;
    private final NodeTls tls;
    private final Vertx vertx;
    private final FileEncryption encryption;
    private final RocksStore store;
    private final RaftConsensus consensus;
    private final PoolMember pool;
    private final RegionEndpoints regions;
    private final LambdaPort lambda;
    private final ObjectStores objectStores;
    private final ObjectStoreProbe storeCheck;
    private final BackgroundWork work;
    private final DeliveryMetrics deliveryMetrics = new DeliveryMetrics(metrics, System::currentTimeMillis);
    private final TableMetrics tableMetrics = new TableMetrics(metrics);
    private final ArchiveMetrics archiveMetrics = new ArchiveMetrics(metrics);
    private final RequestMetrics requestMetrics = new RequestMetrics(metrics, tableMetrics);
    private final ReadinessLog readinessLog = new ReadinessLog();
    private final ServiceReadiness service = new ServiceReadiness(scheduler::nowMillis);
    private final CpuUsage cpus = CpuLimit.ofThisProcess();
    private final LoadMeter load;
    private final LivenessCheck selfCheck = new LivenessCheck(this::failures);
    private final PeriodicTask refreshing = PeriodicTask.of("status-refresh", REFRESH_MILLIS, scheduler, this::refresh);
    private final AccessControl access;
    private ClientPorts clients;
    private volatile List<String> failures = List.of();
    private volatile boolean stopping;

    /** Returns the release version from the jar's manifest, or {@code development} when run from classes. */
    public static String version() {
        return Optional.ofNullable(Node.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    /** Opens everything that is needed before the first port listens; {@link #start} does the rest. */
    public Node(Configuration configuration) {
        this(configuration, NodeExtension.NONE);
    }

    /** Opens a node with additional behaviour. */
    public Node(Configuration configuration, NodeExtension extension) {
        this.configuration = configuration;
        this.extension = extension;
        // Loading the API model takes as long as opening the data, so both run in parallel.
        CompletableFuture<ApiModel> model = CompletableFuture.supplyAsync(Api::loadModel);
        try {
            closing.add(scheduler);
            AdminToken token = Configuration.load(() -> new AdminToken(configuration.adminTokenFile(), scheduler));
            credentials = Configuration.load(() -> CredentialsFile.watch(configuration.credentialsFile(), scheduler));
            tls = configuration.tls().open(configuration.self().host());
            NodeDirectory directory = closing.add(
                    NodeDirectory.open(configuration.dataDirectory(), configuration.pool(), configuration.node()));
            encryption = FileEncryption.open(directory, configuration.encryption());
            DataFiles files = new DataFiles(configuration, directory, encryption.ring());
            store = closing.add(files.openStore());
            Placements placements = files.placements();
            consensus = closing.add(files.openConsensus(placements, tls));
            vertx = Vertx.vertx(new VertxOptions().setWorkerPoolSize(2).setInternalBlockingPoolSize(2));
            closing.add(() -> vertx.close().await(5, TimeUnit.SECONDS));
            pool = closing.add(new PoolMember(new PoolMember.Parts(
                    directory,
                    store,
                    consensus,
                    placements,
                    configuration.self(),
                    scheduler,
                    files.vectorStorage(),
                    dataVolume(),
                    cpus,
                    configuration.region(),
                    () -> readiness().ready())));
            regions = closing.add(
                    new RegionEndpoints(configuration, new RegionEndpoints.Parts(vertx, scheduler, pool, metrics)));
            lambda = closing.add(new LambdaPort(configuration, pool, scheduler, credentials));
            load = new LoadMeter(loadSources(), scheduler);
            ObjectStores plain = configuration.objectStore().open();
            objectStores = closing.add(encryption.protect(plain, pool.membership()::poolId));
            storeCheck = closing.add(storeCheck(plain));
            OperatorConnection operator = operator(token);
            Provisioning provisioning = provisioning(operator);
            access = accessControl(operator, directory);
            BackgroundRunner runner = backgroundRunner();
            work = new BackgroundWork(
                    new BackgroundWork.Parts(
                            pool,
                            runner,
                            sinks(runner),
                            deliveryMetrics,
                            tableMetrics::expired,
                            objectStores,
                            new ScratchDirectory(
                                    directory.scratch(), configuration.diskReserveBytes(), encryption.isEnabled()),
                            new AttemptJournal(directory.attempts()),
                            new BackgroundWork.Storage(store, store.compactions()),
                            archiveMetrics,
                            importExportContext(model, provisioning),
                            regions.outside(provisioning, model)),
                    workLimits(),
                    credentials);
            deliveryMetrics.watch(work.deliveries()::statuses, metrics);
            pool.locals().onChanges(work.deliveries()::changed);
            listenForMembers();
            registerMetrics();
            createServers(token, model.join(), provisioning);
        } catch (RuntimeException failure) {
            closing.closeAll();
            throw failure;
        }
    }

    private void createServers(AdminToken token, ApiModel model, Provisioning provisioning) {
        TableDefinitionJson definitions = new TableDefinitionJson(model);
        if (!configuration.isStandalone()) {
            startAdminServer(token, definitions);
        }
        Api.Settings settings = ClientPorts.settings(configuration, tls.apiKey(), encryption.isEnabled());
        clients = new ClientPorts(
                configuration, Api.servers(vertx, model, apiParts(extension.decorate(provisioning)), settings));
        extension.attach(
                new NodeExtension.Host(pool, clients.servers(), definitions, scheduler::runNow, work.deliveries()));
    }

    private ImportExportContext importExportContext(CompletableFuture<ApiModel> model, Provisioning provisioning) {
        return new ImportExportContext(
                model::join, provisioning, configuration.region(), new BulkPutAuthorizer(access.access(), model::join));
    }

    private Api.Parts apiParts(Provisioning provisioning) {
        return new Api.Parts(
                pool,
                scheduler,
                provisioning,
                extension.decorate(pool.capacities()),
                objectStores,
                regions.link(),
                access.access(),
                new Requests(),
                extension.adaptation(pool.groups()));
    }

    private BackgroundWork.Limits workLimits() {
        return new BackgroundWork.Limits(
                configuration.streamRetentionMillis(),
                configuration.collectionMaxBytes(),
                configuration.archiveMillis(),
                configuration.archiveBacklogBytes(),
                configuration.migrationSources());
    }

    private ObjectStoreProbe storeCheck(ObjectStores plain) {
        MissingKeys keys = new MissingKeys(plain.ofPool(), encryption.ring());
        return new ObjectStoreProbe(objectStores.ofPool(), configuration.node(), keys::find);
    }

    private BackgroundRunner backgroundRunner() {
        BackgroundBudget budget = pool.router().admission().budget();
        store.paceExports(() -> budget.pacer(Work.SNAPSHOT));
        consensus.paceSnapshots(() -> budget.pacer(Work.SNAPSHOT));
        return new BackgroundRunner(scheduler, budget);
    }

    private SinkConsumers sinks(BackgroundRunner runner) {
        return new SinkWiring(runner, closing.add(new HttpPoster(vertx)), lambda.destinations(), credentials)
                .consumers(configuration.region(), pool.clock()::millisOrZero, deliveryMetrics);
    }

    private ResourcePressure.Volume dataVolume() {
        File directory = configuration.dataDirectory().toFile();
        return new ResourcePressure.Volume(
                directory::getTotalSpace, directory::getUsableSpace, configuration.diskReserveBytes());
    }

    private TlsState tlsState() {
        return tls.state(consensus.plaintextPeers());
    }

    private void listenForMembers() {
        encryption.registerHandlers(pool.messages());
        access.grantCache().registerHandlers(pool.messages());
        work.versionUpgrader().registerHandlers(pool.messages());
        pool.messages().register(work.finalArchiving()::handle, MessageKind.SHUTDOWN_POLL);
        consensus.messenger().handle(pool.messages());
    }

    private void startAdminServer(AdminToken token, TableDefinitionJson definitions) {
        AdminPort admin = new AdminPort(configuration, pool, this::readiness);
        new ProbeAdmin(vertx, this::readiness, service, this::failures, metrics).register(admin.routes());
        admin.addPoolRoutes(pool.backups(objectStores.ofPool() != null), definitions);
        addStatusSections(admin.status());
        closing.add(admin.open(vertx, token, tls, this::tlsState, service));
    }

    private void addStatusSections(NodeStatus status) {
        status.add(StatusSections.poolVersion(work.versionUpgrader()::state));
        status.add(StatusSections.disk(pool.resourcePressure()::disk));
        status.add(StatusSections.load(load::load));
        status.add(StatusSections.objectStore(this::objectStore, pool.tables()::current));
        status.add(StatusSections.restrictions(
                configuration.migrationSources(),
                configuration.objectStore().allowed().stream()
                        .map(Object::toString)
                        .toList()));
        status.add(StatusSections.tls(this::tlsState));
        status.add(StatusSections.access(access::state));
        status.add(StatusSections.encryption(encryption::state));
        status.add(StatusSections.regions(regions::contacts));
        status.add(StatusSections.settings(pool.tables()::current));
        status.add(StatusSections.placement(
                pool.placements(),
                placement ->
                        RebalancePlanner.remainingMoves(placement, pool.loads().loads())));
    }

    /** Returns null if the pool has no operator. */
    private OperatorConnection operator(AdminToken token) {
        return configuration.provisioningUrl() == null
                ? null
                : closing.add(new OperatorConnection(vertx, configuration.provisioningUrl(), token, tls.operator()));
    }

    private Provisioning provisioning(OperatorConnection operatorOrNull) {
        return operatorOrNull == null
                ? new CatalogueProvisioning(
                        pool.tables(), new TableHoldGate(pool.tables(), pool.router(), objectStores.ofPool() != null))
                : new OperatorProvisioning(operatorOrNull, pool.tables(), scheduler);
    }

    private AccessControl accessControl(OperatorConnection operatorOrNull, NodeDirectory directory) {
        AccessControl.Roles roles =
                new AccessControl.Roles(operatorOrNull, directory.rights(), pool, configuration.region());
        AccessMetrics counted = new AccessMetrics(metrics);
        return new AccessControl(configuration.accessFile(), scheduler, pool.clock()::millis, roles, counted);
    }

    private void registerMetrics() {
        new PoolCollectors(pool, consensus, store, work, () -> readiness().ready()).register(metrics);
        metrics.register(new CertificateMetrics(this::tlsState, System::currentTimeMillis));
        metrics.register(new TaskMetrics(scheduler::taskHealth));
        ProcessMetrics.register(metrics);
    }

    private LoadMeter.Sources loadSources() {
        return new LoadMeter.Sources(
                cpus,
                tableMetrics::allReadUnits,
                tableMetrics::allWriteUnits,
                () -> pool.router().rejected() + clients.rejected(),
                pool.resourcePressure()::disk);
    }

    private ObjectStoreProbe.State objectStore() {
        ObjectStoreProbe.State state = storeCheck.state();
        String rejection = work.backupRejection();
        return new ObjectStoreProbe.State(
                state.configured(),
                state.failure() == null ? rejection : state.failure(),
                work.rpo(),
                state.missingKey());
    }

    /**
     * Joins or bootstraps the pool in the background. Leader tasks start without waiting for that, because this node
     * may lead each group as soon as it has it, and the last group may take long to arrive.
     */
    public void start() {
        refreshing.startNow();
        scheduler.register(consensus.purgeMonitor());
        consensus.purgeEarlyWhile(() -> pool.resourcePressure().disk().low());
        tls.watch(scheduler, consensus::renewConnections);
        selfCheck.watch("scheduler", task -> scheduler.schedule(task, 0));
        selfCheck.start();
        pool.recovery().requireEpoch(configuration.recoveryEpoch(), configuration.recoveryPoolId());
        pool.start();
        encryption.start(pool, store, consensus, scheduler);
        work.start();
        storeCheck.start(scheduler::register);
        load.start();
        Membership membership = pool.membership();
        membership.start();
        if (configuration.autoBootstrap() && membership.poolId().isEmpty()) {
            membership.form(UUID.randomUUID().toString());
        }
        membership
                .complete()
                .thenCompose(ignored -> PortException.withPortName(
                        configuration,
                        "region",
                        configuration.regions().port(),
                        regions.start(work, clients.forwarded())))
                .thenCompose(ignored -> extension.prepare())
                .thenCompose(ignored -> lambda.start(vertx))
                .thenCompose(ignored -> clients.start(selfCheck))
                .whenComplete((port, failure) -> {
                    if (failure == null) {
                        LOG.info("serving the API address={} port={}", configuration.address(), port);
                        serving.complete(null);
                    } else {
                        serving.completeExceptionally(failure);
                    }
                });
    }

    /** Completes when the API is served, or exceptionally if startup fails. */
    public CompletionStage<Void> serving() {
        return serving;
    }

    /** Completes with the reason when the process must be restarted. */
    public CompletionStage<String> restartRequired() {
        return selfCheck.restartRequired();
    }

    private void refresh() {
        // Refreshes the local groups, too.
        readinessLog.poll(readiness(), scheduler.nowMillis());
        failures = pool.failures();
        Set<String> existing = pool.locals().catalogue().tables().keySet();
        requestMetrics.retainTables(existing);
        tableMetrics.retainTables(existing);
        deliveryMetrics.retainTables(existing);
        archiveMetrics.retainTables(existing);
        regions.retainMetricsOf(existing);
        pool.hotKeys().counters().refresh();
    }

    private Readiness readiness() {
        Readiness readiness = pool.readiness();
        if (stopping || pool.leadership().draining()) {
            return Readiness.not(stopping ? "stopping" : "draining");
        }
        if (readiness.ready() && !pool.vectors().areLoaded()) {
            return Readiness.not("the vector indexes are still loading");
        }
        return readiness.ready() && !clients.isListening()
                ? Readiness.not("the API port is not listening yet")
                : readiness;
    }

    /** Returns the failures that require a restart; empty if there are none. Never blocks. */
    private List<String> failures() {
        return failures;
    }

    /**
     * Stops gracefully; see the class comment. Blocks for {@link #DRAIN_MILLIS} or
     * {@link Configuration#stopDelayMillis}, whichever is longer, and {@link #API_DRAIN} at most, and then for final
     * archiving, which has its own deadline.
     */
    @Override
    public void close() {
        stopping = true;
        selfCheck.close();
        work.finalArchiving().announceShutdown();
        CompletableFuture<Void> receivesNoClients = new CompletableFuture<>();
        scheduler.schedule(() -> receivesNoClients.complete(null), configuration.stopDelayMillis());
        clients.windDown();
        await(pool.leadership().drain(DRAIN_MILLIS));
        pool.leadership().close();
        if (clients.isListening()) {
            await(receivesNoClients);
            await(lambda.drain());
            await(clients.stop(API_DRAIN));
        }
        if (!configuration.isStandalone() && !pool.isFenced()) {
            // The standalone server keeps its archives on its own disk, and a fenced member's data is obsolete.
            await(work.finalArchiving().awaitArchived());
        }
        regions.stop();
        load.close();
        work.close();
        pool.stop();
        encryption.close();
        refreshing.close();
        closing.closeAll();
    }

    /** Counts requests and records that clients reach this node. */
    private final class Requests implements RequestObserver {
        @Override
        public void responded(String operation, String table, String result, long nanos) {
            service.recordRequest(TimeUnit.NANOSECONDS.toMillis(nanos));
            requestMetrics.responded(operation, table, result, nanos);
        }

        @Override
        public TableUsageObserver usage() {
            return requestMetrics.usage();
        }
    }

    /** Waits for a startup or shutdown step. Failures during shutdown are reported elsewhere. */
    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    List<Replica> replicas() {
        return consensus.replicas();
    }
}
