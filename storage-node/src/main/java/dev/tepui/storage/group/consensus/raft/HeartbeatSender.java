package dev.tepui.storage.group.consensus.raft;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.Utils;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftOptions;
import dev.tepui.storage.group.consensus.raft.jraft.RaftSettings;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.consensus.raft.replica.GroupServices;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import dev.tepui.storage.group.consensus.raft.transport.IdleFollower;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnections;
import dev.tepui.storage.group.consensus.raft.transport.OutboundConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each peer one {@link CombinedHeartbeat} per heartbeat interval. An acknowledgement counts as that of a
 * heartbeat, so leases and failure detection are the same for idle groups. Any other outcome resumes JRaft's own
 * heartbeats, which then find out what has changed. The timer's lateness sets the {@link TimeoutStretch}.
 */
final class HeartbeatSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSender.class);

    private final Collection<RaftReplica> replicas;
    private final MemberConnections connections;
    private final int electionTimeoutMs;
    private final long intervalMillis;
    private final TimeoutStretch stretch = new TimeoutStretch();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("raft-heartbeats").daemon().factory());

    // Accessed only by the timer.
    private long dueMillis;

    private record Repetition(
            IdleFollower follower,
            AppendEntriesRequest heartbeat,
            Replicator replicator,
            CombinedHeartbeat.Part part) {}

    /** Starts sending for the given live view of the node's replicas. */
    HeartbeatSender(RaftSettings settings, Collection<RaftReplica> replicas, MemberConnections connections) {
        this.replicas = replicas;
        this.connections = connections;
        electionTimeoutMs = settings.electionTimeoutMs();
        intervalMillis = electionTimeoutMs / JRaftOptions.HEARTBEATS_PER_ELECTION_TIMEOUT;
        dueMillis = Utils.monotonicMs() + intervalMillis;
        timer.scheduleWithFixedDelay(
                () -> RaftThreads.runAndReport(this::tick), intervalMillis, intervalMillis, TimeUnit.MILLISECONDS);
    }

    private void stretchTimeouts() {
        long now = Utils.monotonicMs();
        boolean hasChanged = stretch.record(now - dueMillis);
        dueMillis = now + intervalMillis;
        replicas.forEach(replica -> JRaftFields.setElectionTimeout(replica.node(), stretchedTimeoutMs()));
        if (hasChanged) {
            LOG.info(
                    "adapted the election timeout to the delay of this member's threads millis={}",
                    stretchedTimeoutMs());
        }
    }

    private int stretchedTimeoutMs() {
        return stretch.factor() * electionTimeoutMs;
    }

    private void tick() {
        stretchTimeouts();
        Map<Endpoint, List<Repetition>> due = new HashMap<>();
        for (RaftReplica replica : replicas) {
            if (replica.isWithdrawn()) {
                continue;
            }
            replica.followers()
                    .forEach((member, follower) -> follower.heartbeatToRepeat()
                            .map(heartbeat -> repetition(replica, follower, heartbeat))
                            .ifPresent(repetition -> due.computeIfAbsent(member, ignored -> new ArrayList<>())
                                    .add(repetition)));
        }
        due.forEach(this::send);
    }

    /** Returns null if the replica no longer leads the follower in the heartbeat's term. */
    private static Repetition repetition(RaftReplica replica, IdleFollower follower, AppendEntriesRequest heartbeat) {
        PeerId peer = PeerId.parsePeer(heartbeat.getPeerId());
        // The order matters: a leader stores its term before it creates replicators, and terms only increase.
        Replicator replicator = JRaftFields.replicator(replica.node(), peer);
        if (replicator == null || GroupServices.of(replica.node()).term() != heartbeat.getTerm()) {
            follower.discard(heartbeat);
            return null;
        }
        CombinedHeartbeat.Part part = new CombinedHeartbeat.Part(
                replica.group(), peer.getIdx(), heartbeat.getTerm(), heartbeat.getCommittedIndex());
        return new Repetition(follower, heartbeat, replicator, part);
    }

    private void send(Endpoint member, List<Repetition> repetitions) {
        long sentMillis = Utils.monotonicMs();
        OutboundConnection connection = connections.find(member);
        if (connection == null) {
            complete(repetitions, sentMillis, null);
            return;
        }
        Envelope request = CombinedHeartbeat.request(
                repetitions.stream().map(Repetition::part).toList());
        try {
            connection.send(
                    request,
                    stretchedTimeoutMs() / 2,
                    (response, failure) -> complete(repetitions, sentMillis, response));
        } catch (RemotingException e) {
            LOG.debug("cannot send a combined heartbeat member={}", member, e);
            complete(repetitions, sentMillis, null);
        }
    }

    private static void complete(List<Repetition> repetitions, long sentMillis, Object response) {
        for (int i = 0; i < repetitions.size(); i++) {
            Repetition repetition = repetitions.get(i);
            if (CombinedHeartbeat.acknowledges(response, i)) {
                JRaftFields.recordFollowerContact(repetition.replicator(), sentMillis);
                repetition.follower().onRepeated(repetition.heartbeat());
            } else {
                // Not on this thread, because the heartbeat may wait for a connection.
                RaftThreads.execute(repetition.follower().wake());
            }
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
