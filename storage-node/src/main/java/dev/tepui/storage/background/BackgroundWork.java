package dev.tepui.storage.background;

import dev.tepui.storage.archive.file.ScratchSpace;
import dev.tepui.storage.archive.objectstore.ObjectStores;
import dev.tepui.storage.archive.objectstore.VerifiedRpo;
import dev.tepui.storage.background.archiving.ArchiveContext;
import dev.tepui.storage.background.archiving.ArchiveMaintenance;
import dev.tepui.storage.background.archiving.ArchiveObserver;
import dev.tepui.storage.background.archiving.ArchiveWork;
import dev.tepui.storage.background.archiving.PooledArchiveThreads;
import dev.tepui.storage.background.archiving.ShutdownArchiver;
import dev.tepui.storage.background.comparison.ReplicaComparisons;
import dev.tepui.storage.background.deletion.KeptExpiry;
import dev.tepui.storage.background.deletion.KeptTableEvictor;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.background.delivery.IndexConsumer;
import dev.tepui.storage.background.delivery.RaftLeadership;
import dev.tepui.storage.background.importexport.ImportExportContext;
import dev.tepui.storage.background.job.AttemptJournal;
import dev.tepui.storage.background.job.CrashGuard;
import dev.tepui.storage.background.job.JobScheduler;
import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.background.job.RestoreJob;
import dev.tepui.storage.background.maintenance.ChangeLogTrimmer;
import dev.tepui.storage.background.maintenance.CompactionPacer;
import dev.tepui.storage.background.maintenance.ExpiryIndexer;
import dev.tepui.storage.background.maintenance.ExpirySweeper;
import dev.tepui.storage.background.maintenance.GroupMover;
import dev.tepui.storage.background.maintenance.GroupRebalancer;
import dev.tepui.storage.background.maintenance.HotGroupDetector;
import dev.tepui.storage.background.maintenance.PoolVersionUpgrader;
import dev.tepui.storage.background.maintenance.RecoveryRepair;
import dev.tepui.storage.background.maintenance.SpaceReclamation;
import dev.tepui.storage.background.maintenance.SplitCoordinator;
import dev.tepui.storage.background.maintenance.SplitPolicy;
import dev.tepui.storage.background.maintenance.TableAutoscaler;
import dev.tepui.storage.background.maintenance.TimeMarker;
import dev.tepui.storage.background.maintenance.TransactionRecovery;
import dev.tepui.storage.background.maintenance.VectorLoader;
import dev.tepui.storage.background.migration.MigrationWork;
import dev.tepui.storage.background.migration.source.SourceSettings;
import dev.tepui.storage.background.migration.source.SourceTable;
import dev.tepui.storage.background.region.RegionWork;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.background.sink.CountingPropagationStep;
import dev.tepui.storage.background.sink.SinkConsumers;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.migration.AllowedSources;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.catalogue.DeletedTableStep;
import dev.tepui.storage.pool.catalogue.FinalBackupStep;
import dev.tepui.storage.pool.catalogue.GenerationSealStep;
import dev.tepui.storage.pool.catalogue.IndexCompletionStep;
import dev.tepui.storage.pool.catalogue.ReplacedTableReleaseStep;
import dev.tepui.storage.pool.catalogue.RestoreSwitchStep;
import dev.tepui.storage.pool.catalogue.ScalableTargets;
import dev.tepui.storage.pool.catalogue.StreamExpiryStep;
import dev.tepui.storage.pool.catalogue.TableDrainStep;
import dev.tepui.storage.pool.catalogue.TableRemovalStep;
import dev.tepui.storage.pool.catalogue.TableReopenStep;
import dev.tepui.storage.pool.catalogue.TableStep;
import dev.tepui.storage.pool.catalogue.TableStepRunner;
import dev.tepui.storage.pool.catalogue.Tables;
import dev.tepui.storage.pool.catalogue.TimeToLivePropagationStep;
import dev.tepui.storage.pool.catalogue.VersionCleanupStep;
import dev.tepui.storage.pool.migration.MigrationStep;
import dev.tepui.storage.pool.placement.Groups;
import dev.tepui.storage.task.Worker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates, starts and stops all background tasks of a node. Most of them act only for the groups that the node leads.
 */
public final class BackgroundWork implements AutoCloseable {
    private static final long TRIMMING_MAX_MILLIS = 60_000;
    private static final int DELIVERY_THREADS = 2;

    /** By default, the archive backlog may use a tenth of the data volume. */
    private static final int BACKLOG_SHARE = 10;

