package dev.tepui.storage.node;

import dev.tepui.storage.api.Api;
import dev.tepui.storage.api.bulk.BulkPutAuthorizer;
import dev.tepui.storage.archive.objectstore.ObjectStoreProbe;
import dev.tepui.storage.archive.objectstore.ObjectStores;
import dev.tepui.storage.archive.objectstore.encrypted.MissingKeys;
import dev.tepui.storage.background.BackgroundWork;
import dev.tepui.storage.background.importexport.ImportExportContext;
import dev.tepui.storage.background.job.AttemptJournal;
import dev.tepui.storage.background.maintenance.SplitPolicy;
import dev.tepui.storage.background.region.RegionWork;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.pool.RebalancePlanner;
import dev.tepui.storage.node.admin.AdminToken;
import dev.tepui.storage.node.admin.IntegrityAdmin;
import dev.tepui.storage.node.admin.ProbeAdmin;
import dev.tepui.storage.node.admin.StatusReport;
import dev.tepui.storage.node.admin.StatusSections;
import dev.tepui.storage.node.metrics.AccessMetrics;
import dev.tepui.storage.node.metrics.AntiEntropyMetrics;
import dev.tepui.storage.node.metrics.CacheMetrics;
import dev.tepui.storage.node.metrics.CertificateMetrics;
import dev.tepui.storage.node.metrics.IntegrityMetrics;
import dev.tepui.storage.node.metrics.TableScopedMetrics;
import dev.tepui.storage.node.metrics.TaskMetrics;
import dev.tepui.storage.node.mounted.CredentialsFile;
import dev.tepui.storage.node.tls.NodeTls;
import dev.tepui.storage.node.tls.TlsState;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.admission.BackgroundBudget;
import dev.tepui.storage.pool.catalogue.TableHoldGate;
import dev.tepui.storage.pool.damage.Incidents;
import dev.tepui.storage.pool.load.CpuUsage;
import dev.tepui.storage.pool.load.LoadMeter;
import dev.tepui.storage.pool.membership.Membership;
import dev.tepui.storage.pool.membership.NodeDirectory;
import dev.tepui.storage.pool.membership.Readiness;
import dev.tepui.storage.pool.membership.ReadinessLog;
import dev.tepui.storage.pool.membership.ServiceReadiness;
import dev.tepui.storage.pool.message.MessageKind;
import dev.tepui.storage.pool.placement.Placements;
import dev.tepui.storage.pool.provisioning.CatalogueProvisioning;
import dev.tepui.storage.pool.provisioning.OperatorConnection;
import dev.tepui.storage.pool.provisioning.OperatorProvisioning;
import dev.tepui.storage.pool.provisioning.Provisioning;
import dev.tepui.storage.pool.region.RegionContact;
import dev.tepui.storage.pool.region.RegionLink;
import dev.tepui.storage.pool.repair.Scrubber;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/**
 * A storage node. Wires the components together and starts and stops them in order.
 *
 * <p>Startup order: data directory, store, consensus, router, admin port (probes respond from here on), membership, and
 * the API port once every local replica runs and the catalogue has caught up.
 *
 * <p>At shutdown, the node reports not ready, transfers leadership, accepts new connections until no more clients are
 * routed to it, drains API connections, and archives the last writes if the pool is losing quorum. It then closes
 * everything in reverse startup order.
 */
public final class Node implements AutoCloseable {
    private static final long REFRESH_MILLIS = 200;
    private static final long DRAIN_MILLIS = 5_000;
    private static final long FIRST_STORE_CHECK_MILLIS = 2_000;

    private final Configuration configuration;
    private final NodeExtension extension;
    private final ShutdownSequence closing = new ShutdownSequence();
    private final CollectorRegistry metrics = new CollectorRegistry();
    private final CompletableFuture<Void> serving = new CompletableFuture<>();
    private final ReadinessLog readinessLog = new ReadinessLog();
    private final NodeScheduler scheduler;
    private final Machine machine;
    private final TableScopedMetrics counters;
    private final ServiceReadiness service;
    private final PeriodicTask refreshing;
    private final NodeTls tls;
    private final FileEncryption encryption;
    private final Engines engines;
    private final Network network;
    private final PoolMember pool;
    private final BackgroundRunner runner;
    private final RegionLink regions;
    private final ObjectStores objectStores;
    private final ObjectStoreProbe storeCheck;
    private final BackgroundWork work;
    private final LoadMeter load;
    private final AccessControl access;

    private final IntegrityAdmin integrity;
    private volatile Listeners ports;
    private volatile List<String> failures = List.of();
    private volatile boolean stopping;

