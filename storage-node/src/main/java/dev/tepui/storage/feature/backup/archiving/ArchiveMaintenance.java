package dev.tepui.storage.feature.backup.archiving;

import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.task.PeriodicTask;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Schedules the periodic backup tasks other than copying. Most of them run only on the catalogue's leader. */
public final class ArchiveMaintenance {
    /** Minimum delay before a failed task is retried. */
    private static final long RETRY_MILLIS = 5_000;

    private static final long BEGIN_MILLIS = 1_000;

    /** How soon a new leader runs a rare task. Otherwise it would never run while leaders change more often. */
    private static final long STANDBY_MAX_MILLIS = 60_000;

    /** Lanes whose work takes longer the more data there is. */
    private static final Set<ArchiveThreads.Lane> LONG_RUNNING =
            Set.of(ArchiveThreads.Lane.LARGE_COPIES, ArchiveThreads.Lane.BACKUPS, ArchiveThreads.Lane.REMOVALS);

    /**
     * This node's disk.
     *
     * @param store the local store
     * @param scratch temporary space for sorting
     * @param limitBytes the maximum size of the archive backlog
     * @param low whether the disk is almost full
     */
    public record Disk(Store store, ScratchSpace.Factory scratch, LongSupplier limitBytes, BooleanSupplier low) {}

    /** A task's last object store error, and whether its previous run also failed. */
    private record StoreFailure(String message, boolean isRepeated) {}

    private final ArchiveContext parts;
    private final Map<ArchiveTask, PeriodicTask> tasks = new LinkedHashMap<>();
    private final Map<ArchiveTask, StoreFailure> storeFailures = new ConcurrentHashMap<>();
    private final Set<ArchiveTask> skipped = ConcurrentHashMap.newKeySet();

    /** Creates the tasks that need an object store. */
    static ArchiveMaintenance ofStore(ArchiveContext parts, ScratchSpace.Factory scratch, PoolStateWriter states) {
        return new ArchiveMaintenance(
                parts,
                List.of(
                        new BackupFinalizer(parts, scratch),
                        new BackupDescriptionSync(parts),
                        new BackupInspector(parts),
                        states,
                        new PoolStateCleanup(parts),
                        new LostPoolTakeover(parts),
                        new InventoryWriter(parts),
                        new ArchiveGarbageCollector(parts)));
    }

    /** Creates the worker; {@link #start} starts it. */
    ArchiveMaintenance(ArchiveContext parts, List<ArchiveTask> chores) {
        this.parts = parts;
        chores.forEach(chore -> tasks.put(chore, taskOf(chore)));
    }

    /** Starts the tasks. */
    public void start() {
        tasks.forEach((chore, task) ->
                task.startAfter(Math.min(BEGIN_MILLIS, chore.schedule().periodMillis())));
    }

    /** Stops scheduling new runs. */
    public void close() {
        tasks.values().forEach(PeriodicTask::close);
    }

    /**
     * Returns why a task that recovery depends on keeps failing on this member, for an administrator; null if none
     * does.
     */
    String persistentFailure() {
        return storeFailures.values().stream()
                .filter(StoreFailure::isRepeated)
                .map(failure -> "The pool cannot record its tables and backups in the object store, so recovery after a"
                        + " total loss would miss recent data: " + failure.message())
                .findFirst()
                .orElse(null);
    }

    private PeriodicTask taskOf(ArchiveTask chore) {
        PeriodicTask task = new PeriodicTask(
                        chore.schedule().name(), chore.schedule().periodMillis(), parts.scheduler(), () -> run(chore))
                .withDelay(() -> skipped.remove(chore)
                        ? Math.min(chore.schedule().periodMillis(), STANDBY_MAX_MILLIS)
                        : chore.schedule().periodMillis())
                .withRetryDelay(RETRY_MILLIS);
        return LONG_RUNNING.contains(chore.schedule().lane()) ? task.withLongRuns() : task;
    }

    private CompletionStage<Void> run(ArchiveTask chore) {
        if ((chore.runsOnEveryNode() || parts.leads().test(Replica.CATALOGUE)) && parts.isReady()) {
            return CompletableFuture.runAsync(
                    () -> runAndRecord(chore),
                    run -> parts.threads().execute(chore.schedule().lane(), run));
        }
        skipped.add(chore);
        storeFailures.remove(chore);
        return CompletableFuture.completedFuture(null);
    }

    private void runAndRecord(ArchiveTask chore) {
        try {
            chore.run();
            storeFailures.remove(chore);
        } catch (ObjectStoreException failure) {
            if (chore.isNeededForRecovery()) {
                storeFailures.put(chore, new StoreFailure(failure.getMessage(), storeFailures.containsKey(chore)));
            }
            throw failure;
        }
    }
}