    /**
     * The dependencies of the background tasks.
     *
     * @param sinks the consumers that send table changes to sinks
     * @param observer is notified of deliveries
     * @param expired is notified of the number of expired items deleted from a table
     * @param objectStores the object stores for backups
     * @param scratch temporary space for sorting data read from them
     * @param attempts records the parts of jobs that this process runs
     * @param storage this node's local store
     * @param archived is notified of archiving events
     * @param exchange the dependencies of imports and exports
     * @param regions the connection to other regions
     */
    public record Parts(
            PoolMember pool,
            BackgroundRunner runner,
            SinkConsumers sinks,
            DeliveryObserver observer,
            ObjIntConsumer<String> expired,
            ObjectStores objectStores,
            ScratchSpace.Factory scratch,
            AttemptJournal attempts,
            Storage storage,
            ArchiveObserver archived,
            ImportExportContext exchange,
            RegionWork.Dependencies regions) {}

    /** A store and the control of its compactions. */
    public record Storage(Store store, Compactions compactions, SyncDelays syncs) {}

    /**
     * The configured limits.
     *
     * @param streamRetentionMillis the retention period of stream records
     * @param collectionMaxBytes the maximum size of an item collection
     * @param archiveMillis the interval at which changes are copied to the object store
     * @param archiveBacklogBytes the maximum size of unarchived changes; 0 for a tenth of the data volume
     * @param verificationMillis the time within which the replicas of every group are compared
     */
    public record Limits(
            long streamRetentionMillis,
            long collectionMaxBytes,
            long archiveMillis,
            long archiveBacklogBytes,
            AllowedSources migrationSources,
            long verificationMillis) {}

    private final List<Worker> workers = new ArrayList<>();
    private final RegionWork regions;
    private final MigrationWork migrations;
    private final DeliveryScheduler deliveries;
    private final ExpirySweeper expirySweeping;
    private final TransactionRecovery transactionRecovery;
    private final SplitCoordinator splitting;
    private final PoolVersionUpgrader versionUpgrader;
    private final ReplicaComparisons comparisons;
    private final CrashGuard crashGuard;
    private final KeptTableEvictor evictor;
    private final ArchiveWork archiveWork;
    private final ShutdownArchiver finalArchiving;
    private final BackgroundRunner runner;

    /** Creates the workers; {@link #start} starts them. */
    public BackgroundWork(Parts parts, Limits limits, Function<SourceSettings, SourceTable> migrationSources) {
        PoolMember pool = parts.pool();
        long streamRetentionMillis = limits.streamRetentionMillis();
        Groups groups = pool.groups();
        Tables tables = pool.tables();
        runner = parts.runner();
        Executor executor = runner.lane("delivery", DELIVERY_THREADS);
        add(tableWork(parts, streamRetentionMillis));
        add(trimming(pool, runner, streamRetentionMillis));
        regions = add(new RegionWork(pool, runner, executor, parts.regions()));
        migrations = add(new MigrationWork(pool, runner, migrationParts(parts, migrationSources, limits)));
        deliveries = add(new DeliveryScheduler(
                new DeliveryScheduler.Parts(groups, runner, executor, parts.observer()),
                new DeliveryScheduler.Scope(
                        tables::current,
                        table -> consumers(parts, table),
                        pool::leads,
                        group -> RaftLeadership.of(pool.consensus(), group))));
        add(new ExpiryIndexer(groups, tables::current, pool::leads, runner));
        add(new TimeMarker(new TimeMarker.Parts(
                groups, tables::current, pool::leads, pool.clock(), pool.placements()::poolVersion, runner)));
        transactionRecovery = add(new TransactionRecovery(groups, pool::leads, runner));
        add(new GroupRebalancer(
                new GroupRebalancer.Parts(groups, pool.placements(), pool.loads()::loads, pool::leads, runner)));
        add(new GroupMover(new GroupMover.Parts(
                groups,
                pool.tables(),
                pool.consensus()::replicas,
                pool.self().address(),
                runner,
                pool.repairs()::verifyLastCopy)));
        splitting = add(new SplitCoordinator(new SplitCoordinator.Parts(
                groups, pool.placements(), pool.loads()::loads, pool.consensus()::replica, runner)));
        add(new RecoveryRepair(pool, runner));
        comparisons = add(new ReplicaComparisons(pool, runner, limits.verificationMillis()));
        add(new HotGroupDetector(new HotGroupDetector.Parts(
                groups,
                pool.placements(),
                pool.consensus()::replicas,
                pool.locals()::writtenHashes,
                pool.locals()::itemBytes,
                pool.resourcePressure()::reserveBytes,
                runner.machine().processors(),
                runner)));
        versionUpgrader = add(new PoolVersionUpgrader(new PoolVersionUpgrader.Parts(
                groups,
                pool.placements(),
                pool::leads,
                pool.self(),
                pool.consensus().messenger(),
                runner)));
        expirySweeping = add(new ExpirySweeper(new ExpirySweeper.Parts(
                groups,
                tables::current,
                pool::leads,
                pool.clock(),
                runner,
                limits.collectionMaxBytes(),
                parts.expired())));
        add(tableScaling(pool, runner));
        add(new VectorLoader(pool.vectors(), runner));
        evictor = add(new KeptTableEvictor(pool, parts.storage().store(), runner));
        addSpaceReclamation(pool, parts.storage());
        JobScheduler.Parts jobParts = jobParts(parts);
        crashGuard = new CrashGuard(jobParts, parts.attempts());
        add(new JobScheduler(jobParts, works(parts, limits, crashGuard)));
        archiveWork = add(archiveWork(parts, limits));
        finalArchiving = archiveWork.finalArchiving(peers(pool));
    }

