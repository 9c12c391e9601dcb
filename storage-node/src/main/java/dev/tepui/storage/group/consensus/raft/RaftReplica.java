package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.task.OperationalException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link Replica} on a JRaft node. */
final class RaftReplica implements Replica, JRaftStateMachine.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(RaftReplica.class);

    private final int group;
    private final int identity;
    private final RaftSettings settings;
    private final RaftMessenger messenger;
    private final SuspendDetector suspendDetector;
    private final AtomicInteger inFlight = new AtomicInteger();
    private final CommitNotice commitNotice = new CommitNotice();
    private final Set<Proposal> outstanding = ConcurrentHashMap.newKeySet();
    private final ProposalBatches batches = new ProposalBatches(this::apply);
    private final Set<CompletableFuture<Void>> barriers = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Void>> leadershipTransfers = ConcurrentHashMap.newKeySet();

    /** The number of membership changes in progress. Until they end, the current configuration may be uncommitted. */
    private final AtomicInteger changes = new AtomicInteger();

    /** A member repeats its request during a long snapshot transfer, which JRaft would reject as a second change. */
    private final Map<PeerId, CompletableFuture<Void>> additions = new ConcurrentHashMap<>();

    private final IdleFollowers followers = new IdleFollowers(() -> !barriers.isEmpty());

    private volatile NodeImpl node;
    private volatile LeaderLease lease;
    /**
     * The term in which this replica leads and has committed an entry, so that its state is up to date; otherwise 0.
     */
    private volatile long leadTerm;

    private volatile long term;
    private volatile boolean stopped;
    private JRaftStateMachine machine;
    private LatencyHistogram commitLatency;

    RaftReplica(
            int group, int identity, RaftSettings settings, RaftMessenger messenger, SuspendDetector suspendDetector) {
        this.group = group;
        this.identity = identity;
        this.settings = settings;
        this.messenger = messenger;
        this.suspendDetector = suspendDetector;
    }

    /** Called once, before the replica is published. Callbacks may already have arrived. */
    void attach(NodeImpl startedNode, JRaftStateMachine startedMachine, LatencyHistogram commits) {
        commitLatency = commits;
        lease = new LeaderLease(startedNode, suspendDetector, settings.electionTimeoutMs());
        node = startedNode;
        machine = startedMachine;
    }

    NodeImpl node() {
        return node;
    }

    JRaftStateMachine machine() {
        return machine;
    }

    IdleFollowers followers() {
        return followers;
    }

    int identity() {
        return identity;
    }

    @Override
    public int group() {
        return group;
    }

    @Override
    public CompletionStage<Outcome> propose(byte[] command) {
        if (stopped || leadTerm == 0) {
            return CompletableFuture.completedFuture(new Rejected("not the leader"));
        }
        if (inFlight.incrementAndGet() > settings.proposalsInFlightMax()) {
            inFlight.decrementAndGet();
            return CompletableFuture.completedFuture(new Rejected("too many proposals in flight"));
        }
        long began = System.nanoTime();
        Proposal proposal = new Proposal();
        outstanding.add(proposal);
        CompletionStage<Outcome> result = proposal.whenComplete((outcome, failure) -> {
            outstanding.remove(proposal);
            inFlight.decrementAndGet();
            if (outcome instanceof Applied) {
                commitLatency.record(System.nanoTime() - began);
                // A table change waits until the member that serves it has applied it.
                if (group == CATALOGUE) {
                    commitNotice.send(node);
                }
            }
        });
        batches.add(new Task(ByteBuffer.wrap(command), proposal));
        return result;
    }

    private void apply(Task task) {
        try {
            node.apply(task);
        } catch (RuntimeException e) {
            // If JRaft rejected the proposal, it has already completed it with the reason. Otherwise the outcome is
            // unknown.
            LOG.debug("a proposal failed group={}", group, e);
        }
        if (stopped) {
            // JRaft drops proposals that arrive while it stops.
            ((Proposal) task.getDone()).complete(new Unknown("stopping"));
        }
    }

    int proposalsInFlight() {
        return inFlight.get();
    }

    /**
     * A leader acknowledges only applied writes, and had applied all earlier acknowledged writes when it began to lead.
     * So the barrier only has to confirm that no other replica leads.
     */
    @Override
    public CompletionStage<Void> readBarrier() {
        long leading = leadTerm;
        if (stopped || leading == 0) {
            return CompletableFuture.failedFuture(new NotLeaderException(group));
        }
        if (holdsLease()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        barriers.add(result);
        try {
            node.readIndex(ReadOnlyOption.ReadOnlySafe, null, new ReadBarrier(group, result));
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
        if (leadTerm != leading) {
            result.completeExceptionally(new NotLeaderException(group));
        }
        return result.whenComplete((passed, failure) -> barriers.remove(result));
    }

    /** Completes the barriers that JRaft has overlooked. Non-blocking; call it periodically. */
    void scanBarriers() {
        if (!barriers.isEmpty()) {
            RaftThreads.execute(() -> JRaftFields.scanReads(node));
        }
    }

    /** Returns whether no other replica can currently lead the group. */
    boolean holdsLease() {
        return lease.holds(leadTerm);
    }

    @Override
    public boolean isLeaderWithAllVoters() {
        return isLeader() && lease.confirmedByAll();
    }

    @Override
    public Optional<String> leader() {
        if (stopped) {
            return Optional.empty();
        }
        PeerId leader = node.getLeaderId();
        return leader == null || leader.isEmpty() ? Optional.empty() : Optional.of(PeerIds.address(leader));
    }

    @Override
    public long applyingNanos() {
        return machine.applyingNanos();
    }

    @Override
    public boolean isLeader() {
        return leadTerm != 0 && !stopped;
    }

    @Override
    public long leaderTerm() {
        return stopped ? 0 : leadTerm;
    }

    @Override
    public Status status() {
        State state = node.getNodeState();
        if (stopped || machine.failure() != null || !state.isActive()) {
            long applied = machine.delegate().applied().index();
            return new Status(group, "ERROR", null, term, applied, applied, List.of());
        }
        try {
            Configuration configuration = node.getCurrentConf();
            long applied = node.getLastAppliedLogIndex();
            long committed = Math.max(applied, node.getLastCommittedIndex());
            List<String> peers = PeerIds.addresses(configuration.listPeers());
            String role = role(state, configuration);
            return new Status(group, role, leader().orElse(null), term, applied, committed, peers);
        } catch (IllegalStateException e) {
            // JRaft throws this when the node stopped meanwhile.
            LOG.debug("the replica stopped while its status was being read group={}", group, e);
            long applied = machine.delegate().applied().index();
            return new Status(group, "ERROR", null, term, applied, applied, List.of());
        }
    }

    private String role(State state, Configuration configuration) {
        return switch (state) {
            case STATE_LEADER, STATE_TRANSFERRING -> "LEADER";
            case STATE_CANDIDATE -> "CANDIDATE";
            case STATE_FOLLOWER ->
                configuration.listLearners().contains(node.getNodeId().getPeerId()) ? "LEARNER" : "FOLLOWER";
            default -> "ERROR";
        };
    }

    @Override
    public CompletionStage<Void> transferLeadership(String address) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        if (leadTerm == 0 || stopped) {
            result.completeExceptionally(new NotLeaderException(group));
            return result;
        }
        PeerId target = PeerId.ANY_PEER;
        if (address != null) {
            Optional<PeerId> member = PeerIds.find(node.getCurrentConf().listPeers(), address);
            if (member.isEmpty()) {
                result.completeExceptionally(
                        new IllegalArgumentException(address + " is not a voter of " + Replica.nameOf(group)));
                return result;
            }
            target = member.get();
            if (!lease.alivePeers().contains(target)) {
                result.completeExceptionally(new OperationalException(address + " has not responded recently"));
                return result;
            }
        }
        leadershipTransfers.add(result);
        com.alipay.sofa.jraft.Status status = node.transferLeadershipTo(target);
        if (!status.isOk()) {
            result.completeExceptionally(new OperationalException(
                    "cannot transfer the leadership of " + Replica.nameOf(group) + ": " + status.getErrorMsg()));
        } else if (target.equals(node.getNodeId().getPeerId())) {
            result.complete(null);
        }
        result.orTimeout(2L * settings.electionTimeoutMs(), TimeUnit.MILLISECONDS);
        return result.whenComplete((done, failure) -> leadershipTransfers.remove(result));
    }

    @Override
    public CompletionStage<Set<String>> voters() {
        return settledPeers().thenApply(peers -> Set.copyOf(PeerIds.addresses(peers)));
    }

    @Override
    public CompletionStage<List<String>> identities() {
        return settledPeers()
                .thenApply(
                        peers -> peers.stream().map(PeerId::toString).sorted().toList());
    }

    private CompletionStage<List<PeerId>> settledPeers() {
        return confirmLeadership().thenCompose(ignored -> {
            if (changes.get() > 0) {
                return CompletableFuture.failedFuture(new OperationalException("a membership change is in progress"));
            }
            // The order matters: the configuration read here is committed if no change is in progress afterwards.
            List<PeerId> peers = node.getCurrentConf().listPeers();
            return awaitStableConfiguration().thenApply(nothingInFlight -> peers);
        });
    }

    @Override
    public void campaign() {
        new FirstElection(group, node, messenger).begin();
    }

    /**
     * Like {@link #readBarrier}, but for callers that change the membership next. JRaft completes a barrier while it
     * holds the lock that such changes need.
     */
    private CompletionStage<Void> confirmLeadership() {
        return readBarrier()
                .thenApplyAsync(ignored -> null, task -> Thread.ofVirtual().start(task));
    }

    /**
     * Completes when no configuration change is in progress, including one that an earlier leader began and this one
     * must finish. JRaft performs every change, even of a single member, in two entries (joint consensus), and the old
     * members still count until the second is committed. JRaft reveals this only to callers that request a change, so
     * this requests a no-op: removing the leader from the learners.
     */
    private CompletionStage<Void> awaitStableConfiguration() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        start(result, done -> node.removeLearners(List.of(node.getNodeId().getPeerId()), done));
        return result;
    }

    @Override
    public CompletionStage<Void> removeMember(String address) {
        return voters().thenCompose(voters -> {
            if (!voters.contains(address)) {
                return CompletableFuture.completedFuture(null);
            }
            return PeerIds.find(node.getCurrentConf().listPeers(), address)
                    .map(member -> change(done -> node.removePeer(member, done)))
                    .orElseGet(() -> CompletableFuture.failedFuture(
                            new OperationalException(address + " is already being removed")));
        });
    }

    @Override
    public CompletionStage<Void> addMember(String address) {
        Duration timeout = Duration.ofMillis(2L * settings.electionTimeoutMs());
        return confirmLeadership().thenCompose(ignored -> {
            changes.incrementAndGet();
            return messenger
                    .identity(address, group, timeout)
                    // JRaft may send the new member a request and block on the response while it adds the member.
                    .thenComposeAsync(
                            found -> addOnce(PeerIds.peer(address, found), address),
                            task -> Thread.ofVirtual().start(task))
                    .whenComplete((done, failure) -> changes.decrementAndGet());
        });
    }

    private CompletionStage<Void> addOnce(PeerId peer, String address) {
        additions.values().removeIf(CompletableFuture::isDone);
        return additions.computeIfAbsent(peer, absent -> add(peer, address).toCompletableFuture());
    }

    private CompletionStage<Void> add(PeerId peer, String address) {
        Optional<PeerId> member = PeerIds.find(node.getCurrentConf().listPeers(), address);
        if (member.isEmpty()) {
            // JRaft fails at once if there is no connection yet, and this member may have only just returned.
            return reach(peer).thenCompose(reached -> change(done -> node.addPeer(peer, done)));
        }
        return member.get().equals(peer)
                ? awaitStableConfiguration()
                : CompletableFuture.failedFuture(new OperationalException(address
                        + " has lost its data; remove it from " + Replica.nameOf(group) + " before adding it again"));
    }

    private CompletionStage<Void> reach(PeerId peer) {
        return GroupServices.of(node)
                .connector()
                .connectWithRetries(peer.getEndpoint())
                .orTimeout(2L * settings.electionTimeoutMs(), TimeUnit.MILLISECONDS);
    }

    @Override
    public List<String> learners() {
        return stopped ? List.of() : PeerIds.addresses(node.getCurrentConf().listLearners());
    }

    @Override
    public CompletionStage<Void> setLearners(List<String> addresses) {
        if (leadTerm == 0 || stopped) {
            return CompletableFuture.failedFuture(new NotLeaderException(group));
        }
        List<PeerId> wanted = addresses.stream()
                .map(address -> PeerIds.peer(address, PeerIds.BOOTSTRAPPER))
                .toList();
        if (Set.copyOf(wanted).equals(node.getCurrentConf().getLearners())) {
            return CompletableFuture.completedFuture(null);
        }
        // JRaft rejects an empty list of new learners.
        return wanted.isEmpty()
                ? change(done -> node.removeLearners(node.getCurrentConf().listLearners(), done))
                : change(done -> node.resetLearners(wanted, done));
    }

    private interface Change {
        void start(Closure done);
    }

    private CompletionStage<Void> change(Change change) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        changes.incrementAndGet();
        CompletionStage<Void> counted = result.whenComplete((done, failure) -> changes.decrementAndGet());
        start(result, change);
        return counted;
    }

    private void start(CompletableFuture<Void> result, Change change) {
        try {
            change.start(status -> {
                if (status.isOk()) {
                    result.complete(null);
                } else {
                    result.completeExceptionally(new OperationalException(
                            "cannot change the members of " + Replica.nameOf(group) + ": " + status.getErrorMsg()));
                }
            });
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    @Override
    public void onLead(long newTerm) {
        term = newTerm;
        leadTerm = newTerm;
        batches.restart();
        LOG.info("became the leader group={} term={}", group, newTerm);
    }

    @Override
    public void onStopLeading() {
        leadTerm = 0;
        // JRaft completes a barrier only when its entry is applied, which may now take a long time.
        barriers.forEach(barrier -> barrier.completeExceptionally(new NotLeaderException(group)));
    }

    @Override
    public void onMajorityLost() {
        LostSecondVoter.allowElections(node, term);
    }

    @Override
    public void onFollow(long newTerm) {
        term = newTerm;
        leadTerm = 0;
        leadershipTransfers.forEach(transferLeadership -> transferLeadership.complete(null));
        // After a restart, nothing may be committed for a long time.
        onMembers(node.getCurrentConf());
    }

    /**
     * Connects the voters to each other in the background, before an election needs the connections. A candidate that
     * cannot reach a voter promptly ({@link MemberConnector}) retries only in the next election, an election timeout
     * later.
     */
    @Override
    public void onMembers(Configuration members) {
        NodeImpl started = node;
        // A starting node cannot connect yet; it is notified of its members again later.
        boolean runs = started != null && !stopped && started.getNodeState().isActive();
        if (!runs || !members.contains(started.getNodeId().getPeerId())) {
            return;
        }
        for (PeerId voter : members.listPeers()) {
            if (!voter.equals(started.getNodeId().getPeerId())) {
                GroupServices.of(started).connector().connect(voter.getEndpoint());
            }
        }
    }

    /** Stops the node and waits for it. In-flight proposals complete as unknown. */
    void stop() {
        stopped = true;
        node.shutdown();
        try {
            node.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        outstanding.forEach(proposal -> proposal.complete(new Unknown("stopping")));
        barriers.forEach(barrier -> barrier.completeExceptionally(new NotLeaderException(group)));
        leadershipTransfers.forEach(
                transferLeadership -> transferLeadership.completeExceptionally(new OperationalException("stopping")));
    }
}
