package dev.tepui.storage.simulation.consensus;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.simulation.kernel.Situation;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A replica that follows its group's history. While it leads, a {@link LeaderTerm} does the leader's work. */
final class SimulatedReplica implements Replica {
    static final int ELECTION_MILLIS = 1_000;

    private static final int TICK_MILLIS = 200;
    private static final int APPLY_MAX_MICROS = 1_000;
    private static final double PURGES_PER_TICK = 0.01;

    final SimulatedProcess process;
    final String address;
    final ReplicaLog log;
    final StateMachine machine;
    final GroupHistory history;
    final SimulatedGroups groups;

    final CopySpace space;
    private final IntPredicate isPurgePaused;
    private final int group;
    private LeaderTerm leading;
    private String leader;
    private long term;
    private long contactMillis = Long.MIN_VALUE;
    private long electionMillis;
    private long committed;
    private long applied;
    private boolean isStopped;
    private boolean isFailed;
    private boolean lacksRoom;

    SimulatedReplica(SimulatedConsensus member, Consensus.GroupSpec spec, ReplicaLog log) {
        process = member.process;
        address = member.address;
        groups = member.groups;
        space = member.space;
        isPurgePaused = member.isPurgePaused;
        group = spec.group();
        machine = spec.stateMachine();
        history = groups.history(group);
        this.log = log;
        applied = log.purged;
        committed = applied;
        if (machine.applied().index() < log.purged) {
            throw new AssertionError("the store has lost flushed entries of " + Replica.nameOf(group));
        }
        if (machine.applied().index() < Math.min(log.last, history.committed)) {
            process.loop().reach(Situation.UNFLUSHED_ENTRIES_REPLAYED);
        }
        history.running.put(address, this);
        postponeElection();
        process.schedule(this::tick, process.random().nextInt(TICK_MILLIS));
    }

    private void postponeElection() {
        electionMillis =
                process.nowMillis() + ELECTION_MILLIS + process.random().nextInt(ELECTION_MILLIS);
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        process.schedule(this::tick, TICK_MILLIS);
        if (leading != null) {
            leading.tick();
        } else if (process.nowMillis() >= electionMillis) {
            leader = null;
            postponeElection();
            if (history.wouldElect(this, groups.links)) {
                beginToLead();
            }
        }
        if (process.loop().chance(PURGES_PER_TICK) && !isPurgePaused.test(group)) {
            log.purged = Math.max(log.purged, machine.flush().index());
        }
    }

    boolean hasRecentLeader() {
        return leading != null || contactMillis > process.nowMillis() - ELECTION_MILLIS;
    }

    void beginToLead() {
        stepDown();
        term = history.beginTerm(this);
        leader = address;
        process.loop().note("leads " + Replica.nameOf(group) + " in term " + term);
        leading = new LeaderTerm(this, term);
    }

    void stepDown() {
        LeaderTerm ended = leading;
        if (ended != null) {
            leading = null;
            leader = null;
            postponeElection();
            ended.end();
        }
    }

    /** Acts as if the election timeout had passed without a message. */
    void forgetLeader() {
        stepDown();
        contactMillis = Long.MIN_VALUE;
        electionMillis = process.nowMillis();
    }

    boolean isLedBy(String member) {
        return member.equals(leader);
    }

    /** Returns false if this replica ignores a message that a leader has sent in a term. */
    boolean follow(String sender, long senderTerm) {
        if (isStopped || senderTerm != history.term) {
            return false;
        }
        stepDown();
        leader = sender;
        term = senderTerm;
        contactMillis = process.nowMillis();
        postponeElection();
        return true;
    }

    /** Appends the entries up to {@code upTo}. Returns false if the replica needs a snapshot instead. */
    boolean receive(long leaderPurged, long upTo, long leaderCommitted) {
        if (log.last < leaderPurged || log.last == 0 && machine.applied().index() == 0 && !machine.canBeReplayed()) {
            return false;
        }
        if (upTo >= log.last) {
            List<byte[]> commands = LongStream.rangeClosed(log.last + 1, upTo)
                    .mapToObj(index -> history.at(index).command())
                    .toList();
            machine.arrived(new StateMachine.Arrival(term, log.last, commands, leaderCommitted));
            log.last = upTo;
            lacksRoom = false;
        }
        commit(leaderCommitted);
        return true;
    }

    void importSnapshot(Path directory, long index) {
        if (index > log.last) {
            if (machine.applied().index() < index) {
                if (!tryReceive(directory) || !tryChange(() -> machine.importFrom(directory))) {
                    return;
                }
                process.loop().note("imported a snapshot of " + Replica.nameOf(group) + " at index " + index);
                process.loop().reach(Situation.SNAPSHOT_IMPORTED);
            }
            log.purged = machine.flush().index();
            log.last = index;
            applied = index;
            committed = index;
        }
    }

