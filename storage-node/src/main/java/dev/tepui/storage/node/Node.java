package dev.tepui.storage.node;

import dev.tepui.storage.admin.AdminPort;
import dev.tepui.storage.admin.AdminRoutes;
import dev.tepui.storage.admin.AdminServer;
import dev.tepui.storage.admin.AdminToken;
import dev.tepui.storage.admin.IntegrityAdmin;
import dev.tepui.storage.admin.ProbeAdmin;
import dev.tepui.storage.admin.StatusReport;
import dev.tepui.storage.admin.StatusSections;
import dev.tepui.storage.api.Api;
import dev.tepui.storage.background.BackgroundWork;
import dev.tepui.storage.background.job.AttemptJournal;
import dev.tepui.storage.background.load.ScratchFiles;
import dev.tepui.storage.background.maintenance.SplitPolicy;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.metrics.AccessMetrics;
import dev.tepui.storage.metrics.CertificateMetrics;
import dev.tepui.storage.metrics.IntegrityMetrics;
import dev.tepui.storage.metrics.TableScopedMetrics;
import dev.tepui.storage.metrics.TaskMetrics;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RebalancePlanner;
import dev.tepui.storage.mounted.CredentialsFile;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.mounted.tls.TlsState;
import dev.tepui.storage.objectstore.ObjectStoreProbe;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.encrypted.MissingKeys;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.TableHoldGate;
import dev.tepui.storage.pool.control.provisioning.CatalogueProvisioning;
import dev.tepui.storage.pool.control.provisioning.OperatorConnection;
import dev.tepui.storage.pool.control.provisioning.OperatorProvisioning;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.integrity.repair.Scrubber;
import dev.tepui.storage.pool.member.load.CpuUsage;
import dev.tepui.storage.pool.member.load.LoadMeter;
import dev.tepui.storage.pool.member.membership.Membership;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.membership.ReadinessLog;
import dev.tepui.storage.pool.member.membership.ServiceReadiness;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.pool.request.protection.ResourcePressure;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A storage node. Wires the components together and starts and stops them in order.
 *
 * <p>Startup order: data directory, store, consensus, router, admin port (probes respond from here on), membership, and
 * the API port once every local replica runs, the pool has a supported version and the catalogue has caught up.
 *
 * <p>At shutdown, the node reports not ready, transfers leadership, accepts new connections until no more clients are
 * routed to it, drains API connections, and archives the last writes if the pool is losing quorum. It then closes
 * everything in reverse startup order.
 */
