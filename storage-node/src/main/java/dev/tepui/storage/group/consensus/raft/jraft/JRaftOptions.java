package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import java.util.concurrent.TimeUnit;

/** Creates the JRaft options that are the same for all groups. */
public final class JRaftOptions {
    /** The heap that the unapplied entries of one replica may take. */
    public static final long LOG_MEMORY_BYTES_MAX = 32L << 20;

    public static final int HEARTBEATS_PER_ELECTION_TIMEOUT = 5;

    /** Bounds what a group that is catching up queues ahead of other groups' messages on the shared connection. */
    private static final int MESSAGES_IN_FLIGHT_MAX = 8;

    static {
        // Otherwise every thread that has sent entries keeps buffers of up to 4 MiB. They filled a leader's heap.
        System.setProperty("jraft.recyclers.maxCapacityPerThread", "0");
    }

    private JRaftOptions() {}

    public static NodeOptions node(RaftSettings settings) {
        NodeOptions options = new NodeOptions();
        options.setElectionTimeoutMs(settings.electionTimeoutMs());
        // Purging is triggered by what was applied, not by the clock: see LogPurge.
        options.setSnapshotIntervalSecs(0);
        options.setSharedTimerPool(true);
        // JRaft keeps a third of these threads forever, for each group.
        options.setRpcProcessorThreadPoolSize(2);
        options.setAppendEntriesExecutors(new SerialExecutors());
        // Enough for the largest group, of 40 GiB, at 6 MB/s.
        options.setRpcInstallSnapshotTimeout((int) TimeUnit.HOURS.toMillis(2));
        options.setDisableCli(true);
        options.setRaftOptions(raft(settings));
        return options;
    }

    public static RaftOptions raft(RaftSettings settings) {
        RaftOptions options = new RaftOptions();
        options.setSync(true);
        options.setSyncMeta(true);
        // Followers check the leader's checksum before they accept an entry.
        options.setEnableLogEntryChecksum(true);
        options.setOpenStatistics(false);
        options.setElectionHeartbeatFactor(HEARTBEATS_PER_ELECTION_TIMEOUT);
        options.setMaxElectionDelayMs(settings.electionTimeoutMs() / 2);
        // Ring buffers hold in-flight proposals, which are bounded. JRaft's default takes megabytes per group.
        options.setDisruptorBufferSize(Math.max(1024, 2 * Integer.highestOneBit(settings.proposalsInFlightMax())));
        options.setApplyBatch(64);
        options.setMaxReplicatorInflightMsgs(MESSAGES_IN_FLIGHT_MAX);
        options.setMaxLogsInMemoryBytes(LOG_MEMORY_BYTES_MAX);
        return options;
    }
}
