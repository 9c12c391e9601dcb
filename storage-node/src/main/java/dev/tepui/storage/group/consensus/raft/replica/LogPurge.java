package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.util.Utils;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.log.GroupLogStorage;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.task.TaskMonitor;
import java.util.Collection;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.rocksdb.ColumnFamilyHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically purges (compacts) the Raft logs once a group has applied enough to justify a flush. The flush covers the
 * whole store, so groups at half the threshold purge too, and the purged entries of all groups are dropped in one step.
 * It has its own timer because it blocks on disk I/O and because {@code PeriodicTask} belongs to a higher layer.
 */
public final class LogPurge implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogPurge.class);

    /** A smaller log is not worth purging early. */
    private static final long EARLY_PURGE_MIN_BYTES = 4L << 20;

    private final RaftSettings settings;
    private final LogStore store;
    private final TaskMonitor monitor;

    /** Called for each group that has a new snapshot. */
    private final IntConsumer onSnapshot;

    private final Collection<RaftReplica> replicas;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("raft-purge").factory());

    private volatile BooleanSupplier diskIsLow = () -> false;
    private volatile BooleanSupplier isPaused = () -> false;
    private volatile IntPredicate isSplitting = group -> false;

    public LogPurge(RaftSettings settings, LogStore store, Collection<RaftReplica> replicas, IntConsumer onSnapshot) {
        this.onSnapshot = onSnapshot;
        this.settings = settings;
        this.store = store;
        this.replicas = replicas;
        int interval = settings.purgeIntervalMs();
        this.monitor =
                new TaskMonitor("raft-log-purge", interval, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        timer.scheduleWithFixedDelay(() -> monitor.run(this::run), interval, interval, TimeUnit.MILLISECONDS);
    }

    public TaskMonitor monitor() {
        return monitor;
    }

    /** Purges without waiting for the usual thresholds while the disk is almost full. */
    public void purgeEarlyWhile(BooleanSupplier condition) {
        diskIsLow = condition;
    }

    /** Purges nothing while the store may be exchanged for an older one, which then needs the log. */
    public void pauseWhile(BooleanSupplier condition) {
        isPaused = condition;
    }

    /**
     * Keeps the log of a group that is being split, unless the disk is almost full. A member that received a Raft
     * snapshot instead of the split entry would lack the new group, which may need it for its first quorum.
     */
    public void keepWhile(IntPredicate condition) {
        isSplitting = condition;
    }

    private void run() {
        replicas.forEach(
                replica -> replica.machine().exports().forEach(export -> export.enforceLimits(Utils.monotonicMs())));
        // Drop the entries purged by the previous run.
        store.dropPurged();
        if (isPaused.getAsBoolean()) {
            return;
        }
        if (replicas.stream().anyMatch(replica -> isDue(replica, 1))) {
            replicas.stream().filter(replica -> isDue(replica, 2)).forEach(this::purge);
        } else if (diskIsLow.getAsBoolean() && logBytes() >= EARLY_PURGE_MIN_BYTES) {
            // A purge keeps the entries since the previous one, so the second run frees them. A leader keeps its log
            // for an unavailable follower, because a Raft snapshot would take more space.
            replicas.stream()
                    .filter(replica -> !replica.isLeader() || replica.isLeaderWithAllVoters())
                    .forEach(this::purge);
        }
    }

    private long logBytes() {
        ColumnFamilyHandle entries = store.family(LogStore.Part.ENTRIES);
        return store.call(db -> db.getLongProperty(entries, "rocksdb.total-blob-file-size")
                + db.getLongProperty(entries, "rocksdb.total-sst-files-size")
                + db.getLongProperty(entries, "rocksdb.cur-size-all-mem-tables"));
    }

    /** Returns whether the log has grown by the purge threshold divided by {@code part}. */
    private boolean isDue(RaftReplica replica, int part) {
        if (isSplitting.test(replica.group()) && !diskIsLow.getAsBoolean()) {
            return false;
        }
        JRaftStateMachine machine = replica.machine();
        return machine.appliedSinceSave() >= settings.purgeEntries() / part
                || machine.bytesSinceSave() >= settings.purgeBytes() / part
                || isFirstPurgeDue(replica);
    }

    private void purge(RaftReplica replica) {
        try {
            replica.node().snapshot(status -> {
                onSnapshot.accept(replica.group());
                LOG.info(
                        "finished a purge of the Raft log group={} status={}",
                        replica.group(),
                        status.isOk() ? "ok" : status.getErrorMsg());
            });
        } catch (RuntimeException e) {
            LOG.warn("cannot purge the Raft log group={}", replica.group(), e);
        }
    }

    /**
     * New replicas receive the whole log as long as it exists, which must not happen in a group that has split. But an
     * unavailable member should find the split entry when it returns, because that also gives it the new group. The
     * first purge keeps the log for slightly lagging members; the second does not.
     */
    private boolean isFirstPurgeDue(RaftReplica replica) {
        JRaftStateMachine machine = replica.machine();
        return !machine.delegate().canBeReplayed()
                && GroupLogStorage.firstIndex(store, machine.group()) == 1
                && replica.isLeaderWithAllVoters();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