    private void addSpaceReclamation(PoolMember pool, Storage storage) {
        add(new KeptExpiry(pool, runner));
        add(new SpaceReclamation(storage.store(), pool.resourcePressure()::disk, runner));
        add(new CompactionPacer(storage.compactions(), storage.syncs(), pool.resourcePressure()::disk, runner));
    }

    private <W extends Worker> W add(W worker) {
        workers.add(worker);
        return worker;
    }

    private static TableStepRunner tableWork(Parts parts, long streamRetentionMillis) {
        PoolMember pool = parts.pool();
        TableStepRunner steps = new TableStepRunner(
                tableSteps(parts, streamRetentionMillis),
                pool.tables()::current,
                () -> pool.leadsWithTime(Replica.CATALOGUE),
                parts.runner());
        pool.locals().onCatalogueChanges(steps::wake);
        return steps;
    }

    /** A table takes one step at a time, and earlier steps have priority. */
    private static List<TableStep> tableSteps(Parts parts, long streamRetentionMillis) {
        PoolMember pool = parts.pool();
        Groups groups = pool.groups();
        Supplier<Catalogue> catalogue = pool.tables()::current;
        FinalBackupStep finalBackups = new FinalBackupStep(groups, pool::poolId, pool.clock());
        GenerationSealStep sealing = new GenerationSealStep(groups, pool.clock(), parts.runner());
        boolean hasObjectStore = parts.objectStores().ofPool() != null;
        return List.of(
                sealing,
                new TableReopenStep(groups),
                new CountingPropagationStep(groups, parts.sinks().observer(), pool.clock(), parts.runner()),
                new TableRemovalStep(groups, catalogue, finalBackups),
                new TableDrainStep(catalogue, sealing),
                new RestoreSwitchStep(groups, catalogue, sealing),
                new IndexCompletionStep(groups),
                new TimeToLivePropagationStep(groups),
                new VersionCleanupStep(groups),
                new MigrationStep(groups),
                new StreamExpiryStep(groups, pool.clock(), streamRetentionMillis),
                new ReplacedTableReleaseStep(groups, catalogue, finalBackups, pool.clock(), hasObjectStore),
                new DeletedTableStep(groups, catalogue, finalBackups, hasObjectStore));
    }

    private static MigrationWork.Parts migrationParts(
            Parts parts, Function<SourceSettings, SourceTable> sources, Limits limits) {
        return new MigrationWork.Parts(
                sources, parts.objectStores(), parts.exchange().model(), limits.migrationSources());
    }

    private static ChangeLogTrimmer trimming(PoolMember pool, BackgroundRunner runner, long retentionMillis) {
        return new ChangeLogTrimmer(
                new ChangeLogTrimmer.Parts(pool.groups(), pool.tables()::current, pool::leads, runner),
                new ChangeLogTrimmer.Retention(
                        pool.clock(), retentionMillis, Math.clamp(retentionMillis / 10, 200, TRIMMING_MAX_MILLIS)));
    }

    private static JobScheduler.Parts jobParts(Parts parts) {
        PoolMember pool = parts.pool();
        return new JobScheduler.Parts(
                pool.groups(),
                pool.tables()::current,
                pool::leadsWithTime,
                pool.clock(),
                parts.runner(),
                () -> SplitPolicy.forCells(pool.placements().get(), pool.loads().loads())
                        .isPresent());
    }

