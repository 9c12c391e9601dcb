package dev.tepui.storage.background;

import dev.tepui.storage.background.comparison.ReplicaComparisons;
import dev.tepui.storage.background.deletion.KeptExpiry;
import dev.tepui.storage.background.deletion.KeptTableEvictor;
import dev.tepui.storage.background.delivery.ChangeConsumer;
import dev.tepui.storage.background.delivery.CountingPropagationStep;
import dev.tepui.storage.background.delivery.DeliveryObserver;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.background.delivery.IndexConsumer;
import dev.tepui.storage.background.delivery.RaftLeadership;
import dev.tepui.storage.background.delivery.SinkObserver;
import dev.tepui.storage.background.job.AttemptJournal;
import dev.tepui.storage.background.job.CrashGuard;
import dev.tepui.storage.background.job.JobScheduler;
import dev.tepui.storage.background.job.JobWork;
import dev.tepui.storage.background.load.IndexLoadScheduler;
import dev.tepui.storage.background.load.ScratchFiles;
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
import dev.tepui.storage.background.maintenance.TimeMarker;
import dev.tepui.storage.background.maintenance.TransactionRecovery;
import dev.tepui.storage.background.maintenance.VectorLoader;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.store.Compactions;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.DeletedTableStep;
import dev.tepui.storage.pool.control.catalogue.FinalBackupStep;
import dev.tepui.storage.pool.control.catalogue.GenerationSealStep;
import dev.tepui.storage.pool.control.catalogue.IndexCompletionStep;
import dev.tepui.storage.pool.control.catalogue.ReplacedTableReleaseStep;
import dev.tepui.storage.pool.control.catalogue.RestoreSwitchStep;
import dev.tepui.storage.pool.control.catalogue.TableDrainStep;
import dev.tepui.storage.pool.control.catalogue.TableRemovalStep;
import dev.tepui.storage.pool.control.catalogue.TableReopenStep;
import dev.tepui.storage.pool.control.catalogue.TableStep;
import dev.tepui.storage.pool.control.catalogue.TableStepRunner;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.catalogue.TimeToLivePropagationStep;
import dev.tepui.storage.pool.control.catalogue.VersionCleanupStep;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Worker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Creates, starts and stops the background tasks of a node. Most of them act only for the groups that the node leads.
 * Features add theirs before {@link #start}.
 */
public final class BackgroundWork implements AutoCloseable {
    private static final long TRIMMING_MAX_MILLIS = 60_000;
    private static final int DELIVERY_THREADS = 2;

    /** A store, the control of its compactions, its scratch files, and whether the pool has an object store. */
    public record Storage(
            Store store, Compactions compactions, SyncDelays syncs, ScratchFiles scratch, boolean hasObjectStore) {}

    /**
     * The configured limits.
     *
     * @param streamRetentionMillis the retention period of stream records
     * @param collectionMaxBytes the maximum size of an item collection
     * @param verificationMillis the time within which the replicas of every group are compared
     */
    public record Limits(long streamRetentionMillis, long collectionMaxBytes, long verificationMillis) {}

    /** Work that a stopping member announces at once, and finishes after its clients have left. */
    private record FinalWork(Runnable announce, Supplier<CompletionStage<?>> finish) {}

    private final List<Worker> workers = new ArrayList<>();
    private final List<FinalWork> finalWork = new ArrayList<>();
    private final List<Function<Table, List<ChangeConsumer>>> consumers = new ArrayList<>();
    private final Map<Class<? extends Job.Work>, JobWork> jobs = new HashMap<>();
    private final List<TableStep> tableSteps = new ArrayList<>();
    private final List<TableStep> releasingSteps = new ArrayList<>();
    private final Executor deliveryThreads;
    private final DeliveryScheduler deliveries;
    private final ExpirySweeper expirySweeping;
    private final TransactionRecovery transactionRecovery;
    private final SplitCoordinator splitting;
    private final PoolVersionUpgrader versionUpgrader;
    private final ReplicaComparisons comparisons;
    private final CrashGuard crashGuard;
    private final KeptTableEvictor evictor;
    private final BackgroundRunner runner;
    private final ScratchFiles scratch;
    private final CompletionStage<Void> supportedVersion;
    private boolean closed;

    /**
     * Creates the workers of the core; {@link #start} starts them.
     *
     * @param attempts records the parts of jobs that this process runs
     * @param observer is notified of deliveries
     * @param expired is notified of the number of expired items deleted from a table
     */
    public <O extends DeliveryObserver & SinkObserver> BackgroundWork(
            PoolMember pool,
            BackgroundRunner runner,
            Storage storage,
            Limits limits,
            AttemptJournal attempts,
            O observer,
            ObjIntConsumer<String> expired) {
        this.runner = runner;
        scratch = storage.scratch();
        supportedVersion = pool.placements().supportedVersion();
        Groups groups = pool.groups();
        Tables tables = pool.tables();
        deliveryThreads = runner.lane("delivery", DELIVERY_THREADS);
        addTableSteps(pool, observer, storage.hasObjectStore());
        add(trimming(pool, runner, limits.streamRetentionMillis()));
        addConsumers(table -> table.status() == Table.Status.DELETING
                ? List.of()
                : IndexConsumer.of(groups, observer, table, pool.hotKeys().counters()));
        deliveries = add(new DeliveryScheduler(
                new DeliveryScheduler.Parts(groups, runner, deliveryThreads, observer),
                new DeliveryScheduler.Scope(
                        tables::current,
                        table -> consumers.stream()
                                .flatMap(kind -> kind.apply(table).stream())
                                .toList(),
                        pool::leads,
                        group -> RaftLeadership.of(pool.consensus(), group))));
        add(new ExpiryIndexer(groups, tables::current, pool::leads, runner));
        add(new TimeMarker(groups, tables::current, pool::leads, pool.clock(), runner));
        transactionRecovery = add(new TransactionRecovery(groups, pool::leads, runner));
        add(new GroupRebalancer(groups, pool.placements(), pool.loads()::loads, pool::leads, runner));
        add(new GroupMover(
                groups,
                pool.tables(),
                pool.consensus()::replicas,
                pool.self().address(),
                runner,
                pool.repairs()::verifyLastCopy));
        splitting = add(new SplitCoordinator(
                groups, pool.placements(), pool.loads()::loads, pool.consensus()::replica, runner));
        add(new RecoveryRepair(pool, runner));
        comparisons = add(new ReplicaComparisons(pool, runner, limits.verificationMillis()));
        add(new HotGroupDetector(
                groups,
                pool.placements(),
                pool.consensus()::replicas,
                pool.locals()::writtenHashes,
                pool.locals()::itemBytes,
                pool.resourcePressure()::reserveBytes,
                runner.machine().processors(),
                runner));
        versionUpgrader = new PoolVersionUpgrader(
                groups,
                pool.placements(),
                pool::leads,
                pool.self(),
                pool.consensus().messenger(),
                runner);
        expirySweeping = add(new ExpirySweeper(
                groups,
                tables::current,
                pool::leads,
                pool.locals()::clientWrites,
                pool.clock(),
                runner,
                limits.collectionMaxBytes(),
                expired));
        evictor = add(new KeptTableEvictor(pool, storage.store(), runner));
        addStoreWorkers(pool, storage);
        JobScheduler.Parts jobParts = jobParts(pool, runner);
        crashGuard = new CrashGuard(jobParts, attempts);
        add(new JobScheduler(jobParts, jobs));
    }

    private void addStoreWorkers(PoolMember pool, Storage storage) {
        add(new VectorLoader(pool.vectors(), runner));
        add(new KeptExpiry(pool, runner));
        add(new SpaceReclamation(storage.store(), pool.resourcePressure()::disk, runner));
        add(new CompactionPacer(
                storage.compactions(),
                storage.syncs(),
                () -> IntStream.range(0, pool.groups().count())
                        .mapToLong(pool.locals()::clientWrites)
                        .sum(),
                pool.resourcePressure()::disk,
                runner));
    }

    /** A table takes one step at a time, and earlier steps have priority. */
    private void addTableSteps(PoolMember pool, SinkObserver sinks, boolean hasObjectStore) {
        Groups groups = pool.groups();
        Supplier<Catalogue> catalogue = pool.tables()::current;
        FinalBackupStep finalBackups = new FinalBackupStep(groups, pool::poolId, pool.clock());
        GenerationSealStep sealing = new GenerationSealStep(groups, pool.clock(), runner);
        tableSteps.addAll(List.of(
                sealing,
                new TableReopenStep(groups),
                new CountingPropagationStep(ConsumerPropagationStep.of(groups, catalogue), sinks, pool.clock(), runner),
                new TableRemovalStep(groups, catalogue, finalBackups),
                new TableDrainStep(catalogue, sealing),
                new RestoreSwitchStep(groups, catalogue, sealing),
                new IndexCompletionStep(groups),
                new TimeToLivePropagationStep(groups),
                new VersionCleanupStep(groups)));
        releasingSteps.addAll(List.of(
                new ReplacedTableReleaseStep(groups, catalogue, finalBackups, pool.clock(), hasObjectStore),
                new DeletedTableStep(groups, catalogue, finalBackups, hasObjectStore)));
        TableStepRunner steps =
                add(new TableStepRunner(tableSteps, catalogue, () -> pool.leadsWithTime(Replica.CATALOGUE), runner));
        IndexLoadScheduler indexLoads = add(new IndexLoadScheduler(groups, catalogue, pool::leads, runner, scratch));
        pool.locals().onCatalogueChanges(() -> {
            steps.wake();
            indexLoads.wake();
        });
    }

    private static ChangeLogTrimmer trimming(PoolMember pool, BackgroundRunner runner, long retentionMillis) {
        return new ChangeLogTrimmer(
                pool.groups(),
                pool.tables()::current,
                pool::leads,
                runner,
                new ChangeLogTrimmer.Retention(
                        pool.clock(), retentionMillis, Math.clamp(retentionMillis / 10, 200, TRIMMING_MAX_MILLIS)));
    }

    private static JobScheduler.Parts jobParts(PoolMember pool, BackgroundRunner runner) {
        return new JobScheduler.Parts(
                pool.groups(),
                pool.tables()::current,
                pool::leadsWithTime,
                pool.clock(),
                runner,
                () -> SplitPolicy.forCells(pool.placements().get(), pool.loads().loads())
                        .isPresent());
    }

    /** Adds a worker, and returns it. */
    public <W extends Worker> W add(W worker) {
        workers.add(worker);
        return worker;
    }

    /** Adds a step of table changes. It has priority only over the steps that release replaced and deleted tables. */
    public void addTableStep(TableStep step) {
        tableSteps.add(step);
    }

    /** Adds the consumers of one kind that a table has. */
    public void addConsumers(Function<Table, List<ChangeConsumer>> ofTable) {
        consumers.add(ofTable);
    }

    /** Adds the implementation of a kind of job. */
    public void addJob(Class<? extends Job.Work> kind, JobWork work) {
        jobs.put(kind, crashGuard.guard(work));
    }

    /** Adds work that {@link #announceShutdown} announces, and {@link #finish} completes. */
    public void addFinalWork(Runnable announce, Supplier<CompletionStage<?>> finish) {
        finalWork.add(new FinalWork(announce, finish));
    }

    /**
     * Starts the task that raises the pool version. The others write formats that only the previous release and this
     * one read, so they start when the pool has their version.
     *
     * @return completes when all tasks have started
     */
    public CompletionStage<Void> start() {
        versionUpgrader.start();
        return supportedVersion.thenRunAsync(this::startWorkers, task -> runner.schedule(task, 0));
    }

    private synchronized void startWorkers() {
        if (!closed) {
            tableSteps.addAll(releasingSteps);
            crashGuard.start();
            workers.forEach(Worker::start);
        }
    }

    /** Called when the node begins to stop. */
    public void announceShutdown() {
        finalWork.forEach(work -> work.announce().run());
    }

    /** Completes when the work that must precede a shutdown has ended. */
    public CompletionStage<Void> finish() {
        return Stages.all(finalWork.stream().map(work -> work.finish().get()));
    }

    /** Returns the files in which loads sort their items. */
    public ScratchFiles scratch() {
        return scratch;
    }

    /** Returns the threads on which changes are delivered. */
    public Executor deliveryThreads() {
        return deliveryThreads;
    }

    /** Returns this node's scheduler of change deliveries. */
    public DeliveryScheduler deliveries() {
        return deliveries;
    }

    /** Returns the task that deletes expired items. */
    public ExpirySweeper sweeping() {
        return expirySweeping;
    }

    /** Returns the task that completes abandoned transactions. */
    public TransactionRecovery recovery() {
        return transactionRecovery;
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
    public synchronized void close() {
        closed = true;
        versionUpgrader.close();
        workers.forEach(Worker::close);
        runner.close();
        crashGuard.close();
    }
}
