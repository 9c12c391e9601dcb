package dev.tepui.storage.group.consensus.raft.jraft;

import dev.tepui.storage.group.encryption.KeyRing;
import dev.tepui.storage.task.ThreadCounts;
import java.nio.file.Path;

/**
 * A node's Raft configuration.
 *
 * @param directory the directory of the log, votes and snapshots
 * @param bindAddress the IP address to listen on
 * @param host the name by which other members reach this node; stable while its IP address changes
 * @param port the port at both {@code bindAddress} and {@code host}; 0 for a node that never has peers
 * @param electionTimeoutMs a follower starts an election after this time without leader contact, plus a random delay of
 *     up to half of it; heartbeats are sent five times as often
 * @param proposalsInFlightMax the maximum number of in-flight proposals per group; more are rejected
 * @param purgeEntries the number of entries applied since the last purge that triggers a log purge
 * @param purgeBytes the bytes of commands applied since the last purge that trigger a log purge
 * @param purgeIntervalMs the interval at which these thresholds are checked
 * @param ring the keys that encrypt the log; null for a plaintext log
 */
public record RaftSettings(
        Path directory,
        String bindAddress,
        String host,
        int port,
        int electionTimeoutMs,
        int proposalsInFlightMax,
        long purgeEntries,
        long purgeBytes,
        int purgeIntervalMs,
        KeyRing ring) {
    private static final int ELECTION_TIMEOUT_MS = 1000;
    private static final int PROPOSALS_IN_FLIGHT_PER_CPU = 256;
    private static final long PURGE_ENTRIES = 100_000;
    private static final long PURGE_BYTES = 64L << 20;
    private static final int PURGE_INTERVAL_MS = 5_000;

    /** Creates settings with a plaintext log. */
    public RaftSettings(
            Path directory,
            String bindAddress,
            String host,
            int port,
            int electionTimeoutMs,
            int proposalsInFlightMax,
            long purgeEntries,
            long purgeBytes,
            int purgeIntervalMs) {
        this(
                directory,
                bindAddress,
                host,
                port,
                electionTimeoutMs,
                proposalsInFlightMax,
                purgeEntries,
                purgeBytes,
                purgeIntervalMs,
                null);
    }

    /** Returns the production defaults. */
    public static RaftSettings of(Path directory, String bindAddress, String host, int port) {
        return new RaftSettings(
                directory,
                bindAddress,
                host,
                port,
                ELECTION_TIMEOUT_MS,
                PROPOSALS_IN_FLIGHT_PER_CPU
                        * ThreadCounts.writeCpus(Runtime.getRuntime().availableProcessors()),
                PURGE_ENTRIES,
                PURGE_BYTES,
                PURGE_INTERVAL_MS);
    }

    /** Returns a copy that encrypts the log with the given keys; null for a plaintext log. */
    public RaftSettings encryptedWith(KeyRing keys) {
        return new RaftSettings(
                directory,
                bindAddress,
                host,
                port,
                electionTimeoutMs,
                proposalsInFlightMax,
                purgeEntries,
                purgeBytes,
                purgeIntervalMs,
                keys);
    }

    /** Whether this node opens its port. */
    public boolean listens() {
        return port != 0;
    }

    /** This node's address as other members know it. */
    public String address() {
        return host + ":" + port;
    }

    /** The directory of a group's Raft snapshots. */
    public Path snapshots(int group) {
        return directory.resolve("snapshot").resolve(Integer.toString(group));
    }
}
