package dev.tepui.storage.group.consensus.raft.health;

import com.alipay.sofa.jraft.util.Utils;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.consensus.raft.jraft.ThreadPools;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.task.TaskMonitor;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes a member's disk once a second, and passes its health to {@link DiskFailover}. It polls on a thread of its own
 * that never touches the disk, because any other thread may be waiting for it.
 */
public final class DiskMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);
    private static final int POLLS_PER_PROBE = 4;

    private final Path directory;
    private final LogStore log;
    private final DiskFailover failover;
    private final DiskProbe probe;
    private final TaskMonitor task =
            new TaskMonitor("disk-probe", POLLS_PER_PROBE * DiskAssessment.POLL_MILLIS, Utils::monotonicMs);
    private final ExecutorService prober = ThreadPools.pool("disk-probe", 1);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("disk-monitor").factory());

    // Accessed only by the timer.
    private final DiskAssessment assessment = new DiskAssessment();
    private long dueMillis = Utils.monotonicMs();
    private long pendingWrite;
    private long pollsSinceProbe = POLLS_PER_PROBE;

    /** Completes with the duration of the current probe; null between probes. */
    private CompletableFuture<Long> probeMillis;

    /** Starts monitoring the disk of the Raft directory, which also holds the store's database. */
    public DiskMonitor(Path directory, Path database, LogStore log, DiskFailover failover) {
        this.directory = directory;
        this.log = log;
        this.failover = failover;
        probe = new DiskProbe(directory.resolve("probe"), List.of(database, directory.resolve("log")));
        timer.scheduleWithFixedDelay(
                () -> RaftThreads.runAndReport(this::poll), 0, DiskAssessment.POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the health of the probe as a background task. */
    public TaskMonitor task() {
        return task;
    }

    private void poll() {
        long lateMillis = Math.max(0, Utils.monotonicMs() - dueMillis);
        if (probeMillis != null && probeMillis.isDone()) {
            assessment.recordProbe(probeMillis.join());
            probeMillis = null;
        }
        long earlierWrite = pendingWrite;
        pendingWrite = log.pendingWrite();
        DiskHealth health =
                assessment.poll(lateMillis, probeMillis != null, pendingWrite != 0 && pendingWrite == earlierWrite);
        if (++pollsSinceProbe >= POLLS_PER_PROBE && probeMillis == null) {
            pollsSinceProbe = 0;
            probeMillis = CompletableFuture.supplyAsync(this::measure, prober);
        }
        if (health.state() != failover.health().state()) {
            logChange(health);
        }
        failover.update(health);
        dueMillis = Utils.monotonicMs() + DiskAssessment.POLL_MILLIS;
    }

    private long measure() {
        long began = Utils.monotonicMs();
        task.run(probe);
        return Utils.monotonicMs() - began;
    }

    private void logChange(DiskHealth health) {
        if (health.isHealthy()) {
            LOG.info("the disk is healthy again directory={}", directory);
        } else if (failover.health().isStalled()) {
            LOG.info("the stalled disk responds again directory={}", directory);
        } else {
            LOG.warn(
                    "the disk does not respond in time; check the volume state={} latencyMillis={} directory={}",
                    health.state().label(),
                    health.latencyMillis(),
                    directory);
        }
    }

    /** Waits for the probe in progress. */
    @Override
    public void close() {
        timer.close();
        prober.close();
    }
}
