package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.QuorumRecovery;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.StoppedLog;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.log.BootstrappedLog;
import dev.tepui.storage.group.consensus.raft.log.CommitMarks;
import dev.tepui.storage.group.consensus.raft.log.LogReplay;
import dev.tepui.storage.group.consensus.raft.log.LogStore;
import dev.tepui.storage.group.consensus.raft.log.RaftStoppedLog;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.storage.group.consensus.raft.replica.StallDetector;
import dev.tepui.storage.group.consensus.raft.snapshot.SnapshotDirectory;
import dev.tepui.storage.group.consensus.raft.transport.HandshakeVerifier;
import dev.tepui.storage.group.consensus.raft.transport.RaftMessenger;
import dev.tepui.storage.group.store.Damage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** {@link QuorumRecovery} on SOFAJRaft. */
final class RaftRecovery implements QuorumRecovery {
    private final RaftSettings settings;
    private final LogStore store;
    private final HandshakeVerifier handshakeVerifier;
    private final RaftMessenger messenger;
    private final Collection<RaftReplica> replicas;
    private final IntFunction<BootstrappedLog> emptiedLog;
    private final LongSupplier wallMillis;
    private final CommitMarks marks;
    private final Map<RaftReplica, StallDetector> detectors = new ConcurrentHashMap<>();

    /**
     * @param replicas a live view of the running replicas
     * @param emptiedLog forgets all of a stopped replica, and returns the writer for its new log
     */
    RaftRecovery(
            RaftSettings settings,
            LogStore store,
            HandshakeVerifier handshakeVerifier,
            RaftMessenger messenger,
            Collection<RaftReplica> replicas,
            IntFunction<BootstrappedLog> emptiedLog,
            LongSupplier wallMillis) {
        this.settings = settings;
        this.store = store;
        this.handshakeVerifier = handshakeVerifier;
        this.messenger = messenger;
        this.replicas = replicas;
        this.emptiedLog = emptiedLog;
        this.wallMillis = wallMillis;
        this.marks = new CommitMarks(settings.directory().resolve("committed"));
    }

    @Override
    public void enter(Epoch epoch, boolean isolated) {
        handshakeVerifier.enter(epoch, isolated);
    }

    @Override
    public CompletionStage<Epoch> epochOf(String address) {
        return messenger.epoch(address);
    }

    @Override
    public void checkReplicas() {
        List<RaftReplica> running = List.copyOf(replicas);
        detectors.keySet().retainAll(running);
        for (RaftReplica replica : running) {
            detectors.computeIfAbsent(replica, this::newDetector).check(wallMillis.getAsLong());
        }
        marks.save();
    }

    private StallDetector newDetector(RaftReplica replica) {
        return new StallDetector(replica, store, marks, settings.electionTimeoutMs());
    }

    @Override
    public List<StalledReplica> stalled() {
        return detectors.entrySet().stream()
                .filter(entry -> replicas.contains(entry.getKey()))
                .map(entry -> entry.getValue().stalled())
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public boolean hasEntries(int group) {
        return store.hasEntries(group);
    }

    @Override
    public void replayLog(int group, StateMachine state) {
        LogReplay log = new LogReplay(store, group);
        log.replay(state.applied().index(), log.last(state.applied()).index(), state::applyAll);
    }

    @Override
    public void bootstrapAlone(int group, StateMachine.Position applied) {
        PeerId self = PeerIds.peer(settings.address(), PeerIds.newIdentity());
        Consensus.Bootstrap bootstrap =
                new Consensus.Bootstrap(group, group, applied.index(), List.of(self.toString()));
        emptiedLog.apply(group).write(bootstrap, self.getIdx());
    }

    @Override
    public StoppedLog log(int group) {
        new SnapshotDirectory(settings.snapshots(group)).verify(Damage.Finder.STARTUP);
        return new RaftStoppedLog(new LogReplay(store, group), settings.snapshots(group));
    }

    @Override
    public long everApplied(int group) {
        return marks.of(group).committed().index();
    }

    /** A replica has been removed from this member. */
    void forget(int group) {
        marks.remove(group);
    }
}
