package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.QuorumRecovery;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.SyncDelays;
import dev.tepui.storage.group.consensus.raft.health.DiskFailover;
import dev.tepui.storage.group.consensus.raft.health.DiskMonitor;
import dev.tepui.storage.group.consensus.raft.jraft.ClosureExecutor;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftOptions;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.jraft.ThreadPools;
import dev.tepui.storage.group.consensus.raft.log.BootstrappedLog;
import dev.tepui.storage.group.consensus.raft.log.GroupLogStorage;
import dev.tepui.storage.group.consensus.raft.log.LogEncryptionMigration;
import dev.tepui.storage.group.consensus.raft.log.LogOptions;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.group.consensus.raft.log.LogVerification;
import dev.tepui.storage.group.consensus.raft.log.LogWriter;
import dev.tepui.storage.group.consensus.raft.log.StoredIdentities;
import dev.tepui.storage.group.consensus.raft.log.SyncedPositions;
import dev.tepui.storage.group.consensus.raft.replica.GroupServices;
import dev.tepui.storage.group.consensus.raft.replica.JRaftStateMachine;
import dev.tepui.storage.group.consensus.raft.replica.LogPurge;
import dev.tepui.storage.group.consensus.raft.replica.NodeStarter;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.storage.group.consensus.raft.replica.SuspendDetector;
import dev.tepui.storage.group.consensus.raft.snapshot.DownloadThrottle;
import dev.tepui.storage.group.consensus.raft.snapshot.ExportingSnapshotStorage;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotLimits;
import dev.tepui.storage.group.consensus.raft.transport.HandshakeVerifier;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnections;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnector;
import dev.tepui.storage.group.consensus.raft.transport.PoolIdentity;
import dev.tepui.storage.group.consensus.raft.transport.RaftMessenger;
import dev.tepui.storage.group.encryption.EncryptedFiles;
import dev.tepui.storage.group.scrub.VerifiableFiles;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.DamageReports;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.task.DirectoryTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Consensus} with SOFAJRaft. Its directory contains:
 *
 * <pre>
 * log/                  the log store of all groups, see {@link LogStore}
 * snapshot/&lt;group&gt;/     position of the last purge; a received Raft snapshot until it is imported
 * committed             how far each log is known to be committed, see {@code CommitMarks}
 * probe                 overwritten by {@code DiskProbe}
 * export/               Raft snapshots on their way to a follower; leftovers are removed at the start
 * </pre>
 */
public final class RaftConsensus implements Consensus {
    private static final Logger LOG = LoggerFactory.getLogger(RaftConsensus.class);
    /** The maximum off-heap memory of the log store. */
    public static final long LOG_MEMORY_BYTES = LogOptions.MEMORY_BYTES;

    /** Flushes and exports. */
    private static final int STORAGE_THREADS = 4;

    private final RaftSettings settings;
    private final NodeStarter starter;
    private final LogStore store;
    private final LogWriter writer;
    private final StoredIdentities identities;
    private final HandshakeVerifier handshakeVerifier;
    private final RaftMessenger messenger;
    private final MemberConnector connector;
    private final SuspendDetector suspendDetector;
    private final RaftPort port;
    private final ThreadPoolExecutor storageThreads = ThreadPools.pool("raft-storage", STORAGE_THREADS);
    private final Map<Integer, RaftReplica> replicas = new ConcurrentHashMap<>();
    private final LatencyHistogram commitLatency = new LatencyHistogram();
    private final LogPurge purge;
    private final LogVerification verification;
    private final HeartbeatSender heartbeats;
    private final RaftRecovery recovery;
    private final DiskFailover diskFailover;
    private volatile SnapshotLimits snapshotLimits = SnapshotLimits.NONE;
    private boolean closed;

    /**
     * Opens the log store and listens on the port. Replicas are started individually.
     *
     * @param pool the pool to whose members this node's communication is restricted
     * @throws StoreException if the directory cannot be used
     */
    public RaftConsensus(RaftSettings settings, PoolIdentity pool) {
        this(settings, pool, DamageReports.NONE);
    }

    /** The same for a log whose damage is repaired. */
    public RaftConsensus(RaftSettings settings, PoolIdentity pool, DamageReports reports) {
        this(
                settings,
                pool,
                (store, group, options) -> new GroupLogStorage(store, group),
                System::currentTimeMillis,
                reports);
    }

    /** Uses another log implementation, for comparisons, or another wall clock. */
    RaftConsensus(RaftSettings settings, PoolIdentity pool, GroupServices.Logs logs, LongSupplier wallMillis) {
        this(settings, pool, logs, wallMillis, DamageReports.NONE);
    }

