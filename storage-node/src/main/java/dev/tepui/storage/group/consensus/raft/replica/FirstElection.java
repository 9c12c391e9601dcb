package dev.tepui.storage.group.consensus.raft.replica;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import dev.tepui.storage.group.consensus.Consensus.Bootstrap;
import dev.tepui.storage.group.consensus.Replica.Creation;
import dev.tepui.storage.group.consensus.raft.jraft.JRaftFields;
import dev.tepui.storage.group.consensus.raft.jraft.PeerIds;
import dev.tepui.storage.group.consensus.raft.jraft.RaftThreads;
import dev.tepui.storage.group.consensus.raft.transport.RaftMessenger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the first election of a new group as soon as enough of its replicas are running. A candidate that starts too
 * early does not retry until its vote times out more than a second later, so this class first checks that the others
 * are running.
 */
final class FirstElection {
    private static final Logger LOG = LoggerFactory.getLogger(FirstElection.class);
    private static final long PAUSE_MILLIS = 20;
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(1);

    /** After this time, JRaft's regular elections take over. */
    private static final long ABORT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long NO_RETRY = -1;

    private final int group;
    private final NodeImpl node;
    private final RaftMessenger messenger;
    private final Creation creation;
    private final long begunNanos = System.nanoTime();
    private final Executor later = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    private final Set<PeerId> running = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean campaigned = new AtomicBoolean();

    FirstElection(int group, NodeImpl node, RaftMessenger messenger, Creation creation) {
        this.creation = creation;
        this.group = group;
        this.node = node;
        this.messenger = messenger;
    }

    void begin() {
        List<PeerId> voters = JRaftFields.configuration(node).getConf().listPeers();
        PeerId self = node.getNodeId().getPeerId();
        if (voters.contains(self)) {
            onVoterRunning(self, voters.size());
            voters.stream().filter(voter -> !voter.equals(self)).forEach(voter -> pollVoter(voter, voters.size()));
        }
    }

    private void pollVoter(PeerId voter, int voters) {
        boolean late = System.nanoTime() - begunNanos > ABORT_NANOS;
        if (campaigned.get() || late || !node.getNodeState().isActive()) {
            return;
        }
        messenger
                .identity(PeerIds.address(voter), group, ASK_TIMEOUT)
                .thenCompose(identity -> identity == voter.getIdx()
                        ? GroupServices.of(node).connector().connectWithRetries(voter.getEndpoint())
                        : CompletableFuture.failedFuture(
                                new IllegalStateException("the voter's replica has another identity")))
                .whenComplete((reached, failure) -> {
                    if (failure == null) {
                        onVoterRunning(voter, voters);
                    } else {
                        later.execute(() -> pollVoter(voter, voters));
                    }
                });
    }

    private void onVoterRunning(PeerId voter, int voters) {
        running.add(voter);
        int needed = creation == Creation.NEW_POOL ? voters : voters / 2 + 1;
        if (running.size() >= needed && campaigned.compareAndSet(false, true)) {
            // JRaft's lock may be held for the duration of a disk write.
            RaftThreads.execute(this::campaign);
        }
    }

    private void campaign() {
        long term = creation == Creation.NEW_POOL ? 0 : Bootstrap.TERM;
        while (term != NO_RETRY && node.getLeaderId() == null) {
            term = campaign(term);
        }
    }

    /**
     * Starts an election as if a leader of this term had transferred leadership. Returns the replica's term if it is
     * higher, for another attempt.
     */
    private long campaign(long term) {
        String self = node.getNodeId().getPeerId().toString();
        TimeoutNowRequest request = TimeoutNowRequest.newBuilder()
                .setGroupId(node.getGroupId())
                .setServerId(self)
                .setPeerId(self)
                .setTerm(term)
                .build();
        // The response is null if the election has started.
        return node.handleTimeoutNowRequest(request, new RpcRequestClosure(new LocalRpcContext()))
                                instanceof TimeoutNowResponse rejected
                        && rejected.getTerm() > term
                ? rejected.getTerm()
                : NO_RETRY;
    }

    /** Receives the response to a locally generated request. */
    private static final class LocalRpcContext implements RpcContext {
        @Override
        public void sendResponse(Object response) {
            LOG.debug("started the first election response={}", response);
        }

        @Override
        public Connection getConnection() {
            return null;
        }

        @Override
        public String getRemoteAddress() {
            return "here";
        }
    }
}
