package dev.tepui.storage.feature.backup;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.admin.AdminPort;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.backup.api.BackupOperations;
import dev.tepui.storage.feature.backup.archiving.ArchiveContext;
import dev.tepui.storage.feature.backup.archiving.ArchiveMaintenance;
import dev.tepui.storage.feature.backup.archiving.ArchiveWork;
import dev.tepui.storage.feature.backup.archiving.PooledArchiveThreads;
import dev.tepui.storage.feature.backup.archiving.ShutdownArchiver;
import dev.tepui.storage.feature.backup.archiving.VerifiedRpo;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.objectstore.ObjectStoreProbe;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.TableHoldGate;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.PeriodicWorker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Backups, point-in-time recovery and restores. Each group's leader archives a full copy and the subsequent changes in
 * the object store.
 *
 * <p>Hooks: operations, workers, the restore job, the last work before a shutdown, admin routes, the member's status, a
 * table's state and metrics.
 */
public final class BackupFeature {
    private static final long FIRST_STORE_CHECK_MILLIS = 2_000;

    /** By default, the archive backlog may use a tenth of the data volume. */
    private static final int BACKLOG_SHARE = 10;

    /**
     * The configured limits.
     *
     * @param archiveMillis the interval at which changes are copied to the object store
     * @param backlogBytes the maximum size of unarchived changes; 0 for a tenth of the data volume
     */
    public record Limits(long archiveMillis, long backlogBytes) {}

    /**
     * The places that it reads and writes, apart from the object store.
     *
     * @param scratch temporary space for sorting the data that is read from the object store
     * @param sources opens the archive of a clone's source
     */
    public record Storage(Store store, ScratchSpace.Factory scratch, Function<RemoteArchive, ObjectStores> sources) {}

    private BackupFeature() {}

    public static void register(Core core, Limits limits, Storage storage, ObjectStoreProbe probe) {
        PoolMember pool = core.pool();
        Backups backups = core.backups();
        Operations.Environment api = core.operations().environment();
        core.operations().add(BackupOperations.of(pool.tables(), backups, api.provisioning(), api.encryption()));

        ArchiveWork archiving = core.work().add(archiveWork(core, limits, storage.store(), storage.scratch()));
        ShutdownArchiver last = archiving.finalArchiving(new ShutdownArchiver.Peers(
                pool.placements()::get, pool.self(), pool.consensus().messenger()));
        pool.messages().register(last::handle, MessageKind.SHUTDOWN_POLL);
        core.work().addFinalWork(last::announceShutdown, last::awaitArchived);
        core.work()
                .addJob(
                        Job.Restore.class,
                        new RestoreJob(
                                pool.groups(),
                                core.runner(),
                                pool.tables()::current,
                                core.objectStores(),
                                storage.sources(),
                                storage.scratch()));
        if (backups.hasObjectStore()) {
            core.work().add(new StoreCheck(core.runner(), probe));
        }

        AdminPort admin = core.admin();
        TableHoldGate holds = new TableHoldGate(pool.tables(), pool.router(), backups.hasObjectStore());
        new TakeoverAdmin(holds, core.region()).register(admin.routes(), admin.fences());
        new BackupAdmin(pool.tables(), pool.router(), backups, core.region()).register(admin.routes(), admin.fences());
        admin.status()
                .add(status -> status.put(
                        "objectStore",
                        describe(
                                probe.state(),
                                archiving.rejection(),
                                archiving.rpo(),
                                pool.tables().current())));
        admin.tableStates().add(TableBackups.section(pool.router(), backups::unavailableReason));
        admin.tableStates().add(RestoreStates.section(core.pool().groups(), core.region()));
        core.metrics()
                .registry()
                .register(new RecoveryMetrics(new RecoveryMetrics.Sources(
                        pool.locals()::catalogue,
                        pool.router()::count,
                        pool::leads,
                        pool.locals()::read,
                        pool.clock())));
    }

    private static ArchiveWork archiveWork(Core core, Limits limits, Store store, ScratchSpace.Factory scratch) {
        PoolMember pool = core.pool();
        ArchiveMetrics metrics = new ArchiveMetrics(core.metrics().registry());
        core.metrics().onCleanup(metrics::retainTables);
        return new ArchiveWork(
                new ArchiveContext(
                        pool.router(),
                        new ArchiveContext.CatalogueAccess(pool.tables()::current, pool.tables()::latest, pool.clock()),
                        pool::leads,
                        core.runner(),
                        new PooledArchiveThreads(core.runner()),
                        new ArchiveContext.Location(core.objectStores().ofPool(), pool.membership()::poolId),
                        metrics,
                        new ArchiveContext.Pace(limits.archiveMillis())),
                new ArchiveMaintenance.Disk(
                        store,
                        scratch,
                        () -> limits.backlogBytes() > 0
                                ? limits.backlogBytes()
                                : pool.resourcePressure().disk().totalBytes() / BACKLOG_SHARE,
                        () -> pool.resourcePressure().disk().low()),
                core.operations().environment().regions().link());
    }

    /** Checks periodically that the object store can be written and read. */
    private static final class StoreCheck extends PeriodicWorker {
        private final ObjectStoreProbe probe;
        private final Executor lane;

        StoreCheck(BackgroundRunner runner, ObjectStoreProbe probe) {
            super("object-store-check", ObjectStoreProbe.PERIOD_MILLIS, runner);
            this.probe = probe;
            lane = runner.lane("object-store-check", 1);
            task.withDelay(probe::delayMillis);
        }

        @Override
        public void start() {
            task.startAfter(FIRST_STORE_CHECK_MILLIS);
        }

        @Override
        protected CompletionStage<Void> round() {
            return CompletableFuture.runAsync(probe::poll, lane);
        }
    }

    /**
     * Whether backups can be written and read, and what the pool holds back after a total loss.
     *
     * @param rejection why this member does not archive, or null
     * @param rpo null if this member does not know it
     */
    public static NodeStatus.ObjectStore describe(
            ObjectStoreProbe.State store, String rejection, VerifiedRpo rpo, Catalogue catalogue) {
        return new NodeStatus.ObjectStore(
                store.configured(),
                store.failure() == null ? rejection : store.failure(),
                rpo == null ? null : new NodeStatus.Rpo(rpo.seconds(), rpo.unprotectedTables()),
                store.missingKey(),
                store.configured() ? TakeoverAdmin.summary(catalogue) : null);
    }
}