    private RaftConsensus(
            RaftSettings settings,
            PoolIdentity pool,
            GroupServices.Logs logs,
            LongSupplier wallMillis,
            DamageReports reports) {
        this.settings = settings;
        suspendDetector = new SuspendDetector(settings.electionTimeoutMs(), System::nanoTime, wallMillis);
        store = LogStore.open(
                settings.directory().resolve("log"), SyncedPositions.currentBootId(), settings.ring(), reports);
        writer = new LogWriter(store);
        verification = new LogVerification(store, settings, replicas.keySet());
        identities = new StoredIdentities(store);
        try {
            DirectoryTrees.delete(exports());
            Files.createDirectories(exports());
            handshakeVerifier = new HandshakeVerifier(pool, settings.address(), identities.establishForNode());
        } catch (IOException e) {
            store.close();
            throw new StoreException("cannot write to " + exports() + ": " + FailureText.of(e), e, true);
        } catch (StoreException e) {
            store.close();
            throw e;
        }
        connector = new MemberConnector(MemberConnections.forRaft(handshakeVerifier));
        messenger = new RaftMessenger(handshakeVerifier, this::identity);
        try {
            port = new RaftPort(settings, handshakeVerifier, messenger::onEnvelope);
        } catch (RuntimeException e) {
            messenger.close();
            store.close();
            throw e;
        }
        starter = new NodeStarter(settings, store, logs, connector, exports());
        diskFailover = new DiskFailover(port.endpoint(), replicas.values(), connector);
        port.intercept(diskFailover::respond);
        purge = new LogPurge(settings, store, replicas.values(), verification::verifySnapshot);
        heartbeats = new HeartbeatSender(settings, replicas.values(), connector.connections());
        recovery = new RaftRecovery(
                settings, store, handshakeVerifier, messenger, replicas.values(), this::emptiedLog, wallMillis);
    }

    private BootstrappedLog emptiedLog(int group) {
        forget(group);
        return new BootstrappedLog(store, settings.snapshots(group), JRaftOptions.raft(settings));
    }

    @Override
    public QuorumRecovery recovery() {
        return recovery;
    }

    /** Returns the migration that encrypts log entries written before encryption was enabled. Requires a key ring. */
    public EncryptedFiles encryptedLog() {
        return new LogEncryptionMigration(store, settings.ring());
    }

    public VerifiableFiles verifiableFiles() {
        return verification;
    }

    @Override
    public Optional<Damage> recheck(Damage damage) {
        return verification.recheck(damage);
    }

    private Path exports() {
        return settings.directory().resolve("export");
    }

    private OptionalInt identity(int group) {
        RaftReplica replica = replicas.get(group);
        return replica == null ? OptionalInt.empty() : OptionalInt.of(replica.identity());
    }

    @Override
    public synchronized boolean bootstrapReplica(Bootstrap bootstrap) {
        int group = bootstrap.group();
        if (closed || replicas.containsKey(group)) {
            throw new IllegalStateException(closed ? "Raft is stopped" : Replica.nameOf(group) + " is running");
        }
        OptionalInt identity = identities.ofReplica(bootstrap.parent());
        if (identity.isEmpty()
                || !bootstrap.voters().contains(new PeerId(port.endpoint(), identity.getAsInt()).toString())) {
            return false;
        }
        OptionalInt known = identities.ofReplica(group);
        if (known.isEmpty()) {
            new BootstrappedLog(store, settings.snapshots(group), JRaftOptions.raft(settings))
                    .write(bootstrap, identity.getAsInt());
        } else if (!known.equals(identity)) {
            throw new IllegalStateException("group " + group + " already has a replica that was not bootstrapped here");
        }
        return true;
    }

    @Override
    public synchronized Replica start(GroupSpec spec) {
        if (closed || replicas.containsKey(spec.group())) {
            throw new IllegalStateException(closed ? "Raft is stopped" : Replica.nameOf(spec.group()) + " is running");
        }
        if (store.lost().contains(spec.group())) {
            throw new StoreException(
                    Replica.nameOf(spec.group()) + " cannot start: its Raft log has lost entries or votes", null);
        }
        int identity = identities.establishForReplica(spec);
        RaftReplica replica = new RaftReplica(spec.group(), identity, settings, messenger, suspendDetector);
        JRaftStateMachine machine = new JRaftStateMachine(spec.group(), spec.stateMachine(), storageThreads, replica);
        PeerId self = new PeerId(port.endpoint(), identity);
        ClosureExecutor.register(PeerIds.groupName(spec.group()));
        NodeImpl node = new NodeImpl(PeerIds.groupName(spec.group()), self);
        ExportingSnapshotStorage.Sources sources = new ExportingSnapshotStorage.Sources(
                machine, storageThreads, snapshotLimits, new DownloadThrottle(snapshotLimits.space()));
        replica.attach(node, sources, commitLatency);
        starter.start(node, spec, replica, sources);
        writer.serve(node, GroupServices.of(node).log());
        replicas.put(spec.group(), replica);
        replica.onMembers(node.getCurrentConf());
        return replica;
    }

    @Override
    public void stop(int group) {
        RaftReplica replica;
        synchronized (this) {
            replica = closed ? null : replicas.remove(group);
        }
        if (replica != null) {
            replica.stop();
            new SnapshotDirectory(settings.snapshots(group)).deleteIncoming();
        }
    }