public final class Node implements AutoCloseable {
    private static final long REFRESH_MILLIS = 200;
    private static final long DRAIN_MILLIS = 5_000;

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
                Features::apiModel, task -> machine.newThread("api-model", task).start());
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
            ObjectStores plain = network.openObjectStores();
            objectStores = closing.add(encryption.protect(plain, pool));
            OperatorConnection operator = network.connectToOperator(token);
            Provisioning provisioning = provisioning(operator);
            access = accessControl(operator, directory);
            work = backgroundWork(directory);
            load = new LoadMeter(loadSources(cpus), scheduler);
            pool.locals().onChanges(work.deliveries()::changed);
            integrity = integrity(directory);
            registerMetrics();
            TableDefinitionJson definitions = new TableDefinitionJson(model.join());
            Core core = core(model.join(), definitions, provisioning);
            ObjectStoreProbe probe = new ObjectStoreProbe(
                    objectStores.ofPool(),
                    configuration.node(),
                    new MissingKeys(plain.ofPool(), encryption.ring())::find);
            Features features = extension.hasFeatures()
                    ? Features.register(
                            core,
                            new Features.Resources(
                                    configuration,
                                    extension,
                                    engines,
                                    network,
                                    tls,
                                    credentials,
                                    definitions,
                                    probe,
                                    token))
                    : Features.NONE;
            listenForMembers();
            ports = closing.add(network.listen(endpoints(token, core, features)));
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

    private BackgroundWork backgroundWork(NodeDirectory directory) {
        ResourcePressure pressure = pool.resourcePressure();
        ScratchFiles scratch = new ScratchFiles(
                directory.scratch(),
                () -> pressure.disk().freeBytes() - pressure.reserveBytes(),
                encryption.ring() != null);
        return new BackgroundWork(
                pool,
                runner,
                new BackgroundWork.Storage(
                        engines.store(),
                        engines.compactions(),
                        engines.syncDelays(),
                        scratch,
                        objectStores.ofPool() != null),
                new BackgroundWork.Limits(
                        configuration.streamRetentionMillis(),
                        configuration.collectionMaxBytes(),
                        configuration.verificationMillis()),
                new AttemptJournal(directory.attempts()),
                counters.deliveries(),
                counters.tables()::expired);
    }

    private Core core(ApiModel model, TableDefinitionJson definitions, Provisioning provisioning) {
        Api.Parts parts = apiParts(extension.decorate(provisioning));
        extension.attach(new NodeExtension.Host(parts, definitions, scheduler::runNow, work.deliveries()));
        Api api = new Api(model, parts, ApiSettings.of(configuration, tls.apiKey(), encryption.isEnabled()));
        StatusReport status = new StatusReport(identity(), pool.membership()::poolId, this::readiness, pool::replicas);
        Backups backups = pool.backups(objectStores.ofPool() != null);
        AdminPort admin = new AdminPort(status, pool, backups, definitions, configuration.region(), scheduler);
        addStatusSections(status);
        integrity.register(admin.routes(), status);
        return new Core(pool, runner, objectStores, backups, provisioning, work, api, admin, counters, closing::add);
    }

    private AdminServer.Identity identity() {
        Member self = configuration.self();
        return new AdminServer.Identity(
                configuration.node(), self.host(), self.zone(), configuration.pool(), version());
    }

    private Endpoints endpoints(AdminToken token, Core core, Features features) {
        return new Endpoints(
                configuration.ports().admin() == 0
                        ? null
                        : adminEndpoint(token, core.admin().routes()),
                core.api().server(),
                features,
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

    private TlsState tlsState() {
        return tls.state(engines.plaintextPeers());
    }

    private void listenForMembers() {
        encryption.registerHandlers(pool.messages());
        access.grantCache().registerHandlers(pool.messages());
        work.versionUpgrader().registerHandlers(pool.messages());
        engines.consensus().messenger().handle(pool.messages());
    }

    private Endpoints.Admin adminEndpoint(AdminToken token, AdminRoutes routes) {
        ExecutorService scrapes = machine.newPool("metrics", 2, Integer.MAX_VALUE);
        closing.add(scrapes::shutdownNow);
        Supplier<Tenants> tenants = () -> pool.tables().current().tenants();
        new ProbeAdmin(scrapes, this::readiness, service, this::failures, metrics, tenants).register(routes, token);
        return new Endpoints.Admin(
                routes, new AdminServer.Guard(identity(), token, pool.membership()::poolId, this::tlsState), service);
    }

    private void addStatusSections(StatusReport status) {
        status.add(StatusSections.poolVersion(work.versionUpgrader()::state));
        status.add(StatusSections.disk(
                pool.resourcePressure()::disk, engines.consensus()::diskHealth, work::keptBytes, engines::ownBytes));
        status.add(report -> engines.indexMemory().ifPresent(memory -> report.put("indexMemory", memory)));
        status.add(StatusSections.load(load::load));
        status.add(StatusSections.restrictions(
                configuration.migrationSources(),
                configuration.objectStore().allowed().stream()
                        .map(Object::toString)
                        .toList()));
        status.add(StatusSections.tls(this::tlsState));
        status.add(StatusSections.access(access::state));
        status.add(StatusSections.encryption(encryption::state));
        status.add(StatusSections.settings(pool.tables()::current));
        status.add(StatusSections.placement(pool.placements(), this::groupsLeft));
    }

    private int groupsLeft(Placement placement) {
        return SplitPolicy.remainingForCells(placement)
                + RebalancePlanner.remainingMoves(placement, pool.loads().loads());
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
        counters.deliveries().watch(work.deliveries()::statuses, metrics);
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
        CompletionStage<Void> working = work.start();
        load.start();
        integrity.scrubber().start();
        Membership membership = pool.membership();
        membership.start();
        if (configuration.autoBootstrap() && membership.poolId().isEmpty()) {
            membership.form(machine.uuid().toString());
        }
        membership
                .complete()
                .thenCompose(ignored -> working)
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
        if (!pool.placements().supportedVersion().isDone() && (readiness.ready() || readiness.lacksOnlyLeaders())) {
            return new Readiness(Stream.concat(readiness.reasons().stream(), Stream.of(Placements.UNSUPPORTED_VERSION))
                    .toList());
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
        work.announceShutdown();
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
            await(work.finish());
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
