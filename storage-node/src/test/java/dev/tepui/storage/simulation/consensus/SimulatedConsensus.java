package dev.tepui.storage.simulation.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.QuorumRecovery;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.StoppedLog;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.task.OperationalException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.logging.Handler;
import java.util.stream.Collectors;

/** The consensus engine of one simulated process. It does not support forced recovery. */
final class SimulatedConsensus implements Consensus, Messenger, QuorumRecovery {
    private static final Duration EPOCH_TIMEOUT = Duration.ofSeconds(1);

    final SimulatedGroups groups;
    final SimulatedProcess process;
    final String address;
    final CopySpace space;
    final IntPredicate isPurgePaused;

    private final Map<Integer, ReplicaLog> disk;
    private final Map<Integer, SimulatedReplica> replicas = new TreeMap<>();
    private Handler handler = request -> CompletableFuture.failedFuture(new OperationalException("still starting"));
    private Epoch epoch = new Epoch(0, true);

    SimulatedConsensus(
            SimulatedGroups groups,
            SimulatedProcess process,
            String address,
            Map<Integer, ReplicaLog> disk,
            CopySpace space,
            IntPredicate isPurgePaused) {
        this.space = space;
        this.isPurgePaused = isPurgePaused;
        this.groups = groups;
        this.process = process;
        this.address = address;
        this.disk = disk;
    }

    @Override
    public boolean bootstrapReplica(Bootstrap bootstrap) {
        requireStopped(bootstrap.group());
        Members voters = Members.ofIdentities(bootstrap.voters());
        GroupHistory history = groups.create(bootstrap.group(), bootstrap.index(), voters);
        ReplicaLog parent = disk.get(bootstrap.parent());
        if (parent == null || !voters.hasVoter(address, parent.identity)) {
            return false;
        }
        ReplicaLog log = disk.computeIfAbsent(
                bootstrap.group(), group -> history.newLog(address, parent.identity, voters, bootstrap.index()));
        assertThat(log.identity).as("the identity of a bootstrapped replica").isEqualTo(parent.identity);
        return true;
    }

    @Override
    public Replica start(GroupSpec spec) {
        requireStopped(spec.group());
        ReplicaLog log = disk.computeIfAbsent(spec.group(), group -> {
            Members known = Members.initial(spec.voters(), spec.learners());
            return spec.voters().isEmpty()
                    ? groups.history(group).newLog(address, groups.newIdentity(), known, 0)
                    : groups.create(group, 0, known).newLog(address, Members.INITIAL, known, 0);
        });
        replicas.put(spec.group(), new SimulatedReplica(this, spec, log));
        return replicas.get(spec.group());
    }

    private void requireStopped(int group) {
        if (replicas.containsKey(group)) {
            throw new IllegalStateException(Replica.nameOf(group) + " is running");
        }
    }

    @Override
    public void stop(int group) {
        Optional.ofNullable(replicas.remove(group)).ifPresent(SimulatedReplica::stop);
    }

    @Override
    public void forget(int group) {
        requireStopped(group);
        ReplicaLog log = disk.remove(group);
        GroupHistory history = groups.history(group);
        if (log != null && history.membersAt(history.committed).hasVoter(address, log.identity)) {
            throw new AssertionError(address + " has deleted its log of " + Replica.nameOf(group) + " as a voter");
        }
    }

    @Override
    public CompletionStage<byte[]> send(String to, byte[] request, Duration timeout) {
        return call(to, timeout, peer -> peer.respond(request));
    }

    private CompletionStage<byte[]> respond(byte[] request) {
        groups.requests.accept(address, request);
        Integer version = groups.olderVersions.get(address);
        return version != null && MessageKind.of(request) == MessageKind.NEWEST_VERSION
                ? CompletableFuture.completedFuture(
                        ByteBuffer.allocate(Integer.BYTES).putInt(version).array())
                : handler.handle(request);
    }

    @Override
    public CompletionStage<Epoch> epochOf(String to) {
        return call(to, EPOCH_TIMEOUT, peer -> CompletableFuture.completedFuture(peer.epoch));
    }

    private <T> CompletionStage<T> call(
            String to, Duration timeout, Function<SimulatedConsensus, CompletionStage<T>> work) {
        SimulatedConsensus peer = groups.members.get(to);
        return groups.links.call(
                process, peer == null ? null : peer.process, timeout.toMillis(), () -> work.apply(peer));
    }

    @Override
    public Set<Integer> lost(Set<Integer> joined) {
        return joined.stream().filter(group -> !disk.containsKey(group)).collect(Collectors.toSet());
    }

    @Override
    public Optional<Replica> replica(int group) {
        return Optional.ofNullable(replicas.get(group));
    }

    @Override
    public List<Replica> replicas() {
        return List.copyOf(replicas.values());
    }

    @Override
    public QuorumRecovery recovery() {
        return this;
    }

    @Override
    public Messenger messenger() {
        return this;
    }

    @Override
    public void handle(Handler requests) {
        handler = requests;
    }

    @Override
    public void enter(Epoch entered, boolean isolated) {
        epoch = entered;
    }

    @Override
    public void checkReplicas() {
        // No replica is reported as stalled, because every fault ends.
    }

    @Override
    public List<StalledReplica> stalled() {
        return List.of();
    }

    @Override
    public boolean hasEntries(int group) {
        return disk.containsKey(group) && disk.get(group).last > 0;
    }

    @Override
    public void replayLog(int group, StateMachine state) {
        throw new UnsupportedOperationException("forced recovery is not simulated");
    }

    @Override
    public void bootstrapAlone(int group, StateMachine.Position applied) {
        throw new UnsupportedOperationException("forced recovery is not simulated");
    }

    @Override
    public void close() {
        groups.members.remove(address, this);
        List.copyOf(replicas.keySet()).forEach(this::stop);
    }

    @Override
    public long everApplied(int group) {
        throw new UnsupportedOperationException("poison entries are not simulated");
    }

    @Override
    public StoppedLog log(int group) {
        ReplicaLog log = disk.get(group);
        return log == null ? new LogBounds(0, 0) : new LogBounds(log.last, log.purged);
    }

    /** Only damage can make an entry fail without failing the run, so no stopped replica needs its entries. */
    private record LogBounds(long lastIndex, long snapshotIndex) implements StoppedLog {
        @Override
        public boolean reaches(long applied, StateMachine.Position position) {
            return false;
        }

        @Override
        public void replay(long after, long upTo, Consumer<List<StateMachine.Entry>> apply) {
            throw new UnsupportedOperationException("poison entries are not simulated");
        }

        @Override
        public int erase(long fromIndex, Predicate<byte[]> commands) {
            throw new UnsupportedOperationException("poison entries are not simulated");
        }
    }
}