    /** Returns the release version from the jar's manifest, or {@code development} when run from classes. */
    public static String version() {
        return Optional.ofNullable(Node.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    /**
     * Opens everything that is needed before the first port listens; {@link #start} does the rest. The node closes the
     * adapters. {@link NodeOpener} calls this.
     */
    Node(Configuration configuration, NodeExtension extension, Adapters adapters, Incidents incidents) {
        this.configuration = configuration;
        this.extension = extension;
        machine = closing.add(adapters).machine();
        scheduler = new NodeScheduler(adapters.timer(), machine);
        counters = new TableScopedMetrics(metrics, machine::epochMillis);
        service = new ServiceReadiness(scheduler::nowMillis);
        refreshing = PeriodicTask.of("status-refresh", REFRESH_MILLIS, scheduler, this::refresh);

        // Loading the API model takes as long as opening the data, so both run in parallel.
        CompletableFuture<ApiModel> model = CompletableFuture.supplyAsync(
                Api::loadModel, task -> machine.newThread("api-model", task).start());
        try {
            AdminToken token = Configuration.load(() -> new AdminToken(configuration.adminTokenFile(), scheduler));
            ExternalCredentials credentials =
                    Configuration.load(() -> CredentialsFile.watch(configuration.credentialsFile(), scheduler));
            tls = configuration.tls().open(configuration.self().host());
            NodeDirectory directory = closing.add(NodeDirectory.open(
                    configuration.dataDirectory(), configuration.pool(), configuration.node(), incidents));
            encryption = FileEncryption.open(directory, configuration.encryption());
            Placements placements = new Placements(configuration.placement(directory.groups(configuration.groups())));
            engines = closing.add(adapters.openEngines(directory, encryption.ring(), placements, tls));
            network = closing.add(adapters.openNetwork(tls));
            CpuUsage cpus = adapters.cpus();
            pool = closing.add(poolMember(directory, placements, cpus));
            runner = new BackgroundRunner(scheduler, pool.router().admission().budget());
            regions = network.connectToRegions(scheduler, pool.clock());
            SinkWiring sinks = closing.add(new SinkWiring(configuration, pool, runner, credentials));
            ObjectStores plain = network.openObjectStores();
            objectStores = closing.add(encryption.protect(plain, pool));
            storeCheck = new ObjectStoreProbe(
                    objectStores.ofPool(),
                    configuration.node(),
                    new MissingKeys(plain.ofPool(), encryption.ring())::find);
            OperatorConnection operator = network.connectToOperator(token);
            Provisioning provisioning = provisioning(operator);
            access = accessControl(operator, directory);
            work = new BackgroundWork(
                    workParts(directory, sinks, provisioning, model),
                    workLimits(),
                    source -> network.openSource(source, credentials, pool.clock()::timestampMillis));
            load = new LoadMeter(loadSources(cpus), scheduler);
            pool.locals().onChanges(work.deliveries()::changed);
            integrity = integrity(directory);
            listenForMembers();
            registerMetrics();
            ports = closing.add(network.listen(endpoints(token, model.join(), provisioning, sinks)));
        } catch (RuntimeException failure) {
            closing.closeAll();
            throw failure;
        }
    }

    private PoolMember poolMember(NodeDirectory directory, Placements placements, CpuUsage cpus) {
        return new PoolMember(new PoolMember.Parts(
                directory,
                engines.store(),
                engines.consensus(),
                placements,
                configuration.self(),
                scheduler,
                engines.vectors(),
                engines.volume(),
                cpus,
                configuration.region(),
                () -> extension.isWarm() && readiness().ready()));
    }

    private IntegrityAdmin integrity(NodeDirectory directory) {
        long interval = configuration.verificationMillis();
        BackgroundBudget budget = pool.router().admission().budget();
        Scrubber scrubber = new Scrubber(
                engines.verifiableFiles(), directory.incidents(), directory.scrub(), interval, scheduler, budget);
        closing.add(scrubber::close);
        return new IntegrityAdmin(directory.incidents(), pool.repairs(), scrubber, work.comparisons(), interval);
    }

    private BackgroundWork.Parts workParts(
            NodeDirectory directory, SinkWiring sinks, Provisioning provisioning, CompletableFuture<ApiModel> model) {
        return new BackgroundWork.Parts(
                pool,
                runner,
                sinks.consumers(network.poster(), counters.deliveries(), extension),
                counters.deliveries(),
                counters.tables()::expired,
                objectStores,
                engines.openScratch(),
                new AttemptJournal(directory.attempts()),
                new BackgroundWork.Storage(engines.store(), engines.compactions(), engines.syncDelays()),
                counters.archives(),
                new ImportExportContext(
                        model::join,
                        provisioning,
                        configuration.region(),
                        new BulkPutAuthorizer(access.access(), model::join)),
                new RegionWork.Dependencies(
                        configuration.region(),
                        regions,
                        provisioning,
                        model.thenApply(TableDefinitionJson::new)::join,
                        counters.regions(),
                        configuration.regions().compareMillis(),
                        configuration.regions().awayMillis()));
    }

    private Endpoints endpoints(AdminToken token, ApiModel model, Provisioning provisioning, SinkWiring sinks) {
        TableDefinitionJson definitions = new TableDefinitionJson(model);
        Api.Parts api = apiParts(extension.decorate(provisioning));
        extension.attach(new NodeExtension.Host(api, definitions, scheduler::runNow, work.deliveries()));
        Api.Settings settings = ApiSettings.of(configuration, tls.apiKey(), encryption.isEnabled());
        Api.Handlers handlers = Api.handlers(model, api, settings);
        handlers.cache().ifPresent(cache -> metrics.register(new CacheMetrics(closing.add(cache))));
        return new Endpoints(
                configuration.ports().admin() == 0 ? null : adminEndpoint(token, definitions),
                handlers,
                work.regions(),
                sinks.functions(),
                this::failures,
                engines.consensus(),
                scheduler,
                metrics);
    }

    private Api.Parts apiParts(Provisioning provisioning) {
        return new Api.Parts(
                pool,
                scheduler,
                provisioning,
                extension.decorate(pool.capacities()),
                objectStores,
                regions,
                access.access(),
                new ServedRequests(
                        service,
                        counters.requests(),
                        configuration
                                .diagnostics()
                                .open(
                                        configuration.pool(),
                                        configuration.node(),
                                        machine,
                                        closing,
                                        () -> pool.tables().current().tenants())),
                extension.adaptation(pool.tables(), pool.groups()));
    }

    private BackgroundWork.Limits workLimits() {
        return new BackgroundWork.Limits(
                configuration.streamRetentionMillis(),
                configuration.collectionMaxBytes(),
                configuration.archiveMillis(),
                configuration.archiveBacklogBytes(),
                configuration.migrationSources(),
                configuration.verificationMillis());
    }

    private TlsState tlsState() {
        return tls.state(engines.plaintextPeers());
    }

    private void listenForMembers() {
        encryption.registerHandlers(pool.messages());
        access.grantCache().registerHandlers(pool.messages());
        work.versionUpgrader().registerHandlers(pool.messages());
        pool.messages().register(work.finalArchiving()::handle, MessageKind.SHUTDOWN_POLL);
        engines.consensus().messenger().handle(pool.messages());
    }

    private Endpoints.Admin adminEndpoint(AdminToken token, TableDefinitionJson definitions) {
        AdminPort admin = new AdminPort(configuration, pool, this::readiness);
        ExecutorService scrapes = machine.newPool("metrics", 2, Integer.MAX_VALUE);
        closing.add(scrapes::shutdownNow);
        Supplier<Tenants> tenants = () -> pool.tables().current().tenants();
        new ProbeAdmin(scrapes, this::readiness, service, this::failures, metrics, tenants)
                .register(admin.routes(), token);
        admin.addPoolRoutes(pool.backups(objectStores.ofPool() != null), definitions, scheduler);
        addStatusSections(admin.status());
        integrity.register(admin.routes(), admin.status());
        return admin.endpoint(token, this::tlsState, service);
    }

    private List<RegionContact> contacts() {
        return regions.others().stream().map(regions::contact).toList();
    }

    private void addStatusSections(StatusReport status) {
        status.add(StatusSections.poolVersion(work.versionUpgrader()::state));
        status.add(StatusSections.disk(
                pool.resourcePressure()::disk, engines.consensus()::diskHealth, work::keptBytes, engines::ownBytes));
        status.add(report -> engines.indexMemory().ifPresent(memory -> report.put("indexMemory", memory)));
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
        status.add(StatusSections.regions(this::contacts));
        status.add(StatusSections.settings(pool.tables()::current));
        status.add(StatusSections.placement(pool.placements(), this::groupsLeft));
    }

    private int groupsLeft(Placement placement) {
        int splits = pool.placements().supports(PoolFeature.SPLITS) ? SplitPolicy.remainingForCells(placement) : 0;
        return splits + RebalancePlanner.remainingMoves(placement, pool.loads().loads());
    }

    private Provisioning provisioning(OperatorConnection operatorOrNull) {
        return operatorOrNull == null
                ? new CatalogueProvisioning(
                        pool.tables(),
                        new TableHoldGate(pool.tables(), pool.router(), objectStores.ofPool() != null),
                        scheduler)
                : new OperatorProvisioning(operatorOrNull, pool.tables(), pool::syncCatalogues, scheduler);
    }

    private AccessControl accessControl(OperatorConnection operatorOrNull, NodeDirectory directory) {
        AccessControl.Roles roles =
                new AccessControl.Roles(operatorOrNull, directory.rights(), pool, configuration.region());
        AccessMetrics counted = new AccessMetrics(metrics);
        return new AccessControl(configuration.accessFile(), scheduler, pool.clock(), roles, counted);
    }

    private void registerMetrics() {
        new PoolCollectors(pool, engines, work, () -> readiness().ready()).register(metrics);
        metrics.register(new CertificateMetrics(this::tlsState, machine::epochMillis));
        metrics.register(new TaskMetrics(scheduler::taskHealth));
        metrics.register(new IntegrityMetrics(integrity::state, machine::epochMillis));
        metrics.register(new AntiEntropyMetrics(pool.tables()::current));
        counters.deliveries().watch(work.deliveries()::statuses, metrics);
        counters.regions().watch(this::contacts, work.deliveries()::statuses, machine::epochMillis, metrics);
    }

    private LoadMeter.Sources loadSources(CpuUsage cpus) {
        return new LoadMeter.Sources(
                cpus,
                counters.tables()::allReadUnits,
                counters.tables()::allWriteUnits,
                () -> pool.router().rejected() + ports.rejected(),
                pool.resourcePressure()::disk,
                runner.budget()::spent,
                work::keptBytes);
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
        engines.start(pool, scheduler);
        pool.recovery().requireEpoch(configuration.recoveryEpoch(), configuration.recoveryPoolId());
        pool.start();
        encryption.start(pool, engines.encryptedFiles(), scheduler);
        work.start();
        startStoreCheck();
        load.start();
        integrity.scrubber().start();
        Membership membership = pool.membership();
        membership.start();
        if (configuration.autoBootstrap() && membership.poolId().isEmpty()) {
            membership.form(machine.uuid().toString());
        }
        membership
                .complete()
                .thenCompose(ignored -> ports.openToRegions())
                .thenCompose(ignored -> pool.awaitCatalogue())
                .thenCompose(ignored -> extension.prepare())
                .thenCompose(ignored -> ports.openToClients())
                .whenComplete((opened, failure) -> {
                    if (failure == null) {
                        serving.complete(null);
                    } else {
                        serving.completeExceptionally(failure);
                    }
                });
    }

    private void startStoreCheck() {
        if (objectStores.ofPool() != null) {
            Executor lane = runner.lane("object-store-check", 1);
            new PeriodicTask(
                            "object-store-check",
                            ObjectStoreProbe.PERIOD_MILLIS,
                            scheduler,
                            () -> CompletableFuture.runAsync(storeCheck::poll, lane))
                    .withDelay(storeCheck::delayMillis)
                    .startAfter(FIRST_STORE_CHECK_MILLIS);
        }
    }

    /** Completes when the API is served, or exceptionally if startup fails. */
    public CompletionStage<Void> serving() {
        return serving;
    }

    /** Completes with the reason when the process must be restarted. */
    public CompletionStage<String> restartRequired() {
        return ports.restartRequired().applyToEither(pool.repairs().restartRequired(), reason -> reason);
    }

    private void refresh() {
        // Refreshes the local groups, too.
        readinessLog.poll(readiness(), scheduler.nowMillis());
        failures = pool.failures();
        counters.removeDeletedTables(pool.locals().catalogue(), scheduler.nowMillis());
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
        return readiness.ready() && (ports == null || !ports.isListening())
                ? Readiness.not("the API port is not listening yet")
                : readiness;
    }

    /** Returns the failures that require a restart; empty if there are none. Never blocks. */
    private List<String> failures() {
        return failures;
    }

    /**
     * Stops gracefully; see the class comment. Blocks for {@link #DRAIN_MILLIS} or
     * {@link Configuration#stopDelayMillis}, whichever is longer, then while the ports drain, and then for final
     * archiving, which has its own deadline.
     */
    @Override
    public void close() {
        stopping = true;
        work.finalArchiving().announceShutdown();
        CompletableFuture<Void> receivesNoClients = scheduler.after(configuration.stopDelayMillis());
        ports.windDown();
        await(pool.leadership().drain(DRAIN_MILLIS));
        pool.leadership().close();
        if (ports.isListening()) {
            await(receivesNoClients);
            await(ports.drain());
        }
        if (extension.archivesAtShutdown() && !pool.isFenced()) {
            // A fenced member's data is obsolete.
            await(work.finalArchiving().awaitArchived());
        }
        ports.closeToRegions();
        load.close();
        work.close();
        pool.stop();
        encryption.close();
        refreshing.close();
        closing.closeAll();
    }

    /** Waits for a startup or shutdown step. Failures during shutdown are reported elsewhere. */
    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    List<Replica> replicas() {
        return engines.consensus().replicas();
    }
}