    private static TableAutoscaler tableScaling(PoolMember pool, BackgroundRunner runner) {
        return new TableAutoscaler(new TableAutoscaler.Parts(
                pool.tables(),
                new ScalableTargets(pool.tables(), pool.router(), pool.placements()::poolVersion),
                pool.consumption(),
                () -> pool.leadsWithTime(Replica.CATALOGUE),
                pool.clock(),
                runner.machine()::uuid,
                runner));
    }

    private static ArchiveWork archiveWork(Parts parts, Limits limits) {
        PoolMember pool = parts.pool();
        return new ArchiveWork(
                new ArchiveContext(
                        pool.router(),
                        new ArchiveContext.CatalogueAccess(pool.tables()::current, pool.tables()::latest, pool.clock()),
                        pool::leads,
                        parts.runner(),
                        new PooledArchiveThreads(parts.runner()),
                        new ArchiveContext.Location(parts.objectStores().ofPool(), pool.membership()::poolId),
                        parts.archived(),
                        new ArchiveContext.Pace(limits.archiveMillis())),
                new ArchiveMaintenance.Disk(
                        parts.storage().store(),
                        parts.scratch(),
                        () -> limits.archiveBacklogBytes() > 0
                                ? limits.archiveBacklogBytes()
                                : pool.resourcePressure().disk().totalBytes() / BACKLOG_SHARE,
                        () -> pool.resourcePressure().disk().low()),
                parts.regions().link());
    }

    private static ShutdownArchiver.Peers peers(PoolMember pool) {
        return new ShutdownArchiver.Peers(
                pool.placements()::get, pool.self(), pool.consensus().messenger());
    }

    private static Map<Class<? extends Job.Work>, JobWork> works(Parts parts, Limits limits, CrashGuard guard) {
        PoolMember pool = parts.pool();
        ObjectStores stores = parts.objectStores();
        Map<Class<? extends Job.Work>, JobWork> works =
                new HashMap<>(parts.exchange().works(pool, parts.runner(), stores, parts.scratch()));
        works.put(
                Job.Restore.class,
                new RestoreJob(pool.groups(), parts.runner(), pool.tables()::current, stores, parts.scratch()));
        works.put(BulkPut.class, parts.exchange().bulkPuts(pool, parts.runner(), stores, limits.collectionMaxBytes()));
        works.replaceAll((kind, work) -> guard.guard(work));
        return works;
    }

    private List<ChangeConsumer> consumers(Parts parts, Table table) {
        if (table.status() == Table.Status.DELETING) {
            return Stream.concat(parts.sinks().of(table).stream(), regions.consumers(table).stream())
                    .toList();
        }
        return Stream.of(
                        IndexConsumer.of(
                                parts.pool().groups(),
                                parts.observer(),
                                table,
                                parts.pool().hotKeys().counters()),
                        parts.sinks().of(table),
                        regions.consumers(table),
                        migrations.consumers(table))
                .flatMap(List::stream)
                .toList();
    }

    /** Starts all tasks. */
    public void start() {
        crashGuard.start();
        workers.forEach(Worker::start);
    }

    /** Returns this node's scheduler of change deliveries. */
    public DeliveryScheduler deliveries() {
        return deliveries;
    }

    /** Returns the background tasks for global tables. */
    public RegionWork regions() {
        return regions;
    }

    /** Returns the runners of live migrations. */
    public MigrationWork migrations() {
        return migrations;
    }

    /** Returns the task that deletes expired items. */
    public ExpirySweeper sweeping() {
        return expirySweeping;
    }

    /** Returns the task that completes abandoned transactions. */
    public TransactionRecovery recovery() {
        return transactionRecovery;
    }

    /** Returns why this member does not record what recovery needs, for an administrator; null if it does. */
    public String backupRejection() {
        return archiveWork.rejection();
    }

    /** See {@link ArchiveWork#rpo}. */
    public VerifiedRpo rpo() {
        return archiveWork.rpo();
    }

    /** The step of the shutdown that archives the last writes. */
    public ShutdownArchiver finalArchiving() {
        return finalArchiving;
    }

    /** Returns the disk space on this member that eviction can free. */
    public long keptBytes() {
        return evictor.keptBytes();
    }

    /** Returns the comparison of replicas. */
    public ReplicaComparisons comparisons() {
        return comparisons;
    }

    /** Returns the task that splits groups. */
    public SplitCoordinator splitting() {
        return splitting;
    }

    /** Returns the task that raises the pool version. */
    public PoolVersionUpgrader versionUpgrader() {
        return versionUpgrader;
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
        runner.close();
        crashGuard.close();
    }
}
