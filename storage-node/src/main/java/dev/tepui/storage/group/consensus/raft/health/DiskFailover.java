package dev.tepui.storage.group.consensus.raft.health;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.DiskHealth;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.replica.ApplyWatch;
import dev.tepui.storage.group.consensus.raft.replica.RaftReplica;
import dev.tepui.storage.group.consensus.raft.transport.Envelope;
import dev.tepui.storage.group.consensus.raft.transport.MemberConnector;
import dev.tepui.storage.group.consensus.raft.transport.Participation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withdraws the replicas that are stuck, or whose disk is stalled or slow. A leadership transfer would need that disk
 * for a vote, and JRaft's lock. So a withdrawn leader only stops sending, and the other voters elect another.
 * Non-blocking.
 */
public final class DiskFailover {
    private static final Logger LOG = LoggerFactory.getLogger(DiskFailover.class);
    private static final ErrorResponse REJECTION = ErrorResponse.newBuilder()
            .setErrorCode(RaftError.EBUSY.getNumber())
            .setErrorMsg(Participation.REASON)
            .build();

    private static final DiskHealth STUCK =
            new DiskHealth(DiskHealth.State.SLOW, ApplyWatch.STALLED_POLLS * DiskAssessment.POLL_MILLIS);

    private final Endpoint self;
    private final Collection<RaftReplica> replicas;
    private final PeerDisks peers;
    private final Map<RaftReplica, WithdrawalPolicy> policies = new HashMap<>();
    private volatile DiskHealth health = DiskHealth.HEALTHY;
    /** What the other members see. A member with a stuck replica is no better leader than one with a slow disk. */
    private volatile DiskHealth announced = DiskHealth.HEALTHY;

    private volatile boolean avoidsLeadership;

    /** The withdrawn replicas, by JRaft's name of their group. */
    private volatile Map<String, Participation> withdrawn = Map.of();

    /** Creates the failover for a live view of the member's replicas. */
    public DiskFailover(Endpoint self, Collection<RaftReplica> replicas, MemberConnector connector) {
        this.self = self;
        this.replicas = replicas;
        this.peers = new PeerDisks(connector);
    }

    public DiskHealth health() {
        return health;
    }

    public boolean avoidsLeadership() {
        return avoidsLeadership;
    }

    /** Acts on one poll of the disk. One thread at a time calls it. */
    public void update(DiskHealth own) {
        health = own;
        replicas.forEach(RaftReplica::pollProgress);
        announced = own.isHealthy() && replicas.stream().anyMatch(DiskFailover::isStuck) ? STUCK : own;
        Map<Endpoint, DiskHealth> others = peers.poll(announced.isHealthy() ? Set.of() : otherVoters());
        avoidsLeadership = others.values().stream().anyMatch(DiskHealth::isHealthy);
        if (announced.isHealthy() && withdrawn.isEmpty()) {
            policies.clear();
            return;
        }
        policies.keySet().retainAll(replicas);
        Map<String, Participation> next = new HashMap<>();
        for (RaftReplica replica : replicas) {
            replica.setParticipation(decide(replica, others));
            if (replica.isWithdrawn()) {
                next.put(PeerIds.groupName(replica.group()), replica.participation());
            }
        }
        if (next.size() > withdrawn.size()) {
            LOG.warn("leaving leadership and reads to members with better disks groups={}", next.size());
        } else if (next.isEmpty() && !withdrawn.isEmpty()) {
            LOG.info(
                    "the replicas may lead and serve reads again disk={}",
                    own.state().label());
        }
        withdrawn = next;
    }

    private Set<Endpoint> otherVoters() {
        return replicas.stream()
                .flatMap(replica -> replica.configuration().listPeers().stream())
                .map(PeerId::getEndpoint)
                .filter(voter -> !voter.equals(self))
                .collect(Collectors.toSet());
    }

    private Participation decide(RaftReplica replica, Map<Endpoint, DiskHealth> others) {
        List<PeerId> voters = replica.configuration().listPeers();
        List<DiskHealth> disks = voters.stream()
                .map(voter -> others.get(voter.getEndpoint()))
                .filter(Objects::nonNull)
                .toList();
        Participation byDisk = policies.computeIfAbsent(replica, absent -> new WithdrawalPolicy())
                .poll(health, disks, voters.size(), replica.leader().isPresent());
        // A stuck replica still accepts entries for a while, so one healthy voter can take over.
        boolean cannotLead =
                isStuck(replica) && !health.isStalled() && disks.stream().anyMatch(DiskHealth::isHealthy);
        return cannotLead && byDisk == Participation.FULL ? Participation.FOLLOWER : byDisk;
    }

    private static boolean isStuck(RaftReplica replica) {
        return replica.progress().isStuck();
    }

    /** Returns the response to a poll of the disk or to a request that a withdrawn replica rejects; otherwise null. */
    public Object respond(Object request) {
        if (request instanceof Envelope envelope) {
            return envelope.kind() == Envelope.DISK_HEALTH ? PeerDisks.response(announced) : null;
        }
        boolean accepts = withdrawn.isEmpty()
                || withdrawn.getOrDefault(groupOf(request), Participation.FULL).accepts(request);
        return accepts ? null : REJECTION;
    }

    private static String groupOf(Object request) {
        return switch (request) {
            case AppendEntriesRequest append -> append.getGroupId();
            case RequestVoteRequest vote -> vote.getGroupId();
            case TimeoutNowRequest transfer -> transfer.getGroupId();
            case InstallSnapshotRequest snapshot -> snapshot.getGroupId();
            default -> "";
        };
    }
}