    /** The download needs its space beside the present state. */
    private boolean tryReceive(Path directory) {
        long bytes = Stream.of(directory.toFile().listFiles())
                .mapToLong(File::length)
                .sum();
        boolean fits = space == CopySpace.UNLIMITED
                || new CopySpace(() -> space.freeBytes().getAsLong() - bytes, space.reserveBytes()).allowsMore();
        lacksRoom = !fits && space.allowsReplacement();
        return fits;
    }

    @Override
    public boolean needsSpaceOfItsState() {
        boolean needsSpace = lacksRoom && machine.applied().index() > 0;
        if (needsSpace) {
            process.loop().reach(Situation.STATE_IN_THE_WAY_OF_SNAPSHOT);
        }
        return needsSpace;
    }

    void commit(long index) {
        if (index > committed) {
            committed = index;
            process.execute(this::apply, process.random().nextInt(APPLY_MAX_MICROS));
        }
    }

    private void apply() {
        if (isStopped || applied >= committed) {
            return;
        }
        List<StateMachine.Entry> entries = LongStream.rangeClosed(applied + 1, committed)
                .mapToObj(index -> new StateMachine.Entry(
                        index, history.at(index).term(), history.at(index).command()))
                .filter(entry -> entry.command().length > 0)
                .toList();
        List<byte[]> replies = new ArrayList<>();
        if (!tryChange(() -> machine.applyAll(entries, (reply, offset) -> {
            if (reply == StateMachine.SKIPPED) {
                history.erase(entries.get(offset).index());
            }
            replies.add(reply);
        }))) {
            return;
        }
        applied = committed;
        if (leading != null) {
            leading.onApplied(entries, replies, applied);
        }
    }

    /** Like the real engine, stops the replica if its state machine meets damage. */
    private boolean tryChange(Runnable change) {
        try {
            change.run();
            return true;
        } catch (DamageException damaged) {
            process.loop().note("the replica of " + Replica.nameOf(group) + " has failed: " + damaged.getMessage());
            process.loop().reach(Situation.REPLICA_FAILED_AT_DAMAGE);
            isFailed = true;
            stop();
            return false;
        }
    }

    void stop() {
        isStopped = true;
        history.running.remove(address);
        stepDown();
        leader = null;
    }

    private <T> CompletionStage<T> asLeader(Function<LeaderTerm, CompletionStage<T>> call) {
        return isLeader()
                ? leading.confirm().thenCompose(call)
                : CompletableFuture.failedFuture(new NotLeaderException(group));
    }

    @Override
    public Status status() {
        Members members = history.membersKnownTo(log);
        String role = leading != null ? "LEADER" : members.learners().contains(address) ? "LEARNER" : "FOLLOWER";
        return new Status(
                group,
                isFailed ? Readiness.ROLE_ERROR : role,
                leader,
                term,
                applied,
                committed,
                List.copyOf(members.voters().keySet()));
    }

    @Override
    public int group() {
        return group;
    }

    @Override
    public CompletionStage<Outcome> propose(byte[] command) {
        if (!isLeader()) {
            return CompletableFuture.completedFuture(new Rejected("not the leader"));
        }
        groups.proposals.accept(command);
        return leading.propose(command);
    }

    @Override
    public CompletionStage<Void> readBarrier() {
        return asLeader(confirmed -> CompletableFuture.completedFuture(null));
    }

    @Override
    public boolean isLeaderWithAllVoters() {
        return isLeader() && leading.reachesAllVoters();
    }

    @Override
    public Set<String> reachableVoters() {
        return isLeader() ? leading.reachableVoters() : Set.of();
    }

    @Override
    public Optional<String> leader() {
        return Optional.ofNullable(leader);
    }

    @Override
    public long applyingNanos() {
        return 0;
    }

    @Override
    public boolean isLeader() {
        return leading != null && leading.isEstablished();
    }

    @Override
    public List<String> learners() {
        return history.membersKnownTo(log).learners();
    }

    @Override
    public CompletionStage<Void> setLearners(List<String> addresses) {
        return asLeader(confirmed -> confirmed.change(members ->
                new Members(members.voters(), addresses.stream().sorted().toList())));
    }

    @Override
    public CompletionStage<Void> transferLeadership(String target) {
        return asLeader(confirmed -> confirmed.transfer(target));
    }

    @Override
    public CompletionStage<Set<String>> voters() {
        return asLeader(LeaderTerm::settledMembers)
                .thenApply(members -> members.voters().keySet());
    }

    @Override
    public CompletionStage<List<String>> identities() {
        return asLeader(LeaderTerm::settledMembers).thenApply(Members::identities);
    }

    @Override
    public void campaign(Creation creation) {
        if (leader != null || isStopped) {
            return;
        }
        if (creation == Creation.SPLIT || history.running.keySet().containsAll(status().peers())) {
            electionMillis = process.nowMillis();
        } else {
            process.schedule(() -> campaign(creation), TICK_MILLIS);
        }
    }

    @Override
    public CompletionStage<Void> removeMember(String voter) {
        return asLeader(confirmed -> confirmed.change(members -> members.with(voter, null)));
    }

    @Override
    public CompletionStage<Void> addMember(String voter) {
        return asLeader(confirmed -> confirmed.add(voter));
    }
}
