package dev.tepui.storage.node;

import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.pool.member.load.CpuUsage;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.task.LocalMachine;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Timing;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link Adapters} of a real process. All delayed tasks run on one daemon thread. */
final class ProcessAdapters implements Adapters, Timing {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessAdapters.class);

    private final Configuration configuration;
    private final NodeExtension extension;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("scheduler").factory());

    ProcessAdapters(Configuration configuration, NodeExtension extension) {
        this.configuration = configuration;
        this.extension = extension;
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public Timing timer() {
        return this;
    }

    @Override
    public long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long nowNanos() {
        return System.nanoTime();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        try {
            timer.schedule(() -> runLogged(task), delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException stopping) {
            LOG.debug("discarded a task because the node is stopping");
        }
    }

    private static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException failure) {
            LOG.error("a scheduled task failed", failure);
        }
    }

    @Override
    public Machine machine() {
        return LocalMachine.INSTANCE;
    }

    @Override
    public CpuUsage cpus() {
        return CpuLimit.ofThisProcess();
    }

    @Override
    public Engines openEngines(NodeDirectory directory, KeyRing ring, Placements placements, NodeTls tls) {
        return new DataFiles(configuration, directory, ring, placements, tls);
    }

    @Override
    public Network openNetwork(NodeTls tls) {
        return new SocketNetwork(configuration, extension, tls);
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
