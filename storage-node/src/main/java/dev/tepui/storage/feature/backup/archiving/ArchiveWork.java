package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.task.OperationalException;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Worker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Creates, starts and stops this node's archiving and backup tasks. Nothing is written to or deleted from the object
 * store until {@link StalePoolGuard} has confirmed that the stored objects match this pool.
 */
public final class ArchiveWork implements Worker {

    private static final long POLL_MILLIS = 200;
    private static final long RETRY_MILLIS = 5_000;

    private final ArchiveContext parts;
    private final StalePoolGuard stalePoolGuard;
    private final UrgentArchiveLease urgency;
    private final Archiver archiving;
    private final PoolStateWriter states;
    private final ArchiveMaintenance diskTasks;
    private final ArchiveMaintenance storeTasks;
    private final HeldTableTracker heldTables;
    private final PeriodicTask poolCheck;
    private volatile boolean isPoolVerified;
    private volatile String rejection;

    /** Creates the workers; {@link #start} starts them. */
    public ArchiveWork(ArchiveContext parts, ArchiveMaintenance.Disk disk, RegionLink link) {
        this.parts = parts;
        heldTables = new HeldTableTracker(parts, link);
        stalePoolGuard = new StalePoolGuard(parts);
        urgency = new UrgentArchiveLease(parts.scheduler());
        archiving = new Archiver(parts, urgency);
        states = new PoolStateWriter(parts, urgency);
        // Runs even without an object store, because changes retained for archives must not fill the disk.
        diskTasks = new ArchiveMaintenance(
                parts, List.of(new ArchiveBacklogLimiter(parts, disk), new BackupStarter(parts)));
        storeTasks = ArchiveMaintenance.ofStore(parts, disk.scratch(), states);
        poolCheck = new PeriodicTask("archive-pool-check", RETRY_MILLIS, parts.scheduler(), this::verifyPoolIfDue)
                .withDelay(() -> isPoolVerified ? RETRY_MILLIS : POLL_MILLIS)
                .withRetryDelay(RETRY_MILLIS);
    }

    @Override
    public void start() {
        diskTasks.start();
        if (parts.location().store() != null) {
            poolCheck.startAfter(POLL_MILLIS);
            heldTables.start();
        }
    }

    private CompletionStage<Void> verifyPoolIfDue() {
        return isPoolVerified || !parts.isReady()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        this::verifyPool, run -> parts.threads().execute(ArchiveThreads.Lane.CATALOGUE, run));
    }

    private void verifyPool() {
        rejection = stalePoolGuard.rejection();
        if (rejection != null) {
            throw new OperationalException(rejection);
        }
        isPoolVerified = true;
        archiving.start();
        storeTasks.start();
    }

    /** Returns why this member does not record what recovery needs, for an administrator; null if it does. */
    public String rejection() {
        return rejection == null ? storeTasks.persistentFailure() : rejection;
    }

    /** The pool's RPO; null on all members but the catalogue's leader, and if no table has point-in-time recovery. */
    public VerifiedRpo rpo() {
        return states.rpo();
    }

    /** Creates the step of the shutdown that archives the last writes. */
    public ShutdownArchiver finalArchiving(ShutdownArchiver.Peers peers) {
        return new ShutdownArchiver(parts, peers, urgency, () -> rejection != null);
    }

    @Override
    public void close() {
        poolCheck.close();
        heldTables.close();
        archiving.close();
        diskTasks.close();
        storeTasks.close();
    }
}