    @Override
    public synchronized void forget(int group) {
        if (closed || replicas.containsKey(group)) {
            throw new IllegalStateException(closed ? "Raft is stopped" : Replica.nameOf(group) + " is running");
        }
        try {
            DirectoryTrees.delete(settings.snapshots(group));
        } catch (IOException e) {
            throw new StoreException("cannot delete " + settings.snapshots(group) + ": " + FailureText.of(e), e, true);
        }
        store.deleteGroup(group);
        recovery.forget(group);
    }

    @Override
    public Set<Integer> lost(Set<Integer> joined) {
        Set<Integer> lost = new TreeSet<>(store.lost());
        joined.stream().filter(group -> identities.ofReplica(group).isEmpty()).forEach(lost::add);
        return lost;
    }

    @Override
    public Optional<Replica> replica(int group) {
        return Optional.ofNullable(replicas.get(group));
    }

    @Override
    public List<Replica> replicas() {
        return List.copyOf(replicas.values());
    }

    /** Returns the task that purges the Raft log. */
    public LogPurge purge() {
        return purge;
    }

    /** Limits the Raft snapshots of the replicas that start later. */
    public void limitSnapshots(SnapshotLimits limits) {
        snapshotLimits = limits;
    }

    /** Starts monitoring the disk, which also holds the store's database. The caller closes the monitor. */
    public DiskMonitor monitorDisk(Path database) {
        return new DiskMonitor(settings.directory(), database, store, diskFailover);
    }

    @Override
    public DiskHealth diskHealth() {
        return diskFailover.health();
    }

    @Override
    public boolean avoidsLeadership() {
        return diskFailover.avoidsLeadership();
    }

    @Override
    public Messenger messenger() {
        return messenger;
    }

    /** Returns the addresses of members with a plaintext connection although this node has a certificate. */
    public List<String> plaintextPeers() {
        return connections()
                .flatMap(MemberConnections::plain)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Replaces connections that were opened with outdated certificates or none, one by one and without losing a
     * message. Also opens the connections that an election would need, because many concurrent handshakes take longer
     * than an election. Non-blocking; call it periodically.
     */
    public void renewConnections() {
        if (handshakeVerifier.tls() == null) {
            return;
        }
        connections().forEach(MemberConnections::renew);
        for (RaftReplica replica : replicas.values()) {
            replica.status().peers().stream()
                    .filter(member -> !member.equals(settings.address()))
                    .forEach(member -> connector.connect(PeerIds.endpoint(member)));
        }
    }

    /** Returns the connections of the groups and of the messenger. */
    Stream<MemberConnections> connections() {
        return Stream.of(connector.connections(), messenger.connections());
    }

    /** Fsyncs of the log store since the start; for benchmarks and metrics. */
    public long logSyncs() {
        return store.syncs();
    }

    public SyncDelays syncDelays() {
        return store.syncDelays();
    }

    /** The durations of the synced writes to the log store; for metrics. */
    public LatencyHistogram logSyncLatency() {
        return store.syncLatency();
    }

    /** The durations from proposal to application, in all groups that this node has led; for metrics. */
    public LatencyHistogram commitLatency() {
        return commitLatency;
    }

    /** The leader changes that each local replica has seen since it started, by group; for metrics. */
    public Map<Integer, Long> leaderChanges() {
        return replicas.values().stream()
                .collect(Collectors.toMap(
                        RaftReplica::group, replica -> replica.machine().leaderChanges()));
    }

    /** Bytes that the log store holds outside the Java heap; for metrics. */
    public long logMemoryBytes() {
        return store.memoryBytes();
    }

    /** The first entry that a group's log still has here; for tests. */
    public long firstIndex(int group) {
        return GroupLogStorage.firstIndex(store, group);
    }

    /** The number of this node's proposals to a group that are still in flight; 0 if it has no replica. */
    public int proposalsInFlight(int group) {
        RaftReplica replica = replicas.get(group);
        return replica == null ? 0 : replica.proposalsInFlight();
    }

    @Override
    public void close() {
        if (beginClosing()) {
            transferLeadership();
            stop();
        }
    }

    /** Stops without transferring leadership, as a crash would; for tests. */
    public void kill() {
        if (beginClosing()) {
            stop();
        }
    }

    /** Returns false if an earlier call has begun. */
    private boolean beginClosing() {
        synchronized (this) {
            if (closed) {
                return false;
            }
            closed = true;
        }
        purge.close();
        return true;
    }

    private void transferLeadership() {
        replicas.values().stream().map(RaftReplica::resign).toList().forEach(CompletableFuture::join);
    }

    private void stop() {
        List<CompletableFuture<Void>> stopping = replicas.values().stream()
                .map(replica -> CompletableFuture.runAsync(
                        replica::stop,
                        task -> Thread.ofPlatform()
                                .name("raft-stop-" + replica.group())
                                .start(task)))
                .toList();
        stopping.forEach(CompletableFuture::join);
        heartbeats.close();
        connector.close();
        messenger.close();
        port.close();
        storageThreads.shutdown();
        try {
            if (!storageThreads.awaitTermination(1, TimeUnit.MINUTES)) {
                LOG.warn("closing the Raft log while a Raft snapshot is still being exported");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        store.close();
    }
}
