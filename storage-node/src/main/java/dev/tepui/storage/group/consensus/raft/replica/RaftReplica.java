package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import dev.tepui.storage.group.consensus.LatencyHistogram;
import dev.tepui.storage.group.consensus.NotLeaderException;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.raft.jraft.CommitNotice;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.LostSecondVoter;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.consensus.raft.log.GroupLogStorage;
import dev.tepui.storage.group.consensus.raft.snapshot.DownloadThrottle;
import dev.tepui.storage.group.consensus.raft.snapshot.ExportingSnapshotStorage;
import dev.tepui.storage.group.consensus.raft.transport.IdleFollowers;
import dev.tepui.storage.group.consensus.raft.transport.Participation;
import dev.tepui.storage.group.consensus.raft.transport.RaftMessenger;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.OperationalException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link Replica} on a JRaft node. */
public final class RaftReplica implements Replica, JRaftStateMachine.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(RaftReplica.class);

    private final int group;
    private final int identity;
    private final RaftSettings settings;
    private final RaftMessenger messenger;
    private final SuspendDetector suspendDetector;
    private final AtomicInteger inFlight = new AtomicInteger();
    private final CommitNotice commitNotice = new CommitNotice();
    private final Set<Proposal> outstanding = ConcurrentHashMap.newKeySet();
    private final ProposalBatches batches = new ProposalBatches(RaftThreads.STEPS, this::apply);
    private final Set<CompletableFuture<Void>> barriers = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Void>> leadershipTransfers = ConcurrentHashMap.newKeySet();

    private final IdleFollowers followers = new IdleFollowers(() -> !barriers.isEmpty());

    private volatile NodeImpl node;
    private volatile LeaderLease lease;
    private volatile MembershipChanges membership;
    private volatile Participation participation = Participation.FULL;

    /** The leader as of the last time that JRaft's lock was available; null if there was none. */
    private volatile PeerId knownLeader;

    /**
     * The term in which this replica leads and has committed an entry, so that its state is up to date; otherwise 0.
     */
    private volatile long leadTerm;

    private volatile long term;
    private volatile boolean stopped;
    private volatile long leaderSinceNanos = System.nanoTime();
    private volatile Progress progress = Progress.NORMAL;
    private JRaftStateMachine machine;
    private DownloadThrottle downloads;
    private LatencyHistogram commitLatency;

    public RaftReplica(
            int group, int identity, RaftSettings settings, RaftMessenger messenger, SuspendDetector suspendDetector) {
        this.group = group;
        this.identity = identity;
        this.settings = settings;
        this.messenger = messenger;
        this.suspendDetector = suspendDetector;
    }

    /** Called once, before the replica is published. Callbacks may already have arrived. */
    public void attach(NodeImpl startedNode, ExportingSnapshotStorage.Sources sources, LatencyHistogram commits) {
        downloads = sources.downloads();
        commitLatency = commits;
        lease = new LeaderLease(startedNode, suspendDetector, settings.electionTimeoutMs());
        node = startedNode;
        machine = JRaftStateMachine.of(sources);
        membership = new MembershipChanges(this, messenger, settings.electionTimeoutMs());
    }

    public NodeImpl node() {
        return node;
    }

    public JRaftStateMachine machine() {
        return machine;
    }

    public IdleFollowers followers() {
        return followers;
    }

    /** Returns the latest configuration, which the caller must not change. */
    public Configuration configuration() {
        return JRaftFields.configuration(node).getConf();
    }

    public Participation participation() {
        return participation;
    }

    /** A withdrawn replica ends its requests itself, because JRaft's threads may be waiting for the disk. */
    public void setParticipation(Participation next) {
        participation = next;
        if (isWithdrawn()) {
            endRequests("the leader's disk is stalled or slow");
        }
    }

    @Override
    public boolean isWithdrawn() {
        return participation != Participation.FULL;
    }

    /** See {@link JRaftStateMachine#pollProgress}. */
    public void pollProgress() {
        Progress before = progress;
        progress = machine.pollProgress(node);
        if (progress.isStuck() && !before.isStuck()) {
            LOG.warn("a replica has stopped applying its log; check the volume group={}", group);
        }
    }

    @Override
    public Progress progress() {
        return progress;
    }

    @Override
    public boolean needsSpaceOfItsState() {
        return downloads.hasUsedUpRoom() && machine.delegate().applied().index() > 0;
    }

    public int identity() {
        return identity;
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
        if (inFlight.incrementAndGet() > settings.proposalsInFlightMax()) {
            inFlight.decrementAndGet();
            return CompletableFuture.completedFuture(new Rejected("too many proposals in flight"));
        }
        long began = System.nanoTime();
        Proposal proposal = new Proposal();
        outstanding.add(proposal);
        CompletionStage<Outcome> result = proposal.withReply().whenComplete((outcome, failure) -> {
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

    public int proposalsInFlight() {
        return inFlight.get();
    }

    /**
     * A leader acknowledges only applied writes, and had applied all earlier acknowledged writes when it began to lead.
     * So the barrier only has to confirm that no other replica leads.
     */
    @Override
    public CompletionStage<Void> readBarrier() {
        long leading = leaderTerm();
        if (leading == 0) {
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

    /** Returns whether no other replica can currently lead the group. */
    public boolean holdsLease() {
        return lease.holds(leadTerm);
    }

    @Override
    public boolean isLeaderWithAllVoters() {
        return isLeader() && lease.confirmedByAll();
    }

    @Override
    public Set<String> reachableVoters() {
        return Set.copyOf(PeerIds.addresses(lease.alivePeers()));
    }

    @Override
    public Optional<String> leader() {
        if (stopped || participation == Participation.NONE) {
            return Optional.empty();
        }
        PeerId self = node.getNodeId().getPeerId();
        PeerId leader = isLeader() ? self : pollLeader();
        return leader == null || isWithdrawn() && leader.equals(self)
                ? Optional.empty()
                : Optional.of(PeerIds.address(leader));
    }

    private PeerId pollLeader() {
        Lock lock = JRaftFields.readLock(node);
        if (lock.tryLock()) {
            try {
                knownLeader = node.getLeaderId();
            } finally {
                lock.unlock();
            }
        }
        return knownLeader;
    }

    @Override
    public long leaderAgeNanos() {
        return leadTerm == 0 && leader().isEmpty() ? 0 : System.nanoTime() - leaderSinceNanos;
    }

    @Override
    public long applyingNanos() {
        return machine.applyingNanos();
    }

    @Override
    public boolean isLeader() {
        return leaderTerm() != 0;
    }

    @Override
    public long leaderTerm() {
        long leading = leadTerm;
        return leading == 0 || stopped || isWithdrawn() || !lease.leadsIn(leading) ? 0 : leading;
    }

    @Override
    public Status status() {
        State state = node.getNodeState();
        if (stopped || machine.failure() != null || !state.isActive()) {
            long applied = machine.delegate().applied().index();
            return new Status(group, "ERROR", null, term, applied, applied, List.of());
        }
        Configuration configuration = configuration();
        FSMCaller applier = JRaftFields.applier(node);
        long applied = applier.getLastAppliedIndex();
        long committed = Math.max(applied, applier.getLastCommittedIndex());
        List<String> peers = PeerIds.addresses(configuration.listPeers());
        String role = role(isWithdrawn() ? State.STATE_FOLLOWER : state, configuration);
        return new Status(group, role, leader().orElse(null), term, applied, committed, peers);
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
        if (!isLeader()) {
            result.completeExceptionally(new NotLeaderException(group));
            return result;
        }
        PeerId target;
        if (address == null) {
            target = PeerId.ANY_PEER;
        } else {
            Optional<PeerId> member = PeerIds.find(configuration().listPeers(), address);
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
        RaftThreads.execute(() -> beginTransfer(target, result));
        result.orTimeout(2L * settings.electionTimeoutMs(), TimeUnit.MILLISECONDS);
        return result.whenComplete((done, failure) -> leadershipTransfers.remove(result));
    }

    /** Transfers the leadership to any other voter, if possible. Never fails. */
    public CompletableFuture<Void> resign() {
        if (!isLeader() || status().peers().size() <= 1) {
            return CompletableFuture.completedFuture(null);
        }
        return transferLeadership(null).toCompletableFuture().exceptionally(failure -> {
            LOG.info("cannot transfer leadership group={} reason={}", group, FailureText.of(failure));
            return null;
        });
    }

    private void beginTransfer(PeerId target, CompletableFuture<Void> result) {
        com.alipay.sofa.jraft.Status status = node.transferLeadershipTo(target);
        if (!status.isOk()) {
            result.completeExceptionally(new OperationalException(
                    "cannot transfer the leadership of " + Replica.nameOf(group) + ": " + status.getErrorMsg()));
        } else if (target.equals(node.getNodeId().getPeerId())) {
            result.complete(null);
        }
    }

    @Override
    public CompletionStage<Set<String>> voters() {
        return membership.voters();
    }

    @Override
    public CompletionStage<List<String>> identities() {
        return membership.identities();
    }

    @Override
    public CompletionStage<Void> removeMember(String address) {
        return membership.removeMember(address);
    }

    @Override
    public CompletionStage<Void> addMember(String address) {
        return membership.addMember(address);
    }

    @Override
    public boolean stepDownIfAdding() {
        return membership.stepDownIfAdding();
    }

    @Override
    public CompletionStage<Void> setLearners(List<String> addresses) {
        return membership.setLearners(addresses);
    }

    @Override
    public List<String> learners() {
        return stopped ? List.of() : PeerIds.addresses(configuration().listLearners());
    }

    @Override
    public void campaign(Creation creation) {
        new FirstElection(group, node, messenger, creation).begin();
    }

    @Override
    public void onLead(long newTerm) {
        leaderSinceNanos = System.nanoTime();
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
        leaderSinceNanos = System.nanoTime();
        term = newTerm;
        leadTerm = 0;
        leadershipTransfers.forEach(transferLeadership -> transferLeadership.complete(null));
        // After a restart, nothing may be committed for a long time.
        onMembers(configuration());
    }

    @Override
    public void onSkipped(StateMachine.Entry entry) {
        ((GroupLogStorage) GroupServices.of(node).log()).erase(List.of(entry));
    }

    /**
     * Connects the voters to each other in the background, before an election needs the connections. A candidate that
     * cannot reach a voter promptly ({@code MemberConnector}) retries only in the next election, an election timeout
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
    public void stop() {
        stopped = true;
        node.shutdown();
        try {
            node.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        endRequests("stopping");
    }

    private void endRequests(String reason) {
        outstanding.forEach(proposal -> proposal.complete(new Unknown(reason)));
        barriers.forEach(barrier -> barrier.completeExceptionally(new NotLeaderException(group)));
        leadershipTransfers.forEach(
                transferLeadership -> transferLeadership.completeExceptionally(new OperationalException(reason)));
    }
}
